/** Maps compatibility and syntax errors to positions in the text of a draft (the schema that the user is editing). */

import { getJsonProperty, type JsonNode, PayloadError, positionAt } from '#broker/data'
import { InvalidSchemaError } from '#broker/data/serde'
import type { VersionProblem } from '#broker/ecosystem/registry/index'
import type { SchemaType, TextPosition } from '#contract/kafka/schemas'
import { nameOf, parseJsonText, splitJsonPointer } from './json-text.ts'
import { findDeclarationOffset } from './protobuf-declarations.ts'

/** JSON text and its syntax tree. */
export interface ParsedJsonText {
  readonly text: string
  readonly root: JsonNode
}

/** Parses JSON text. Returns null if the text is not JSON, for example a Protobuf schema. */
export function tryParseJsonText(text: string): ParsedJsonText | null {
  try {
    return { text, root: parseJsonText(text) }
  } catch (error) {
    if (error instanceof PayloadError) return null
    throw error
  }
}

/**
 * Returns the node at a JSON pointer, or null. If the path passes through a reference to a named type, returns the node
 * of that reference.
 */
export function nodeAt({ root }: ParsedJsonText, steps: readonly string[]): JsonNode | null {
  let node = root
  for (const step of steps) {
    if (node.kind === 'string') return node
    const child = node.kind === 'array' ? node.items[Number(step)] : getJsonProperty(node, step)
    if (child === undefined) return null
    node = child
  }
  return node
}

/**
 * Translates a path from one Avro schema to another. Matches fields by name, because their indexes can differ. Returns
 * null if the target schema lacks a field on the path.
 */
export function translateAvroPath(
  path: string,
  from: ParsedJsonText,
  to: ParsedJsonText,
): readonly string[] | null {
  const translatedSteps: string[] = []
  const steps = splitJsonPointer(path)
  for (const [index, step] of steps.entries()) {
    const isField = steps[index - 1] === 'fields' && /^\d+$/.test(step)
    if (!isField) {
      translatedSteps.push(step)
      continue
    }
    const field = nodeAt(from, steps.slice(0, index + 1))
    const name = nameOf(field)
    const fields = nodeAt(to, translatedSteps)
    if (name === null || fields?.kind !== 'array') break // the type is defined elsewhere
    const fieldIndex = fields.items.findIndex((candidate) => nameOf(candidate) === name)
    if (fieldIndex < 0) return null
    translatedSteps.push(String(fieldIndex))
  }
  return translatedSteps
}

/** Returns the JSON pointer steps that locate a problem in the reader schema. */
export function problemSteps({ type, path }: Pick<VersionProblem, 'type' | 'path'>): readonly string[] {
  const steps = splitJsonPointer(path)
  // The last step is an index into the writer's union, so it might not exist in the reader schema.
  return type === 'MISSING_UNION_BRANCH' && /^\d+$/.test(steps.at(-1) ?? '') ? steps.slice(0, -1) : steps
}

export interface ComparedSchemaTexts {
  readonly schemaType: SchemaType
  readonly draft: string
  /** Null for Protobuf. */
  readonly draftJson: ParsedJsonText | null
  readonly registeredJson: ParsedJsonText | null
}

/** Returns the position of a problem in the draft, or null if the problem's path does not exist in the draft. */
export function locateProblem(problem: VersionProblem, texts: ComparedSchemaTexts): TextPosition | null {
  const { schemaType, draft, draftJson, registeredJson } = texts
  if (schemaType === 'PROTOBUF') {
    const offset = findDeclarationOffset(draft, problem.path)
    return offset === null ? null : positionAt(draft, offset)
  }
  if (draftJson === null || problem.path.includes('#')) return null // a path with `#` points into a referenced schema
  const needsTranslation = schemaType === 'AVRO' && problem.direction === 'forward' && registeredJson !== null
  const path = `/${problemSteps(problem).map(escapeStep).join('/')}`
  const steps = needsTranslation ? translateAvroPath(path, registeredJson, draftJson) : splitJsonPointer(path)
  const node = steps === null ? null : nodeAt(draftJson, steps)
  if (node === null) return null
  return positionAt(draft, (getJsonProperty(node, 'name') ?? node).start)
}

function escapeStep(step: string): string {
  return step.replaceAll('~', '~0').replaceAll('/', '~1')
}

/** Returns the message and the position of the error in an invalid draft. */
export function describeSchemaError(
  error: Error,
  { type, text }: { readonly type: SchemaType; readonly text: string },
): { readonly message: string; readonly position: TextPosition | null } {
  const { message } = error
  if (type === 'PROTOBUF') {
    const line = /\(?line (\d+)\)?/.exec(message)?.[1]
    return {
      message: message.replace(/ ?\(line \d+\)/, ''),
      position: line === undefined ? null : { line: Number(line), column: 1 },
    }
  }
  try {
    const root = parseJsonText(text)
    const pointer = error instanceof InvalidSchemaError ? /^(\/\S*?):?(?: |$)/.exec(message)?.[1] : undefined
    const node = pointer === undefined ? null : nodeAt({ text, root }, splitJsonPointer(pointer))
    return { message, position: node === null ? null : positionAt(text, node.start) }
  } catch (syntaxError) {
    if (!(syntaxError instanceof PayloadError)) throw syntaxError
    return { message: syntaxError.message, position: positionAt(text, syntaxError.range?.start ?? 0) }
  }
}
