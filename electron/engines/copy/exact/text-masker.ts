/**
 * Masks the text of a key, a value or a header, and says what happens to each piece of it.
 * Invariant: each character of JSON is white space, punctuation, or a part of a name or a value that this class has judged.
 */

import { assert, BoundedCache } from '#broker/base'
import {
  BYTE_MARKS,
  getJsonProperty,
  isEnvelope,
  type JsonNode,
  listJsonProperties,
  MASK,
  readOperation,
  ValueView,
} from '#broker/data'
import {
  CONNECT_SCHEMA_KEYS,
  CONNECTOR_CONFIG,
  Masker,
  ROOT_PLACE,
  type RulePlace,
} from '#broker/data/masking'
import type { MaskingRules } from '#contract/app/settings'
import { NO_FIELD_LABELS } from '#contract/kafka/exact-copy'
import type { Pseudonyms } from '../../mask/index.ts'
import { MAX_EMBEDDING_DEPTH, parseEmbedded, parseOrNull } from '../embedded-json.ts'
import { type Fate, joinPath } from '../plan/field-lists.ts'
import { isMarker } from '../transform/fit-types.ts'
import { applyEdits, type JsonEdit, type Scalar, toJson, valueOf } from './mask-json.ts'
import type { NamedFields } from './named-fields.ts'
import type { SchemaNames } from './schema-names.ts'

const MAX_CACHED_TEXTS = 20_000
const MAX_CACHED_LENGTH = 200
/** Letters, with at most two digits in a row and three in all. Any other name is taken for data, such as a phone number. */
const FIELD_NAME = /^(?!.*\d{3})(?!(?:\D*\d){4})[A-Za-z_$@][\w$.:-]{0,63}$/
const CONNECT_TYPE = /^(int(8|16|32|64)|float(32|64)?|double|boolean|string|bytes|array|map|struct)$/
const PROTOBUF_TYPE_URL = /^type\.googleapis\.com\/[\w.]+$/

/** A value or a name. For a piece that stays, `copy` equals `source`. */
export interface Piece {
  readonly path: string
  readonly fate: Fate
  readonly source: string
  readonly copy: string
}

/** Where a text is. Its pieces are added to `pieces`. */
export interface Scope {
  readonly topic: string
  readonly pieces: Piece[]
  /** As the lists show it: a replaced name is `*`. */
  readonly path: string
  readonly sourcePath: string
  /** For the rules with a path. */
  readonly place?: RulePlace
  /** `hidden`: a rule names the field. `unnamed`: the user masks everything, and has not named the field. */
  readonly access: 'hidden' | 'unnamed' | 'open'
  readonly names: SchemaNames | null
  /** The number of strings around this JSON. */
  readonly depth: number
  readonly isConnectSchema?: boolean
}

interface Located {
  readonly node: JsonNode
  readonly view: ValueView
}

interface Options {
  readonly pseudonyms: Pseudonyms
  /** Null if only the rules mask. */
  readonly named: NamedFields | null
  readonly masksNames: boolean
}

export class TextMasker {
  readonly #masker: Masker
  /** Its fixed mask shows how much of a text the rules cover. */
  readonly #probe: Masker
  readonly #options: Options
  /** Patterns are the slowest step, and names and many values repeat. */
  readonly #results = new BoundedCache<string, Pick<Piece, 'copy' | 'fate'>>(MAX_CACHED_TEXTS)

