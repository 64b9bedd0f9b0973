import { describe, expect, it } from 'vitest'
import { encodeMarkerBatch } from '../../../protocol/control-record.ts'
import { KafkaError } from '../../../protocol/kafka-error.ts'
import { encodeBatch } from '../../../protocol/record-batch-records.ts'
import { openTestLog } from '../../../testing/log-fixture.ts'
import type { PartitionLog } from '../partition-log.ts'
import { MAX_VERIFICATIONS, VerificationStates } from './verification-states.ts'

const NOW_MS = 1_700_000_000_000
const PRODUCER_ID = 7

const producerFields = (producerEpoch: number, baseSequence: number) => ({
  producerId: PRODUCER_ID,
  producerEpoch,
  baseSequence,
})

const beginVerification = (log: PartitionLog, producerEpoch: number, baseSequence = 0, bumpsEpoch = true) =>
  log.producers.beginVerification(producerFields(producerEpoch, baseSequence), { bumpsEpoch, nowMs: NOW_MS })

function appendBatch(
  log: PartitionLog,
  producerEpoch: number,
  baseSequence: number,
  isTransactional = true,
): void {
  const bytes = encodeBatch({
    records: [{ timestampMs: NOW_MS, key: null, value: Buffer.from('v') }],
    ...producerFields(producerEpoch, baseSequence),
    isTransactional,
  })
  log.appendAsLeader(bytes, { leaderEpoch: 0, origin: 'client' })
}

function appendMarker(log: PartitionLog, producerEpoch: number): void {
  const marker = { isCommit: true, coordinatorEpoch: 0, timestampMs: NOW_MS }
  const bytes = encodeMarkerBatch({ producerId: PRODUCER_ID, producerEpoch, ...marker })
  log.appendAsLeader(bytes, { leaderEpoch: 0, origin: 'coordinator' })
}

function thrownErrorName(action: () => unknown): string {
  try {
    action()
  } catch (error) {
    if (error instanceof KafkaError) return error.errorName
    throw error
  }
  return 'NONE'
}

describe('VerificationStates', () => {
  it('needs no verification while the transaction is open', () => {
    const { log } = openTestLog()
    const guard = beginVerification(log, 0)
    expect(guard).not.toBeNull()
    appendBatch(log, 0, 0)
    expect(beginVerification(log, 0, 1)).toBeNull()
    expect(thrownErrorName(() => log.producers.checkVerified(producerFields(0, 1), null))).toBe('NONE')
  })

  it('rejects a verification guard after its transaction has ended', () => {
    const { log } = openTestLog()
    const guard = beginVerification(log, 0, 0, false)
    expect(thrownErrorName(() => log.producers.checkVerified(producerFields(0, 0), guard))).toBe('NONE')
    appendMarker(log, 0)
    expect(thrownErrorName(() => log.producers.checkVerified(producerFields(0, 0), guard))).toBe(
      'INVALID_TXN_STATE',
    )
    appendMarker(log, 1)
    expect(thrownErrorName(() => log.producers.checkVerified(producerFields(0, 0), guard))).toBe(
      'INVALID_PRODUCER_EPOCH',
    )
  })

  it('keeps the verification guard of the next transaction valid when the marker of the previous transaction arrives', () => {
    const { log } = openTestLog()
    const guard = beginVerification(log, 1)
    appendMarker(log, 1)
    expect(thrownErrorName(() => log.producers.checkVerified(producerFields(1, 0), guard))).toBe('NONE')
  })

  it('rejects a verification before the marker of the previous transaction is written', () => {
    const { log } = openTestLog()
    appendBatch(log, 0, 0)
    expect(thrownErrorName(() => beginVerification(log, 1))).toBe('CONCURRENT_TRANSACTIONS')
    appendMarker(log, 1)
    expect(thrownErrorName(() => beginVerification(log, 1))).toBe('NONE')
    expect(thrownErrorName(() => beginVerification(log, 0))).toBe('INVALID_PRODUCER_EPOCH')
  })

  it('lets no batch overtake one that has arrived before the marker of the previous transaction', () => {
    const { log } = openTestLog()
    appendBatch(log, 0, 0)
    expect(thrownErrorName(() => beginVerification(log, 1))).toBe('CONCURRENT_TRANSACTIONS')
    expect(thrownErrorName(() => appendBatch(log, 0, 1))).toBe('OUT_OF_ORDER_SEQUENCE_NUMBER')
  })

  it('evicts the oldest verification when `MAX_VERIFICATIONS` is reached, and removes expired verifications', () => {
    const states = new VerificationStates()
    const options = { bumpsEpoch: true, nowMs: NOW_MS }
    const guards = Array.from({ length: MAX_VERIFICATIONS + 1 }, (_, producerId) =>
      states.begin({ producerId, producerEpoch: 0, baseSequence: 0 }, options),
    )
    expect(guards.filter((guard) => !states.isValid(guard))).toEqual([{ producerId: 0 }])
    states.expire(NOW_MS + 10, 10)
    expect(guards.some((guard) => states.isValid(guard))).toBe(false)
  })
})

describe('first sequence number of a producer', () => {
  it('must be the lowest sequence number that was verified', () => {
    const { log } = openTestLog()
    beginVerification(log, 0, 3, false)
    beginVerification(log, 0, 4, false)
    expect(thrownErrorName(() => appendBatch(log, 0, 4))).toBe('OUT_OF_ORDER_SEQUENCE_NUMBER')
    expect(thrownErrorName(() => appendBatch(log, 0, 3))).toBe('NONE')
    expect(thrownErrorName(() => appendBatch(log, 0, 4))).toBe('NONE')
  })

  it('must be 0 in the first transaction if the epoch increases with each transaction', () => {
    const { log } = openTestLog()
    beginVerification(log, 0, 3)
    expect(thrownErrorName(() => appendBatch(log, 0, 3))).toBe('OUT_OF_ORDER_SEQUENCE_NUMBER')
  })

  it('must be 0 after a marker has increased the epoch', () => {
    const { log } = openTestLog()
    appendBatch(log, 0, 0)
    appendMarker(log, 1)
    expect(thrownErrorName(() => appendBatch(log, 1, 1))).toBe('OUT_OF_ORDER_SEQUENCE_NUMBER')
    expect(thrownErrorName(() => appendBatch(log, 1, 0))).toBe('NONE')
  })

  it('can be any number outside of transactions, but must be 0 in a new epoch', () => {
    const { log } = openTestLog()
    expect(thrownErrorName(() => appendBatch(log, 0, 5, false))).toBe('NONE')
    expect(thrownErrorName(() => appendBatch(log, 1, 6, false))).toBe('OUT_OF_ORDER_SEQUENCE_NUMBER')
    expect(thrownErrorName(() => appendBatch(log, 1, 0, false))).toBe('NONE')
  })
})
