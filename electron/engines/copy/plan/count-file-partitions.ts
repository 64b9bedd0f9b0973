/** A new topic needs as many partitions as the whole file names, and parsing a file twice would double the time of its import. */
import fs from 'node:fs'
import { MIB } from '#broker/base'
import type { FileLayout } from '#contract/kafka/copy'

/** How an export starts each line. */
const LINE_START = /^\{"partition":(\d{1,9}),"offset":/
const LINE_START_BYTES = 32
const NEWLINE = 0x0a

/** Returns the highest partition of an export in NDJSON plus 1. Returns null for any other file, which must then be parsed. */
export async function countFilePartitions(
  filePath: string,
  layout: Pick<FileLayout, 'columns'> | undefined,
): Promise<number | null> {
  if (layout?.columns.partition !== 'partition') return null
  let count = 0
  let lineStart = ''
  const endLine = (): boolean => {
    const partition = LINE_START.exec(lineStart)?.[1]
    const isKnown = partition !== undefined || lineStart === ''
    count = Math.max(count, Number(partition ?? -1) + 1)
    lineStart = ''
    return isKnown
  }
  const chunks: AsyncIterable<Buffer> = fs.createReadStream(filePath, { highWaterMark: MIB })
  for await (const chunk of chunks)
    for (let start = 0; start < chunk.length;) {
      const newline = chunk.indexOf(NEWLINE, start)
      const end = newline < 0 ? chunk.length : newline
      lineStart += chunk.toString('latin1', start, Math.min(end, start + LINE_START_BYTES - lineStart.length))
      if (newline >= 0 && !endLine()) return null
      start = end + 1
    }
  return endLine() ? count : null
}
