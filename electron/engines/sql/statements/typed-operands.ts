/**
 * Makes numbers, times and durations compare, order and add as what they are, where their column has another type. Only the operand
 * is converted, so `SELECT *` still has the stored values, and a result can be produced again. A column without one meaning is refused.
 */
import type { DuckDBConnection } from '@duckdb/node-api'
import { Kind, NUMBER_KINDS, type Shape } from '#broker/data/serde'
import { quoteIdentifier, quoteStringLiteral } from '#logic/sql/sql-text'
import { errorAt } from '../sql-errors.ts'
import type { LoadedTable } from '../topics/load-topic.ts'
import { isTextShape, TIME_KINDS } from '../topics/shape.ts'
import { byteToCharOffset, type EditedText } from './edited-text.ts'
import { followPath, ITEM, lastNameOf, listTextPaths, type Origin } from './origin-paths.ts'
import { parseQuery, printQuery } from './query-tree.ts'
import { allNodes, argumentsOf, listOperands, type SerializedSql, type SyntaxNode } from './syntax-tree.ts'
import { printEdited, type TreeEdit } from './tree-edits.ts'
import { findMeaning, fitsMeaning, MEANING_MACROS, type Meaning } from './value-meaning.ts'
import { findJsonAccess, KEY_PAYLOAD_SQL, type OutputColumn, ValueOrigins } from './value-origins.ts'

const ORDERING_COMPARISON = /^COMPARE_(?:LESS|GREATER|(?:NOT_)?BETWEEN)/
const ORDERING_FUNCTION = /^(?:min|max|median|quantile\w*|approx_quantile)$/i
/** These order by their second argument. */
const PICKING_FUNCTION = /^(?:arg_?(?:min|max)(?:_null)?|(?:min|max)_by)$/i
const PASSING_AGGREGATE = /^(?:any_value|first|last|mode|arg_?m\w+|(?:min|max)(?:_by)?)$/i
const LIST_FUNCTION = /^(?:list|array)_(?:min|max|sum|avg|median|sort|reverse_sort|grade_up)$/i
/** Its second argument is the name of an aggregate. */
const LIST_AGGREGATE = /^(?:(?:list|array)_aggr(?:egate)?|aggregate)$/i
const ADDING_FUNCTION =
  /^(?:[-+*/%]|\/\/|f?sum|f?avg|mean|product|stddev\w*|var_\w+|variance|round|abs|floor|ceil(?:ing)?)$/i
const TIME_FUNCTION =
  /^(?:date_?(?:trunc|part|diff|sub)|time_bucket|strftime|age|timezone|(?:iso)?year|quarter|month(?:name)?|week(?:day)?|day(?:name|of\w+)?|isodow|hour|minute|second|last_day)$/i
const TIME_RESULT =
  /^(?:now|today|get_current_timestamp|current_(?:date|timestamp|localtimestamp)|date_?trunc|time_bucket|to_timestamp|make_(?:date|timestamp\w*)|(?:try_)?strptime|last_day)$/i
const CONSTRUCTOR = /^(?:row|struct_pack|list_value)$/i
const TIME_TYPE = /^(?:date$|datetime|timestamp)/i
const INTERVAL_RESULT = /^to_(?:year|month|week|day|hour|minute|(?:milli|micro)?second)s$/i
/** The seconds since 1973. */
const MIN_EPOCH_DIGITS = 9
const DURATION: Meaning = { kind: 'duration' }
const TEXT: Meaning = { kind: 'text' }
const TIME = { kind: 'time', type: 'TIMESTAMP', needsMacro: true } satisfies Meaning

interface TypingOptions {
  readonly connection: DuckDBConnection
  readonly tables: ReadonlyMap<string, LoadedTable>
  /** The lower-case paths into strings that are lists. */
  readonly textLists: ReadonlySet<string>
}

