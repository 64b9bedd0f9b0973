/** The entry of the parser: recursive descent, with no Node imports, so that the editor can use it. */
import type { ColumnDefinition, Name, Property, SourceKind, Span, Statement } from './ast.ts'
import { readExpression } from './parse-expression.ts'
import { readQuery } from './parse-query.ts'
import { acceptLiteral, readDuration, readType } from './parse-type.ts'
import { TokenReader } from './token-reader.ts'
import { tokenize } from './tokens.ts'
import { substituteVariables, type Variables } from './variables.ts'

/** A statement with its text. */
export interface ParsedStatement {
  /** Its spans are offsets in the script. */
  readonly statement: Statement
  /** The statement alone, with the values of its variables and with its semicolon. */
  readonly text: string
}

/**
 * Parses one statement: the whole script, or the part at `span` (see `splitStatements`). The semicolon is optional.
 * @throws SqlSyntaxError
 */
export function parseStatement(
  script: string,
  { span, variables = {} }: { readonly span?: Span; readonly variables?: Variables } = {},
): ParsedStatement {
  const { tokens, text } = substituteVariables(script, tokenize(script, span), variables)
  const reader = new TokenReader(script, tokens)
  const statement = readStatement(reader)
  const hasSemicolon = reader.accept(';')
  if (reader.peek().kind !== 'end') throw reader.unexpected(hasSemicolon ? 'only one statement' : undefined)
  return { statement, text: hasSemicolon ? text : `${text};` }
}

/** Parses a list of columns, such as `ID INT KEY, NAME STRING`. @throws SqlSyntaxError */
export function parseColumns(text: string): ColumnDefinition[] {
  const reader = new TokenReader(text, tokenize(text))
  const columns = reader.list(() => readColumn(reader))
  if (reader.peek().kind !== 'end') throw reader.unexpected('the end')
  return columns
}

type WithoutSpan<Node> = Node extends unknown ? Omit<Node, 'span'> : never
type Body = WithoutSpan<Statement>

const SOURCE_KINDS = ['STREAM', 'TABLE'] as const

const STATEMENTS: Readonly<Record<string, (reader: TokenReader) => Body>> = {
  CREATE: readCreate,
  INSERT: readInsert,
  DROP: readDrop,
  ALTER: readAlter,
  SHOW: readList,
  LIST: readList,
  DESCRIBE: readDescribe,
  EXPLAIN: readExplain,
  PRINT: readPrint,
  TERMINATE: (reader) => ({ kind: 'controlQuery', action: 'TERMINATE', queryId: readQueryId(reader) }),
  PAUSE: (reader) => ({ kind: 'controlQuery', action: 'PAUSE', queryId: readQueryId(reader) }),
  RESUME: (reader) => ({ kind: 'controlQuery', action: 'RESUME', queryId: readQueryId(reader) }),
  REPROCESS: (reader) => ({
    kind: 'reprocessQuery',
    queryId: reader.name(),
    deletesTopic: reader.accept('DELETE TOPIC'),
  }),
  SET: (reader) => ({ kind: 'setProperty', name: reader.string(), value: readAssignedString(reader) }),
  UNSET: (reader) => ({ kind: 'setProperty', name: reader.string(), value: null }),
  DEFINE: (reader) => ({
    kind: 'defineVariable',
    name: readNameAsWritten(reader).text,
    value: readAssignedString(reader),
  }),
  UNDEFINE: (reader) => ({ kind: 'defineVariable', name: readNameAsWritten(reader).text, value: null }),
  'RUN SCRIPT': (reader) => ({ kind: 'runScript', path: reader.string() }),
  ASSERT: readAssert,
}

function readStatement(reader: TokenReader): Statement {
  const { start } = reader
  if (reader.isAt('SELECT')) return readQuery(reader)
  reader.accept('SELECT')
  const read = Object.entries(STATEMENTS).find(([keywords]) => reader.accept(keywords))?.[1]
  if (read === undefined) throw reader.unexpected()
  return { ...read(reader), span: reader.spanFrom(start) }
}

