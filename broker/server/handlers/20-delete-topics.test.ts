import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { deleteTopics } from '../../protocol/generated/delete-topics.ts'
import { metadata } from '../../protocol/generated/metadata.ts'
import { errorNameOf } from '../../protocol/kafka-error.ts'
import { ClusterFixture } from '../../testing/cluster-fixture.ts'

describe('DeleteTopics', () => {
  let cluster: ClusterFixture
  beforeAll(async () => {
    cluster = await ClusterFixture.start()
  })
  afterAll(() => cluster.stop())

  const sendDeleteTopics = async (request: object, version: number) => {
    const { responses } = await cluster.call(
      deleteTopics,
      { topics: [], topicNames: [], timeoutMs: 1_000, ...request },
      { version },
    )
    return responses.map(({ name, errorCode }) => [name, errorNameOf(errorCode)])
  }
  const topicExists = async (name: string) => {
    const { topics } = await cluster.call(metadata, { topics: null }, { version: 12 })
    return topics.some((topic) => topic.name === name)
  }

  it.each([1, 2, 3, 4, 5])('deletes topics by name in v%i', async (version) => {
    const name = `named-${version}`
    await cluster.topic(name)
    expect(await sendDeleteTopics({ topicNames: [name] }, version)).toEqual([[name, 'NONE']])
    await expect.poll(() => topicExists(name)).toBe(false)
  })

  it('deletes topics by name and by id in v6', async () => {
    await cluster.topic('by-name')
    const topicId = await cluster.topic('by-id')
    expect(await sendDeleteTopics({ topics: [{ name: 'by-name' }] }, 6)).toEqual([['by-name', 'NONE']])
    expect(await sendDeleteTopics({ topics: [{ name: null, topicId }] }, 6)).toEqual([['by-id', 'NONE']])
    await expect.poll(() => topicExists('by-id')).toBe(false)
  })

  it.each([1, 5])('rejects an unknown topic and a repeated topic, which stays, in v%i', async (version) => {
    const name = `twice-${version}`
    await cluster.topic(name)
    const request = { topicNames: ['nowhere', name, name] }
    expect(await sendDeleteTopics(request, version)).toEqual([
      ['nowhere', 'UNKNOWN_TOPIC_OR_PARTITION'],
      [name, 'INVALID_REQUEST'],
    ])
    expect(await topicExists(name)).toBe(true)
  })

  it('rejects an unknown topic id, and a topic with both an id and a name', async () => {
    const topicId = await cluster.topic('both')
    expect(
      await sendDeleteTopics({ topics: [{ name: null, topicId: 'AAAAAAAAAAAAAAAAAAAAZQ' }] }, 6),
    ).toEqual([[null, 'UNKNOWN_TOPIC_ID']])
    expect(await sendDeleteTopics({ topics: [{ name: 'both', topicId }] }, 6)).toEqual([
      ['both', 'INVALID_REQUEST'],
    ])
    expect(await topicExists('both')).toBe(true)
  })
})

describe('DeleteTopics with delete.topic.enable=false', () => {
  let cluster: ClusterFixture
  beforeAll(async () => {
    cluster = await ClusterFixture.start({ configs: { 'delete.topic.enable': 'false' } })
    await cluster.topic('kept')
  })
  afterAll(() => cluster.stop())

  it.each([
    [2, 'INVALID_REQUEST'],
    [3, 'TOPIC_DELETION_DISABLED'],
    [6, 'TOPIC_DELETION_DISABLED'],
  ])('keeps the topic and rejects a v%i request with %s', async (version, error) => {
    const request = version === 6 ? { topics: [{ name: 'kept' }] } : { topicNames: ['kept'] }
    const { responses } = await cluster.call(deleteTopics, { timeoutMs: 1_000, ...request }, { version })
    expect(responses.map(({ name, errorCode }) => [name, errorNameOf(errorCode)])).toEqual([['kept', error]])
    const { topics } = await cluster.call(metadata, { topics: null }, { version: 12 })
    expect(topics.map(({ name }) => name)).toContain('kept')
  })
})
