/** The text with which an assistant continues a search: the offsets that no page has covered, and the topic that they belong to. */
import { deflateRawSync, inflateRawSync } from 'node:zlib'
import { z } from 'zod'
import { MIB } from '#broker/base'
import { AppError } from '#contract/errors'
import type { ScanInput, ScanRange } from '#contract/kafka/messages'
import { Offset, PartitionIndex } from '#contract/values'

const MAX_CURSOR_BYTES = 4 * MIB

const Cursor = z.object({
  v: z.literal(1),
  topic: z.string(),
  id: z.string().nullable(),
  rest: z.array(z.tuple([PartitionIndex, Offset, Offset], z.literal('tail'))),
})

export function formatCursor(topic: string, topicId: string | null, ranges: readonly ScanRange[]): string {
  const rest = ranges.map(({ partition, from, to, isTail }) => [
    partition,
    from,
    to,
    ...(isTail ? ['tail'] : []),
  ])
  return deflateRawSync(JSON.stringify({ v: 1, topic, id: topicId, rest })).toString('base64url')
}

/** @throws AppError with code `invalid-input`. */
export function parseCursor(text: string, topic: string): Pick<ScanInput, 'ranges' | 'topicId'> {
  const invalid = new AppError(
    'invalid-input',
    `cursor is not a nextCursor value from a search of ${topic}. Pass nextCursor unchanged.`,
  )
  let json: unknown
  try {
    json = JSON.parse(
      inflateRawSync(Buffer.from(text, 'base64url'), { maxOutputLength: MAX_CURSOR_BYTES }).toString(),
    )
  } catch {
    throw invalid
  }
  const cursor = Cursor.safeParse(json).data
  if (cursor?.topic !== topic) throw invalid
  return {
    topicId: cursor.id,
    ranges: cursor.rest.map(([partition, from, to, mark]) => ({
      partition,
      from,
      to,
      ...(mark && { isTail: true }),
    })),
  }
}
