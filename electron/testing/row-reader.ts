/** Reads a file as an import does, without a cluster. */
import fs from 'node:fs'
import path from 'node:path'
import type { FileSource } from '#contract/kafka/copy'
import { openFileReader } from '../engines/copy/files/file-source.ts'

/** Returns a function that writes a file into `folder`, and returns its rows, notes and layout. */
export function createRowReader(folder: string) {
  return async (
    name: string,
    content: string | Buffer,
    {
      rowCount = 0,
      layoutVersion,
      refusesLosses = false,
      ...options
    }: Partial<FileSource> & { rowCount?: number; layoutVersion?: number; refusesLosses?: boolean } = {},
  ) => {
    const filePath = path.join(folder, name)
    fs.writeFileSync(filePath, content)
    const { signal } = new AbortController()
    const reader = await openFileReader(
      { type: 'file', path: filePath, ...options },
      { rowCount, layoutVersion, refusesLosses, temporaryPath: `${filePath}.rows`, signal },
    )
    const rows = []
    for await (const chunk of reader.chunks())
      for (const record of chunk)
        rows.push({
          line: record.offset,
          problem: record.details?.problem,
          partition: record.partition,
          timestampMs: record.timestampMs,
          key: record.key()?.toString() ?? null,
          value: record.value()?.toString() ?? null,
          hex: record.value()?.toString('hex'),
          isText: record.details?.isText?.value,
          headers: record.headers().map(({ key, value }) => `${key}=${value?.toString()}`),
        })
    const values = rows.map(({ line, problem, value }) =>
      problem === undefined ? value : `${line}: ${problem}`,
    )
    const notes = reader.caveats.map(({ message }) => message).join()
    return { rows, values, notes, mayBeEmpty: reader.mayBeEmpty, ...reader.layout }
  }
}
