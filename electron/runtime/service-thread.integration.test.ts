import { expect, it, vi } from 'vitest'
import { silentLogger } from '#broker/base/logger'
import { startWorker } from '#broker/system/threads/start-worker'
import { engineContract } from '../engines/sql/engine-contract.ts'
import { APP_WORKERS } from './app-workers.ts'
import { connectToThread, ServiceThread } from './service-thread.ts'

it('ends an idle thread, but not during a call, and starts it again', async () => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] })
  const entry = { ...APP_WORKERS.sqlEngine, idleMs: 60_000 }
  const thread = new ServiceThread({ entry, contract: engineContract, logger: silentLogger })
  try {
    const first = await thread.client()
    const call = first.engine.functions(null)
    vi.advanceTimersByTime(600_000)
    expect(await call).not.toEqual([])
    vi.advanceTimersByTime(50_000)
    expect(await thread.client()).toBe(first)

    vi.advanceTimersByTime(60_000)
    const second = await thread.client()
    expect(second).not.toBe(first)
    expect(await second.engine.functions(null)).toHaveLength((await call).length)
    vi.useRealTimers()
    await expect.poll(() => first.engine.functions(null).catch(({ code }) => code)).toBe('disconnected')
    expect(await thread.client()).toBe(second)
  } finally {
    vi.useRealTimers()
    await thread.dispose()
  }
})

it.each([
  ['throw new TypeError("a bug")', 'a bug', true],
  ['for (const kept = []; ; ) kept.push(new Array(1_000_000).fill(0))', 'limited to 512 MiB', false],
])('fails the calls of a thread that dies of %s with the cause', async (code, cause, isRetriable) => {
  const program = `import { parentPort, workerData } from 'node:worker_threads'
    workerData.port.on('message', () => { ${code} })
    parentPort.postMessage(null)`
  const url = new URL(`data:text/javascript,${encodeURIComponent(program)}`)
  const { client } = connectToThread(
    engineContract,
    await startWorker(url, { name: 'test', data: null }),
    'test',
  )
  const failure = { code: 'internal', message: expect.stringContaining(cause), isRetriable }
  await expect(client.engine.functions(null)).rejects.toMatchObject(failure)
  await expect(client.engine.functions(null)).rejects.toMatchObject(failure)
})
