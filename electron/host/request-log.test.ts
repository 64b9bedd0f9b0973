import { randomUUID } from 'node:crypto'
import { expect, it } from 'vitest'
import { z } from 'zod'
import { silentLogger } from '#broker/base/logger'
import { createClient } from '#contract/client'
import { mutation } from '#contract/define'
import { createMemoryTransportPair } from './memory-transport.ts'
import { RequestLog } from './request-log.ts'
import { serveTransport } from './rpc-server.ts'

const contract = {
  log: {
    append: mutation({
      doc: 'Returns the number of its run.',
      effect: 'local-setting',
      input: z.object({ isAbortable: z.boolean() }),
      output: z.number(),
    }),
  },
}

function openHost(reconnectMs = 60_000) {
  const requests = new RequestLog(reconnectMs)
  const runs: { signal: AbortSignal; finish: () => void }[] = []
  const append = ({ isAbortable }: { isAbortable: boolean }, { signal }: { signal: AbortSignal }) =>
    new Promise<number>((resolve, reject) => {
      const number = runs.push({ signal, finish: () => resolve(number) })
      if (isAbortable) signal.addEventListener('abort', () => reject(signal.reason))
    })
  const connect = () => {
    const [clientSide, serverSide] = createMemoryTransportPair()
    serveTransport(serverSide, { contract, services: { log: { append } }, logger: silentLogger, requests })
    return createClient(contract, clientSide)
  }
  return { runs, connect }
}

it.each(['before', 'after'])('runs a request once if it ends %s the reconnect', async (when) => {
  const { runs, connect } = openHost()
  const [first, options] = [connect(), { requestId: randomUUID() }]
  const lost = first.client.log.append({ isAbortable: true }, options).catch(({ code }) => code)
  await expect.poll(() => runs.length).toBe(1)
  first.close()
  expect(await lost).toBe('disconnected')
  if (when === 'before') runs[0]?.finish()
  const { client } = connect()
  const repeated = client.log.append({ isAbortable: true }, options)
  const other = client.log.append({ isAbortable: true }, { requestId: randomUUID() })
  await expect.poll(() => runs.length).toBe(2)
  for (const { finish } of runs) finish()
  expect([await repeated, await other]).toEqual([1, 2])
})

it.each([
  [true, 'cancelled'],
  [false, 1],
])('answers a cancelled request with what the service did (abortable: %s)', async (isAbortable, outcome) => {
  const { runs, connect } = openHost()
  const controller = new AbortController()
  const call = connect()
    .client.log.append({ isAbortable }, { requestId: randomUUID(), signal: controller.signal })
    .catch(({ code }) => code)
  controller.abort()
  await expect.poll(() => runs[0]?.signal.aborted).toBe(true)
  runs[0]?.finish()
  expect(await call).toBe(outcome)
})

it('does not start a request that was cancelled before it arrived', async () => {
  const { runs, connect } = openHost()
  const options = { requestId: randomUUID(), signal: AbortSignal.abort() }
  await expect(connect().client.log.append({ isAbortable: false }, options)).rejects.toMatchObject({
    code: 'cancelled',
  })
  expect(runs).toEqual([])
})

it('aborts a request whose window does not come back', async () => {
  const { runs, connect } = openHost(0)
  const handle = connect()
  const lost = handle.client.log
    .append({ isAbortable: true }, { requestId: randomUUID() })
    .catch(({ code }) => code)
  await expect.poll(() => runs.length).toBe(1)
  handle.close()
  expect(await lost).toBe('disconnected')
  await expect.poll(() => runs[0]?.signal.aborted).toBe(true)
})
