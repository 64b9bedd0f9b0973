import { describe, expect, it } from 'vitest'
import {
  configOverrides,
  createTopicCommand,
  type TopicDraft,
  validateTopicDraft,
} from './create-topic-form.ts'

const draft = (overrides: Partial<TopicDraft> = {}): TopicDraft => ({
  name: 'orders',
  partitionCount: 6,
  replicationFactor: 3,
  cleanupPolicy: 'delete',
  retention: '',
  localRetention: '',
  minInSyncReplicas: null,
  moreConfigs: '',
  ...overrides,
})

describe('validateTopicDraft', () => {
  it('rejects the name of an existing topic', () => {
    expect(validateTopicDraft(draft({ name: 'orders' }), 3, ['orders']).name).toContain('already exists')
  })

  it('rejects tiered storage for a compacted topic', () => {
    expect(validateTopicDraft(draft({ localRetention: '60000' }), 3)).toEqual({})
    for (const cleanupPolicy of ['compact', 'compact,delete'] as const)
      expect(
        validateTopicDraft(draft({ localRetention: '60000', cleanupPolicy }), 3).localRetention,
      ).toContain('compacted')
  })

  it('returns no problems for a valid draft', () => {
    expect(validateTopicDraft(draft(), 3)).toEqual({})
  })

  it.each([
    ['name', draft({ name: '' })],
    ['name', draft({ name: 'no spaces' })],
    ['name', draft({ name: '..' })],
    ['name', draft({ name: 'a'.repeat(250) })],
    ['partitionCount', draft({ partitionCount: 0 })],
    ['partitionCount', draft({ partitionCount: null })],
    ['partitionCount', draft({ partitionCount: 10_001 })],
    ['replicationFactor', draft({ replicationFactor: 4 })],
    ['replicationFactor', draft({ replicationFactor: null })],
    ['minInSyncReplicas', draft({ minInSyncReplicas: 4 })],
    ['moreConfigs', draft({ moreConfigs: 'segment.ms' })],
  ])('reports an invalid %s', (field, invalidDraft) => {
    expect(Object.keys(validateTopicDraft(invalidDraft, 3))).toEqual([field])
  })

  it('does not check the replication factor if the number of brokers is unknown', () => {
    expect(validateTopicDraft(draft({ replicationFactor: 9 }), null)).toEqual({})
  })
})

describe('configOverrides', () => {
  it('returns only values that differ from the defaults', () => {
    expect(configOverrides(draft())).toEqual({})
    expect(
      configOverrides(draft({ cleanupPolicy: 'compact', retention: '-1', minInSyncReplicas: 2 })),
    ).toEqual({
      'cleanup.policy': 'compact',
      'retention.ms': '-1',
      'min.insync.replicas': '2',
    })
  })

  it('parses additional configs line by line and ignores comments', () => {
    expect(
      configOverrides(draft({ moreConfigs: '# why\nsegment.ms = 1000\n\ncompression.type=lz4' })),
    ).toEqual({
      'segment.ms': '1000',
      'compression.type': 'lz4',
    })
  })
})

describe('createTopicCommand', () => {
  it('returns the equivalent kafka-topics.sh command', () => {
    expect(createTopicCommand(draft({ retention: '-1' }), 'a:1,b:2')).toBe(
      'kafka-topics.sh --bootstrap-server a:1 --create --topic orders --partitions 6 --replication-factor 3 --config retention.ms=-1',
    )
  })
})
