/** The dead letter of a share group lacks the headers of its record, and by default also the key and the value. */
import { isDeepStrictEqual } from 'node:util'
import { describeError } from '#broker/base'
import { AppError } from '#contract/errors'
import type { ConnectionId } from '#contract/values'
import type { HeaderRow } from '../../engines/read/index.ts'
import { inParallel } from '../../runtime/in-parallel.ts'
import { restoreOriginal } from './dead-letter-headers.ts'
import { collectRows, type RecoveryContext, toBytes } from './recovery-context.ts'

const MAX_PARALLEL_READS = 4
/** How far the clock of a producer can be ahead of the broker's. */
const MAX_CLOCK_SKEW_MS = 5_000

/** For each such dead letter, its record, or why that cannot be read. */
export type SourceRows = ReadonlyMap<HeaderRow, HeaderRow | string>

export async function readSources(
  context: RecoveryContext,
  connectionId: ConnectionId,
  letters: readonly HeaderRow[],
): Promise<SourceRows> {
  const sources = new Map<HeaderRow, HeaderRow | string>()
  await inParallel(letters, MAX_PARALLEL_READS, async (letter) => {
    const { topic, partition, offset } = restoreOriginal(
      letter.headers.map(({ key, value }) => ({ key, value: toBytes(value) })),
      null,
    )
    if (topic === null || partition === null || offset === null) return
    const ranges = [{ partition: Number(partition), from: Number(offset), to: Number(offset) + 1 }]
    const { rows, problems } = await collectRows(
      context,
      { connectionId, topic, ranges, limit: 1, content: 'bytes' },
      new AbortController().signal,
    ).catch((error: unknown) => ({ rows: [], problems: [describeError(error)] }))
    const source = rows.find((row) => row.offset === Number(offset))
    if (letter.key.kind !== 'null' || letter.value.kind !== 'null') {
      // A topic that was created again has another record at this offset.
      if (source !== undefined && isDeepStrictEqual(toContent(source), toContent(letter)))
        sources.set(letter, source)
      return
    }
    if (source !== undefined && Number(source.timestampMs) > Number(letter.timestampMs) + MAX_CLOCK_SKEW_MS) {
      sources.set(
        letter,
        `${topic}-${partition}@${offset} is newer than its dead letter, so the topic may have been created again.`,
      )
      return
    }
    sources.set(
      letter,
      source ??
        `The dead letter has no copy of ${topic}-${partition}@${offset}. ${problems[0] ?? 'That record no longer exists.'}`,
    )
  })
  return sources
}

/** Returns the dead letter with the content of its record. @throws AppError. */
export function withSource(letter: HeaderRow, sources: SourceRows): HeaderRow {
  const source = sources.get(letter)
  if (source === undefined) return letter
  if (typeof source === 'string') throw new AppError('not-found', source)
  const isAdded = ({ key }: { readonly key: string }) => key.startsWith('__dlq.errors.')
  return {
    ...source,
    headers: [...source.headers.filter((header) => !isAdded(header)), ...letter.headers.filter(isAdded)],
  }
}

function toContent({ key, value }: HeaderRow) {
  return [toBytes(key), toBytes(value)]
}