function readCreate(reader: TokenReader): Body {
  const connector = reader.acceptOneOf(['SOURCE CONNECTOR', 'SINK CONNECTOR'])
  if (connector !== null) {
    const ifNotExists = reader.accept('IF NOT EXISTS')
    const name = reader.name()
    reader.expect('WITH')
    const connectorType = connector === 'SINK CONNECTOR' ? 'SINK' : 'SOURCE'
    return { kind: 'createConnector', connectorType, name, ifNotExists, properties: readProperties(reader) }
  }
  if (reader.accept('TYPE')) {
    const ifNotExists = reader.accept('IF NOT EXISTS')
    const name = reader.name()
    reader.expect('AS')
    return { kind: 'createType', name, type: readType(reader), ifNotExists }
  }
  const orReplace = reader.accept('OR REPLACE')
  const isReadOnly = reader.accept('SOURCE')
  const sourceKind = reader.expectOneOf(SOURCE_KINDS)
  const ifNotExists = reader.accept('IF NOT EXISTS')
  const name = reader.name()
  if (!/^[\w-]+$/.test(name.text))
    throw reader.error('The name of a stream or table may contain only letters, digits, _ and -.', name.span)
  const columns = acceptColumns(reader)
  const creation = { sourceKind, name, orReplace, ifNotExists, properties: acceptWith(reader) }
  if (columns.length === 0 && !isReadOnly && reader.accept('AS'))
    return { kind: 'createAsSelect', ...creation, query: readQuery(reader) }
  return { kind: 'createSource', ...creation, isReadOnly, columns }
}

function acceptColumns(reader: TokenReader): ColumnDefinition[] {
  if (!reader.accept('(')) return []
  const columns = reader.list(() => readColumn(reader))
  reader.expect(')')
  return columns
}

function readColumn(reader: TokenReader): ColumnDefinition {
  const { text: name, span } = reader.name()
  const type = readType(reader)
  const word = reader.acceptOneOf(['KEY', 'PRIMARY KEY', 'HEADERS', 'HEADER'])
  let headerKey: string | null = null
  if (word === 'HEADER') {
    reader.expect('(')
    headerKey = reader.string()
    reader.expect(')')
  }
  const roles = { KEY: 'key', 'PRIMARY KEY': 'primaryKey', HEADERS: 'headers', HEADER: 'headers' } as const
  return {
    name,
    type,
    role: word === null ? 'value' : roles[word],
    headerKey,
    span: reader.spanFrom(span.start),
  }
}

function acceptWith(reader: TokenReader): Property[] {
  return reader.accept('WITH') ? readProperties(reader) : []
}

function readProperties(reader: TokenReader): Property[] {
  reader.expect('(')
  const names = new Set<string>()
  const properties = reader.list((): Property => {
    const { start } = reader
    const name = reader.peek().kind === 'string' ? reader.string() : reader.name().text
    if (names.has(name)) throw reader.error(`The property ${name} is set twice.`, reader.spanFrom(start))
    names.add(name)
    reader.expect('=')
    const value = acceptLiteral(reader)
    if (value === null) throw reader.unexpected('a string in single quotes, a number, TRUE or FALSE')
    return { name, value, span: reader.spanFrom(start) }
  })
  reader.expect(')')
  return properties
}

function readInsert(reader: TokenReader): Body {
  reader.expect('INTO')
  const target = reader.name()
  const columns = reader.accept('(') ? reader.listUntil(')', () => reader.name()) : null
  if (columns !== null) reader.expect('VALUES')
  if (columns !== null || reader.accept('VALUES'))
    return { kind: 'insertValues', target, columns: columns ?? [], values: readValues(reader) }
  return { kind: 'insertSelect', target, properties: acceptWith(reader), query: readQuery(reader) }
}

function readValues(reader: TokenReader) {
  reader.expect('(')
  return reader.listUntil(')', () => readExpression(reader))
}

function readDrop(reader: TokenReader): Body {
  const subject = reader.expectOneOf([...SOURCE_KINDS, 'TYPE', 'CONNECTOR'])
  const ifExists = reader.accept('IF EXISTS')
  const name = reader.name()
  if (subject === 'TYPE') return { kind: 'dropType', name, ifExists }
  if (subject === 'CONNECTOR') return { kind: 'dropConnector', name, ifExists }
  return {
    kind: 'dropSource',
    sourceKind: subject,
    name,
    ifExists,
    deletesTopic: reader.accept('DELETE TOPIC'),
  }
}

function readAlter(reader: TokenReader): Body {
  const subject = reader.expectOneOf([...SOURCE_KINDS, 'SYSTEM'])
  if (subject === 'SYSTEM')
    return { kind: 'alterSystem', name: reader.string(), value: readAssignedString(reader) }
  const name = reader.name()
  const columns = reader.list(() => {
    reader.expect('ADD')
    reader.accept('COLUMN')
    return readColumn(reader)
  })
  return { kind: 'alterSource', sourceKind: subject, name, columns }
}

