import { describe, expect, it } from 'vitest'
import { SeededRandom } from '../../base/random.ts'
import { errorNameOf, KafkaError } from '../../protocol/kafka-error.ts'
import { caseCount, listSeeds } from '../../testing/case-counts.ts'
import { InFlightRecords } from './in-flight.ts'
import { RECORD_STATE_IDS } from './ranges.ts'
import { combineStateBatches, type StateBatch } from './state-batches.ts'

const LIMITS = { maxDeliveryCount: 5, maxRecordLocks: 100 }
const GAP = 0
const ACCEPT = 1
const RELEASE = 2
const REJECT = 3
const RENEW = 4

function createInFlight(startOffset = 0, storedBatches: readonly StateBatch[] = [], limits = LIMITS) {
  return new InFlightRecords(startOffset, storedBatches, () => limits)
}

/**
 * Acquires records up to the offset `last` from a log whose batches contain ten records each. Returns `[firstOffset,
 * lastOffset, deliveryCount]` for each acquired range.
 */
function acquire(
  inFlight: InFlightRecords,
  last: number,
  options: Partial<Parameters<InFlightRecords['acquire']>[0]> = {},
) {
  const first = inFlight.nextFetchOffset() ?? last + 1
  const spans = []
  for (let batchStart = first; batchStart <= last;) {
    const endOffset = Math.min(last, batchStart - (batchStart % 10) + 9)
    spans.push({ first: batchStart, last: endOffset })
    batchStart = endOffset + 1
  }
  return inFlight
    .acquire({
      memberId: 'a',
      maxRecords: 500,
      isRecordLimitMode: false,
      batchSize: 500,
      lockUntilMs: 1_000,
      spans,
      ...options,
    })
    .map((range) => [range.first, range.last, range.deliveryCount])
}

function acknowledge(
  inFlight: InFlightRecords,
  firstOffset: number,
  lastOffset: number,
  ...acknowledgeTypes: number[]
) {
  return inFlight.acknowledge('a', [{ firstOffset, lastOffset, acknowledgeTypes }], 2_000)
}

function errorNameThrownBy(task: () => unknown): string {
  try {
    task()
  } catch (error) {
    if (error instanceof KafkaError) return errorNameOf(error.code)
    throw error
  }
  return 'NONE'
}

