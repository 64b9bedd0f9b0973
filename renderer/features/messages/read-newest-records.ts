import type { AppReader } from '#contract'
import type { RecordPreview, ScanInput } from '#contract/kafka/messages'

/** Returns the newest committed records of a topic. */
export async function readNewestRecords(
  client: AppReader,
  selection: Pick<ScanInput, 'connectionId' | 'topic' | 'limit' | 'formats'>,
  signal: AbortSignal,
): Promise<RecordPreview[]> {
  const records: RecordPreview[] = []
  const events = client.messages.scan(
    {
      ...selection,
      from: { type: 'earliest' },
      to: { type: 'latest' },
      order: 'newest',
      partitions: [],
      readLimit: null,
      filters: [],
      predicate: '',
      isolation: 'readCommitted',
      ignoresTransactions: true,
    },
    { signal },
  )
  for await (const event of events) if (event.type === 'records') records.push(...event.records)
  return records
}
