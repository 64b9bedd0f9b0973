/** By default, the dead letter of a share group has only the position of its record. Sent back as it is, it would be a tombstone. */
import { describeError } from '#broker/base/logger'
import { AppError } from '#contract/errors'
import type { ConnectionId } from '#contract/values'
import type { HeaderRow } from '../shared/records/header-rows.ts'
import { inParallel } from '../shared/runtime/in-parallel.ts'
import { restoreOriginal } from './dead-letter-headers.ts'
import { collectRows, type RecoveryContext, toBytes } from './recovery-context.ts'

const MAX_PARALLEL_READS = 4

/** For each such dead letter, its record, or why that cannot be read. */
export type SourceRows = ReadonlyMap<HeaderRow, HeaderRow | string>

export async function readSources(
  context: RecoveryContext,
  connectionId: ConnectionId,
  letters: readonly HeaderRow[],
): Promise<SourceRows> {
  const sources = new Map<HeaderRow, HeaderRow | string>()
  const emptyLetters = letters.filter(({ key, value }) => key.kind === 'null' && value.kind === 'null')
  await inParallel(emptyLetters, MAX_PARALLEL_READS, async (letter) => {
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
    sources.set(
      letter,
      rows.find((row) => row.offset === Number(offset)) ??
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
  return {
    ...source,
    headers: [...letter.headers.filter(({ key }) => key.startsWith('__dlq.errors.')), ...source.headers],
  }
}
