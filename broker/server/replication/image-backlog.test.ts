import { describe, expect, it } from 'vitest'
import { partitionImage, testTopicId } from '../../testing/group-fixture.ts'
import { ClusterImage, ImageChanges } from '../metadata/cluster-image.ts'
import { ImageBacklog } from './image-backlog.ts'

function createBacklogFixture(image: ClusterImage) {
  const backlog = new ImageBacklog(image)
  const putTopic = (name: string, partitionCount: number, topicIdPadding = 'A') => {
    const topic = {
      name,
      topicId: testTopicId(name, topicIdPadding),
      partitions: Array.from({ length: partitionCount }, (_, index) => partitionImage(index)),
    }
    image.topics.put(topic)
    return topic
  }
  const addChanges = (
    changedTopics: readonly { topicId: string }[],
    removedTopics: readonly ReturnType<typeof putTopic>[] = [],
  ) => {
    const changes = new ImageChanges()
    for (const { topicId } of changedTopics) changes.topics.add(topicId)
    for (const topic of removedTopics) changes.removedTopics.set(topic.topicId, topic)
    backlog.add(changes)
  }
  const drain = () => {
    const descriptions: string[] = []
    for (let item = backlog.next(); item !== null; item = backlog.next()) {
      descriptions.push(
        item.kind === 'changed' ? `${item.topic.name}-${item.partition.partition}` : `no ${item.topic.name}`,
      )
      if (item.kind === 'removed') backlog.markRemoved(item.topic)
    }
    return descriptions
  }
  return { backlog, putTopic, addChanges, drain }
}

describe('the backlog of image changes', () => {
  it('returns one partition at a time, and starts again with the first partition if the topic changes in the meantime', () => {
    const { backlog, putTopic, addChanges, drain } = createBacklogFixture(new ClusterImage())
    const [a, b] = [putTopic('a', 3), putTopic('b', 1)]
    addChanges([a, b])
    expect([backlog.next(), backlog.next()]).toMatchObject([
      { partition: { partition: 0 } },
      { partition: { partition: 1 } },
    ])
    addChanges([a])
    expect(drain()).toEqual(['b-0', 'a-0', 'a-1', 'a-2'])
    expect(backlog.isEmpty).toBe(true)
  })

  it('returns deleted topics first, because a new topic can have the same name', () => {
    const image = new ClusterImage()
    const { putTopic, addChanges, drain } = createBacklogFixture(image)
    const oldTopic = putTopic('a', 2)
    addChanges([oldTopic])
    image.topics.remove(oldTopic)
    addChanges([putTopic('a', 1, 'B')], [oldTopic])
    expect(drain()).toEqual(['no a', 'a-0'])
  })
})