  /** @throws DataError for an invalid pattern. */
  constructor(rules: MaskingRules, options: Options) {
    this.#options = options
    this.#probe = new Masker(rules)
    this.#masker = new Masker(rules, {
      text: (text) => options.pseudonyms.text(text),
      json: (text) => this.#hideJson(text),
    })
  }

  /** Returns the scope of a key, a value or other text at the top of a record. */
  open(place: Pick<Scope, 'topic' | 'pieces' | 'path' | 'names'>): Scope {
    const { named } = this.#options
    const isOpen = named === null || (place.path !== '' && named.includes(place.topic, place.path))
    return { ...place, sourcePath: place.path, access: isOpen ? 'open' : 'unnamed', depth: 0 }
  }

  /** Returns the name of a header in the copy, and the scope of its value. */
  openHeader(source: string, place: Pick<Scope, 'topic' | 'pieces'>): { name: string; scope: Scope } {
    const scope = this.open({ ...place, path: `header ${source}`, names: null })
    const name = this.#maskName(source, { ...scope, path: 'header *' }, scope.path)
    const access = this.#masker.hidesHeader(source) ? 'hidden' : scope.access
    return { name, scope: { ...scope, access, path: name === source ? scope.path : 'header *' } }
  }

  /** True if a rule finds something in the text. */
  hasHit(text: string): boolean {
    return this.#probe.mask(text) !== text
  }

  /** Returns the text for the copy. If the text is JSON, each of its fields is a piece of its own. */
  maskText(source: string, scope: Scope): string {
    const hasFields = scope.access !== 'hidden' && scope.depth < MAX_EMBEDDING_DEPTH
    const root = hasFields && !isConfigText(source, scope) ? parseEmbedded(source) : null
    if (root === null) return this.#maskScalar(source, scope)
    return applyEdits(source, this.findEdits(source, root, { ...scope, names: null, depth: scope.depth + 1 }))
  }

  /** Returns the edits in the order of the text. The path of an item is that of its array. */
  findEdits(text: string, root: JsonNode, top: Scope): JsonEdit[] {
    const edits: JsonEdit[] = []
    let position = 0
    const take = (start: number, end: number) => {
      assert(/^[\s{}[\]:,]*$/.test(text.slice(position, start)), 'only punctuation lies between two pieces')
      position = end
    }
    const envelope = top.depth === 0 && top.names === null ? readEnvelope(text, root) : null
    const visitScalar = (node: Scalar, scope: Scope, isTypeName: boolean) => {
      const source = valueOf(node)
      if (
        isTypeName &&
        !(scope.isConnectSchema === true && scope.access === 'hidden') &&
        !this.hasHit(source)
      )
        return void scope.pieces.push({ path: scope.path, fate: 'kept-name', source, copy: source })
      const copy =
        node.kind === 'string' ? this.maskText(source, scope) : this.#maskScalar(source, scope, node.kind)
      if (copy !== source) edits.push({ start: node.start, end: node.end, json: toJson(node, copy), node })
    }
    // A node has the exact places and values, and its view what the names around it mean.
    const visit = ({ node, view }: Located, scope: Scope, isTypeName: boolean): void => {
      if (scope.access !== 'open' && isMarker(view, top.names?.codec ?? null))
        return take(node.start, node.end)
      const locate = (child: JsonNode, index: number) => {
        const childView = view.children[index]
        assert(childView?.start === child.start, 'the view has the children of the node')
        return { node: child, view: childView }
      }
      if (node.kind === 'array')
        return node.items
          .map(locate)
          .forEach((item) => visit(item, this.#openItem(item.view, scope), isTypeName))
      if (node.kind !== 'object') {
        take(node.start, node.end)
        return node.kind === 'null' ? undefined : visitScalar(node, scope, isTypeName)
      }
      for (const [index, { key, keyText, value }] of node.entries.entries()) {
        const field = locate(value, index)
        const start = text.lastIndexOf(keyText, value.start - keyText.length)
        take(start, start + keyText.length)
        if (node === root && envelope !== null) {
          const schema = { path: joinPath(scope.path, NO_FIELD_LABELS.connectSchema), isConnectSchema: true }
          visit(field, { ...scope, ...(key === 'schema' ? schema : { names: envelope }) }, false)
          continue
        }
        const child = this.#openField(field.view, scope)
        if (child.name !== key)
          edits.push({ start, end: start + keyText.length, json: JSON.stringify(child.name), node: null })
        const isOperation =
          key === 'op' && child.scope.access === 'unnamed' && readOperation(text, view.children) !== undefined
        visit(field, child.scope, isTypeName || isOperation || namesType({ key, value }, scope))
      }
    }
    visit({ node: root, view: ValueView.open(text) }, top, false)
    take(text.length, text.length)
    return edits
  }

  #openItem(item: ValueView, list: Scope): Scope {
    if (item.labels.length === 0 || list.isConnectSchema === true) return list
    const { isHidden, place } = this.#masker.enterValue(item, list)
    return { ...list, place, access: isHidden ? 'hidden' : list.access }
  }

  #openField(field: ValueView, parent: Scope): { name: string; scope: Scope } {
    const key = field.name
    if (parent.isConnectSchema === true) {
      parent.pieces.push({ path: parent.path, fate: 'kept-name', source: key, copy: key })
      const isSecret = !CONNECT_SCHEMA_KEYS.has(key) && this.#masker.hidesField(key)
      return { name: key, scope: isSecret ? { ...parent, access: 'hidden' } : parent }
    }
    const isDeclared = parent.names?.fieldNames.has(key) === true
    // The mark of a field of bytes is no part of its path.
    const extend = (path: string) =>
      isDeclared && BYTE_MARKS.some((mark) => mark === key) ? path : joinPath(path, key)
    const sourcePath = extend(parent.sourcePath)
    const declaredNames = parent.names?.codec?.declaredNames?.()
    const entered = this.#masker.enterValue(field, { place: parent.place, declaredNames })
    const isHidden = parent.access === 'hidden' || entered.isHidden
    const isNamed = !isHidden && this.#options.named?.includes(parent.topic, sourcePath) === true
    const scope = {
      ...parent,
      sourcePath,
      place: entered.place,
      path: joinPath(parent.path, '*'),
      access: isNamed ? 'open' : parent.access,
    }
    const path = extend(parent.path)
    const name = isDeclared ? key : this.#maskName(key, scope, path)
    return {
      name,
      scope: { ...scope, path: name === key ? path : scope.path, access: isHidden ? 'hidden' : scope.access },
    }
  }

  /** Judges a name that no schema defines. It can be data, as in a map. If it stays, it is listed as `keptPath`. */
  #maskName(source: string, scope: Scope, keptPath: string): string {
    const { named, masksNames, pseudonyms } = this.#options
    const { copy, fate } = this.#applyRules(source)
    const mayBeData = () => masksNames || scope.names?.isComplete === true || !FIELD_NAME.test(source)
    const isNeeded = () => scope.access === 'unnamed' && named?.hasFieldInside(scope.topic, scope.sourcePath)
    const piece: Piece =
      scope.access !== 'open' && (fate !== 'kept' || (mayBeData() && isNeeded() !== true))
        ? { path: scope.path, fate: 'replaced', source, copy: pseudonyms.text(source) }
        : fate === 'kept'
          ? { path: keptPath, fate: 'kept-name', source, copy }
          : { path: scope.path, fate, source, copy }
    scope.pieces.push(piece)
    return piece.copy
  }

  #maskScalar(source: string, scope: Scope, kind: Scalar['kind'] = 'string'): string {
    const { named, pseudonyms } = this.#options
    const { path, access, topic } = scope
    const isOpen =
      access === 'open' || (access === 'unnamed' && path === '' && named?.includes(topic, 'value'))
    const result: Pick<Piece, 'copy' | 'fate'> = !isOpen
      ? { fate: 'replaced', copy: kind === 'boolean' ? 'false' : pseudonyms.text(source) }
      : kind === 'boolean'
        ? { fate: 'kept', copy: source }
        : this.#applyRules(source, scope.place)
    scope.pieces.push({ path, source, ...result })
    return result.copy
  }

  #applyRules(source: string, place: RulePlace = ROOT_PLACE): Pick<Piece, 'copy' | 'fate'> {
    const apply = () => {
      const copy = this.#masker.mask(source, { place })
      if (copy === source) return { copy, fate: 'kept' } as const
      const rest = this.#probe.mask(source, { place }).replaceAll(MASK, '').trim()
      return { copy, fate: rest === '' ? 'replaced' : 'partly' } as const
    }
    return source.length > MAX_CACHED_LENGTH || place.length > 0
      ? apply()
      : this.#results.getOrCreate(source, apply)
  }

  /** Replaces the value of a hidden field in JSON that is a part of other text. That text is listed as partly masked. */
  #hideJson(text: string): string {
    const root = parseOrNull(text)
    if (root === null) return this.#options.pseudonyms.text(text)
    const scope = { topic: '', pieces: [], path: '', sourcePath: '', names: null, depth: 1 }
    return applyEdits(text, this.findEdits(text, root, { ...scope, access: 'hidden' }))
  }
}