describe('in-flight records', () => {
  it('start at the given offset and include acquired records', () => {
    const inFlight = createInFlight(5)
    expect([inFlight.startOffset, inFlight.endOffset, inFlight.nextFetchOffset()]).toEqual([5, 4, 5])
    expect(acquire(inFlight, 19)).toEqual([[5, 19, 1]])
    expect([inFlight.endOffset, inFlight.nextFetchOffset()]).toEqual([19, 20])
    expect(acquire(inFlight, 19)).toEqual([])
  })

  it('are acquired in whole batches, even if this exceeds `maxRecords`', () => {
    expect(acquire(createInFlight(), 39, { maxRecords: 11 })).toEqual([[0, 19, 1]])
  })

  it('are limited to the requested number in `record_limit` mode', () => {
    const inFlight = createInFlight()
    expect(acquire(inFlight, 39, { maxRecords: 11, isRecordLimitMode: true })).toEqual([[0, 10, 1]])
    expect(inFlight.nextFetchOffset()).toBe(11)
  })

  it('are limited to `maxRecordLocks` until the start offset advances', () => {
    const inFlight = createInFlight()
    expect(acquire(inFlight, 199)).toEqual([[0, 99, 1]])
    expect(inFlight.nextFetchOffset()).toBeNull()
    inFlight.commit(acknowledge(inFlight, 0, 49, ACCEPT).id)
    expect(inFlight.startOffset).toBe(50)
    expect(inFlight.nextFetchOffset()).toBe(100)
  })

  it('are available after a release, and archived when they reach the delivery count limit', () => {
    const inFlight = createInFlight(0, [], { ...LIMITS, maxDeliveryCount: 2 })
    for (const deliveryCount of [1, 2]) {
      expect(acquire(inFlight, 9)).toEqual([[0, 9, deliveryCount]])
      inFlight.commit(acknowledge(inFlight, 0, 9, RELEASE).id)
    }
    expect(acquire(inFlight, 9)).toEqual([])
    expect(inFlight.startOffset).toBe(10)
  })

  it('are delivered in smaller batches after repeated failed deliveries, and one by one on the last attempt', () => {
    const inFlightAfterDeliveries = (deliveryCount: number) =>
      createInFlight(
        0,
        [{ firstOffset: 0, lastOffset: 9, deliveryState: RECORD_STATE_IDS.available, deliveryCount }],
        {
          ...LIMITS,
          maxDeliveryCount: 6,
        },
      )
    expect(acquire(inFlightAfterDeliveries(2), 19)).toEqual([
      [0, 9, 3],
      [10, 19, 1],
    ])
    expect(acquire(inFlightAfterDeliveries(3), 19)).toEqual([[0, 4, 4]])
    expect(acquire(inFlightAfterDeliveries(4), 19)).toEqual([[0, 1, 5]])
    expect(acquire(inFlightAfterDeliveries(5), 19)).toEqual([[0, 0, 6]])
  })

  it('are not delivered together with other records after repeated failures', () => {
    const storedBatches = [
      { firstOffset: 3, lastOffset: 3, deliveryState: RECORD_STATE_IDS.available, deliveryCount: 4 },
    ]
    const inFlight = createInFlight(0, storedBatches)
    expect(acquire(inFlight, 9)).toEqual([[0, 2, 1]])
    expect(acquire(inFlight, 9)).toEqual([[3, 3, 5]])
    expect(acquire(inFlight, 9)).toEqual([[4, 9, 1]])
  })

  it('cannot be acquired while a state change is waiting to be stored', () => {
    const inFlight = createInFlight()
    acquire(inFlight, 9)
    const transition = acknowledge(inFlight, 0, 9, RELEASE)
    expect(inFlight.nextFetchOffset()).toBe(10)
    expect(errorNameThrownBy(() => acknowledge(inFlight, 0, 0, ACCEPT))).toBe('INVALID_RECORD_STATE')
    expect(inFlight.expireLocks(5_000)).toEqual([])
    inFlight.commit(transition.id)
    expect(inFlight.nextFetchOffset()).toBe(0)
  })

  it('remain acquired by the same member if an acknowledgement is rolled back', () => {
    const inFlight = createInFlight()
    acquire(inFlight, 9)
    inFlight.rollBack(acknowledge(inFlight, 0, 9, ACCEPT).id)
    expect(inFlight.startOffset).toBe(0)
    expect(acknowledge(inFlight, 0, 9, ACCEPT).changes).toHaveLength(1)
  })

  it('are released when the lock expires, and this counts as a delivery', () => {
    const inFlight = createInFlight()
    acquire(inFlight, 9, { lockUntilMs: 100 })
    expect(inFlight.nextLockExpiryMs()).toBe(100)
    expect(inFlight.expireLocks(99)).toEqual([])
    expect(inFlight.expireLocks(100)).toEqual([
      { firstOffset: 0, lastOffset: 9, deliveryState: RECORD_STATE_IDS.available, deliveryCount: 1 },
    ])
    expect(acquire(inFlight, 9)).toEqual([[0, 9, 2]])
  })

  it('remain locked after a renewal until the new lock expires', () => {
    const inFlight = createInFlight()
    acquire(inFlight, 9, { lockUntilMs: 100 })
    expect(acknowledge(inFlight, 0, 4, RENEW).changes).toEqual([])
    inFlight.expireLocks(1_000)
    expect(acquire(inFlight, 9)).toEqual([[5, 9, 2]])
  })

  it('do not change if one of several acknowledgements is invalid', () => {
    const inFlight = createInFlight()
    acquire(inFlight, 9)
    const batches = [
      { firstOffset: 0, lastOffset: 1, acknowledgeTypes: [ACCEPT] },
      { firstOffset: 8, lastOffset: 10, acknowledgeTypes: [ACCEPT] },
    ]
    expect(errorNameThrownBy(() => inFlight.acknowledge('a', batches, 0))).toBe('INVALID_REQUEST')
    expect(inFlight.ranges.every(({ pendingTransition }) => pendingTransition === null)).toBe(true)
  })

  it('can only be acknowledged by the member that has acquired them', () => {
    const inFlight = createInFlight()
    acquire(inFlight, 9, { memberId: 'b' })
    expect(errorNameThrownBy(() => acknowledge(inFlight, 0, 9, ACCEPT))).toBe('INVALID_RECORD_STATE')
    expect(inFlight.releaseMemberRecords('a').changes).toEqual([])
    expect(inFlight.releaseMemberRecords('b').changes).toHaveLength(1)
  })

  it('have the correct stored state for each acknowledgement type', () => {
    const inFlight = createInFlight()
    acquire(inFlight, 9)
    const { available, acknowledged, archived } = RECORD_STATE_IDS
    const { changes } = acknowledge(inFlight, 0, 3, ACCEPT, RELEASE, REJECT, GAP)
    expect(changes.map(({ firstOffset, deliveryState }) => [firstOffset, deliveryState])).toEqual([
      [0, acknowledged],
      [1, available],
      [2, archived],
    ])
  })

  it('are removed when the log start offset moves past them', () => {
    const inFlight = createInFlight()
    acquire(inFlight, 19)
    inFlight.advanceToLogStartOffset(15)
    expect(inFlight.startOffset).toBe(15)
    expect(acknowledge(inFlight, 0, 9, ACCEPT).changes).toEqual([])
    inFlight.advanceToLogStartOffset(100)
    expect([inFlight.startOffset, inFlight.endOffset]).toEqual([100, 99])
  })

  it('are restored from stored state batches, and offsets that are in no batch are available', () => {
    const inFlight = createInFlight(0, [
      { firstOffset: 0, lastOffset: 3, deliveryState: 2, deliveryCount: 1 },
      { firstOffset: 6, lastOffset: 7, deliveryState: 0, deliveryCount: 2 },
      { firstOffset: 9, lastOffset: 9, deliveryState: 4, deliveryCount: 3 },
    ])
    expect(inFlight.startOffset).toBe(4)
    expect(inFlight.deliveryCompleteCount).toBe(1)
    expect(acquire(inFlight, 12)).toEqual([
      [4, 5, 1],
      [6, 7, 3],
      [8, 8, 1],
      [10, 12, 1],
    ])
  })
})

