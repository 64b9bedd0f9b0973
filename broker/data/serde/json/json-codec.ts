/**
 * The codec for JSON Schema. Payloads are plain JSON text. The encoder validates the text against the schema, and
 * writes the text unchanged.
 */

import { isUtf8 } from 'node:buffer'
import type { ErrorObject, SchemaValidateFunction } from 'ajv'
import { Ajv2020 } from 'ajv/dist/2020.js'
import { type JsonNode, nodeAt, parseJsonNode } from '../../json/json-node.ts'
import { PayloadError } from '../../payload-error.ts'
import { blankComments } from '../json-text/exact-json.ts'
import { JsonSelector } from '../json-text/select-json.ts'
import type { SchemaCodec, SchemaText } from '../schema-codec.ts'
import { InvalidSchemaError } from '../schema-source.ts'
import { isJson, readText } from '../text-decoder.ts'
import type { TextSchema } from '../text-schema.ts'
import { CHECKS_KEYWORD, flattenSchema } from './flatten-schema.ts'
import { compilePattern } from './property-pattern.ts'
import { describeValidationError } from './schema-draft.ts'

/** @throws PayloadError with the location of the invalid value. */
type Validator = (root: JsonNode) => void

/** Creates the codec for a JSON Schema. The schema is compiled when it is first needed. */
export function openJsonCodec(schema: SchemaText): SchemaCodec {
  let validate: Validator | null = null // compiled lazily, because compiling takes several milliseconds
  const decode = (bytes: Buffer) => {
    const text = readText(bytes)
    if (typeof text !== 'string') throw new PayloadError(text.reason)
    if (!isJson(text)) throw new PayloadError('The payload is not valid JSON.')
    return text
  }
  return {
    decode,
    compileSelection: (selection) => {
      const selector = new JsonSelector(selection)
      return (bytes) => (isUtf8(bytes) ? selector.select(bytes, 0, bytes.length) : null) ?? decode(bytes)
    },
    describeGeneratedText: () => ({ names: [], hasBinaryUuids: false, hasAnyWord: false }),
    encode: (text) => {
      const node = parseJsonNode(text)
      validate ??= compileValidator(schema)
      validate(node)
      return Buffer.from(text)
    },
    needsTimeLimit: [schema, ...schema.references].some(({ text }) => /"pattern|ref"/i.test(text)),
    describeText: () => JSON.parse(blankComments(schema.text)) as TextSchema, // the schema already is a JSON Schema
    possibleNames: () => null, // JSON can escape any character, so a string may not appear literally in the payload
    messageNames: [],
  }
}

/** Compiles a schema to a validation function. @throws InvalidSchemaError, for example for an unresolved reference. */
function compileValidator(schemaText: SchemaText): Validator {
  const { schema, checks } = flattenSchema(schemaText)
  const ajv = new Ajv2020({
    strict: false,
    logger: false,
    validateSchema: false,
    meta: false,
    passContext: true,
    code: { regExp: PATTERN_ENGINE },
  })
  const runChecks: SchemaValidateFunction = function (
    this: ValueNodes,
    index: number,
    value: unknown,
    _,
    context,
  ) {
    const node = this.find(value, context?.parentData, context?.parentDataProperty)
    const message = checks[index]?.map((check) => check(node)).find((problem) => problem !== null)
    runChecks.errors = message === undefined ? [] : [{ message, params: {} }]
    return message === undefined
  }
  ajv.addKeyword({ keyword: CHECKS_KEYWORD, validate: runChecks })
  const isValid = withSchemaErrors(() => ajv.compile(schema))
  return (root) => {
    const nodes = new ValueNodes(root)
    if (!withSchemaErrors(() => isValid.call(nodes, nodes.value)))
      throw toPayloadError(root, isValid.errors?.[0])
  }
}

/** Compiles the patterns of `patternProperties`. Ajv uses `toString` as the key of its cache. */
const PATTERN_ENGINE = Object.assign(
  (pattern: string) => ({ test: compilePattern(pattern), toString: () => pattern }),
  { code: 'compilePattern' },
)

/** The JavaScript value of a JSON text for Ajv, and the node of each of its parts. */
class ValueNodes {
  readonly value: unknown
  readonly #root: JsonNode
  readonly #childrenByParent = new Map<unknown, ReadonlyMap<unknown, JsonNode>>()

  constructor(root: JsonNode) {
    this.#root = root
    this.value = this.#toValue(root)
  }

  find(value: unknown, parent: unknown, key: unknown): JsonNode {
    if (typeof value === 'string')
      return { kind: 'string', value, text: JSON.stringify(value), start: 0, end: 0 } // it can be the name of a property
    return this.#childrenByParent.get(parent)?.get(key) ?? this.#root
  }

  #toValue(node: JsonNode): unknown {
    if (node.kind === 'number') return Number(node.text)
    if (node.kind !== 'array' && node.kind !== 'object') return node.kind === 'null' ? null : node.value
    const children = new Map<number | string, JsonNode>(
      node.kind === 'array' ? node.items.entries() : node.entries.map(({ key, value }) => [key, value]),
    )
    // Without a prototype, an object has no property `constructor`.
    const parent: Record<number | string, unknown> = node.kind === 'array' ? [] : Object.create(null)
    for (const [key, child] of children) parent[key] = this.#toValue(child)
    this.#childrenByParent.set(parent, children)
    return parent
  }
}

/** Ajv throws plain errors, and overflows the stack if a reference leads to itself. */
function withSchemaErrors<Result>(run: () => Result): Result {
  try {
    return run()
  } catch (cause) {
    if (cause instanceof RangeError)
      throw new InvalidSchemaError('The schema refers to itself without end.', { cause })
    throw new InvalidSchemaError(cause instanceof Error ? cause.message : String(cause), { cause })
  }
}

function toPayloadError(root: JsonNode, error: ErrorObject | undefined): PayloadError {
  if (error === undefined) return new PayloadError('The value does not match the schema.', root)
  const path = splitJsonPointer(error.instancePath)
  const property: unknown = error.params['additionalProperty'] ?? error.params['unevaluatedProperty']
  if (typeof property === 'string')
    return new PayloadError(`The schema has no property ${property}.`, nodeAt(root, [...path, property]))
  const problem = error.keyword === 'false schema' ? 'is not allowed' : describeValidationError(error)
  return new PayloadError(`The value ${problem}.`, nodeAt(root, path))
}

function splitJsonPointer(pointer: string): readonly string[] {
  return pointer
    .split('/')
    .slice(1)
    .map((step) => step.replaceAll('~1', '/').replaceAll('~0', '~'))
}
