/**
 * Masks the columns of a streaming query, and those that derive from a hidden field: through an alias, a function, a
 * join or other queries. It follows names through the tokens of the SQL, so it also serves ksqlDB and Flink. In doubt it
 * hides: a name that is hidden in one statement is hidden in all statements that the query depends on.
 */

import { BoundedCache } from '#broker/base'
import { MASK, replaceQuotes } from '#broker/data'
import type { Masker } from '#broker/data/masking'
import { splitStatements, type Token, tokenize } from '#broker/ecosystem/ksql/index'

/** Stands for all names that an engine makes up. */
const GENERATED = '#GENERATED'
const GENERATED_NAME = /^(KSQL_COL_\d+|EXPR\$\d+)$/
const HEADER_ENTRY = /\{"key":("(?:[^"\\]|\\.)*"),"value":"([^"]*)/gi

const MAX_CACHED_COLUMNS = 1_000

type Tokens = readonly Token[]

/** The SQL of a server. */
export interface SqlCatalog {
  readonly sources: readonly {
    readonly name: string
    readonly sql: string
    readonly columns: readonly { readonly name: string; readonly type: string }[]
  }[]
  readonly queries: readonly { readonly sink: string | null; readonly sql: string }[]
}

export class ColumnMasker {
  readonly #masker: Masker
  readonly #hidden = new Set<string>()
  /** Structs, maps and headers that can contain a hidden field. Rules find it there, but not after a function. */
  readonly #containers = new Set<string>()
  /** A join puts the alias of a source before its columns. */
  readonly #prefixes = new Set<string>()
  readonly #cellMaskers = new BoundedCache<string, (value: string) => string>(MAX_CACHED_COLUMNS)
  #hidesAll = false
  #usesHiddenField = false

  constructor(masker: Masker, script: string, catalog: SqlCatalog) {
    this.#masker = masker
    const statements = listStatements(script, catalog)
    for (const tokens of statements) this.#readRelations(tokens)
    const definitions = statements.flatMap((tokens) =>
      tokens.some((token) => is(token, 'SELECT'))
        ? []
        : splitList(tokens, tokens.findIndex((token) => is(token, '(')) + 1, true),
    )
    const items = statements.flatMap((tokens) =>
      tokens.flatMap((token, index) => (is(token, 'SELECT') ? splitList(tokens, index + 1, false) : [])),
    )
    // Each round but the last adds a name.
    for (let size = -1; size < this.#hidden.size + this.#containers.size;) {
      size = this.#hidden.size + this.#containers.size
      for (const definition of definitions) this.#readDefinition(definition)
      for (const item of items) this.#readSelectItem(item)
    }
    this.#usesHiddenField = statements.some((tokens) => this.#readsHiddenField(tokens))
    if (
      statements.some((tokens) =>
        tokens.some((token, index) => is(token, 'ON') && this.#readsHiddenField(tokens.slice(index))),
      )
    )
      this.#hidden.add('ROWKEY')
  }

  /** `name` can be an expression, such as `UCASE(U.EMAIL)`. */
  maskCell(name: string, value: string | null): string | null {
    return value === null ? null : this.#cellMaskers.getOrCreate(name, () => this.forColumn(name))(value)
  }

  /** Returns the function that masks the cells of a column. */
  forColumn(name: string): (value: string) => string {
    const tokens = tokenize(name).slice(0, -1)
    if (
      this.#hidesAll ||
      this.#hides(name) ||
      this.#readsHiddenField(tokens) ||
      this.#unpacksContainer(tokens)
    )
      return () => MASK
    return (value) =>
      this.#masker.mask(
        value.replace(HEADER_ENTRY, (entry, key: string, base64: string) => {
          const text = Buffer.from(base64, 'base64').toString()
          const isHidden = this.#masker.hidesHeader(key.slice(1, -1)) || this.#masker.mask(text) !== text
          return isHidden ? entry.slice(0, entry.length - base64.length) + MASK : entry
        }),
      )
  }

  /** The error of a record can quote any of its values, without the name of the field. ksqlDB and Flink mark none. */
  maskRecordError(message: string): string {
    if (!this.#usesHiddenField)
      return this.#masker.maskMessage(replaceQuotes(message, (value) => `"${this.#masker.mask(value)}"`))
    return this.#masker.mask(message.includes('⟦') ? message : message.replace(/(?<!\w)['"].*['"…]/s, MASK))
  }

  #spellings(name: string): string[] {
    const spellings = new Set([name.toUpperCase()])
    for (const spelling of spellings) {
      // The engines number the columns whose names collide.
      spellings.add(GENERATED_NAME.test(spelling) ? GENERATED : spelling.replace(/(?<=\D)_?\d+$/, ''))
      for (const prefix of this.#prefixes)
        if (spelling.startsWith(prefix)) spellings.add(spelling.slice(prefix.length))
    }
    return [...spellings]
  }

  #hides(name: string): boolean {
    // Only the name as it is written shows where its words begin.
    return [name, ...this.#spellings(name)].some(
      (spelling) => this.#hidden.has(spelling) || this.#masker.mayHideField(spelling),
    )
  }

  #isContainer(token: Token): boolean {
    return isName(token) && this.#spellings(token.text).some((spelling) => this.#containers.has(spelling))
  }

  #readsHiddenField(tokens: Tokens): boolean {
    return tokens.some((token, index) => {
      if (token.kind === 'variable' || token.text.includes('${')) return true
      if (isName(token)) return !is(tokens[index + 1], '(') && this.#hides(token.text)
      const isFieldName =
        token.text.startsWith('$') || is(tokens[index - 1], '[') || is(tokens[index - 2], 'HEADER')
      return (
        token.kind === 'string' &&
        isFieldName &&
        [token.text, ...token.text.split(/[$.[\]'"]+/)].some((name) => name !== '' && this.#hides(name))
      )
    })
  }

  /** True if an expression takes a container apart other than by the name of a field. */
  #unpacksContainer(tokens: Tokens): boolean {
    return tokens.some((token, index) => {
      if (!this.#isContainer(token)) return false
      const [next, subscript] = tokens.slice(index + 1, index + 3)
      if (is(next, '->') || is(next, '.') || (is(next, '[') && subscript?.kind === 'string')) return false
      return next !== undefined
    })
  }

  #readRelations(tokens: Tokens): void {
    for (const [index, token] of tokens.entries())
      if (is(token, 'FROM') || is(token, 'JOIN'))
        for (const { text } of tokens.slice(index + 1, index + 4).filter(isName))
          this.#prefixes.add(`${text.toUpperCase()}_`)
  }

  #readDefinition(tokens: Tokens): void {
    const [name, ...rest] = tokens
    if (name === undefined) return
    if (rest.some((token) => is(token, 'HEADER') || is(token, 'AS')) && this.#readsHiddenField(rest))
      this.#hidden.add(name.text.toUpperCase())
    for (const [index, token] of tokens.entries()) {
      if (!isName(token) || !['STRUCT', 'ROW', 'ARRAY', 'MAP'].some((word) => is(tokens[index + 1], word)))
        continue
      const type = tokens.slice(index + 1)
      if (this.#readsHiddenField(type) || type.some((part) => is(part, 'MAP') || is(part, 'HEADERS')))
        this.#containers.add(token.text.toUpperCase())
    }
  }

  #readSelectItem(item: Tokens): void {
    const last = item.at(-1)
    const previous = item.at(-2)
    if (last === undefined) return
    const hasAlias =
      isName(last) &&
      !is(last, 'END') &&
      !is(last, 'NULL') &&
      previous !== undefined &&
      (previous.kind !== 'symbol' || ')]'.includes(previous.text))
    const expression = hasAlias ? item.slice(0, is(previous, 'AS') ? -2 : -1) : item
    const isPath = expression.every((token, index) =>
      index % 2 === 0 ? isName(token) : is(token, '.') || is(token, '->'),
    )
    // Without AS, the last word can also be an operand, as in `NOT x`.
    const isNamed = is(previous, 'AS') || (isPath && !is(item[0], 'NOT'))
    const names = [
      ...(isName(last) && (hasAlias || isPath || is(previous, '->')) ? [last.text.toUpperCase()] : []),
      ...(isNamed ? [] : [GENERATED]),
    ]
    if (this.#readsHiddenField(isNamed ? expression : item) || this.#unpacksContainer(expression)) {
      this.#hidesAll ||= is(last, '*') || last.kind === 'variable'
      for (const name of names) this.#hidden.add(name)
    } else if (this.#isContainer(expression.at(-1) ?? last))
      for (const name of names) this.#containers.add(name)
  }
}

/** Returns the statements of a script, and those that define or fill the sources that they name. */
function listStatements(script: string, { sources, queries }: SqlCatalog): Tokens[] {
  const split = (text: string) => splitStatements(text).map((span) => tokenize(text, span).slice(0, -1))
  const statements = split(script)
  const unread = new Set(sources)
  for (const tokens of statements)
    for (const source of unread) {
      if (!tokens.some(({ kind, text }) => kind === 'variable' || text === source.name)) continue
      unread.delete(source)
      // The columns of a source can come from a schema, so its SQL may lack them.
      const columns = source.columns.map(({ name, type }) => `\`${name.replaceAll('`', '``')}\` ${type}`)
      const writers = queries.filter(({ sink }) => sink === source.name).map(({ sql }) => sql)
      statements.push(...[source.sql, `(${columns.join()})`, ...writers].flatMap(split))
    }
  return statements
}

/** Returns the items of a list, up to FROM or its closing bracket. */
function splitList(tokens: Tokens, start: number, isOfTypes: boolean): Tokens[] {
  const items: Token[][] = [[]]
  let depth = 0
  for (const token of tokens.slice(start)) {
    if (is(token, '(') || is(token, '[') || (isOfTypes && is(token, '<'))) depth += 1
    if (is(token, ')') || is(token, ']') || (isOfTypes && is(token, '>') && depth > 0)) depth -= 1
    if (
      depth < 0 ||
      (depth === 0 && !isOfTypes && is(token, 'FROM') && !is(items.at(-1)?.at(-1), 'DISTINCT'))
    )
      break
    if (depth === 0 && is(token, ',')) items.push([])
    else items.at(-1)?.push(token)
  }
  return items
}

function is(token: Token | undefined, text: string): boolean {
  return token?.text === text && (token.kind === 'word' || token.kind === 'symbol')
}

function isName({ kind }: Token): boolean {
  return kind === 'word' || kind === 'quotedName'
}
