/** Finds the targets of `$ref`: in the schema itself, in the referenced schemas and in the meta-schemas. */
import { isJsonObject, type JsonObject, type JsonValue, parseExactJson } from '../json-text/exact-json.ts'
import { InvalidSchemaError, type ReferencedSchema } from '../schema-source.ts'
import { pointerTo } from './json-reader.ts'
import { detectDraft, findMetaSchema, type SchemaDraft } from './schema-draft.ts'

/** A schema or subschema, and its position in a schema document. */
export interface SchemaLocation {
  readonly json: JsonValue
  /** A JSON pointer. In a referenced schema, it starts with the name of the reference and `#`. */
  readonly pointer: string
  /** The URI against which a `$ref` is resolved. */
  readonly base: string
  readonly document: SchemaDocument
}

/** One JSON document: the main schema, a referenced schema or a meta-schema. */
export interface SchemaDocument {
  readonly json: JsonValue
  readonly draft: SchemaDraft
  /** Every `pointer` in this document starts with this prefix. */
  readonly pointerPrefix: string
  readonly base: string
}

/** The base URI for schemas that have no `$id`. */
const DEFAULT_BASE_URI = 'schema://registry/'

/** The values of these keywords are data, not schemas, so an `$id` inside such a value is ignored. */
const DATA_KEYWORDS: ReadonlySet<string> = new Set(['const', 'enum', 'default', 'examples'])

/** Holds the documents of one schema, and resolves `$ref` values to locations in them. */
export class SchemaDocuments {
  readonly root: SchemaLocation
  readonly #documentByName = new Map<string, SchemaDocument>()
  /**
   * Schema locations by URI. At first, the map contains only the root of each document. Scanning a document adds its
   * subschemas that have an `$id` or an anchor.
   */
  readonly #locationByUri = new Map<string, SchemaLocation>()
  /**
   * Documents not yet scanned for `$id` and anchors. Most documents contain neither, so `resolve` scans them only on
   * demand.
   */
  readonly #unscannedDocuments: SchemaDocument[] = []

  constructor(json: JsonValue, references: readonly ReferencedSchema[]) {
    const document = this.#addDocument({
      json,
      draft: detectDraft(json),
      pointerPrefix: '',
      base: DEFAULT_BASE_URI,
    })
    this.root = rootLocation(document)
    for (const { name, text } of references) {
      const referencedJson = parseExactJson(text)
      const base = absoluteUri(name, document.base)
      const draft = detectDraft(referencedJson, document.draft)
      this.#documentByName.set(
        name,
        this.#addDocument({ json: referencedJson, draft, pointerPrefix: `${name}#`, base }),
      )
    }
  }

  /** Returns the target of a `$ref` value. @throws InvalidSchemaError. */
  resolve(reference: string, from: SchemaLocation): SchemaLocation {
    const target = this.#resolvePointer(reference, from) ?? this.#findByUri(absoluteUri(reference, from.base))
    if (target === undefined || !(isJsonObject(target.json) || typeof target.json === 'boolean')) {
      const pointer = from.pointer || 'The schema'
      throw new InvalidSchemaError(
        `${pointer} refers to ${reference}, but neither the schema nor its references define it.`,
      )
    }
    return target
  }

  #resolvePointer(reference: string, from: SchemaLocation): SchemaLocation | undefined {
    const [uri = '', fragment = ''] = splitOnce(reference, '#')
    const keys = parsePointerKeys(fragment)
    if (keys === undefined) return undefined
    if (uri !== '') {
      const startLocation = this.#findDocument(uri, from)
      return startLocation && followPointer(startLocation, keys)
    }
    const startLocation = this.#findByUri(from.base)
    // Fall back to the document root: some generators give every subschema an `$id`, but still write pointers relative
    // to the root.
    return (
      (startLocation && followPointer(startLocation, keys)) ??
      followPointer(rootLocation(from.document), keys)
    )
  }

  #findDocument(uri: string, from: SchemaLocation): SchemaLocation | undefined {
    const namedDocument = this.#documentByName.get(uri)
    if (namedDocument !== undefined) return rootLocation(namedDocument)
    const resolvedUri = absoluteUri(uri, from.base)
    const schemaLocation = this.#findByUri(resolvedUri)
    const metaSchema = schemaLocation === undefined ? findMetaSchema(resolvedUri) : undefined
    if (metaSchema === undefined) return schemaLocation
    // The cast is safe, because a meta-schema is a JSON object.
    const json = metaSchema as JsonObject
    return rootLocation(
      this.#addDocument({ json, draft: detectDraft(json), pointerPrefix: `${uri}#`, base: resolvedUri }),
    )
  }

  #findByUri(uri: string): SchemaLocation | undefined {
    const schemaLocation = this.#locationByUri.get(uri)
    if (schemaLocation !== undefined) return schemaLocation
    for (const document of this.#unscannedDocuments.splice(0)) this.#registerIdentifiers(document)
    return this.#locationByUri.get(uri)
  }

  #addDocument(source: SchemaDocument): SchemaDocument {
    const document = { ...source, base: resolveBaseUri(source.json, source.base, source.draft) }
    this.#locationByUri.set(source.base, rootLocation(document))
    this.#locationByUri.set(document.base, rootLocation(document))
    this.#unscannedDocuments.push(document)
    return document
  }

  #registerIdentifiers(document: SchemaDocument): void {
    const pendingLocations = [rootLocation(document)]
    for (let location = pendingLocations.pop(); location !== undefined; location = pendingLocations.pop()) {
      for (const uri of identifiersOf(location)) this.#locationByUri.set(uri, location)
      for (const child of childrenOf(location)) pendingLocations.push(child)
    }
  }
}

