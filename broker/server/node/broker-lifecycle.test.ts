import { describe, expect, it } from 'vitest'
import { ManualClock } from '../../base/clock.ts'
import { silentLogger } from '../../base/logger.ts'
import { errorCode, KafkaError } from '../../protocol/kafka-error.ts'
import { ZERO_UUID } from '../../protocol/reader.ts'
import type { ControllerChannel } from '../handlers/controller-channel.ts'
import { BrokerLifecycle } from './broker-lifecycle.ts'

type HeartbeatResult = { readonly errorCode: number; readonly isFenced: boolean } | KafkaError

/**
 * Creates a registered, fenced broker. The fake controller answers the first heartbeats with `results`, and all later
 * heartbeats with `defaultResult`.
 */
function createFencedBroker(results: readonly HeartbeatResult[], defaultResult: HeartbeatResult) {
  const clock = new ManualClock()
  const requestedApiNames: string[] = []
  let heartbeatCount = 0
  const channel = {
    send: ({ name }: { readonly name: string }) => {
      requestedApiNames.push(name)
      if (name === 'BrokerRegistration') return Promise.resolve({ errorCode: 0, brokerEpoch: 7 })
      const result = results[heartbeatCount] ?? defaultResult
      heartbeatCount += 1
      return result instanceof KafkaError
        ? Promise.reject(result)
        : Promise.resolve({ ...result, shouldShutDown: false })
    },
  } as unknown as ControllerChannel // the test sends only heartbeats and registrations
  const lifecycle = new BrokerLifecycle({
    clock,
    channel,
    logger: silentLogger,
    identity: {
      brokerId: 1,
      clusterId: 'c',
      incarnationId: ZERO_UUID,
      endpoints: [{ name: 'PLAINTEXT', host: 'h', port: 1, securityProtocol: 0 }],
      rack: null,
      previousBrokerEpoch: -1,
      onlineDirectories: () => [],
      failedDirectories: () => [],
      cordonedDirectories: () => [],
    },
    heartbeatIntervalMs: 2_000,
    metadataOffset: () => 0,
  })
  const runUntilSettled = async (task: Promise<void>): Promise<string> => {
    let outcome = ''
    task.then(
      () => (outcome = 'unfenced'),
      (error: unknown) => (outcome = error instanceof KafkaError ? error.errorName : String(error)),
    )
    for (let turn = 0; outcome === '' && turn < 20_000; turn += 1) {
      for (let microtask = 0; microtask < 5; microtask += 1) await Promise.resolve()
      const nextDueMs = clock.nextDueMs
      if (nextDueMs !== null) clock.advance(nextDueMs - clock.nowMs())
    }
    return outcome
  }
  return { lifecycle, requestedApiNames, clock, runUntilSettled }
}

const TIMEOUT_ERROR = new KafkaError('REQUEST_TIMED_OUT')

describe('BrokerLifecycle.waitUntilUnfenced', () => {
  it('retries heartbeats that time out', async () => {
    const { lifecycle, runUntilSettled } = createFencedBroker(
      [TIMEOUT_ERROR, { errorCode: 0, isFenced: true }, TIMEOUT_ERROR],
      {
        errorCode: 0,
        isFenced: false,
      },
    )
    expect(await runUntilSettled(lifecycle.waitUntilUnfenced())).toBe('unfenced')
    expect(lifecycle.isFenced).toBe(false)
  })

  it('registers the broker again if a heartbeat returns BROKER_ID_NOT_REGISTERED', async () => {
    const { lifecycle, requestedApiNames, runUntilSettled } = createFencedBroker(
      [{ errorCode: errorCode('BROKER_ID_NOT_REGISTERED'), isFenced: true }],
      { errorCode: 0, isFenced: false },
    )
    expect(await runUntilSettled(lifecycle.waitUntilUnfenced())).toBe('unfenced')
    expect(requestedApiNames).toEqual(['BrokerHeartbeat', 'BrokerRegistration', 'BrokerHeartbeat'])
  })

  it('rejects with the last error if the controller does not respond before the timeout', async () => {
    const { lifecycle, clock, runUntilSettled } = createFencedBroker([], TIMEOUT_ERROR)
    const startMs = clock.monotonicMs()
    expect(await runUntilSettled(lifecycle.waitUntilUnfenced())).toBe('REQUEST_TIMED_OUT')
    expect(clock.monotonicMs() - startMs).toBeGreaterThanOrEqual(60_000)
  })
})