/** The expected state of the records, which is tracked separately from the tested code. */
class ExpectedState {
  readonly ownerByOffset = new Map<number, string>()
  readonly acceptedOffsets = new Set<number>()
  readonly deliveryCounts = new Map<number, number>()
}

describe('in-flight records under random operations by several members', () => {
  it.each(listSeeds(caseCount(30)))('satisfy the invariants (seed %i)', (seed) => {
    const random = new SeededRandom(seed)
    const limits = { maxDeliveryCount: 2 + random.below(4), maxRecordLocks: 20 + random.below(60) }
    const endOffset = 200
    let storedBatches: StateBatch[] = []
    let storedStartOffset = 0
    let inFlight = createInFlight(0, [], limits)
    let expectedState = new ExpectedState()
    const allAcceptedOffsets = new Set<number>()
    let nowMs = 0
    const memberIds = ['a', 'b', 'c']
    const pendingChanges: { id: number; changes: readonly StateBatch[]; acceptedOffsets: number[] }[] = []
    const completeChange = (isStored: boolean) => {
      const pendingChange = pendingChanges.shift()
      if (pendingChange === undefined) return
      if (!isStored) {
        inFlight.rollBack(pendingChange.id)
        return
      }
      storedStartOffset = Math.max(storedStartOffset, inFlight.startOffset)
      storedBatches = combineStateBatches(storedBatches, pendingChange.changes, storedStartOffset)
      inFlight.commit(pendingChange.id)
      for (const offset of pendingChange.acceptedOffsets) allAcceptedOffsets.add(offset)
    }
    for (let step = 0; step < 400; step += 1) {
      nowMs += random.below(20)
      const memberId = memberIds[random.below(memberIds.length)] ?? 'a'
      switch (random.below(7)) {
        case 0:
        case 1:
        case 2: {
          const last = Math.min(endOffset - 1, (inFlight.nextFetchOffset() ?? 0) + random.below(40))
          const acquiredRanges = acquire(inFlight, last, {
            memberId,
            maxRecords: 1 + random.below(30),
            isRecordLimitMode: random.below(2) === 0,
            lockUntilMs: nowMs + 50 + random.below(100),
          })
          for (const [first = 0, endOffset = -1, deliveryCount = 0] of acquiredRanges) {
            expect(deliveryCount).toBeLessThanOrEqual(limits.maxDeliveryCount)
            for (let offset = first; offset <= endOffset; offset += 1) {
              expect(allAcceptedOffsets.has(offset)).toBe(false)
              expect(expectedState.ownerByOffset.has(offset)).toBe(false)
              expectedState.ownerByOffset.set(offset, memberId)
              expectedState.deliveryCounts.set(offset, deliveryCount)
            }
          }
          break
        }
        case 3: {
          const ownOffsets = [...expectedState.ownerByOffset]
            .filter(([, owner]) => owner === memberId)
            .map(([offset]) => offset)
          const first = ownOffsets[random.below(Math.max(1, ownOffsets.length))]
          if (first === undefined) break
          const type = [ACCEPT, ACCEPT, RELEASE, REJECT][random.below(4)] ?? ACCEPT
          const batches = [{ firstOffset: first, lastOffset: first, acknowledgeTypes: [type] }]
          try {
            const transition = inFlight.acknowledge(memberId, batches, nowMs + 100)
            pendingChanges.push({ ...transition, acceptedOffsets: type === ACCEPT ? [first] : [] })
            expectedState.ownerByOffset.delete(first)
          } catch (error) {
            expect(error).toBeInstanceOf(KafkaError)
          }
          break
        }
        case 4:
          completeChange(random.below(5) > 0)
          break
        case 5: {
          const changes = inFlight.expireLocks(nowMs)
          storedBatches = combineStateBatches(storedBatches, changes, storedStartOffset)
          break
        }
        default:
          if (random.below(10) === 0) {
            // The leader fails and loses the changes that have not been stored yet.
            pendingChanges.length = 0
            inFlight = createInFlight(storedStartOffset, storedBatches, limits)
            expectedState = new ExpectedState()
          }
      }
      // Locks may have expired in the meantime. Read the current owners from the tested code.
      expectedState.ownerByOffset.clear()
      for (const range of inFlight.ranges) {
        expect((range.state === 'acquired') === (range.memberId !== null)).toBe(true)
        if (range.memberId === null) continue
        for (let offset = range.first; offset <= range.last; offset += 1)
          expectedState.ownerByOffset.set(offset, range.memberId)
      }
      for (const { firstOffset, lastOffset, deliveryState } of storedBatches) {
        if (deliveryState !== RECORD_STATE_IDS.acknowledged) continue
        for (let offset = firstOffset; offset <= lastOffset; offset += 1)
          expect(allAcceptedOffsets.has(offset)).toBe(true)
      }
    }
    // At the end, every record is acknowledged or archived.
    while (pendingChanges.length > 0) completeChange(true)
    for (let round = 0; round < 2_000 && inFlight.startOffset < endOffset; round += 1) {
      inFlight.expireLocks(Number.MAX_SAFE_INTEGER)
      for (const [first = 0, lastOffset = -1] of acquire(inFlight, endOffset - 1)) {
        inFlight.commit(acknowledge(inFlight, first, lastOffset, ACCEPT).id)
      }
    }
    expect(inFlight.startOffset).toBe(endOffset)
  })
})

describe('records that were acquired together', () => {
  it('are acquired together again, whatever the limits of the later request', () => {
    const inFlight = createInFlight()
    expect(acquire(inFlight, 29, { batchSize: 20 })).toEqual([
      [0, 19, 1],
      [20, 29, 1],
    ])
    inFlight.commit(acknowledge(inFlight, 0, 29, RELEASE).id)
    expect(acquire(inFlight, 29, { maxRecords: 1, batchSize: 1 })).toEqual([[0, 19, 2]])
  })

  it('are one range in record limit mode, and the rest of their batch stays available', () => {
    const inFlight = createInFlight()
    expect(acquire(inFlight, 29, { isRecordLimitMode: true, maxRecords: 15, batchSize: 1 })).toEqual([
      [0, 14, 1],
    ])
    expect(acquire(inFlight, 29)).toEqual([
      [15, 19, 1],
      [20, 29, 1],
    ])
  })
})
