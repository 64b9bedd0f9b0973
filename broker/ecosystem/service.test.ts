import net from 'node:net'
import { describe, expect, it, onTestFinished } from 'vitest'
import { type HostOptions, hostService, type ServiceDefinition } from './service.ts'

/** Responds with the id of its thread, and crashes on `/crash`. */
const ECHO_SERVICE = `
  import http from 'node:http'
  import { threadId } from 'node:worker_threads'
  import { runWorker } from '${new URL('../system/threads/run-worker.ts', import.meta.url).href}'
  await runWorker(async ({ port, isBroken }, messagePort) => {
    if (isBroken) throw new RangeError('bad settings')
    const server = http.createServer((request, response) => {
      if (request.url === '/crash') throw new RangeError('bug')
      response.setHeader('connection', 'close').end(String(threadId))
    })
    await new Promise((resolve, reject) => server.once('error', reject).listen(port, '127.0.0.1', resolve))
    messagePort.postMessage(server.address().port)
    return { stop: async () => {} }
  })`

async function host(
  options: Partial<HostOptions> = {},
  definition: Partial<ServiceDefinition> = {},
  settings = {},
) {
  const errors: string[] = []
  const entry = new URL(`data:text/javascript,${encodeURIComponent(ECHO_SERVICE)}`)
  const service = await hostService({ name: 'echo', entry, defaultPort: 1, ...definition }, settings, {
    port: 0,
    onError: (message) => errors.push(message),
    ...options,
  })
  onTestFinished(() => service.stop())
  const get = (path = '') =>
    fetch(service.url + path).then(
      (response) => response.text(),
      () => null,
    )
  return { service, errors, get }
}

describe('hostService', () => {
  it('starts one thread at the first requests, and frees the port when it stops', async () => {
    const { service, get } = await host()
    expect(service.isThreadRunning).toBe(false)
    const threadIds = await Promise.all([get(), get(), get()])
    expect([...new Set(threadIds)]).toEqual([expect.stringMatching(/^\d+$/)])
    await service.stop()
    expect([service.isThreadRunning, await get()]).toEqual([false, null])
  })

  it('starts the thread at once if the service has stored work', async () => {
    const { service } = await host({}, { hasStoredWork: async () => true })
    expect(service.isThreadRunning).toBe(true)
  })

  it.each([false, true])('reports a crash, and serves the same port again (eager: %s)', async (isEager) => {
    const { service, errors, get } = await host({ isEager })
    expect(service.isThreadRunning).toBe(isEager)
    const firstThreadId = await get()
    await get('/crash')
    await expect.poll(() => errors).toEqual(['The echo crashed: bug'])
    await expect.poll(() => get()).toMatch(/^\d+$/)
    expect(await get()).not.toBe(firstThreadId)
  })

  it('reports a thread that cannot start, and closes the connection', async () => {
    const { errors, get } = await host({}, {}, { isBroken: true })
    expect(await get()).toBeNull()
    expect(errors).toContain('The echo cannot start: bad settings')
  })

  it.each([false, true])(
    'moves on from a default port that is in use, but not from a given one (eager: %s)',
    async (isEager) => {
      const server = net.createServer()
      await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
      onTestFinished(() => void server.close())
      const { port } = server.address() as net.AddressInfo
      const { service } = await host({ port: null, isEager }, { defaultPort: port })
      expect(Number(new URL(service.url).port)).toBeGreaterThan(port)
      await expect(host({ port, isEager })).rejects.toMatchObject({ code: 'EADDRINUSE' })
    },
  )
})
