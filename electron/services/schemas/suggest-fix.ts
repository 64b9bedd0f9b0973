/**
 * Suggests a fix for a compatibility problem in an Avro draft (a schema that the user is editing). A fix is offered
 * only if the result is valid and solves the problem.
 */

import { getJsonProperty, type JsonNode, positionAt } from '#broker/data'
import { blankComments, InvalidSchemaError, type ReferencedSchema } from '#broker/data/serde'
import { avroFormat, type VersionProblem } from '#broker/ecosystem/registry/index'
import type { CompatibilityProblem } from '#contract/kafka/schemas'
import { childrenOf, nameOf } from './json-text.ts'
import { nodeAt, type ParsedJsonText, problemSteps, translateAvroPath } from './locate-problem.ts'

/** Larger drafts get no suggestions, because verifying a suggestion parses the whole draft again. */
const MAX_DRAFT_CHARACTERS = 100_000

/** A text edit that replaces the characters from `start` to `end` with `text`. */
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
  if (text.length > MAX_DRAFT_CHARACTERS) return null
  const replacement = findReplacement(problem, texts)
  if (replacement === null) return null
  const { label, start, end, text: insertedText } = replacement
  const correctedText = text.slice(0, start) + insertedText + text.slice(end)
  if (hasProblem(correctedText, problem, texts)) return null
  return { label, edit: { start: positionAt(text, start), end: positionAt(text, end), text: insertedText } }
}

function findReplacement(problem: VersionProblem, { draft, registered }: AvroTexts): Replacement | null {
  const isBackward = problem.direction === 'backward'
  const [reader, writer] = isBackward ? [draft, registered] : [registered, draft]
  const steps = problemSteps(problem)
  const problemNode = nodeAt(reader, steps)
  if (problemNode === null) return null
  if (problem.type === 'READER_FIELD_MISSING_DEFAULT_VALUE')
    return isBackward
      ? addDefault(draft, problemNode)
      : restoreField({ draft, registered }, { steps, problemNode })
  if (problem.type === 'MISSING_ENUM_SYMBOLS' && isBackward) {
    const registeredSymbolsSteps = translateAvroPath(`/${steps.join('/')}`, reader, writer)
    return restoreSymbols(
      draft,
      problemNode,
      registeredSymbolsSteps === null ? null : nodeAt(writer, registeredSymbolsSteps),
      registered,
    )
  }
  return null
}

/**
 * Adds a default to a field. If the field's type has no zero value (such as `0` or an empty string), makes the field
 * nullable with the default `null`.
 */
function addDefault(draft: ParsedJsonText, field: JsonNode): Replacement | null {
  const name = nameOf(field)
  const type = getJsonProperty(field, 'type')
  const lastChild = childrenOf(field).at(-1)
  if (name === null || type === undefined || lastChild === undefined) return null
  const zeroDefault = zeroValueOf(JSON.parse(blankComments(draft.text.slice(type.start, type.end))))
  if (zeroDefault !== null)
    return {
      label: `Add a default to ${name}`,
      start: lastChild.end,
      end: lastChild.end,
      text: `, "default": ${JSON.stringify(zeroDefault.value)}`,
    }
  const typeText = draft.text.slice(type.start, type.end)
  return {
    label: `Make ${name} optional`,
    start: type.start,
    end: type.end,
    text: `["null", ${typeText}], "default": null`,
  }
}

/** Returns the zero value of a type, such as `0` or an empty string. Returns null if the type has no such value. */
function zeroValueOf(type: unknown): { readonly value: unknown } | null {
  if (Array.isArray(type)) return zeroValueOf(type[0])
  if (typeof type === 'object' && type !== null) {
    const { type: innerType, logicalType, symbols } = type as Readonly<Record<string, unknown>> // a JSON object
    if (innerType === 'enum') return Array.isArray(symbols) ? { value: symbols[0] } : null
    // A decimal is encoded as an unscaled integer, so zero needs one byte.
    if (logicalType === 'decimal') return innerType === 'bytes' ? { value: '\u0000' } : null
    return logicalType === 'uuid' ? null : zeroValueOf(innerType)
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

/** Restores a removed field as the last field of its record. */
function restoreField(
  { draft, registered }: Pick<AvroTexts, 'draft' | 'registered'>,
  { steps, problemNode }: { readonly steps: readonly string[]; readonly problemNode: JsonNode },
): Replacement | null {
  const name = nameOf(problemNode)
  const fieldsSteps = translateAvroPath(`/${steps.slice(0, -1).join('/')}`, registered, draft)
  const fields = fieldsSteps === null ? null : nodeAt(draft, fieldsSteps)
  if (name === null || fields?.kind !== 'array') return null
  const text = registered.text.slice(problemNode.start, problemNode.end)
  return { label: `Keep the field ${name}`, ...appendItem(fields, text) }
}

function restoreSymbols(
  draft: ParsedJsonText,
  symbols: JsonNode,
  registeredSymbols: JsonNode | null,
  registered: ParsedJsonText,
): Replacement | null {
  if (symbols.kind !== 'array' || registeredSymbols?.kind !== 'array') return null
  const textsOf = ({ text }: ParsedJsonText, node: JsonNode) =>
    childrenOf(node).map(({ start, end }) => text.slice(start, end))
  const draftSymbols = new Set(textsOf(draft, symbols))
  const missingSymbols = textsOf(registered, registeredSymbols).filter((symbol) => !draftSymbols.has(symbol))
  const names = missingSymbols.map((symbol) => symbol.slice(1, -1)).join(', ')
  return { label: `Keep ${names}`, ...appendItem(symbols, missingSymbols.join(', ')) }
}

/** Returns the text edit that appends an item to a JSON array. */
function appendItem(list: JsonNode, text: string): Omit<Replacement, 'label'> {
  const lastChild = childrenOf(list).at(-1)
  const insertOffset = lastChild?.end ?? list.start + 1
  return { start: insertOffset, end: insertOffset, text: lastChild === undefined ? text : `, ${text}` }
}

/** True if the corrected draft is invalid or still has the problem. */
function hasProblem(correctedText: string, problem: VersionProblem, texts: AvroTexts): boolean {
  try {
    const draft = avroFormat.parse(correctedText, texts.references)
    const registered = avroFormat.parse(texts.registered.text, texts.registeredReferences)
    const [previous, next] = problem.direction === 'backward' ? [registered, draft] : [draft, registered]
    return avroFormat
      .findIncompatibilities(previous, next)
      .flatMap((each) => each.causes ?? each)
      .some(({ type, path }) => type === problem.type && path === problem.path)
  } catch (error) {
    if (error instanceof InvalidSchemaError) return true
    throw error
  }
}
