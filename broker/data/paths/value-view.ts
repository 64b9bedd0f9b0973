/**
 * The one view of a key or value. Whatever its format, the decoder gives a payload the text of JSON, and this view says what
 * a path means in that text. Filters, columns, the rules of copies and the trace all ask `find`, so they cannot disagree.
 *
 * The view is lazy: it reads one level of the text when a path enters it, and keeps what it has read. It never changes the
 * text, so numbers keep all their digits.
 */

import {
  COLUMNS_NAME,
  findLabels,
  type Label,
  MAX_LABEL_CHARACTERS,
  MAX_SHARED_LABELS,
  type Member,
  UNKNOWN_LABEL,
} from '../masking/labels.ts'
import { findJsonRoot, type JsonChild, type JsonSpan, type JsonType, readJsonScalar } from './json-outline.ts'
import { type NameOptions, selectNamed } from './select-named.ts'
import {
  EVENT_FIELD,
  findUnionValue,
  findWrappedPath,
  listChildren,
  OPERATIONS,
  readEmbeddedJson,
} from './wrappers.ts'

/** The path segment that selects all items of an array, or all properties of an object. */
export const ANY_CHILD = '*'

/** Maximum number of arrays and wrappers in a row that a path passes without naming them. */
export const MAX_UNNAMED_STEPS = 8

/** Returns true if the path segment is an array index. */
export function isIndex(segment: string): boolean {
  return /^\d+$/.test(segment)
}

/** What a schema says about the names in the text of its payloads. */
export interface DeclaredNames extends Pick<NameOptions, 'otherNames'> {
  /** The names of the types in unions, which need not look like such names. */
  readonly branchNames?: ReadonlySet<string> | undefined
}

/** How the names of a path are compared with those of a value. */
export interface PathOptions extends DeclaredNames, NameOptions {
  /**
   * A reader wants the current value of a field, but a rule that hides it must leave no copy. If true, a path also leads to
   * the old row of a change event, to each repetition of a name, and to each of its spellings. It never leads into
   * the schema of an envelope, and the name of one of Debezium's own fields means only that field.
   */
  readonly findsCopies?: boolean
  /** If true, `a.b` also leads to the name "a.b.c", and to a value with that label, as in `{"key": "a.b", "value": 1}`. */
  readonly findsSecrets?: boolean
  /** If true, `findsSecrets` also follows a label that is only a guess. A write must not. */
  readonly followsGuesses?: boolean
}

/** A JSON value, and its place in a key or value. */
export class ValueView implements JsonChild, Member {
  readonly type: JsonType
  readonly start: number
  readonly end: number
  /** The name of the property, or the index in an array. It is empty for the root of a document. */
  readonly name: string
  /** The text that `start` and `end` refer to. JSON inside a string has a text of its own. */
  readonly document: string
  /** The object, array or string that contains this value. */
  readonly parent: ValueView | null
  #children: readonly ValueView[] | undefined
  #embedded: ValueView | null | undefined
  #columnLists: readonly ValueView[] | undefined
  #labelsByChild: ReadonlyMap<ValueView, readonly Label[]> | undefined

  private constructor(document: string, span: JsonSpan & { name?: string }, parent: ValueView | null) {
    this.type = span.type
    this.start = span.start
    this.end = span.end
    this.name = span.name ?? ''
    this.document = document
    this.parent = parent
  }

  /** Opens a text. If it is cut or invalid, the view has the properties before the first error. */
  static open(text: string, parent: ValueView | null = null): ValueView {
    // Looking for the end of the usual object would read the whole text once more.
    const isObject = text.startsWith('{') && text.endsWith('}')
    const span = isObject ? ({ type: 'object', start: 0, end: text.length } as const) : findJsonRoot(text)
    return new ValueView(text, span, parent)
  }

  /** The JSON of the value, as it is written. */
  get source(): string {
    return this.document.slice(this.start, this.end)
  }

  /** The content of a string, or the JSON of any other value. */
  get text(): string {
    return readJsonScalar(this.document, this)
  }

