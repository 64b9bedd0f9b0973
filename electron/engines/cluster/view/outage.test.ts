import { setImmediate as nextTurn } from 'node:timers/promises'
import { expect, it } from 'vitest'
import { ManualClock } from '#broker/base/clock'
import { SeededRandom } from '#broker/base/random'
import { SilentBrokerError } from '#broker/client/failures'
import { KafkaError } from '#broker/protocol'
import { MAX_CLUSTER_OUTAGE_MS, Outage, shouldWaitFor } from './outage.ts'

/** Returns how long a read that always fails is repeated. `priorSilenceMs` is null for a local cluster. */
async function measureWait(error: KafkaError, priorSilenceMs: number | null): Promise<number> {
  const clock = new ManualClock()
  const startMs = clock.monotonicMs()
  const elapsedMs = () => clock.monotonicMs() - startMs
  const listClients = () => [
    {
      linkPace:
        priorSilenceMs === null
          ? null
          : { adaptLimitMs: () => 0, transferMs: 0, silenceMs: priorSilenceMs + elapsedMs() },
    },
  ]
  const options = { signal: new AbortController().signal, runtime: { clock, random: new SeededRandom(1) } }
  const outcome = new Outage(listClients, options).outlast(() => Promise.reject(error)).catch((each) => each)
  while ((await Promise.race([outcome, nextTurn(null)])) === null) clock.advance(250)
  expect(await outcome).toBe(error)
  return elapsedMs()
}

const DROPPED = new KafkaError('NETWORK_EXCEPTION')

it('waits up to its limit for a cluster that has just answered', async () => {
  const waitMs = await measureWait(DROPPED, 5_000)
  expect(waitMs).toBeGreaterThanOrEqual(MAX_CLUSTER_OUTAGE_MS)
  expect(waitMs).toBeLessThan(MAX_CLUSTER_OUTAGE_MS + 5_000)
})

it.each([
  ['a cluster that has never answered', DROPPED, Number.POSITIVE_INFINITY],
  ['a cluster that has been silent for an hour', DROPPED, 3_600_000],
  ['a broker that has been silent for an hour', new SilentBrokerError('', 3_600_000), 0],
  ['a local cluster', DROPPED, null],
  ['a wrong password', new KafkaError('SASL_AUTHENTICATION_FAILED'), 0],
  ['a deleted topic', new KafkaError('UNKNOWN_TOPIC_OR_PARTITION'), 0],
])('does not wait for %s', async (_name, error, priorSilenceMs) => {
  expect(await measureWait(error, priorSilenceMs)).toBeLessThan(2_000)
})

it('counts only the silence of a broker before the work began', () => {
  const client = { linkPace: { adaptLimitMs: () => 0, transferMs: 0, silenceMs: 0 } }
  const error = new SilentBrokerError('', 100_000)
  expect(shouldWaitFor(client, { error, failingForMs: 90_000 })).toBe(true)
  expect(shouldWaitFor(client, { error, failingForMs: 0 })).toBe(false)
})
