/**
 * Measures how long a server takes to accept 500 clients that connect at the same time. Each iteration of the server's
 * event loop takes 20 ms, as on a broker under load. The delay is simulated, so that the result does not depend on the
 * speed of this machine.
 */
import { Worker } from 'node:worker_threads'
import { systemRuntime } from '#broker/system'
import type { Metric } from '../metric.ts'

const CLIENT_COUNT = 500
const LOOP_ITERATION_MS = 20
const RUN_COUNT = 3

/** Connects all clients, and reports the time until every client has received a byte. */
const CLIENTS_SCRIPT = `
const net = require('node:net')
const { parentPort, workerData: { port, count } } = require('node:worker_threads')
const startedAt = performance.now()
let answered = 0
for (let index = 0; index < count; index += 1) {
  const socket = net.connect(port, '127.0.0.1').once('data', () => {
    socket.destroy()
    answered += 1
    if (answered === count) parentPort.postMessage(performance.now() - startedAt)
  })
}
`

export async function run(): Promise<readonly Metric[]> {
  const listener = await systemRuntime.network.listen({
    host: '127.0.0.1',
    port: 0,
    onConnection: (connection) => {
      connection.setHandler({ onData: () => {}, onDrain: () => {}, onClose: () => {} })
      connection.write([Buffer.from('x')])
    },
  })
  let isFinished = false
  const blockEventLoop = () => {
    const endMs = performance.now() + LOOP_ITERATION_MS
    while (performance.now() < endMs);
    if (!isFinished) setImmediate(blockEventLoop)
  }
  blockEventLoop()
  const acceptTimesMs: number[] = []
  for (let index = 0; index < RUN_COUNT; index += 1)
    acceptTimesMs.push(await measureAcceptTimeMs(listener.port))
  isFinished = true
  await listener.close()
  const [, value = Number.NaN] = acceptTimesMs.toSorted((a, b) => a - b)
  const metric = `time to accept ${CLIENT_COUNT} connections with ${LOOP_ITERATION_MS} ms event loop delay (median of ${RUN_COUNT})`
  return [{ metric, unit: 'ms', value }]
}

async function measureAcceptTimeMs(port: number): Promise<number> {
  const clientsWorker = new Worker(CLIENTS_SCRIPT, { eval: true, workerData: { port, count: CLIENT_COUNT } })
  const acceptTimeMs = await new Promise<number>((resolve) => clientsWorker.once('message', resolve))
  await clientsWorker.terminate()
  return acceptTimeMs
}
