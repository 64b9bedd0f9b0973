/**
 * The syntax tree of the streaming SQL, as plain JSON data. Names are final: the parser has converted unquoted names to upper case
 * and removed the quotes of the others. No tree is deeper than `MAX_EXPRESSION_DEPTH`, so recursion over it is safe.
 */

/** A part of the SQL text, in UTF-16 offsets. `end` is exclusive. */
export type Span = { readonly start: number; readonly end: number }

type Node<Kind extends string, Fields = unknown> = {
  readonly kind: Kind
  readonly span: Span
} & Readonly<Fields>

/** The name of a source, column, type or variable, with its place in the text. */
export type Name = { readonly text: string; readonly span: Span }

/** The types without parameters. INT is read as INTEGER, and VARCHAR as STRING. */
export type PrimitiveTypeName = (typeof PRIMITIVE_TYPE_NAMES)[number]

/** Every `PrimitiveTypeName`. */
export const PRIMITIVE_TYPE_NAMES = [
  'BOOLEAN',
  'INTEGER',
  'BIGINT',
  'DOUBLE',
  'STRING',
  'BYTES',
  'DATE',
  'TIME',
  'TIMESTAMP',
] as const

/** A type as written. `custom` names a type of CREATE TYPE, which the catalog resolves. */
export type TypeNode =
  | Node<'primitive', { name: PrimitiveTypeName }>
  | Node<'decimal', { precision: number; scale: number }>
  | Node<'array', { element: TypeNode }>
  | Node<'map', { key: TypeNode; value: TypeNode }>
  | Node<'struct', { fields: readonly { readonly name: string; readonly type: TypeNode }[] }>
  | Node<'custom', { name: string }>

/** A unit of time. The singular is read as the plural. */
export type TimeUnit = 'MILLISECONDS' | 'SECONDS' | 'MINUTES' | 'HOURS' | 'DAYS'

/**
 * A constant. A minus sign directly before a number belongs to the literal. A whole number is an `integer` if it fits into 32 bits,
 * and otherwise a `bigint`. A number with an exponent is a `double`, and one with only a point is a `decimal`, whose `text` keeps
 * the written scale and has a digit before the point, such as `-0.50`, or no point, such as `1` for `1.`.
 */
export type Literal =
  | Node<'null'>
  | Node<'boolean', { value: boolean }>
  | Node<'integer', { value: number }>
  | Node<'bigint', { text: string }>
  | Node<'double', { value: number }>
  | Node<'decimal', { text: string }>
  | Node<'string', { value: string }>

/** `NAME` or `SOURCE.NAME`. */
export type ColumnReference = Node<'column', { source: string | null; name: string }>

/** `NAME(arguments)`, with the name in upper case. `COUNT(*)` has no arguments. Lambdas are the last arguments.
 * `isStandard` marks CONCAT that is written as `||`, and COUNT_DISTINCT that is written as `COUNT(DISTINCT …)`. */
export type FunctionCall = Node<'call', { name: string; arguments: readonly Expression[]; isStandard?: true }>

/** `x => body` or `(x, y) => body`. It occurs only as an argument of a function. */
export type Lambda = Node<'lambda', { parameters: readonly string[]; body: Expression }>

/** `<>` is read as `!=`. */
export type ComparisonOperator =
  '=' | '!=' | '<' | '<=' | '>' | '>=' | 'IS DISTINCT FROM' | 'IS NOT DISTINCT FROM'

/** One branch of a CASE expression. */
export type WhenClause = { readonly when: Expression; readonly result: Expression }

