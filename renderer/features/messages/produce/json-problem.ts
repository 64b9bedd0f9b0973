import { parseTemplate, type TemplateExpression } from '#logic/producing/template'
import { type JsonProblem, parseJson } from '../../../lib/json-lossless.ts'

/** Maximum text length for the JSON syntax check. Checking a longer text would cause input lag. */
const MAX_CHECKED_CHARACTERS = 200_000

/** The limit for a copied value. It is checked at any cost, because only valid JSON gets its layout back. */
export const MAX_COPIED_CHARACTERS = 2_000_000

export const BYTE_ORDER_MARK = '\ufeff'

export function withoutMark(text: string): string {
  return text.startsWith(BYTE_ORDER_MARK) ? text.slice(1) : text
}

/** Whether a text starts like a JSON object or array. */
export function looksLikeJson(text: string): boolean {
  return /^\s*[{[]/.test(text)
}

/**
 * Returns the syntax error of a text that starts like JSON. Returns null if the text is valid, does not start like
 * JSON, or is too long to check.
 */
export function findJsonProblem(text: string, maxLength = MAX_CHECKED_CHARACTERS): JsonProblem | null {
  if (!looksLikeJson(text) || text.length > maxLength) return null
  const parseResult = parseJson(text)
  return parseResult.isOk ? null : parseResult.problem
}

/** Returns the JSON syntax error in a template, or null. The error position refers to the unexpanded template. */
export function findTemplateProblem(
  text: string,
  expressions: readonly TemplateExpression[] = parseTemplate(text),
): JsonProblem | null {
  return looksLikeJson(text) ? findJsonProblem(replaceTemplates(text, expressions)) : null
}

/** Replaces each `{{…}}` placeholder with valid JSON of the same length, so that positions do not shift. */
export function replaceTemplates(text: string, expressions: readonly TemplateExpression[]): string {
  const segments: string[] = []
  let position = 0
  for (const { start, end, isInString } of expressions) {
    segments.push(text.slice(position, start), (isInString ? 'x' : '1').repeat(end - start))
    position = end
  }
  return segments.join('') + text.slice(position)
}