  /** The properties of an object, or the items of an array. */
  get children(): readonly ValueView[] {
    this.#children ??= listChildren(this.document, this).map(
      (child) => new ValueView(this.document, child, this),
    )
    return this.#children
  }

  /** The JSON that a string holds, or null. */
  get embedded(): ValueView | null {
    if (this.#embedded === undefined) {
      const text = readEmbeddedJson(this.document, this)
      this.#embedded = text === null ? null : ValueView.open(text, this)
    }
    return this.#embedded
  }

  /** The value inside the wrapper of a union, such as `{"long": 5}`. */
  get unionValue(): ValueView | undefined {
    return this.type === 'object' ? findUnionValue(this.children) : undefined
  }

  /** The names that lead from this object to the data that it wraps, such as `payload`. Empty if it wraps nothing. */
  get wrappedPath(): readonly string[] {
    return (this.type === 'object' && findWrappedPath(this.document, this.children)) || NO_NAMES
  }

  /** The names of the properties from the root to this value, with those of the wrappers, and without indexes. */
  get storedPath(): readonly string[] {
    const names = this.parent?.type === 'object' ? [this.name] : []
    for (let value = this.parent; value !== null; value = value.parent)
      if (value.parent?.type === 'object') names.push(value.name)
    return names.reverse()
  }

  /** Returns the strings, numbers, booleans and nulls in this value, in the order of the text. */
  listScalars({ entersStrings }: { readonly entersStrings: boolean }): ValueView[] {
    const scalars: ValueView[] = []
    // A record can be nested more deeply than the call stack allows.
    const stack: ValueView[] = [this]
    for (let value = stack.pop(); value !== undefined; value = stack.pop()) {
      const embedded = entersStrings ? value.embedded : null
      if (embedded !== null) stack.push(embedded)
      else if (value.type !== 'object' && value.type !== 'array') scalars.push(value)
      else for (const child of value.children.toReversed()) stack.push(child)
    }
    return scalars
  }

  /**
   * Returns the values at a path, the outermost first. A name applies to every item of an array, so `lines.sku` equals
   * `lines.*.sku`. It also applies inside a wrapper (`wrappers.ts`). `log.level` is also the one name "log.level".
   */
  find(path: readonly string[], options: PathOptions): ValueView[] {
    const search = { path, options, found: [] }
    this.#collect(search, 0, 0)
    return options.findsSecrets ? [...new Set(search.found)] : search.found
  }

  /** Follows the path from its segment `index`. `depth` counts the steps since the last name. */
  #collect(search: Search, index: number, depth: number): void {
    const { path, options, found } = search
    const name = path[index]
    if (name === undefined) return void found.push(this)
    const canPass = depth < MAX_UNNAMED_STEPS
    if (this.type === 'string') {
      const { embedded } = this
      if (embedded !== null && canPass) embedded.#collect(search, index, depth + 1)
      return
    }
    if (this.type === 'array' && name !== ANY_CHILD && !isIndex(name)) {
      if (canPass) for (const item of this.children) item.#collect(search, index, depth + 1)
      if (options.findsSecrets) this.#collectSecrets(search, index)
      return
    }
    const earlierCount = found.length
    for (const child of this.#select(name, options)) child.#collect(search, index + 1, 0)
    if (this.type !== 'object') return
    const isLastName = index === path.length - 1
    if (!isLastName && this.children.some((child) => child.name.includes('.')))
      for (let end = index + 2; end <= path.length; end += 1)
        for (const child of this.#select(path.slice(index, end).join('.'), options))
          child.#collect(search, end, 0)
    if (options.findsSecrets) this.#collectSecrets(search, index)
    const isFound = found.length > earlierCount
    if (!canPass) return
    if (options.findsCopies && this.#hasRows(options)) {
      if (isFound && (name === ANY_CHILD || (EVENT_FIELD.test(name) && this.#isChangeEvent))) return
      for (const row of this.#listRows(options)) row.#collect(search, index, depth + 1)
      return
    }
    // A path that names the wrapper means the stored form, if it exists there.
    if (isFound && !isLastName) return
    const [only] = this.children
    const unionValue = isFound
      ? undefined
      : options.findsCopies && only?.mayBeBranch(options)
        ? only
        : this.unionValue
    if (unionValue !== undefined) unionValue.#collect(search, index, depth + 1)
    else for (const data of this.#listWrapped(options)) data.#collect(search, index, depth + 1)
  }

  #collectSecrets(search: Search, index: number): void {
    const { path, options } = search
    const fold = (name: string) => (options.isCaseSensitive ? name : name.toLowerCase())
    const rest = fold(path.slice(index).join('.')).split('.')
    const follow = (name: string, value: ValueView) => {
      const names = fold(name).split('.')
      if (!names.slice(0, rest.length).every((each, at) => rest[at] === each || rest[at] === ANY_CHILD))
        return
      for (const each of value.find(rest.slice(names.length), options)) search.found.push(each)
    }
    for (const child of this.children) {
      if (child.name.includes('.') && child !== this.unionValue) follow(child.name, child)
      for (const { name, basis } of child.labels)
        if (basis === 'unknown') search.found.push(child)
        else if (basis === 'pair' || options.followsGuesses) follow(name, child)
    }
  }

  /** The texts beside this value that can name it (`labels.ts`). */
  get labels(): readonly Label[] {
    const { parent } = this
    if (parent === null || parent.type === 'string') return NO_LABELS
    parent.#labelsByChild ??= findLabels(parent.children, parent.type === 'array' ? 'list' : 'object')
    const labels = parent.#labelsByChild.get(this) ?? NO_LABELS
    const columns = parent.type === 'array' ? parent.#findColumnNames(Number(this.name)) : NO_NAMES
    if (columns === null) return [UNKNOWN_LABEL]
    if (columns.length === 0) return labels
    return [...labels, ...columns.map((name): Label => ({ name, basis: 'pair' }))]
  }

  /** For a list of values, or a row in a list of rows. Returns the names at `index` in the lists of columns beside it, or null if there are too many lists. */
  #findColumnNames(index: number): readonly string[] | null {
    const table = this.parent?.type === 'array' ? this.parent.parent : this.parent
    if (table?.type !== 'object') return NO_NAMES
    table.#columnLists ??= table.children.filter(
      ({ type, name }) => type === 'array' && COLUMNS_NAME.test(name),
    )
    if (table.#columnLists.length > MAX_SHARED_LABELS) return null
    const isCut = this.end === this.document.length
    return table.#columnLists.flatMap(({ children }) =>
      children !== this.children && (isCut || children.length === this.children.length)
        ? (children[index]?.labelText ?? children[index]?.find(['name'], ANY_CASE)[0]?.labelText ?? [])
        : [],
    )
  }

  /** The content of a short string, which Avro's JSON can wrap as a union. Null for any other value. */
  get labelText(): string | null {
    const isWrapped =
      this.type === 'object' && WRAPPED_STRING.test(this.document.slice(this.start, this.start + 20))
    const value = isWrapped ? this.unionValue : this
    return value?.type === 'string' && value.end - value.start <= MAX_LABEL_CHARACTERS ? value.text : null
  }

  /** Returns the name of a property, and the other names that its schema has for it. */
  listNames(declared: DeclaredNames | undefined): readonly string[] {
    if (this.parent?.type !== 'object') return NO_NAMES
    return [this.name, ...(declared?.otherNames?.get(this.name) ?? NO_NAMES)]
  }

  /** True if this can be the branch of a union. Without a schema, any name with a namespace can be that of a type. */
  mayBeBranch(declared: DeclaredNames | undefined): boolean {
    if (this.parent?.type !== 'object' || this.parent.children.length !== 1) return false
    if (this.parent.unionValue === this) return true
    return declared?.branchNames?.has(this.name) ?? (this.type === 'object' && this.name.includes('.'))
  }

  /** Unlike `wrappedPath`, it also knows an event whose `op` or `source` an earlier rule has removed. */
  get #isChangeEvent(): boolean {
    const child = (parent: ValueView | undefined, name: string) =>
      parent?.children.find((each) => each.name === name)
    if ((child(this, 'after') ?? child(this, 'before')) === undefined) return false
    return (
      OPERATIONS.has(child(this, 'op')?.text ?? '') || child(child(this, 'source'), 'connector') !== undefined
    )
  }

  /** A secret is sought in `before` and `after` whatever else the object has. */
  #hasRows({ findsSecrets }: PathOptions): boolean {
    return findsSecrets
      ? this.children.some(({ name }) => name === 'before' || name === 'after')
      : this.#isChangeEvent
  }

  /** The events of MongoDB have their documents, and the fields of an update, as JSON in strings. */
  #listRows(options: PathOptions): readonly ValueView[] {
    const updates = this.#select('updateDescription', options).flatMap((each) =>
      each.find(['updatedFields'], options),
    )
    return [...this.#select('after', options), ...this.#select('before', options), ...updates]
  }

  #listWrapped(options: PathOptions): readonly ValueView[] {
    const { wrappedPath } = this
    const [name] = wrappedPath
    if (name === undefined) return NO_VALUES
    return this.#select(name, options).flatMap((child) => child.find(wrappedPath.slice(1), options))
  }

  #select(name: string, options: PathOptions): readonly ValueView[] {
    const isEnvelope = options.findsCopies === true && this.wrappedPath[0] === 'payload'
    const children = isEnvelope ? this.children.filter((child) => child.name === 'payload') : this.children
    const named = selectNamed(children, name, options)
    return name === ANY_CHILD && (named.length === 0 || options.findsCopies) ? children : named
  }
}

interface Search {
  readonly path: readonly string[]
  readonly options: PathOptions
  readonly found: ValueView[]
}

const WRAPPED_STRING = /^\{\s*"(?:string|@utf8)"/
const ANY_CASE: PathOptions = { isCaseSensitive: false }
const NO_NAMES: readonly string[] = []
const NO_LABELS: readonly Label[] = []
const NO_VALUES: readonly ValueView[] = []