/** True for a connector's config, whose passwords are hidden whatever the rules are, and which only the rules for plain text can mask. */
export function isConfigText(text: string, { access }: Scope): boolean {
  return access === 'open' && CONNECTOR_CONFIG.test(text)
}

/** True if a decoder needs the value of this field to know the type of other fields. */
function namesType({ key, value }: { key: string; value: JsonNode }, scope: Scope): boolean {
  if (scope.isConnectSchema === true) return CONNECT_SCHEMA_KEYS.has(key)
  const isTypeUrl = key === '@type' && value.kind === 'string' && PROTOBUF_TYPE_URL.test(value.value)
  return isTypeUrl && scope.names?.isComplete === true
}

/** The names in a schema are not masked, so other JSON must not pass for one. */
function isConnectSchema(node: JsonNode): boolean {
  const [type, fields] = [getJsonProperty(node, 'type'), getJsonProperty(node, 'fields')]
  return (
    type?.kind === 'string' &&
    CONNECT_TYPE.test(type.value) &&
    (fields === undefined || (fields.kind === 'array' && fields.items.every(isConnectSchema)))
  )
}

/** Returns the names in the schema of an envelope of Connect's JsonConverter, or null for other JSON. */
function readEnvelope(text: string, root: JsonNode): SchemaNames | null {
  const schema = isEnvelope(text, listJsonProperties(root)) && getJsonProperty(root, 'schema')
  if (!schema || !isConnectSchema(schema)) return null
  if ((getJsonProperty(schema, 'fields') ?? getJsonProperty(schema, 'optional')) === undefined) return null
  const fieldNames = new Set<string>()
  const visit = (node: JsonNode): void => {
    if (node.kind === 'array') return node.items.forEach(visit)
    for (const { key, value } of node.kind === 'object' ? node.entries : [])
      if (key === 'field' && value.kind === 'string') fieldNames.add(value.value)
      else visit(value)
  }
  visit(schema)
  return { fieldNames, codec: null, isComplete: false }
}
