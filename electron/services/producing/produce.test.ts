/** Tests the error messages that the Produce panel shows when a record cannot be delivered. */
import { setImmediate as nextTurn } from 'node:timers/promises'
import { describe, expect, it } from 'vitest'
import { ManualClock } from '#broker/base/clock'
import type { Producer } from '#broker/client'
import { KafkaError } from '#broker/protocol'
import { type ProduceOptions, produceRecord } from './produce.ts'

type Send = Producer['send']

const INPUT: ProduceOptions['input'] = {
  topic: 't',
  partition: 1,
  key: null,
  value: Buffer.from('v'),
  headers: [],
  timestampMs: null,
}

/**
 * Produces one record and advances the clock until the call resolves or rejects. Returns the outcome and the elapsed
 * time on that clock.
 */
async function produceAndWait(
  send: Send,
  scenario: {
    leaderIds?: readonly number[]
    input?: Partial<ProduceOptions['input']>
    cancelAtMs?: number
  } = {},
) {
  const clock = new ManualClock()
  const abortController = new AbortController()
  const { leaderIds = [1, 1] } = scenario
  const partitions = leaderIds.map((leaderId, partition) => ({ partition, leaderId }))
  const options: ProduceOptions = {
    client: {
      // The cast is safe, because `produceRecord` uses only these fields.
      metadata: async () => ({ topics: new Map([['t', { name: 't', error: null, partitions }]]) }) as never,
    },
    producer: () => ({ send }),
    input: { ...INPUT, ...scenario.input },
    clock,
    signal: abortController.signal,
  }
  const startMs = clock.monotonicMs()
  const [outcome] = await Promise.all([
    Promise.allSettled([produceRecord(options)]).then(([settledResult]) => ({
      outcome: settledResult,
      elapsedMs: clock.monotonicMs() - startMs,
    })),
    (async () => {
      for (let turn = 0; turn < 400; turn += 1) {
        await nextTurn()
        if (clock.monotonicMs() - startMs >= (scenario.cancelAtMs ?? Number.POSITIVE_INFINITY)) {
          abortController.abort(new Error('cancelled'))
        }
        clock.advance(50)
      }
    })(),
  ])
  return outcome
}

const sendWithoutAck =
  (mayBeWritten: boolean): Send =>
  (_record, options) =>
    new Promise((_, reject) => {
      options?.onWriteStateChange?.(mayBeWritten)
      options?.signal?.addEventListener('abort', () => reject(options.signal?.reason))
    })

describe('producing one record', () => {
  it('fails within seconds, without sending the record, if the partition has no leader', async () => {
    const { outcome, elapsedMs } = await produceAndWait(() => expect.fail('sent'), { leaderIds: [1, -1] })
    expect(outcome).toMatchObject({
      reason: { code: 'broker-error', message: expect.stringContaining('Partition 1 of t has no leader') },
    })
    expect(outcome).toMatchObject({ reason: { message: expect.stringContaining('Nothing was written') } })
    expect(elapsedMs).toBeLessThan(6_000)
  })

  it('times out after 15 s with a message that states whether the record may have been written', async () => {
    const sentResult = await produceAndWait(sendWithoutAck(true))
    expect(sentResult.elapsedMs).toBeLessThan(16_000)
    expect(sentResult.outcome).toMatchObject({
      reason: {
        code: 'timeout',
        message: expect.stringMatching(/^Partition 1 of t.* may have been written/),
      },
    })
    const unsentResult = await produceAndWait(sendWithoutAck(false))
    expect(unsentResult.outcome).toMatchObject({
      reason: { code: 'timeout', message: expect.stringContaining('Nothing was written') },
    })
  })

  it('fails with the error message of the broker', async () => {
    const { outcome } = await produceAndWait((_record, options) => {
      options?.onWriteStateChange?.(true)
      options?.onWriteStateChange?.(false)
      return Promise.reject(new KafkaError('NOT_ENOUGH_REPLICAS', 'Too few replicas are in sync'))
    })
    expect(outcome).toMatchObject({
      reason: {
        code: 'broker-error',
        message:
          'Partition 1 of t did not accept the record: Too few replicas are in sync (NOT_ENOUGH_REPLICAS). Nothing was written.',
      },
    })
  })

  it('can be cancelled while it waits for a leader or for its acknowledgement', async () => {
    const leaderlessResult = await produceAndWait(() => expect.fail('sent'), {
      leaderIds: [1, -1],
      cancelAtMs: 500,
    })
    expect(leaderlessResult.outcome).toMatchObject({ reason: { message: 'cancelled' } })
    expect(leaderlessResult.elapsedMs).toBeLessThan(1_000)
    let isAborted = false
    const sentResult = await produceAndWait(
      (record, options) => {
        options?.signal?.addEventListener('abort', () => {
          isAborted = true
        })
        return sendWithoutAck(true)(record, options)
      },
      { cancelAtMs: 500 },
    )
    expect(sentResult.outcome).toMatchObject({ reason: { code: 'outcome-unknown' } })
    expect(isAborted).toBe(true)
  })

  it('rejects a partition that does not exist', async () => {
    const { outcome } = await produceAndWait(() => expect.fail('sent'), { input: { partition: 7 } })
    expect(outcome).toMatchObject({ reason: { code: 'invalid-input' } })
  })
})
