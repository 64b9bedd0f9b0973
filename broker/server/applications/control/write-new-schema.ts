import { z } from 'zod'
import { MIB } from '../../../base/index.ts'
import { type KafkaClient, type RegistryClient, subjectPath } from '../../../client/index.ts'
import {
  decodeRecords,
  LATEST_TIMESTAMP,
  readSchemaFrame,
  splitBatches,
  withSchemaFrame,
} from '../../../protocol/index.ts'

const MAX_PARTITIONS = 12
const StoredSchema = z.object({
  schema: z.string(),
  schemaType: z.string().optional(),
  references: z.unknown().optional(),
})

/**
 * Writes the last record of a partition again, with a new id for its schema. Clients cache schemas, so only a new id
 * makes them ask the registry. Returns false if the topic has no such record.
 */
export async function writeNewSchema(
  client: KafkaClient,
  registry: RegistryClient,
  { topic, nowMs }: { readonly topic: string; readonly nowMs: number },
): Promise<boolean> {
  const { partitions = [], topicId = null } = (await client.metadata()).topics.get(topic) ?? {}
  for (const { partition, leaderId } of partitions.slice(0, MAX_PARTITIONS)) {
    const isolation = 'readCommitted'
    const [end] = await client.admin.listOffsets([{ topic, partition, timestampMs: LATEST_TIMESTAMP }], {
      isolation,
    })
    // The last offset can be the marker of a transaction.
    const fetchOffset = Math.max(0, (end?.offset ?? 0) - 2)
    const [fetched] = await client.fetchBatches({
      broker: leaderId,
      partitions: [{ topic, topicId, partition, fetchOffset, maxBytes: MIB }],
      maxWaitMs: 0,
      minBytes: 1,
      maxBytes: MIB,
      isolation,
    })
    if (fetched === undefined || fetched.abortedTransactions.length > 0) continue
    const header = splitBatches(fetched.records, 'tolerant').findLast(({ isControl }) => !isControl)
    const {
      key = null,
      value = null,
      headers = [],
    } = (header && decodeRecords(fetched.records, header).at(-1)) ?? {}
    const frame = value && readSchemaFrame(value)
    if (value === null || typeof frame?.key !== 'number') continue
    const id = await registerAgain(registry, frame.key, { topic, nowMs })
    await client
      .producer()
      .send({ topic, partition, key, headers, value: withSchemaFrame(id, value.subarray(frame.sizeBytes)) })
    return true
  }
  return false
}

/** Other metadata gives the same schema a new id. The soft delete keeps the id, and the subject's latest version. */
async function registerAgain(
  registry: RegistryClient,
  oldId: number,
  { topic, nowMs }: { readonly topic: string; readonly nowMs: number },
): Promise<number> {
  const topicSubject = `${topic}-value`
  const uses = await registry.listSubjectVersions(oldId, { subject: topicSubject })
  const path = `${subjectPath((uses.find(({ subject }) => subject === topicSubject) ?? uses[0])?.subject ?? topicSubject)}/versions`
  const schema = await registry.request(StoredSchema, {
    path: `schemas/ids/${oldId}?subject=${encodeURIComponent(topicSubject)}`,
  })
  const { id, version } = await registry.request(z.object({ id: z.number(), version: z.number() }), {
    path,
    body: { ...schema, metadata: { properties: { 'loupe.fault': String(nowMs) } } },
  })
  await registry.send({ method: 'DELETE', path: `${path}/${version}` })
  return id
}