/** An expression. Parentheses leave no node, and `a || b` is read as `CONCAT(a, b)`. */
export type Expression =
  | Literal
  | ColumnReference
  | FunctionCall
  | Lambda
  /** A use of a parameter of an enclosing lambda. */
  | Node<'lambdaVariable', { name: string }>
  /** The first argument of TIMESTAMPADD, DATEADD, TIMEADD and their SUB forms. */
  | Node<'timeUnit', { unit: TimeUnit }>
  | Node<'sign', { operator: '+' | '-'; operand: Expression }>
  | Node<'arithmetic', { operator: '+' | '-' | '*' | '/' | '%'; left: Expression; right: Expression }>
  | Node<'comparison', { operator: ComparisonOperator; left: Expression; right: Expression }>
  | Node<'logical', { operator: 'AND' | 'OR'; left: Expression; right: Expression }>
  | Node<'not', { operand: Expression }>
  | Node<'isNull', { operand: Expression; isNegated: boolean }>
  | Node<'between', { operand: Expression; low: Expression; high: Expression; isNegated: boolean }>
  | Node<'in', { operand: Expression; items: readonly Expression[]; isNegated: boolean }>
  | Node<'like', { operand: Expression; pattern: Expression; escape: string | null; isNegated: boolean }>
  /** `operand` is null for `CASE WHEN condition …`, and set for `CASE operand WHEN value …`. */
  | Node<
      'case',
      { operand: Expression | null; branches: readonly WhenClause[]; otherwise: Expression | null }
    >
  | Node<'cast', { operand: Expression; type: TypeNode }>
  | Node<'array', { items: readonly Expression[] }>
  | Node<'map', { entries: readonly { readonly key: Expression; readonly value: Expression }[] }>
  | Node<'struct', { fields: readonly { readonly name: string; readonly value: Expression }[] }>
  /** `base[index]`, for arrays and maps. */
  | Node<'subscript', { base: Expression; index: Expression }>
  /** `base->name`. */
  | Node<'field', { base: Expression; name: string }>

/** One entry of the SELECT list. */
export type SelectItem =
  | Node<'expression', { expression: Expression; alias: string | null }>
  /** `*` or `SOURCE.*`. */
  | Node<'allColumns', { source: string | null }>
  /** `base->*`. */
  | Node<'allFields', { base: Expression }>

/** A stream or table in FROM or JOIN. Without an alias in the text, `alias` is the source's name. */
export type Relation = { readonly source: Name; readonly alias: string; readonly span: Span }

/** The WITHIN clause of a join of two streams. */
export type JoinWindow = {
  readonly beforeMs: number
  readonly afterMs: number
  readonly graceMs: number | null
  readonly span: Span
}

/** One JOIN clause. */
export type Join = {
  readonly type: 'INNER' | 'LEFT' | 'RIGHT' | 'OUTER'
  readonly relation: Relation
  readonly within: JoinWindow | null
  readonly on: Expression
  readonly span: Span
}

/** The WINDOW clause. `sizeMs` is the gap of a session window. `advanceMs` equals `sizeMs` unless the window is hopping. */
export type WindowClause = {
  readonly type: 'TUMBLING' | 'HOPPING' | 'SESSION'
  readonly sizeMs: number
  readonly advanceMs: number
  readonly retentionMs: number | null
  readonly graceMs: number | null
  readonly span: Span
}

/** The expressions of GROUP BY or PARTITION BY. */
export type KeyClause = { readonly expressions: readonly Expression[]; readonly span: Span }

/** A SELECT. On its own, it is a push query if it has EMIT, and otherwise a pull query. */
export type Query = Node<
  'query',
  {
    select: readonly SelectItem[]
    from: Relation
    joins: readonly Join[]
    window: WindowClause | null
    where: Expression | null
    groupBy: KeyClause | null
    partitionBy: KeyClause | null
    having: Expression | null
    emit: 'CHANGES' | 'FINAL' | null
    limit: number | null
  }
>

/** One entry of a WITH clause. An unquoted name is in upper case; a name in single quotes is as written. */
export type Property = { readonly name: string; readonly value: Literal; readonly span: Span }

/** A column in CREATE or ALTER. `headerKey` is set for `HEADER('key')`, and null for `HEADERS` and the other roles. */
export type ColumnDefinition = {
  readonly name: string
  readonly type: TypeNode
  readonly role: 'value' | 'key' | 'primaryKey' | 'headers'
  readonly headerKey: string | null
  readonly span: Span
}

/** The two kinds of sources. */
export type SourceKind = 'STREAM' | 'TABLE'

type Creation = {
  sourceKind: SourceKind
  name: Name
  orReplace: boolean
  ifNotExists: boolean
  properties: readonly Property[]
}

/** CREATE STREAM or CREATE TABLE on a topic. `isReadOnly` is set by the word SOURCE. */
export type CreateSource = Node<
  'createSource',
  Creation & { isReadOnly: boolean; columns: readonly ColumnDefinition[] }
>