/** Returns the location of the schema or value under `key`. */
export function childAt(
  { json, pointer, base, document }: SchemaLocation,
  key: string,
): SchemaLocation | undefined {
  if (typeof json !== 'object' || json === null || !Object.hasOwn(json, key)) return undefined
  const child = (json as JsonObject)[key] // also works for arrays
  if (child === undefined) return undefined
  return {
    json: child,
    pointer: pointerTo(pointer, key),
    base: resolveBaseUri(child, base, document.draft),
    document,
  }
}

/** Returns the absolute URIs that a `$ref` can use to refer to the schema. */
function identifiersOf({ json, base, document }: SchemaLocation): string[] {
  if (!isJsonObject(json)) return []
  const id = json[idKeyword(document.draft)]
  const anchors = [json.$anchor, json.$dynamicAnchor].filter((anchor) => typeof anchor === 'string')
  const uris = anchors.map((anchor) => absoluteUri(`#${anchor}`, base))
  if (typeof id !== 'string') return uris
  return [...uris, id.startsWith('#') ? absoluteUri(id, base) : base]
}

function childrenOf(location: SchemaLocation): SchemaLocation[] {
  const { json } = location
  if (typeof json !== 'object' || json === null) return []
  return Object.keys(json)
    .filter((key) => !DATA_KEYWORDS.has(key))
    .map((key) => childAt(location, key))
    .filter((child) => child !== undefined)
}

function rootLocation(document: SchemaDocument): SchemaLocation {
  return { json: document.json, pointer: document.pointerPrefix, base: document.base, document }
}

function followPointer(startLocation: SchemaLocation, keys: readonly string[]): SchemaLocation | undefined {
  let location: SchemaLocation | undefined = startLocation
  for (const key of keys) {
    // As in Confluent's registry, `#/$defs/x` falls back to `#/definitions/x`.
    const fallbackLocation: SchemaLocation | undefined =
      key === '$defs' ? childAt(location, 'definitions') : undefined
    location = childAt(location, key) ?? fallbackLocation
    if (location === undefined) return undefined
  }
  return location
}

function resolveBaseUri(json: JsonValue, base: string, draft: SchemaDraft): string {
  const id = isJsonObject(json) ? json[idKeyword(draft)] : undefined
  return typeof id === 'string' && !id.startsWith('#') ? withoutEmptyFragment(absoluteUri(id, base)) : base
}

function idKeyword(draft: SchemaDraft): string {
  return draft === 'draft-04' ? 'id' : '$id'
}

function absoluteUri(reference: string, base: string): string {
  return URL.canParse(reference, base) ? new URL(reference, base).href : reference
}

function withoutEmptyFragment(uri: string): string {
  return uri.endsWith('#') ? uri.slice(0, -1) : uri
}

function parsePointerKeys(fragment: string): string[] | undefined {
  if (fragment === '') return []
  if (!fragment.startsWith('/')) return undefined
  try {
    const keys = decodeURIComponent(fragment).slice(1).split('/')
    return keys.map((key) => key.replaceAll('~1', '/').replaceAll('~0', '~'))
  } catch {
    return undefined // an invalid percent encoding
  }
}

function splitOnce(text: string, separator: string): string[] {
  const index = text.indexOf(separator)
  return index === -1 ? [text] : [text.slice(0, index), text.slice(index + separator.length)]
}
