import { expect, it } from 'vitest'
import { writeBaseOffset } from '../../protocol/record-batch.ts'
import { MemoryDisk } from '../../testing/memory-disk.ts'
import { encodeMetadataBatch } from './metadata-batches.ts'
import { readStoredTopicIds } from './read-stored-topic-ids.ts'
import { encodeSnapshot } from './snapshot-format.ts'

const idOf = (name: string) => Buffer.alloc(16, name).toString('base64url')
const create = (name: string) => ({ type: 'TopicRecord', name, topicId: idOf(name) }) as const

it('leaves out a deleted topic that a lagging controller still has, and does not guess after damage', () => {
  const disk = new MemoryDisk()
  const read = () => readStoredTopicIds(disk, ['/broker', '/behind', '/ahead'])
  const write = (node: string, name: string, bytes: Buffer) => {
    disk.makeDirectory(`/${node}/__cluster_metadata-0`)
    disk.replaceFile(`/${node}/__cluster_metadata-0/${name}`, bytes)
  }
  expect(read()).toBeNull()
  const records = [create('a'), create('b')]
  const snapshot = encodeSnapshot(
    { endOffset: 2, epoch: 0 },
    { records, nowMs: 0, lastContainedLogTimestampMs: 0 },
  )
  const batch = encodeMetadataBatch([{ type: 'RemoveTopicRecord', topicId: idOf('a') }, create('c')], 0)
  writeBaseOffset(batch, 0, 2)
  write('behind', '0.log', encodeMetadataBatch(records, 0))
  write('ahead', '2-0.checkpoint', snapshot)
  write('ahead', '2.log', batch)
  expect(read()).toEqual(new Set([idOf('b'), idOf('c')]))
  write('ahead', '2-0.checkpoint', snapshot.subarray(0, -1))
  expect(read()).toBeNull()
})
