/** Reads a file backwards with little memory: its rows go to a temporary file in blocks, which are read in reverse. */
import { mkdir, open, rm } from 'node:fs/promises'
import path from 'node:path'
import { deserialize, serialize } from 'node:v8'
import type { FileRow, FileRows } from './file-rows.ts'

export function reverseRows(rows: FileRows, temporaryPath: string, signal: AbortSignal): FileRows {
  let fraction = 0
  return {
    notes: rows.notes,
    fraction: () => fraction,
    async *chunks() {
      await mkdir(path.dirname(temporaryPath), { recursive: true, mode: 0o700 })
      const file = await open(temporaryPath, 'w+', 0o600)
      try {
        const blocks: { readonly position: number; readonly sizeBytes: number }[] = []
        let totalBytes = 0
        for await (const chunk of rows.chunks()) {
          signal.throwIfAborted()
          const bytes = serialize(chunk)
          await file.writeFile(bytes)
          blocks.push({ position: totalBytes, sizeBytes: bytes.length })
          totalBytes += bytes.length
          yield []
        }
        for (const { position, sizeBytes } of blocks.reverse()) {
          const { buffer } = await file.read(Buffer.alloc(sizeBytes), 0, sizeBytes, position)
          fraction = 1 - position / totalBytes
          yield (deserialize(buffer) as FileRow[]).reverse() // the cast is safe, because this function wrote the block
        }
      } finally {
        await file.close()
        await rm(temporaryPath, { force: true })
      }
    },
  }
}
