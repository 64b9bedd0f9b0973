import { createServer, type Server } from 'node:net'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { systemRuntime } from '#broker/system'
import type { BrokerDiagnosis } from '#contract/types/connection-checks'
import { diagnoseBrokers } from './diagnose-brokers.ts'

/** A server that accepts connections and closes each connection when its first request arrives. */
let server: Server
let port = 0

beforeAll(async () => {
  server = createServer((socket) => {
    socket.on('error', () => {})
    socket.on('data', () => socket.destroy())
  })
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  const address = server.address()
  port = typeof address === 'object' && address !== null ? address.port : 0
})

afterAll(() => void server.close())

it('returns the failed step of each broker, and ends when all brokers are checked', async () => {
  const brokers = [
    { brokerId: 1, address: `127.0.0.1:${port}` },
    { brokerId: 2, address: '127.0.0.1:1' },
    { brokerId: null, address: 'no-such-host.invalid:9092' },
  ]
  const { signal } = new AbortController()
  const updates: BrokerDiagnosis[][] = []
  for await (const diagnoses of diagnoseBrokers(brokers, { runtime: systemRuntime, signal }, null))
    updates.push(diagnoses)
  expect(updates[0]).toMatchObject(brokers.map((broker) => ({ ...broker, steps: [], isRunning: true })))
  const stepOutcomes = updates
    .at(-1)
    ?.map(({ steps, isRunning }) => [isRunning, ...steps.map(({ step, outcome }) => `${step} ${outcome}`)])
  expect(stepOutcomes).toEqual([
    [false, 'resolve ok', 'connect ok', 'apiVersions failed'],
    [false, 'resolve ok', 'connect failed'],
    [false, 'resolve failed'],
  ])
})

it('skips the DNS lookup if the connection uses a proxy', async () => {
  const proxy = { type: 'socks5', host: '127.0.0.1', port: 1, login: null } as const
  const context = { runtime: systemRuntime, signal: new AbortController().signal }
  const brokers = [{ brokerId: 1, address: 'broker.invalid:9092' }]
  let firstStep: BrokerDiagnosis['steps'][number] | undefined
  for await (const [diagnosis] of diagnoseBrokers(brokers, context, { sasl: null, tls: null, proxy }))
    firstStep = diagnosis?.steps[0]
  expect(firstStep).toMatchObject({ outcome: 'ok', detail: 'The proxy resolves broker.invalid' })
})
