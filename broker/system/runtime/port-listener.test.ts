import fs from 'node:fs'
import net from 'node:net'
import { Worker } from 'node:worker_threads'
import { afterEach, describe, expect, it } from 'vitest'
import { skipUnless } from '../../testing/requirements.ts'
import { WAIT_TIMEOUT_MS } from '../../testing/time-limits.ts'
import { tcpNetwork } from './node-network.ts'
import { canSharePorts, listenOnPort, type PortListener } from './port-listener.ts'

const HOST = '127.0.0.1'
const openListeners: PortListener[] = []

afterEach(async () => {
  for (const listener of openListeners.splice(0)) await listener.close()
})

const listen = async (
  port: number,
  onSocket: (socket: net.Socket) => void = (socket) => socket.destroy(),
) => {
  const listener = await listenOnPort({ host: HOST, port, onSocket })
  openListeners.push(listener)
  return listener
}

/** Simulates another program that listens on a port. With `reusePort`, other programs can use the port too. */
async function listenAsOtherProgram({ reusePort }: { readonly reusePort: boolean }): Promise<PortListener> {
  const server = net.createServer()
  await new Promise<void>((resolve) => server.listen({ host: HOST, port: 0, reusePort }, () => resolve()))
  const address = server.address()
  const otherListener = {
    port: typeof address === 'object' && address !== null ? address.port : 0,
    close: () => new Promise<void>((resolve) => server.close(() => resolve())),
  }
  openListeners.push(otherListener)
  return otherListener
}

/** Source code of a worker thread that opens `count` connections and then sets `flag`. */
const CLIENT_WORKER_SOURCE = `
const net = require('node:net')
const { workerData: { port, count, flag } } = require('node:worker_threads')
let connected = 0
for (let index = 0; index < count; index += 1) {
  net.connect(port, '127.0.0.1', () => {
    connected += 1
    if (connected < count) return
    Atomics.store(flag, 0, 1)
    Atomics.notify(flag, 0)
  }).on('error', () => {})
}
`

describe('listenOnPort', () => {
  it.each([false, ...(canSharePorts() ? [true] : [])])(
    'rejects with EADDRINUSE if another program uses the port (reusePort: %s)',
    async (reusePort) => {
      const { port } = await listenAsOtherProgram({ reusePort })
      const listenPromise = tcpNetwork.listen({ host: HOST, port, onConnection: () => {} })
      await expect(listenPromise).rejects.toMatchObject({
        code: 'ADDRESS_IN_USE',
        message: `${HOST}:${port} is in use by another program`,
      })
    },
  )

  it('lets only one of several concurrent calls open the same port', async () => {
    const { port } = await listen(0)
    for (const listener of openListeners.splice(0)) await listener.close()
    const outcomes = await Promise.allSettled(Array.from({ length: 5 }, () => listen(port)))
    expect(outcomes.filter(({ status }) => status === 'fulfilled')).toHaveLength(1)
  })

  it('opens a port again after it was closed', async () => {
    const firstListener = await listen(0)
    await firstListener.close()
    expect((await listen(firstListener.port)).port).toBe(firstListener.port)
  })

  const requiresSharedPorts = skipUnless(
    canSharePorts(),
    'this version of Node or this system cannot share a port',
  )
  it('leaves an unused port in TIME_WAIT, so that a restart finds it free', requiresSharedPorts, async () => {
    const listener = await listenOnPort({ host: HOST, port: 0, onSocket: (socket) => socket.destroy() })
    const hexPort = listener.port.toString(16).toUpperCase().padStart(4, '0')
    const timeWaitRow = new RegExp(`: 0100007F:${hexPort} \\S+ 06 `)
    await expect.poll(() => timeWaitRow.test(fs.readFileSync('/proc/net/tcp', 'utf8'))).toBe(true)
    await listener.close()
    expect((await listen(listener.port)).port).toBe(listener.port)
  })

  it('waits a moment for a port that is about to be released', requiresSharedPorts, async () => {
    const holder = await listenAsOtherProgram({ reusePort: false })
    setTimeout(() => void holder.close(), 40)
    expect((await listen(holder.port)).port).toBe(holder.port)
  })

  it('accepts several connections in one turn of the event loop', requiresSharedPorts, async () => {
    let acceptedCount = 0
    const { port } = await listen(0, (socket) => {
      acceptedCount += 1
      socket.destroy()
    })
    const flag = new Int32Array(new SharedArrayBuffer(4))
    const clientWorker = new Worker(CLIENT_WORKER_SOURCE, {
      eval: true,
      workerData: { port, count: 64, flag },
    })
    await new Promise<void>((resolve) => clientWorker.once('online', () => resolve()))
    // The operating system completes the connections while this thread is blocked.
    Atomics.wait(flag, 0, 0, WAIT_TIMEOUT_MS)
    await new Promise<void>((resolve) => setImmediate(resolve))
    await new Promise<void>((resolve) => setImmediate(resolve))
    expect(acceptedCount).toBeGreaterThan(4)
    await expect.poll(() => acceptedCount).toBe(64)
    await clientWorker.terminate()
  })
})
