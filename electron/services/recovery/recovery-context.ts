/** What the parts of the `recovery` service share: their dependencies, and reading records. */
import type { Clock } from '#broker/base'
import { int64FromJson } from '#broker/protocol'
import type { AppServices } from '#contract'
import type { CallContext } from '#contract/define'
import type { ScanInput } from '#contract/kafka/messages'
import type { ClusterAccess, ClusterAddress } from '../../engines/cluster/index.ts'
import type { HeaderRow, HeaderRowEvent, RowContent, RowPayload } from '../../engines/read/index.ts'
import type { Database } from '../../store/database.ts'
import type { WorkspaceStore } from '../../store/workspace-store.ts'
import type { RecoveryWrites } from './recovery-writes.ts'

export type InputOf<Method extends keyof AppServices['recovery']> = Parameters<
  AppServices['recovery'][Method]
>[0]

export interface RecoveryContext {
  readonly access: ClusterAccess
  readonly clock: Clock
  readonly database: Database
  readonly workspace: Pick<WorkspaceStore, 'read'>
  readonly writes: RecoveryWrites
  readonly readRows: (
    call: ClusterAddress & { readonly input: ScanInput; readonly content: RowContent },
    context: CallContext,
  ) => AsyncIterable<HeaderRowEvent>
  /** Services without write protection. The calling mutation has already passed it. */
  readonly services: Pick<AppServices, 'access' | 'changes' | 'producing' | 'topics'>
}

export type RowSelection = Pick<ScanInput, 'connectionId' | 'topic' | 'limit'> &
  Partial<ScanInput> & { readonly content: RowContent }

/** Reads committed records, by default oldest first. */
export function scanRows(
  context: RecoveryContext,
  { content, ...selection }: RowSelection,
  signal: AbortSignal,
) {
  const input: ScanInput = {
    from: { type: 'earliest' },
    to: { type: 'latest' },
    order: 'oldest',
    partitions: [],
    readLimit: null,
    filters: [],
    predicate: '',
    isolation: 'readCommitted',
    // Most reads of this service are for known records.
    ignoresTransactions: true,
    ...(content === 'bytes' ? { formats: { key: 'hex', value: 'hex' } } : {}),
    ...selection,
  }
  return context.readRows({ ...context.access.address(input.connectionId), input, content }, { signal })
}

/** Reads the bytes of some dead letters, and of the records between them. */
export function scanLetters(
  context: RecoveryContext,
  { connectionId, topic, records }: Pick<InputOf<'planSendBack'>, 'connectionId' | 'topic' | 'records'>,
  signal: AbortSignal,
) {
  const ranges = [...Map.groupBy(records, ({ partition }) => partition)].map(([partition, requests]) => {
    const offsets = requests.map(({ offset }) => offset).sort((a, b) => a - b)
    return { partition, from: offsets[0] ?? 0, to: (offsets.at(-1) ?? 0) + 1 }
  })
  return scanRows(
    context,
    { connectionId, topic, ranges, limit: Number.MAX_SAFE_INTEGER, content: 'bytes' },
    signal,
  )
}

/** Collects the rows of a scan. `problems` names the partitions and batches that could not be read. */
export async function collectRows(context: RecoveryContext, selection: RowSelection, signal: AbortSignal) {
  const events = []
  for await (const event of scanRows(context, selection, signal)) events.push(event)
  signal.throwIfAborted()
  return summarizeRows(events)
}

export function summarizeRows(events: readonly HeaderRowEvent[]) {
  const progress = events.findLast((event) => event.type === 'progress')
  return {
    rows: events.flatMap((event) => (event.type === 'records' ? event.records : [])),
    rest: events.find((event) => event.type === 'done')?.rest ?? [],
    problems: listProblems(progress),
    caveats: progress?.caveats ?? [],
  }
}

export function listProblems(progress: Extract<HeaderRowEvent, { type: 'progress' }> | undefined): string[] {
  return (progress?.partitions ?? []).flatMap(({ partition, error, skipped }) => {
    const reason = error ?? skipped?.reason
    return reason === undefined ? [] : [`Partition ${partition} could not be read completely: ${reason}`]
  })
}

/** Converts a payload that was read with the content `bytes`. */
export function toBytes({ kind, text }: RowPayload): Buffer | null {
  return kind === 'null' ? null : Buffer.from(text, 'base64')
}

/** Converts a row that was read with the content `bytes`. */
export function toRecordBytes({ key, value, headers, timestampMs }: HeaderRow) {
  return {
    timestampMs: int64FromJson(timestampMs),
    key: toBytes(key),
    value: toBytes(value),
    headers: headers.map((header) => ({ key: header.key, value: toBytes(header.value) })),
  }
}

export function toPayloadInput(bytes: Buffer | null) {
  return bytes === null
    ? ({ type: 'null' } as const)
    : ({ type: 'base64', base64: bytes.toString('base64') } as const)
}
