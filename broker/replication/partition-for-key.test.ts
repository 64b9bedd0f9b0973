import { describe, expect, it } from 'vitest'
import { ClusterImage, ImageChanges } from '../metadata/cluster-image.ts'
import { initialKeyHashRecords } from '../metadata/key-hash.ts'
import { replay } from '../metadata/replay.ts'
import { partitionImage } from '../testing/group-fixture.ts'
import { partitionForKey } from './partition-for-key.ts'

const TOPIC = '__consumer_offsets'
const TOPIC_ID = 'AAECAwQFBgcICQoLDA0ODw'

/** An image with 50 partitions of the internal topic. */
function clusterImage({ isNew }: { readonly isNew: boolean }): ClusterImage {
  const image = new ClusterImage()
  const putTopic = () =>
    image.topics.put({
      name: TOPIC,
      topicId: TOPIC_ID,
      partitions: Array.from({ length: 50 }, (_, index) => partitionImage(index)),
    })
  if (!isNew) putTopic()
  for (const record of initialKeyHashRecords(image)) replay(image, record, new ImageChanges())
  if (isNew) putTopic()
  return image
}

describe('the partition of a group id', () => {
  // `Utils.abs(key.hashCode()) % 50` in Java
  it.each([
    ['test', 48],
    ['foobar', 13],
    ['polygenelubricants', 0],
  ])('is the same as in Kafka for %s', (groupId, partition) => {
    expect(partitionForKey(clusterImage({ isNew: true }), TOPIC, groupId)).toBe(partition)
  })

  it('uses the legacy hash in a cluster that already has the internal topic', () => {
    expect(partitionForKey(clusterImage({ isNew: false }), TOPIC, 'foobar')).toBe(35)
  })

  it('is -1 without the internal topic', () => {
    expect(partitionForKey(new ClusterImage(), TOPIC, 'test')).toBe(-1)
  })
})
