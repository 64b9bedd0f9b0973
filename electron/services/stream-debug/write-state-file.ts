/** Writes the rows of a store as JSON lines. Values are texts, and the query gives them their types, so that no number is rounded. */
import { randomBytes } from 'node:crypto'
import { z } from 'zod'
import { FILE_CHUNK_BYTES, SqlColumn, SqlRow } from '#contract/kafka/sql'
import type { Field } from '#contract/kafka/stream-debug'
import { quoteStringLiteral } from '#logic/sql/sql-text'

/** DuckDB's decimals end here. */
const MAX_DECIMAL_DIGITS = 38

const Line = z.object({ columns: z.array(SqlColumn).optional(), rows: z.array(SqlRow).default([]) })

interface FileOptions {
  readonly name: string
  readonly mask: (field: Field) => string | null
  readonly addChunk: (chunk: {
    name: string
    offset: number
    base64: string
    isLast: boolean
  }) => Promise<unknown>
  /** Removes the chunks after a failure or a cancellation. */
  readonly discard: (name: string) => Promise<void>
}

/** Returns the query that reads the file. */
export async function writeStateFile(
  lines: AsyncIterable<unknown>,
  options: FileOptions,
): Promise<{ text: string }> {
  const name = `state-${options.name.replaceAll(/[^\w-]/g, '_').slice(0, 120)}-${randomBytes(3).toString('hex')}.jsonl`
  const maskedNames = new Set<string>()
  let columns: readonly SqlColumn[] = []
  let pendingText = ''
  let offset = 0
  const flush = async (isEnd: boolean) => {
    const bytes = Buffer.from(pendingText)
    pendingText = ''
    for (let start = 0, isDone = false; !isDone; start += FILE_CHUNK_BYTES) {
      isDone = start + FILE_CHUNK_BYTES >= bytes.length
      const base64 = bytes.toString('base64', start, start + FILE_CHUNK_BYTES)
      await options.addChunk({ name, offset: offset + start, base64, isLast: isEnd && isDone })
    }
    offset += bytes.length
  }
  try {
    for await (const json of lines) {
      const line = Line.parse(json)
      columns = line.columns ?? columns
      for (const row of line.rows) {
        const entries = columns.map((column, index) => {
          const value = options.mask({ name: column.name, value: row[index] ?? null })
          if (value !== row[index]) maskedNames.add(column.name)
          return [column.name, value]
        })
        pendingText += `${JSON.stringify(Object.fromEntries(entries))}\n`
      }
      if (pendingText.length >= FILE_CHUNK_BYTES / 2) await flush(false)
    }
    await flush(true)
  } catch (error) {
    await options.discard(name)
    throw error
  }
  const types = columns.map(
    (column) =>
      `  ${quoteStringLiteral(column.name)}: '${maskedNames.has(column.name) ? 'VARCHAR' : toDuckDbType(column.type)}'`,
  )
  return {
    text: `SELECT * FROM read_json(${quoteStringLiteral(name)}, columns = {\n${types.join(',\n')}\n});`,
  }
}

/** Nested values stay JSON texts. */
function toDuckDbType(type: string): string {
  if (/^(BOOLEAN|INTEGER|BIGINT|DOUBLE|DATE|TIME|TIMESTAMP)$/.test(type)) return type
  return Number(/^DECIMAL\((\d+)/.exec(type)?.[1]) <= MAX_DECIMAL_DIGITS ? type : 'VARCHAR'
}
