/** Reads a SELECT with its clauses. */
import type { Join, JoinWindow, KeyClause, Query, Relation, SelectItem, WindowClause } from './ast.ts'
import { readExpression } from './parse-expression.ts'
import { readDuration } from './parse-type.ts'
import { isName, type TokenReader } from './token-reader.ts'

/** The most JOIN clauses in a query. */
const MAX_JOINS = 64

const WINDOW_TYPES = ['TUMBLING', 'HOPPING', 'SESSION'] as const

/** Reads a query, from the word SELECT. */
export function readQuery(reader: TokenReader): Query {
  const { start } = reader
  reader.expect('SELECT')
  const select = reader.list(() => readSelectItem(reader))
  reader.expect('FROM')
  const from = readRelation(reader)
  const joins: Join[] = []
  for (let join = acceptJoin(reader); join !== null; join = acceptJoin(reader)) {
    if (joins.push(join) > MAX_JOINS)
      throw reader.error(`A query can have at most ${MAX_JOINS} joins.`, join.span)
  }
  return {
    kind: 'query',
    select,
    from,
    joins,
    window: acceptWindow(reader),
    where: reader.accept('WHERE') ? readExpression(reader) : null,
    groupBy: acceptKeyClause(reader, 'GROUP BY'),
    partitionBy: acceptKeyClause(reader, 'PARTITION BY'),
    having: reader.accept('HAVING') ? readExpression(reader) : null,
    emit: reader.accept('EMIT') ? reader.expectOneOf(['CHANGES', 'FINAL']) : null,
    limit: reader.accept('LIMIT') ? reader.wholeNumber() : null,
    span: reader.spanFrom(start),
  }
}

function readSelectItem(reader: TokenReader): SelectItem {
  const { start } = reader
  if (reader.accept('*')) return { kind: 'allColumns', source: null, span: reader.spanFrom(start) }
  if (reader.isAt('.', 1) && reader.isAt('*', 2)) {
    const source = reader.name().text
    reader.expect('. *')
    return { kind: 'allColumns', source, span: reader.spanFrom(start) }
  }
  const expression = readExpression(reader)
  if (reader.isAt('->')) {
    reader.expect('-> *')
    return { kind: 'allFields', base: expression, span: reader.spanFrom(start) }
  }
  return { kind: 'expression', expression, alias: acceptAlias(reader), span: reader.spanFrom(start) }
}

function acceptAlias(reader: TokenReader): string | null {
  if (reader.accept('AS')) return reader.name().text
  const startsClause =
    reader.isAt('BY', 1) || (reader.isAt('EMIT') && !reader.isAt(',', 1) && !reader.isAt('FROM', 1))
  return isName(reader.peek()) && !startsClause ? reader.name().text : null
}

function readRelation(reader: TokenReader): Relation {
  const source = reader.name()
  return { source, alias: acceptAlias(reader) ?? source.text, span: reader.spanFrom(source.span.start) }
}

function acceptJoin(reader: TokenReader): Join | null {
  const { start } = reader
  const word = reader.acceptOneOf(['JOIN', 'INNER', 'LEFT', 'RIGHT', 'FULL'])
  if (word === null) return null
  if (word !== 'JOIN' && word !== 'INNER') reader.accept('OUTER')
  if (word !== 'JOIN') reader.expect('JOIN')
  const type = word === 'JOIN' ? 'INNER' : word === 'FULL' ? 'OUTER' : word
  const relation = readRelation(reader)
  const within = acceptJoinWindow(reader)
  reader.expect('ON')
  return { type, relation, within, on: readExpression(reader), span: reader.spanFrom(start) }
}

function acceptJoinWindow(reader: TokenReader): JoinWindow | null {
  const { start } = reader
  if (!reader.accept('WITHIN')) return null
  const hasTwoSides = reader.accept('(')
  const beforeMs = readDuration(reader)
  let afterMs = beforeMs
  if (hasTwoSides) {
    reader.expect(',')
    afterMs = readDuration(reader)
    reader.expect(')')
  }
  const graceMs = reader.accept('GRACE PERIOD') ? readDuration(reader) : null
  return { beforeMs, afterMs, graceMs, span: reader.spanFrom(start) }
}

function acceptWindow(reader: TokenReader): WindowClause | null {
  const { start } = reader
  if (!reader.accept('WINDOW')) return null
  // A window may have a name, which has no effect.
  if (isName(reader.peek()) && WINDOW_TYPES.some((type) => reader.isAt(type, 1))) reader.next()
  const type = reader.expectOneOf(WINDOW_TYPES)
  reader.expect(type === 'SESSION' ? '(' : '( SIZE')
  const sizeMs = readDuration(reader)
  if (type === 'HOPPING') reader.expect(', ADVANCE BY')
  const advanceMs = type === 'HOPPING' ? readDuration(reader) : sizeMs
  let retentionMs: number | null = null
  let graceMs: number | null = null
  while ((retentionMs === null || graceMs === null) && reader.accept(',')) {
    if (retentionMs === null && reader.accept('RETENTION')) retentionMs = readDuration(reader)
    else if (graceMs === null && reader.accept('GRACE PERIOD')) graceMs = readDuration(reader)
    else throw reader.unexpected()
  }
  reader.expect(')')
  return { type, sizeMs, advanceMs, retentionMs, graceMs, span: reader.spanFrom(start) }
}

function acceptKeyClause(reader: TokenReader, keywords: string): KeyClause | null {
  const { start } = reader
  if (!reader.accept(keywords)) return null
  const isEnclosed = isAtEnclosedList(reader) && reader.accept('(')
  const expressions = reader.list(() => readExpression(reader))
  if (isEnclosed) reader.expect(')')
  return { expressions, span: reader.spanFrom(start) }
}

/** Tells `(a, b)` from `(a + b) * c`. */
function isAtEnclosedList(reader: TokenReader): boolean {
  if (!reader.isAt('(')) return false
  for (let ahead = 1, depth = 1; depth > 0 && reader.peek(ahead).kind !== 'end'; ahead++) {
    if (reader.isAt('(', ahead) || reader.isAt('[', ahead)) depth += 1
    else if (reader.isAt(')', ahead) || reader.isAt(']', ahead)) depth -= 1
    else if (depth === 1 && reader.isAt(',', ahead)) return true
  }
  return false
}
