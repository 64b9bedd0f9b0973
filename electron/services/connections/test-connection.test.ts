import { describe, expect, it } from 'vitest'
import { systemRuntime } from '#broker'
import { NetworkError } from '#broker/base/network'
import type { TestStep } from '#contract/connection-checks'
import { PLAINTEXT_SETTINGS } from '../../testing/connections-fixture.ts'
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