function readList(reader: TokenReader): Body {
  const list = { kind: 'list', isExtended: false, includesHidden: false, connectorType: null } as const
  if (reader.accept('ALL TOPICS'))
    return { ...list, subject: 'TOPICS', includesHidden: true, isExtended: reader.accept('EXTENDED') }
  if (reader.accept('SOURCE CONNECTORS')) return { ...list, subject: 'CONNECTORS', connectorType: 'SOURCE' }
  if (reader.accept('SINK CONNECTORS')) return { ...list, subject: 'CONNECTORS', connectorType: 'SINK' }
  const detailed = reader.acceptOneOf(['TOPICS', 'STREAMS', 'TABLES', 'QUERIES'])
  if (detailed !== null) return { ...list, subject: detailed, isExtended: reader.accept('EXTENDED') }
  return {
    ...list,
    subject: reader.expectOneOf([
      'FUNCTIONS',
      'PROPERTIES',
      'CONNECTORS',
      'CONNECTOR PLUGINS',
      'TYPES',
      'VARIABLES',
    ]),
  }
}

function readDescribe(reader: TokenReader): Body {
  const all = reader.acceptOneOf(['STREAMS', 'TABLES'])
  if (all !== null) {
    const sourceKind: SourceKind = all === 'STREAMS' ? 'STREAM' : 'TABLE'
    return { kind: 'describeSources', sourceKind, isExtended: reader.accept('EXTENDED') }
  }
  if (reader.accept('FUNCTION')) return { kind: 'describeFunction', name: reader.name() }
  if (reader.accept('CONNECTOR')) return { kind: 'describeConnector', name: reader.name() }
  // Before ksqlDB 0.16, EXTENDED stood before the name.
  const startsExtended = reader.isAt('EXTENDED') && reader.accept('EXTENDED')
  return {
    kind: 'describeSource',
    name: reader.name(),
    isExtended: startsExtended || reader.accept('EXTENDED'),
  }
}

function readExplain(reader: TokenReader): Body {
  const isStatement = ['SELECT', 'CREATE', 'INSERT'].some((word) => reader.isAt(word))
  return isStatement
    ? { kind: 'explainStatement', statement: readStatement(reader) }
    : { kind: 'explainQuery', queryId: reader.name() }
}

function readPrint(reader: TokenReader): Body {
  const topic = readNameAsWritten(reader)
  const fromBeginning = reader.accept('FROM BEGINNING')
  const interval = reader.acceptOneOf(['INTERVAL', 'SAMPLE']) === null ? null : reader.wholeNumber()
  if (interval === 0) throw reader.error('The interval must be at least 1.', reader.peek(-1).span)
  return {
    kind: 'print',
    topic,
    fromBeginning,
    interval,
    limit: reader.accept('LIMIT') ? reader.wholeNumber() : null,
  }
}

function readAssert(reader: TokenReader): Body {
  const isTombstone = reader.accept('NULL VALUES')
  if (isTombstone || reader.accept('VALUES')) {
    const target = reader.name()
    const columns = reader.accept('(') ? reader.listUntil(')', () => reader.name()) : []
    reader.expect(isTombstone ? 'KEY' : 'VALUES')
    return { kind: 'assertValues', target, columns, values: readValues(reader), isTombstone }
  }
  const sourceKind = reader.acceptOneOf(SOURCE_KINDS)
  if (sourceKind !== null)
    return {
      kind: 'assertSource',
      sourceKind,
      name: reader.name(),
      columns: acceptColumns(reader),
      properties: acceptWith(reader),
    }
  const exists = !reader.accept('NOT EXISTS')
  const timeout = () => (reader.accept('TIMEOUT') ? readDuration(reader) : null)
  if (reader.expectOneOf(['TOPIC', 'SCHEMA']) === 'TOPIC') {
    return {
      kind: 'assertTopic',
      topic: readNameAsWritten(reader),
      exists,
      properties: acceptWith(reader),
      timeoutMs: timeout(),
    }
  }
  const subject = reader.accept('SUBJECT') ? readNameAsWritten(reader).text : null
  const id = reader.accept('ID') ? reader.wholeNumber() : null
  if (subject === null && id === null) throw reader.unexpected()
  return { kind: 'assertSchema', subject, id, exists, timeoutMs: timeout() }
}

function readQueryId(reader: TokenReader): Name | null {
  return reader.accept('ALL') ? null : reader.name()
}

function readAssignedString(reader: TokenReader): string {
  reader.expect('=')
  return reader.string()
}

/** Reads a string, or a name without changing its letter case. */
function readNameAsWritten(reader: TokenReader): Name {
  const { kind, raw, span } = reader.peek()
  if (kind === 'word') reader.next()
  return { text: kind === 'word' ? raw : kind === 'string' ? reader.string() : reader.name().text, span }
}