/** CREATE STREAM or CREATE TABLE … AS SELECT. */
export type CreateAsSelect = Node<'createAsSelect', Creation & { query: Query }>

/** INSERT INTO … SELECT. */
export type InsertSelect = Node<
  'insertSelect',
  { target: Name; properties: readonly Property[]; query: Query }
>

type RowValues = { target: Name; columns: readonly Name[]; values: readonly Expression[] }

/** INSERT INTO … VALUES. `columns` is empty if the statement lists none. */
export type InsertValues = Node<'insertValues', RowValues>

/** ASSERT VALUES, or ASSERT NULL VALUES … KEY for a tombstone. */
export type AssertValues = Node<'assertValues', RowValues & { isTombstone: boolean }>

/** ASSERT STREAM or ASSERT TABLE. */
export type AssertSource = Node<
  'assertSource',
  {
    sourceKind: SourceKind
    name: Name
    columns: readonly ColumnDefinition[]
    properties: readonly Property[]
  }
>

/** What SHOW and LIST can list. */
export type ListSubject =
  | 'TOPICS'
  | 'STREAMS'
  | 'TABLES'
  | 'QUERIES'
  | 'FUNCTIONS'
  | 'PROPERTIES'
  | 'CONNECTORS'
  | 'CONNECTOR PLUGINS'
  | 'TYPES'
  | 'VARIABLES'

/** A statement. Its span does not include the semicolon. */
export type Statement =
  | Query
  | CreateSource
  | CreateAsSelect
  | InsertSelect
  | InsertValues
  | Node<'dropSource', { sourceKind: SourceKind; name: Name; ifExists: boolean; deletesTopic: boolean }>
  | Node<'alterSource', { sourceKind: SourceKind; name: Name; columns: readonly ColumnDefinition[] }>
  | Node<'createType', { name: Name; type: TypeNode; ifNotExists: boolean }>
  | Node<'dropType', { name: Name; ifExists: boolean }>
  /** `queryId` is null for ALL. */
  | Node<'reprocessQuery', { queryId: Name; deletesTopic: boolean }>
  | Node<'controlQuery', { action: 'TERMINATE' | 'PAUSE' | 'RESUME'; queryId: Name | null }>
  | Node<
      'createConnector',
      { connectorType: 'SOURCE' | 'SINK'; name: Name; ifNotExists: boolean; properties: readonly Property[] }
    >
  | Node<'dropConnector', { name: Name; ifExists: boolean }>
  /** `includesHidden` is set by SHOW ALL TOPICS, and `connectorType` by SHOW SOURCE CONNECTORS and SHOW SINK CONNECTORS. */
  | Node<
      'list',
      {
        subject: ListSubject
        isExtended: boolean
        includesHidden: boolean
        connectorType: 'SOURCE' | 'SINK' | null
      }
    >
  | Node<'describeSource', { name: Name; isExtended: boolean }>
  | Node<'describeSources', { sourceKind: SourceKind; isExtended: boolean }>
  | Node<'describeFunction', { name: Name }>
  | Node<'describeConnector', { name: Name }>
  | Node<'explainQuery', { queryId: Name }>
  | { readonly kind: 'explainStatement'; readonly span: Span; readonly statement: Statement }
  /** The topic's name keeps its letter case, also without quotes. */
  | Node<'print', { topic: Name; fromBeginning: boolean; interval: number | null; limit: number | null }>
  /** `value` is null for UNSET. */
  | Node<'setProperty', { name: string; value: string | null }>
  | Node<'alterSystem', { name: string; value: string }>
  /** `value` is null for UNDEFINE. */
  | Node<'defineVariable', { name: string; value: string | null }>
  | Node<'runScript', { path: string }>
  | Node<
      'assertTopic',
      { topic: Name; exists: boolean; properties: readonly Property[]; timeoutMs: number | null }
    >
  | Node<
      'assertSchema',
      { subject: string | null; id: number | null; exists: boolean; timeoutMs: number | null }
    >
  | AssertValues
  | AssertSource

/** The statement of one kind, such as `StatementOf<'print'>`. */
export type StatementOf<Kind extends Statement['kind']> = Extract<Statement, { readonly kind: Kind }>

/** The expression of one kind, such as `ExpressionOf<'cast'>`. */
export type ExpressionOf<Kind extends Expression['kind']> = Extract<Expression, { readonly kind: Kind }>
