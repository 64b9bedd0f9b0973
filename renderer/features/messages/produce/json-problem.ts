import { parseTemplate, type TemplateExpression } from '#contract/logic/producing/template'
import { type JsonProblem, parseJson } from '../../../lib/json-lossless.ts'

/** Maximum text length for the JSON syntax check. Checking a longer text would cause input lag. */
export const MAX_CHECKED_CHARACTERS = 200_000

/** Whether a text starts like a JSON object or array. */
export function looksLikeJson(text: string): boolean {
  return /^\s*[{[]/.test(text)
}

/**
 * Returns the syntax error of a text that starts like JSON. Returns null if the text is valid, does not start like
 * JSON, or is too long to check.
 */
export function findJsonProblem(text: string): JsonProblem | null {
  if (!looksLikeJson(text) || text.length > MAX_CHECKED_CHARACTERS) return null
  const parseResult = parseJson(text)
  return parseResult.isOk ? null : parseResult.problem
}

/** Returns the JSON syntax error in a template, or null. The error position refers to the unexpanded template. */
export function findTemplateProblem(
  text: string,
  expressions: readonly TemplateExpression[] = parseTemplate(text),
): JsonProblem | null {
  if (expressions.length === 0) return findJsonProblem(text)
  const segments: string[] = []
  let position = 0
  for (const { start, end, isInString } of expressions) {
    // Replace each `{{…}}` placeholder with filler of the same length, so that error positions do not shift.
    segments.push(text.slice(position, start), (isInString ? 'x' : '1').repeat(end - start))
    position = end
  }
  return looksLikeJson(text) ? findJsonProblem(segments.join('') + text.slice(position)) : null
}
