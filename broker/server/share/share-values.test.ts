import { describe, expect, it } from 'vitest'
import { encodeMarkerBatch } from '../../protocol/control-record.ts'
import { writeBaseOffset } from '../../protocol/record-batch.ts'
import { encodeBatch } from '../../protocol/record-batch-records.ts'
import { parseDurationMs } from '../config/java-values.ts'
import { NO_BROKER_CONFIGS } from '../config/resolve.ts'
import { findAbortedRanges } from './aborted-batches.ts'
import { checkAcknowledgements, toAcknowledgementRanges } from './acknowledgements.ts'
import { parseAutoOffsetReset, resolveShareGroupConfig } from './group-config.ts'
import { isCoordinatorKey, toCoordinatorKey } from './state-store.ts'

describe('configs of share groups', () => {
  it.each([
    ['P1D', 86_400_000],
    ['PT1H30M', 5_400_000],
    ['P2DT3.5S', 172_803_500],
    ['PT', null],
    ['P', null],
    ['1h', null],
    ['P1Y', null],
  ])('convert the ISO 8601 duration %s to %s ms', (text, expected) => {
    expect(parseDurationMs(text)).toBe(expected)
  })

  it('accept `earliest`, `latest` and `by_duration` for `share.auto.offset.reset`', () => {
    expect(parseAutoOffsetReset('earliest')).toEqual({ kind: 'earliest' })
    expect(parseAutoOffsetReset('latest')).toEqual({ kind: 'latest' })
    expect(parseAutoOffsetReset('by_duration:PT1M')).toEqual({ kind: 'by_duration', durationMs: 60_000 })
  })

  it("are read from the group, the broker and Kafka's defaults, in this order", () => {
    const overrides = new Map([
      ['share.isolation.level', 'read_committed'],
      ['share.auto.offset.reset', 'earliest'],
    ])
    const brokerConfigs = {
      ...NO_BROKER_CONFIGS,
      static: new Map([['group.share.record.lock.duration.ms', '15000']]),
    }
    expect(resolveShareGroupConfig(overrides, brokerConfigs)).toEqual({
      autoOffsetReset: { kind: 'earliest' },
      isReadCommitted: true,
      canRenewLocks: true,
      deadLetterTopic: '',
      copiesDeadLetters: false,
      recordLockDurationMs: 15_000,
      maxDeliveryCount: 5,
      maxRecordLocks: 2_000,
    })
  })
})

describe('keys of share partitions', () => {
  const topicId = 'AAECAwQFBgcICQoLDA0ODw'

  it('are distinguished from other FindCoordinator keys', () => {
    expect(isCoordinatorKey(toCoordinatorKey({ groupId: 'a:b', topicId, partition: 7 }))).toBe(true)
    for (const key of [
      '',
      'group',
      'a:b:c',
      `:${topicId}:0`,
      `g:${topicId}:`,
      `g:${topicId}:x`,
      `g:${topicId}`,
    ]) {
      expect(isCoordinatorKey(key)).toBe(false)
    }
  })
})

describe('acknowledgements', () => {
  it('are grouped into ranges with the same acknowledge type', () => {
    const batches = [
      { firstOffset: 0, lastOffset: 4, acknowledgeTypes: [1, 1, 2, 2, 1] },
      { firstOffset: 5, lastOffset: 9, acknowledgeTypes: [1] },
    ]
    checkAcknowledgements(batches, { allowsRenew: false })
    expect(toAcknowledgementRanges(batches)).toEqual([
      { first: 0, last: 1, type: 'accept' },
      { first: 2, last: 3, type: 'release' },
      { first: 4, last: 4, type: 'accept' },
      { first: 5, last: 9, type: 'accept' },
    ])
  })
})

describe('aborted batches', () => {
  it('include all batches of an aborted transaction up to its abort marker', () => {
    const record = { timestampMs: 1, key: null, value: Buffer.from('v') }
    const transactionFields = { producerEpoch: 0, baseSequence: 0, isTransactional: true }
    const batches = [
      encodeBatch({ records: [record], producerId: 1, ...transactionFields }),
      encodeBatch({ records: [record], producerId: 2, ...transactionFields }),
      encodeBatch({ records: [record] }),
      encodeMarkerBatch({
        isCommit: false,
        coordinatorEpoch: 0,
        producerId: 1,
        producerEpoch: 0,
        timestampMs: 1,
      }),
      encodeBatch({ records: [record], producerId: 1, ...transactionFields }),
    ]
    batches.forEach((batch, offset) => writeBaseOffset(batch, 0, offset))
    const abortedRanges = findAbortedRanges(Buffer.concat(batches), (endOffset) => {
      expect(endOffset).toBe(5)
      return [{ producerId: 1, firstOffset: 0 }]
    })
    expect(abortedRanges).toEqual([{ first: 0, last: 0 }])
  })
})
