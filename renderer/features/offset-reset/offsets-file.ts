/** Reads offsets from a file: CSV with topic, partition and offset, or JSON with the same fields. */
import { z } from 'zod'
import { MAX_RESET_PARTITIONS, PartitionOffset } from '#contract/offsets'

export type OffsetsParseResult =
  | { readonly offsets: readonly PartitionOffset[] }
  | { readonly problem: string }

type PartitionOffset = z.infer<typeof PartitionOffset>

/** Maximum size of an offsets file. */
export const MAX_FILE_BYTES = 4 * 1024 * 1024

const JsonOffsets = z.union([z.array(PartitionOffset), z.object({ offsets: z.array(PartitionOffset) })])

export function parseOffsetsFile(text: string): OffsetsParseResult {
  const trimmedText = text.trim()
  const parseResult = /^[[{]/.test(trimmedText) ? parseJsonOffsets(trimmedText) : parseCsvOffsets(trimmedText)
  if ('problem' in parseResult) return parseResult
  if (parseResult.offsets.length === 0) return { problem: 'The file has no offsets.' }
  if (parseResult.offsets.length > MAX_RESET_PARTITIONS)
    return { problem: `The file has more than ${MAX_RESET_PARTITIONS} partitions.` }
  return parseResult
}

function parseJsonOffsets(text: string): OffsetsParseResult {
  try {
    const parseResult = JsonOffsets.safeParse(JSON.parse(text))
    if (parseResult.success)
      return { offsets: Array.isArray(parseResult.data) ? parseResult.data : parseResult.data.offsets }
  } catch {
    return { problem: 'The file is not valid JSON.' }
  }
  return {
    problem: 'The JSON file must contain a list of objects with the fields topic, partition and offset.',
  }
}

function parseCsvOffsets(text: string): OffsetsParseResult {
  const offsets: PartitionOffset[] = []
  for (const [index, line] of text.split(/\r?\n/).entries()) {
    const [topic = '', partition = '', offset = ''] = line
      .split(',')
      .map((cell) => cell.trim().replaceAll('"', ''))
    const isHeader = index === 0 && topic.toLowerCase() === 'topic'
    if (line.trim() === '' || isHeader) continue
    const offsetNumber = Number(offset)
    const row = PartitionOffset.safeParse({
      topic,
      partition: partition === '' ? null : Number(partition),
      offset: offset === '' ? null : Number.isSafeInteger(offsetNumber) ? offsetNumber : offset,
    })
    if (!row.success)
      return {
        problem: `Line ${index + 1} of the file does not have the format topic,partition,offset: ${line.slice(0, 80)}`,
      }
    offsets.push(row.data)
  }
  return { offsets }
}