/** Returns the text itself if it needs no change. @throws AppError with code `invalid-input` if it orders a column without one meaning. */
export async function typeOperands(statement: EditedText, options: TypingOptions): Promise<string> {
  return new OperandTyper(statement, await parseQuery(options.connection, statement.text), options).run()
}

class OperandTyper {
  readonly #statement: EditedText
  readonly #tree: SerializedSql
  readonly #connection: DuckDBConnection
  readonly #origins: ValueOrigins
  readonly #edits = new Map<SyntaxNode, TreeEdit>()
  readonly #meanings = new Map<string, Meaning>()

  constructor(statement: EditedText, tree: SerializedSql, { connection, tables, textLists }: TypingOptions) {
    this.#statement = statement
    this.#tree = tree
    this.#connection = connection
    this.#origins = new ValueOrigins(tree.statements?.[0]?.node ?? {}, tables, textLists)
  }

  async run(): Promise<string> {
    const nodes = allNodes(this.#tree)
    const queryKeys = new Set([...this.#origins.outputs.keys()].flatMap(listSortKeys))
    for (const node of nodes) {
      if (node.null_order !== undefined && node.expression && !queryKeys.has(node))
        await this.#sortBy(node.expression)
      else await this.#visit(node)
    }
    for (const query of this.#origins.outputs.keys()) await this.#sortQuery(query)
    let hasChanged = this.#edits.size > 0
    for (const node of nodes)
      if (node.show_type === 'SUMMARY' && (await this.#summarize(node))) hasChanged = true
    if (!hasChanged) return this.#statement.text
    await this.#connection.run(MEANING_MACROS)
    return printEdited(this.#connection, this.#tree, this.#edits)
  }

  async #visit(node: SyntaxNode): Promise<void> {
    const { function_name: name = '', type } = node
    const operands = listOperands(node)
    const [first, second] = argumentsOf(node)
    const access = findJsonAccess(node)
    if (first?.columns && ORDERING_FUNCTION.test(name)) await this.#checkColumns(first)
    if (access?.opensEnvelope) this.#openKey(access.document)
    else if (typeof type === 'string' && type.startsWith('COMPARE_'))
      await this.#compare(operands, ORDERING_COMPARISON.test(type))
    else if (node.subquery_type === 'ANY' && node.child && node.subquery?.node.select_list?.length === 1)
      await this.#compare(
        [node.child, ...node.subquery.node.select_list],
        ORDERING_COMPARISON.test(node.comparison_type ?? ''),
      )
    else if (/^(?:least|greatest)$/i.test(name)) await this.#compare(operands, true)
    else if (PICKING_FUNCTION.test(name) && second) await this.#sortBy(second)
    else if (ORDERING_FUNCTION.test(name) && first) this.#convert(first, await this.#findOrder(first))
    else if (
      first &&
      LIST_FUNCTION.test(LIST_AGGREGATE.test(name) ? `list_${second?.literal?.text}` : name)
    ) {
      const sql = toValueSql(await this.#findOrder(first, this.#origins.find(first, [ITEM]), '[]'), '_item')
      if (sql !== null) this.#edits.set(first, { sql: `list_transform(x, lambda _item: ${sql})` })
    } else if (TIME_FUNCTION.test(name)) for (const operand of operands) await this.#readAsTime(operand)
    else if (node.child && TIME_TYPE.test(node.type_expr?.type_name ?? ''))
      await this.#castToTime(node, node.child)
    else if (ADDING_FUNCTION.test(name)) await this.#add(node, operands)
    if (access !== null || /json|^(?:typeof|count)$/i.test(name)) return
    for (const operand of operands)
      if (
        operand.column_names &&
        !this.#edits.has(operand) &&
        this.#origins.find(operand).some(({ mayBeJson }) => mayBeJson)
      )
        this.#edits.set(operand, { sql: 'loupe_unquote(x)' })
  }

  async #compare(operands: readonly SyntaxNode[], isOrdering: boolean): Promise<void> {
    const texts = operands.flatMap(({ literal }) => (literal?.kind === 'STRING' ? (literal.text ?? '') : []))
    const computed = operands.filter(({ literal }) => literal === undefined)
    if (!isOrdering && !texts.some((text) => text.includes('"payload"')))
      for (const operand of computed) this.#openKey(operand)
    if (operands.some((operand) => this.#isTime(operand))) {
      const hasNanos = texts.some((text) => /\.\d{7}/.test(text))
      if (texts.every((text) => fitsMeaning(text, 'time') || /^\d{4}-\d\d?-\d\d?[T ]\d\d?:/.test(text)))
        for (const operand of computed) await this.#readAsTime(operand, { isOrdering, hasNanos })
      return
    }
    const isPlainText = (node: SyntaxNode) => {
      const origins = this.#origins.find(node)
      return node.literal?.kind === 'STRING' || (origins.length > 0 && origins.every(isUnconvertedText))
    }
    // Equal texts are equal values, and an id needs no look at the column. `1.5s` is stored as `1.500s`.
    if (!isOrdering && operands.every(isPlainText) && !texts.some((text) => fitsMeaning(text, 'duration')))
      return
    const kinds = (['number', 'time', 'duration'] as const).filter((kind) =>
      texts.every((text) => fitsMeaning(text, kind)),
    )
    if (kinds.length === 0) return
    const meanings = new Map<SyntaxNode, Meaning>()
    for (const operand of computed) {
      const origins = this.#origins.find(operand)
      if (!origins.some(({ shape }) => isTextShape(shape))) {
        if (isOrdering) await this.#orderParts(operand, origins)
        continue
      }
      const meaning = await (isOrdering ? this.#findOrder(operand) : this.#findMeaning(origins))
      if (origins.some(({ isGuess }) => isGuess)) this.#convert(operand, meaning)
      else meanings.set(operand, meaning)
    }
    const [kind] = kinds.filter(
      (each) => meanings.size > 0 && [...meanings.values()].every((meaning) => meaning.kind === each),
    )
    if (kind === undefined) return
    for (const [operand, meaning] of meanings) this.#convert(operand, meaning)
    for (const operand of operands) {
      const { kind: literalKind, text = '' } = operand.literal ?? {}
      // DuckDB would round a text to the scale of the column.
      if (kind === 'number' && literalKind === 'STRING') this.#edits.set(operand, { sql: `(${text})` })
      else if (kind !== 'number' && fitsMeaning(text, kind))
        this.#convert(operand, kind === 'time' ? TIME : DURATION)
    }
  }

  async #add(call: SyntaxNode, operands: readonly SyntaxNode[]): Promise<void> {
    const name = call.function_name?.toLowerCase() ?? ''
    const isTime = (node: SyntaxNode) =>
      this.#isTime(node) ||
      isInterval(node) ||
      this.#origins.find(node).some(({ shape }) => mayBeTimeArray(shape))
    const shiftsTime = /^[-+]$/.test(name) && operands.some(isTime)
    for (const operand of operands) {
      if (shiftsTime) await this.#readAsTime(operand)
      if (this.#edits.has(operand)) continue
      const meaning = await this.#findMeaning(this.#origins.find(operand))
      // DuckDB has no sum of intervals. It refuses any other text, and `statementError` names the cast.
      if (name === 'sum' && meaning.kind === 'duration') {
        this.#edits.set(operand, { sql: 'loupe_duration_nanos(x)' })
        this.#edits.set(call, { sql: 'to_microseconds((x // 1000)::BIGINT)' })
      } else this.#convert(operand, meaning)
    }
  }

  /** A number or a list is invalid where a time is needed, so reading it as one changes no valid statement. */
  async #readAsTime(node: SyntaxNode, { isOrdering = false, hasNanos = false } = {}): Promise<void> {
    const origins = this.#origins.find(node)
    const time: Meaning = hasNanos ? { ...TIME, type: 'TIMESTAMP_NS' } : TIME
    if (origins.length > 0 && origins.every(({ shape }) => mayBeEpoch(shape) || mayBeTimeArray(shape)))
      return this.#convert(node, time)
    const meaning = await (isOrdering ? this.#findOrder(node) : this.#findMeaning(origins))
    if (meaning.kind === 'time') this.#convert(node, time)
    else if (meaning.kind === 'guess') this.#convert(node, meaning)
    else if (meaning.kind === 'number' && meaning.areEpochs)
      this.#edits.set(node, { sql: toValueSql(time) ?? 'x' })
  }

  async #castToTime(cast: SyntaxNode, child: SyntaxNode): Promise<void> {
    const meaning = await this.#findMeaning(this.#origins.find(child))
    if (meaning.kind === 'time' && !meaning.needsMacro) return
    await this.#readAsTime(child, { hasNanos: /ns$/i.test(cast.type_expr?.type_name ?? '') })
    const edit = this.#edits.get(child)
    // `try` takes no aggregate.
    if (edit && cast.try_cast && child.column_names) this.#edits.set(child, { sql: `try(${edit.sql})` })
  }

  async #sortBy(node: SyntaxNode): Promise<void> {
    const origins = this.#origins.find(node)
    const sql = origins.some(({ isConverted }) => isConverted) ? null : toSortSql(await this.#findOrder(node))
    if (sql !== null) this.#edits.set(node, { sql })
  }

  /** A key of a query can also be the name or the position of a column, or ALL. */
  async #sortQuery(query: SyntaxNode): Promise<void> {
    const { columns = [], isOpen = true } = this.#origins.outputs.get(query) ?? {}
    const isUnion = query.type !== 'SELECT_NODE'
    const orders: SyntaxNode[] = []
    let hasChanged = false
    for (const key of listSortKeys(query)) {
      const { expression = {} } = key
      const { literal, column_names: [name, ...rest] = [] } = expression
      const isAll = expression.class === 'STAR' && !expression.expr && !isOpen
      const named = columns.filter(
        (column) =>
          rest.length === 0 && !column.isUnnested && column.name.toLowerCase() === name?.toLowerCase(),
      )
      const position = literal?.kind === 'INTEGER' && !isOpen ? Number(literal.text) : 0
      const meant = isAll ? columns : position > 0 ? columns.slice(position - 1, position) : named.slice(0, 1)
      if (meant.length === 0) {
        if (!isUnion) await this.#sortBy(expression)
        orders.push(key)
      }
      for (const column of meant) {
        const edit = await this.#findSortEdit(expression, column, query)
        const own = isAll
          ? { ...ONE, literal: { kind: 'INTEGER', text: String(columns.indexOf(column) + 1) } }
          : expression
        if (edit !== null) this.#edits.set(own, edit)
        hasChanged ||= edit !== null
        orders.push({ ...key, expression: own })
      }
    }
    if (!hasChanged) return
    const modifiers = query.modifiers?.map((modifier) =>
      modifier.orders ? { ...modifier, orders } : modifier,
    )
    if (!isUnion) return void Object.assign(query, { modifiers })
    // A union takes no expression as a key.
    const outer = (await parseQuery(this.#connection, 'FROM (SELECT 1)')).statements?.[0]?.node
    const from = {
      ...outer?.from_table,
      subquery: { ...outer?.from_table?.subquery, node: { ...query, modifiers: [] } },
    }
    for (const property of Object.keys(query)) Reflect.deleteProperty(query, property)
    Object.assign(query, outer, { from_table: from, modifiers })
  }

  async #findSortEdit(
    key: SyntaxNode,
    { name, node, find, isUnnested }: OutputColumn,
    query: SyntaxNode,
  ): Promise<TreeEdit | null> {
    const origins = find([])
    if (origins.some(({ isConverted }) => isConverted)) return null
    const reference = { ...key, ...COLUMN, column_names: [name] }
    const sql = toSortSql(await this.#findOrder(node ?? reference, origins))
    if (sql === null) return null
    if (isUnnested)
      throw this.#errorAt(
        key,
        `ORDER BY would order ${name} by the alphabet. Move the SELECT with unnest into a subquery, and order its result.`,
      )
    // After GROUP BY ALL, a key is an item or an aggregate.
    const isAggregate = (part: SyntaxNode) =>
      part.class === 'WINDOW' || PASSING_AGGREGATE.test(part.function_name ?? '')
    if (query.aggregate_handling === 'FORCE_AGGREGATES' && !allNodes(node ?? {}).some(isAggregate))
      return { sql: `any_value(${sql})`, operand: node ?? reference }
    // The key cannot repeat `unnest`, but it can use the alias.
    const isRepeatable = node !== undefined && !allNodes(node).some((part) => part.function_name === 'unnest')
    return { sql, operand: isRepeatable ? node : reference }
  }

  /** SUMMARIZE orders every column, so it gets them converted. Returns true if that changes its query. */
  async #summarize(table: SyntaxNode): Promise<boolean> {
    const replacements = await this.#listConversions(
      this.#origins.outputs.get(table.query ?? {})?.columns ?? [],
    )
    if (replacements.length === 0) return false
    const list = replacements.map(({ name, sql }) => `${sql} AS ${name}`).join(', ')
    const outer = (await parseQuery(this.#connection, `SELECT * REPLACE (${list}) FROM (SELECT 1)`))
      .statements?.[0]?.node
    Object.assign(outer?.from_table?.subquery ?? {}, { node: table.query })
    Object.assign(table, { query: outer })
    return true
  }

  /** `max(COLUMNS(…))` is one expression for all its columns, so none of them can be converted. */
  async #checkColumns(star: SyntaxNode): Promise<void> {
    const names = allNodes(star.expr ?? {}).flatMap(({ literal }) => literal?.text ?? [])
    const pattern = star.expr?.literal?.text
    const columns: OutputColumn[] = []
    for (const column of this.#origins.listColumns(star)) {
      const isListed = star.expr?.function_name !== 'list_value' || names.includes(column.name)
      if (pattern === undefined ? isListed : await this.#matches(column.name, pattern)) columns.push(column)
    }
    const [first] = await this.#listConversions(columns)
    if (first !== undefined)
      throw this.#errorAt(
        star,
        `COLUMNS would order ${first.name} by the alphabet. Exclude that column, and name it separately.`,
      )
  }

  async #matches(text: string, pattern: string): Promise<boolean> {
    const query = `SELECT regexp_matches(${quoteStringLiteral(text)}, ${quoteStringLiteral(pattern)})`
    return (await this.#connection.runAndReadAll(query)).getRows()[0]?.[0] === true
  }

  async #listConversions(columns: readonly OutputColumn[]) {
    const conversions: { readonly name: string; readonly sql: string }[] = []
    for (const column of columns) {
      const [name, origins] = [quoteIdentifier(column.name), column.find([])]
      if (column.name === '' || origins.some(({ isConverted, isRecordPart }) => isConverted || isRecordPart))
        continue
      if (!origins.some(({ shape }) => isTextShape(shape) || shape.wrapsSingleValues)) continue
      const sql = toValueSql(await this.#findOrder({ ...COLUMN, column_names: [column.name] }, origins), name)
      if (sql !== null) conversions.push({ name, sql })
    }
    return conversions
  }

  #errorAt({ query_location: location = 0 }: SyntaxNode, message: string) {
    return errorAt(this.#statement.originalOffset(byteToCharOffset(this.#statement.text, location)), message)
  }

  #openKey(node: SyntaxNode): void {
    if (this.#origins.find(node).some(({ hasEnvelope }) => hasEnvelope))
      this.#edits.set(node, { sql: KEY_PAYLOAD_SQL })
  }

  #convert(node: SyntaxNode, meaning: Meaning): void {
    const sql = toValueSql(meaning)
    if (sql !== null && !this.#origins.find(node).some(({ isConverted }) => isConverted))
      this.#edits.set(node, { sql })
  }

  /** Says by the syntax alone whether an expression is a date or a timestamp. */
  #isTime(node: SyntaxNode | undefined): boolean {
    if (node === undefined) return false
    const name = node.function_name ?? node.column_names?.join('.') ?? ''
    const [first, second] = argumentsOf(node)
    if (node.literal)
      return node.literal.kind === 'STRING' && /^\d{4}-\d\d?-\d\d?(?:$|[T ])/.test(node.literal.text ?? '')
    if (node.class === 'CAST') return TIME_TYPE.test(node.type_expr?.type_name ?? '')
    if (name === '+') return this.#isTime(first) || this.#isTime(second)
    if (name === '-')
      return this.#isTime(first) && !this.#isTime(second) && (isInterval(second) || Boolean(second?.literal))
    if (name === 'epoch_ms') return first?.literal?.kind === 'INTEGER'
    if (TIME_RESULT.test(name) && (node.function_name !== undefined || name.startsWith('current_')))
      return true
    return this.#origins
      .find(node)
      .some(({ shape }) => shape.kinds !== 0 && (shape.kinds & ~TIME_KINDS) === 0 && !isTextShape(shape))
  }

  /**
   * `typeSuffix` is `[]` if the origins are the items of the node.
   * @throws AppError with code `invalid-input` if the values have no order.
   */
  async #findOrder(node: SyntaxNode, origins = this.#origins.find(node), typeSuffix = ''): Promise<Meaning> {
    const meaning = await this.#findMeaning(origins.map((origin) => ({ ...origin, isGuess: false })))
    if (meaning.kind === 'text') await this.#orderParts(node, origins)
    if (meaning.kind !== 'text' && origins.some(({ isGuess }) => isGuess)) {
      const name = await this.#describe(node)
      const type =
        meaning.kind === 'time' ? 'TIMESTAMPTZ' : meaning.kind === 'duration' ? 'INTERVAL' : 'DOUBLE'
      return {
        kind: 'guess',
        message: `${name} is text that Loupe cannot trace to its field, so Loupe cannot order it. Cast it, as in ${name}::${type}${typeSuffix}, or write ${name}::VARCHAR${typeSuffix} for the order of the alphabet.`,
      }
    }
    if (meaning.kind !== 'unclear') return meaning
    const name = await this.#describe(node)
    const cast = meaning.cast.replace(/\bx\b/, () => name)
    throw this.#errorAt(
      node,
      `${name} ${meaning.reason}, so Loupe cannot order it. Cast it, as in ${cast}, or write ${name}::VARCHAR for the order of the alphabet.`,
    )
  }

  /**
   * DuckDB orders a struct or a list by its parts. Those that the statement itself puts together are converted.
   * @throws AppError with code `invalid-input` if a stored part would be ordered by the alphabet instead of its meaning.
   */
  async #orderParts(node: SyntaxNode, origins: readonly Origin[]): Promise<void> {
    if (CONSTRUCTOR.test(node.function_name ?? '') && !(origins[0] && isTextShape(origins[0].shape))) {
      for (const part of argumentsOf(node)) this.#convert(part, await this.#findOrder(part))
      return
    }
    for (const origin of origins.filter(({ shape, isConverted }) => !isTextShape(shape) && !isConverted))
      for (const path of listTextPaths(origin.shape)) {
        if ((await this.#findMeaning(followPath(origin, path))).kind === 'text') continue
        const [name, field] = [await this.#describe(node), lastNameOf(path)]
        throw this.#errorAt(
          node,
          field === undefined
            ? `${name} is a list whose items would be ordered by the alphabet. Order by one item, as in ${name}[1] or list_max(${name}).`
            : `${name} contains the field ${field}, which would be ordered by the alphabet. Order by the fields themselves.`,
        )
      }
  }

  async #describe(node: SyntaxNode): Promise<string> {
    const names = node.column_names?.map((name) => (/[^\w.]/.test(name) ? quoteIdentifier(name) : name))
    if (names !== undefined) return names.join('.')
    const select = (await parseQuery(this.#connection, 'SELECT 1')).statements?.[0]?.node
    const statements = [{ node: { ...select, select_list: [{ ...node, alias: '' }] } }]
    return (await printQuery(this.#connection, { ...this.#tree, statements })).slice('SELECT '.length)
  }

  async #findMeaning(origins: readonly Origin[]): Promise<Meaning> {
    if (origins.some(({ isGuess }) => isGuess)) return TEXT
    // Jackson's arrays beside other times make a field that is sometimes a list.
    const isMixedList = origins.some(
      ({ shape }) => shape.wrapsSingleValues && (shape.items?.kinds ?? 0) & NUMBER_KINDS,
    )
    if (!isMixedList && !origins.some(({ shape }) => isTextShape(shape))) return TEXT
    const key = origins.map(({ query }) => query).join()
    const meaning = this.#meanings.get(key) ?? (await findMeaning(this.#connection, origins))
    this.#meanings.set(key, meaning)
    return isMixedList && meaning.kind !== 'time' ? TEXT : meaning
  }
}

const ONE = { class: 'CONSTANT', type: 'VALUE_CONSTANT', alias: '' }
const COLUMN = { class: 'COLUMN_REF', type: 'COLUMN_REF', alias: '' }

/** Returns null for a meaning that needs no conversion. */
function toValueSql(meaning: Meaning, x = 'x'): string | null {
  // Only DuckDB knows the type of the value.
  if (meaning.kind === 'guess')
    return `if(typeof(${x}) IN ('VARCHAR', 'JSON'), error(${quoteStringLiteral(meaning.message)}), ${x})`
  if (meaning.kind === 'number') return `CAST(loupe_text(${x}) AS ${meaning.type})`
  if (meaning.kind === 'duration') return `to_microseconds((loupe_duration_nanos(${x}) // 1000)::BIGINT)`
  if (meaning.kind !== 'time') return null
  return meaning.type === 'TIMESTAMP_NS'
    ? `make_timestamp_ns(loupe_nanos(${x})::BIGINT)`
    : `make_timestamp((loupe_nanos(${x}) // 1000)::BIGINT)::${meaning.type}`
}

/** Unlike a value, a key has the nanoseconds. */
function toSortSql(meaning: Meaning): string | null {
  if (meaning.kind === 'duration') return 'loupe_duration_nanos(x)'
  return meaning.kind === 'time' ? 'loupe_nanos(x)' : toValueSql(meaning)
}

function listSortKeys({ modifiers = [] }: SyntaxNode): SyntaxNode[] {
  return modifiers.flatMap(({ orders = [] }) => orders)
}

function isInterval(node: SyntaxNode | undefined): boolean {
  return (
    INTERVAL_RESULT.test(node?.function_name ?? '') || /^interval$/i.test(node?.type_expr?.type_name ?? '')
  )
}

function isUnconvertedText({ shape, isConverted }: Origin): boolean {
  return isTextShape(shape) && isConverted !== true
}

function mayBeEpoch({ kinds, digits }: Shape): boolean {
  return kinds !== 0 && (kinds & ~NUMBER_KINDS) === 0 && digits >= MIN_EPOCH_DIGITS
}

function mayBeTimeArray({ kinds, items }: Shape): boolean {
  return kinds === Kind.list && items?.kinds === Kind.integer && items.digits >= 4
}
