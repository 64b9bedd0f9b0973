/** Finds the record and the group that a dead letter came from, for "Reproduce locally". */
import { AppError } from '#contract/errors'
import { TopicName } from '#contract/values'
import { restoreOriginal } from './dead-letter-headers.ts'
import { collectRows, type InputOf, type RecoveryContext, toBytes } from './recovery-context.ts'

/** Those of Spring and of share groups. */
const GROUP_HEADERS = ['kafka_dlt-original-consumer-group', '__dlq.errors.group']

export async function findOrigin(
  context: RecoveryContext,
  { connectionId, ...letter }: InputOf<'findOrigin'>,
  signal: AbortSignal,
) {
  const read = async ({ topic, partition, offset }: typeof letter) => {
    const ranges = [{ partition, from: offset, to: offset + 1 }]
    const { rows } = await collectRows(
      context,
      { connectionId, topic, ranges, limit: 1, content: 'bytes' },
      signal,
    )
    return rows.find((row) => row.offset === offset)
  }
  const row = await read(letter)
  if (row === undefined) throw new AppError('not-found', 'The dead letter no longer exists.')
  const headers = row.headers.map(({ key, value }) => ({ key, value: toBytes(value) }))
  const { partition, namedOffset, ...original } = restoreOriginal(headers, null)
  const topic = TopicName.safeParse(original.topic).data
  const { topics } = await context.access
    .client(connectionId)
    .metadata({ topics: topic ? [topic] : [], signal })
  if (topic === undefined || topics.get(topic)?.error !== null)
    return { record: letter, groupId: null, topics: [] }
  const record = { topic, partition: Number(partition ?? -1), offset: Number(namedOffset ?? -1) }
  // Retention may have deleted it. The dialog then shows that the letter itself is copied.
  const exists =
    record.partition >= 0 && record.offset >= 0 && (await read(record).catch(() => undefined)) !== undefined
  if (!exists) return { record: letter, groupId: null, topics: [topic] }
  const groupId = headers.find(({ key }) => GROUP_HEADERS.includes(key))?.value?.toString() ?? null
  return { record, groupId, topics: [] }
}
