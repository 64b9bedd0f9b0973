/**
 * Suggests a fix for a compatibility problem in an Avro draft. A fix is offered only if the result is valid and solves
 * the problem.
 */

import type { VersionProblem } from '#broker/registry/check-compatibility'
import { avroFormat } from '#broker/registry/formats/avro/avro-format'
import { InvalidSchemaError, type ReferencedSchema } from '#broker/serde/schema-source'
import type { CompatibilityProblem } from '#contract/schemas'
import type { JsonNode } from './json-text.ts'
import { positionAt, stringAt } from './json-text.ts'
import { nodeAt, type ParsedJsonText, problemSteps, translateAvroPath } from './locate-problem.ts'

/** Larger drafts get no suggestions, because verifying a suggestion parses the whole draft again. */
const MAX_CHARACTERS = 100_000

/** Replaces the characters between two offsets. */
interface Replacement {
  readonly label: string
  readonly start: number
  readonly end: number
  readonly text: string
}

export interface AvroTexts {
  readonly draft: ParsedJsonText
  readonly references: readonly ReferencedSchema[]
  readonly registered: ParsedJsonText
  readonly registeredReferences: readonly ReferencedSchema[]
}

export function suggestAvroFix(problem: VersionProblem, texts: AvroTexts): CompatibilityProblem['fix'] {
  const { text } = texts.draft
  if (text.length > MAX_CHARACTERS) return null
  const replacement = findReplacement(problem, texts)
  if (replacement === null) return null
  const { label, start, end, text: inserted } = replacement
  const corrected = text.slice(0, start) + inserted + text.slice(end)
  if (hasProblem(corrected, problem, texts)) return null
  return { label, edit: { start: positionAt(text, start), end: positionAt(text, end), text: inserted } }
}

function findReplacement(problem: VersionProblem, { draft, registered }: AvroTexts): Replacement | null {
  const isBackward = problem.direction === 'backward'
  const [reader, writer] = isBackward ? [draft, registered] : [registered, draft]
  const steps = problemSteps(problem)
  const part = nodeAt(reader, steps)
  if (part === null) return null
  if (problem.type === 'READER_FIELD_MISSING_DEFAULT_VALUE')
    return isBackward ? addDefault(draft, part) : restoreField({ draft, registered }, { steps, part })
  if (problem.type === 'MISSING_ENUM_SYMBOLS' && isBackward) {
    const before = translateAvroPath(`/${steps.join('/')}`, reader, writer)
    return restoreSymbols(draft, part, before === null ? null : nodeAt(writer, before), registered)
  }
  return null
}

/** Adds a default to a field. If its type has no simple default, makes the field nullable with the default null. */
function addDefault(draft: ParsedJsonText, field: JsonNode): Replacement | null {
  const name = stringAt(draft.text, field.children?.get('name'))
  const type = field.children?.get('type')
  const last = [...(field.children?.values() ?? [])].at(-1)
  if (name === null || type === undefined || last === undefined) return null
  const value = simpleDefault(JSON.parse(draft.text.slice(type.start, type.end)))
  if (value !== null)
    return {
      label: `Add a default to ${name}`,
      start: last.end,
      end: last.end,
      text: `, "default": ${JSON.stringify(value.value)}`,
    }
  const typeText = draft.text.slice(type.start, type.end)
  return {
    label: `Make ${name} optional`,
    start: type.start,
    end: type.end,
    text: `["null", ${typeText}], "default": null`,
  }
}

/** Returns null for a type without a simple default. */
function simpleDefault(type: unknown): { readonly value: unknown } | null {
  if (Array.isArray(type)) return simpleDefault(type[0])
  if (typeof type === 'object' && type !== null) {
    const { type: inner, logicalType, symbols } = type as Readonly<Record<string, unknown>> // a JSON object
    if (inner === 'enum') return Array.isArray(symbols) ? { value: symbols[0] } : null
    // A decimal is encoded as an unscaled integer, so zero needs one byte.
    if (logicalType === 'decimal') return inner === 'bytes' ? { value: '\u0000' } : null
    return logicalType === 'uuid' ? null : simpleDefault(inner)
  }
  switch (type) {
    case 'null':
      return { value: null }
    case 'boolean':
      return { value: false }
    case 'int':
    case 'long':
    case 'float':
    case 'double':
      return { value: 0 }
    case 'string':
    case 'bytes':
      return { value: '' }
    case 'array':
      return { value: [] }
    case 'map':
      return { value: {} }
    default:
      return null
  }
}

/** Adds a removed field again, as the last field of its record. */
function restoreField(
  { draft, registered }: Pick<AvroTexts, 'draft' | 'registered'>,
  { steps, part }: { readonly steps: readonly string[]; readonly part: JsonNode },
): Replacement | null {
  const name = stringAt(registered.text, part.children?.get('name'))
  const list = translateAvroPath(`/${steps.slice(0, -1).join('/')}`, registered, draft)
  const fields = list === null ? null : nodeAt(draft, list)
  if (name === null || fields === null || fields.children === null) return null
  const text = registered.text.slice(part.start, part.end)
  return { label: `Keep the field ${name}`, ...appendItem(fields, text) }
}

function restoreSymbols(
  draft: ParsedJsonText,
  symbols: JsonNode,
  before: JsonNode | null,
  registered: ParsedJsonText,
): Replacement | null {
  if (symbols.children === null || before === null || before.children === null) return null
  const textsOf = ({ text }: ParsedJsonText, node: JsonNode) =>
    [...(node.children?.values() ?? [])].map(({ start, end }) => text.slice(start, end))
  const draftSymbols = new Set(textsOf(draft, symbols))
  const missing = textsOf(registered, before).filter((symbol) => !draftSymbols.has(symbol))
  const names = missing.map((symbol) => symbol.slice(1, -1)).join(', ')
  return { label: `Keep ${names}`, ...appendItem(symbols, missing.join(', ')) }
}

/** Inserts an item at the end of a list. */
function appendItem(list: JsonNode, text: string): Omit<Replacement, 'label'> {
  const last = [...(list.children?.values() ?? [])].at(-1)
  const at = last?.end ?? list.start + 1
  return { start: at, end: at, text: last === undefined ? text : `, ${text}` }
}

/** True if the corrected draft is invalid or still has the problem. */
function hasProblem(corrected: string, problem: VersionProblem, texts: AvroTexts): boolean {
  try {
    const draft = avroFormat.parse(corrected, texts.references)
    const registered = avroFormat.parse(texts.registered.text, texts.registeredReferences)
    const [previous, next] = problem.direction === 'backward' ? [registered, draft] : [draft, registered]
    return avroFormat
      .findIncompatibilities(previous, next)
      .some(({ type, path }) => type === problem.type && path === problem.path)
  } catch (error) {
    if (error instanceof InvalidSchemaError) return true
    throw error
  }
}
