import { once } from 'node:events'
import { type AddressInfo, createServer } from 'node:net'
import { describe, expect, it, onTestFinished } from 'vitest'
import { NetworkError } from '#broker/base/runtime/network'
import { systemRuntime } from '#broker/system'
import type { TestStep } from '#contract/types/connection-checks'
import { PLAINTEXT_SETTINGS } from '../../testing/connections-fixture.ts'
import { STEP_TIMEOUT_MS } from './connection-steps.ts'
import { testConnection } from './test-connection.ts'

async function runConnectionTest(connectErrorMessage: string): Promise<readonly TestStep[]> {
  const network = {
    ...systemRuntime.network,
    connect: () => Promise.reject(new NetworkError('REFUSED', connectErrorMessage)),
  }
  const steps: TestStep[] = []
  for await (const step of testConnection({
    bootstrapServers: '127.0.0.1:9',
    ...PLAINTEXT_SETTINGS,
    runtime: { ...systemRuntime, network },
    signal: new AbortController().signal,
  }))
    steps.push(step)
  return steps
}

describe('a failed step of the connection test', () => {
  it.each(['the connection was refused', 'the connection was refused.'])(
    'returns the error and a suggestion as two sentences: %j',
    async (message) => {
      const failedStep = (await runConnectionTest(message)).find(({ outcome }) => outcome === 'failed')
      expect(failedStep).toMatchObject({ step: 'connect', target: '127.0.0.1:9' })
      expect(failedStep?.detail).toMatch(/^the connection was refused\. Check the port/)
    },
  )
})

it('waits only once for a bootstrap server that does not answer the login, and tests the next server', async () => {
  let connectionCount = 0
  const server = createServer((socket) => {
    connectionCount += 1
    socket.on('error', () => {}).resume()
  }).listen(0, '127.0.0.1')
  onTestFinished(() => void server.close())
  await once(server, 'listening')
  const address = `127.0.0.1:${(server.address() as AddressInfo).port}` // a TCP server has no pipe name
  const clock: typeof systemRuntime.clock = Object.create(systemRuntime.clock)
  clock.after = (delayMs, run) => systemRuntime.clock.after(delayMs * (200 / STEP_TIMEOUT_MS), run)
  const steps: TestStep[] = []
  for await (const step of testConnection({
    ...PLAINTEXT_SETTINGS,
    bootstrapServers: `${address},${address}`,
    security: { ...PLAINTEXT_SETTINGS.security, protocol: 'SASL_PLAINTEXT', username: 'billing' },
    secrets: { password: 'secret' },
    runtime: { ...systemRuntime, clock },
    signal: new AbortController().signal,
  }))
    steps.push(step)
  const silentLogin = { step: 'sasl', detail: expect.stringContaining('does not answer') }
  expect(steps.filter(({ outcome }) => outcome === 'failed')).toMatchObject([silentLogin, silentLogin])
  // Each server gets one connection for TCP and one for the login.
  expect(connectionCount).toBe(4)
})
