import { describe, expect, it } from 'vitest'
import { partitionImage } from '../../testing/group-fixture.ts'
import { ClusterImage, ImageChanges } from '../metadata/cluster-image.ts'
import { initialKeyHashRecords } from '../metadata/key-hash.ts'
import { replay } from '../metadata/replay.ts'
import { partitionForKey } from './partition-for-key.ts'

const TOPIC = '__consumer_offsets'
const TOPIC_ID = 'AAECAwQFBgcICQoLDA0ODw'

/**
 * Creates a metadata image in which `__consumer_offsets` has 50 partitions. The records from `initialKeyHashRecords`
 * select the hash function for group ids. In a new cluster, they are replayed before the topic is created.
 */
function clusterImage({ isNewCluster }: { readonly isNewCluster: boolean }): ClusterImage {
  const image = new ClusterImage()
  const putTopic = () =>
    image.topics.put({
      name: TOPIC,
      topicId: TOPIC_ID,
      partitions: Array.from({ length: 50 }, (_, index) => partitionImage(index)),
    })
  if (!isNewCluster) putTopic()
  for (const record of initialKeyHashRecords(image)) replay(image, record, new ImageChanges())
  if (isNewCluster) putTopic()
  return image
}

describe('the `__consumer_offsets` partition of a group id', () => {
  // The expected values are the results of `Utils.abs(key.hashCode()) % 50` in Java.
  it.each([
    ['test', 48],
    ['foobar', 13],
    ['polygenelubricants', 0],
  ])('is the same as in Kafka for %s', (groupId, partition) => {
    expect(partitionForKey(clusterImage({ isNewCluster: true }), TOPIC, groupId)).toBe(partition)
  })

  it('uses the legacy hash in a cluster that already has `__consumer_offsets`', () => {
    expect(partitionForKey(clusterImage({ isNewCluster: false }), TOPIC, 'foobar')).toBe(35)
  })

  it('is -1 if `__consumer_offsets` does not exist', () => {
    expect(partitionForKey(new ClusterImage(), TOPIC, 'test')).toBe(-1)
  })
})
