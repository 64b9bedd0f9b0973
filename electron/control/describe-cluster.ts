import { partitionKey } from '#broker/base'
import { type KafkaClient, throwFirstError } from '#broker/client'
import { formatNames } from '#broker/data'
import { MAX_NAMED_ITEMS } from './group-facts.ts'
import { readRanges } from './record-baseline.ts'
import { readOffsets } from './test-cluster.ts'

const TIMEOUT_MS = 2_000

/** Says where the records can be that `topic` lacks: in other topics, or before or behind the commits of a group. */
export async function describeCluster(kafka: KafkaClient, topic: string): Promise<string[]> {
  const signal = AbortSignal.timeout(TIMEOUT_MS)
  const { topics } = await kafka.metadata({ fresh: true, signal })
  const others = [...topics.values()].filter(({ name }) => name !== topic && !name.startsWith('_'))
  const filled = [...(await readRanges(kafka, others, { signal }))].filter(([, { isEmpty }]) => !isEmpty)
  const lines = [`Other topics with records: ${formatNames(filled.map(([name]) => name).toSorted())}.`]
  const { groups } = await kafka.admin.listGroups({ signal })
  const ids = groups.flatMap(({ groupId, protocolType }) => (protocolType === 'share' ? [] : groupId))
  const offsets = await kafka.admin.listGroupOffsets(ids.slice(0, MAX_NAMED_ITEMS), { signal })
  for (const { groupId, partitions } of throwFirstError(offsets)) {
    const commits = new Map(partitions.map((each) => [partitionKey(each), each.offset]))
    const places = (await readOffsets(kafka, partitions, { end: 'last', signal })).map(
      (end) => `${end.topic}-${end.partition} at ${commits.get(partitionKey(end))} of ${end.offset}`,
    )
    lines.push(`The group ${groupId} has committed ${places.length > 0 ? formatNames(places) : 'nothing'}.`)
  }
  return lines
}
