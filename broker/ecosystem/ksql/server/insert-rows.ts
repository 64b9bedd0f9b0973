/** `/inserts-stream`: the first line names a stream or table, and each further line is a row. */
import { z } from 'zod'
import { describeError } from '../../../base/index.ts'
import { type JsonNode, parseJsonNode } from '../../../data/index.ts'
import { HttpError } from '../../../system/index.ts'
import { writableColumnsOf } from '../engine/row-values.ts'
import { createJsonReader } from '../formats/json-reader.ts'
import { suggestName } from '../language/suggest-name.ts'
import { KsqlError } from '../types/ksql-error.ts'
import type { SqlField, SqlValue } from '../types/sql-type.ts'
import { isTimeKind, parseTimeText } from '../types/time-text.ts'
import type { KsqlServer } from './ksql-server.ts'
import { parseBody } from './rest-body.ts'

/** Resolves after the first line. Acknowledges each row when it is written, and ends at the first bad one. */
export async function openInserts(
  server: KsqlServer,
  body: AsyncIterable<string>,
): Promise<AsyncIterable<readonly string[]>> {
  if (server.parts.options.isReadOnly === true)
    throw new HttpError(403, 'The connection is read-only, so no row can be inserted.')
  const lines = body[Symbol.asyncIterator]()
  const { target, properties } = parseBody(
    parseFirstLine((await lines.next()).value),
    z.object({ target: z.string(), properties: z.record(z.string(), z.unknown()).nullish() }),
  )
  const source = server.engine.catalog.getSource({ text: toName(target), span: { start: 0, end: 0 } })
  const columns = Object.values(writableColumnsOf(source)).flat()
  async function* acknowledge(): AsyncGenerator<readonly string[], void, void> {
    for (let seq = 0, line = await lines.next(); line.done !== true; seq += 1, line = await lines.next()) {
      try {
        await server.engine.insertRow(source, readRow(line.value, columns), properties ?? {})
      } catch (error) {
        return yield [
          JSON.stringify({ status: 'error', seq, error_code: 40_000, message: describeError(error) }),
        ]
      }
      yield [JSON.stringify({ status: 'ok', seq })]
    }
  }
  return acknowledge()
}

function parseFirstLine(line = ''): unknown {
  try {
    return JSON.parse(line)
  } catch {
    throw new HttpError(400, 'The first line must be JSON such as {"target":"ORDERS"}.')
  }
}

/** As in SQL, a name keeps its letter case only in quotes. */
function toName(text: string): string {
  return /^([`"]).*\1$/s.test(text) ? text.slice(1, -1) : text.toUpperCase()
}

function readRow(line: string, columns: readonly SqlField[]): Map<string, SqlValue> {
  const node = parseJsonNode(line)
  if (node.kind !== 'object') throw new KsqlError('A row must be a JSON object.')
  return new Map(
    node.entries.map(({ key, value }) => {
      const column =
        columns.find(({ name }) => name === key) ?? columns.find(({ name }) => name === toName(key))
      if (column === undefined)
        throw new KsqlError(
          `There is no column ${key}.${suggestName(
            toName(key),
            columns.map(({ name }) => name),
          )}`,
        )
      return [column.name, readValue(line, value, column)]
    }),
  )
}

function readValue(line: string, node: JsonNode, column: SqlField): SqlValue {
  const { kind } = column.type
  if (node.kind === 'string' && isTimeKind(kind)) return parseTimeText(kind, node.value)
  const read = createJsonReader({ format: 'JSON', columns: [column], isKey: false, isUnwrapped: true })
  return read(Buffer.from(line.slice(node.start, node.end)))?.[0] ?? null
}
