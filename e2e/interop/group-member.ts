/**
 * The Loupe member of `mixed-group.ts`, which describes its arguments. Its output stays uncommitted across polls, so
 * the result depends on the rebalance callbacks.
 */
import { ASSIGNORS, KafkaClient, systemRuntime } from '../../broker/library.ts'

const COMMIT_INTERVAL_MS = 200

const [bootstrap = '', name = '', assignor = '', transactionalId = ''] = process.argv.slice(2)
const stopController = new AbortController()
process.on('SIGTERM', () => stopController.abort())
const client = new KafkaClient({
  bootstrapServers: bootstrap.split(','),
  clientId: name,
  runtime: systemRuntime,
})
const consumer = client.consumer({
  groupId: 'mixed',
  autoOffsetReset: 'earliest',
  isolation: 'readCommitted',
  sessionTimeoutMs: 6_000,
  heartbeatIntervalMs: 300,
  assignors: Object.values(ASSIGNORS).filter((candidate) => candidate.name === assignor),
})
const transaction = transactionalId === '' ? null : client.transactionalProducer({ transactionalId })
const producer = transaction ?? client.producer()
const key = Buffer.from(name)
/** The time of the first output since the last commit, or null if there is none. */
let uncommittedSinceMs: number | null = null

async function commit(): Promise<void> {
  if (uncommittedSinceMs === null) return
  uncommittedSinceMs = null
  if (transaction === null) return consumer.commit()
  await transaction.sendOffsets(consumer.positions(), await consumer.groupMetadata())
  await transaction.commit()
}

async function abort(): Promise<void> {
  if (uncommittedSinceMs !== null) await transaction?.abort()
  uncommittedSinceMs = null
}

await transaction?.init()
await consumer.subscribe(['input'], { onRevoked: commit, onLost: abort })
while (!stopController.signal.aborted) {
  const records: { key: Buffer; value: Buffer | null }[] = []
  for (const batch of await consumer.pollBatches({ maxWaitMs: 100 }))
    batch.read((record) => void records.push({ key, value: record.value() }))
  if (records.length > 0) {
    if (uncommittedSinceMs === null) await transaction?.begin()
    uncommittedSinceMs ??= performance.now()
    await producer.sendBatch('output', records)
  }
  const isCommitDue =
    uncommittedSinceMs !== null && performance.now() - uncommittedSinceMs >= COMMIT_INTERVAL_MS
  if (isCommitDue && !consumer.isRebalancing()) await commit()
}
await consumer.close()
await producer.close()
await client.close()
