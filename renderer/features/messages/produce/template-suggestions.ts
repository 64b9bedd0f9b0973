/** Suggests template values, with an example for each value. */
import { fillTemplate, TEMPLATE_VALUES, type TemplateContext, templateTags } from '#contract/template'
import { nowMs } from '../../../lib/now.ts'
import type { Suggestions } from '../../../ui/code-editor/code-editor-props.ts'

/**
 * Returns the template values that match the text after `{{`. If there is no `{{` before the cursor, the inserted text
 * contains the braces.
 */
export function templateSuggestions(
  line: string,
  caret: number,
  context: Omit<TemplateContext, 'nowMs'>,
): Suggestions | null {
  const openBracesIndex = line.lastIndexOf('{{', caret - 1)
  const typed =
    openBracesIndex < 0 || line.slice(openBracesIndex, caret).includes('}}')
      ? null
      : line.slice(openBracesIndex + 2, caret)
  if (typed !== null && /[{}]/.test(typed)) return null
  const start = typed === null ? caret : openBracesIndex + 2
  const closingBraceCount = /^\}{0,2}/.exec(line.slice(caret))?.[0].length ?? 0
  const items = TEMPLATE_VALUES.map(({ sample }) => {
    const expression = `{{${sample}}}`
    return {
      label: sample,
      detail: fillTemplate(expression, templateTags(expression), { ...context, nowMs: nowMs() }),
      insertText: typed === null ? expression : `${sample}}}`,
    }
  })
  return { start, end: typed === null ? caret : caret + closingBraceCount, items }
}

/** Returns the entries in which a word starts with the typed text. Entries whose first word matches come first. */
export function matchingSuggestions(
  line: string,
  caret: number,
  { start, items }: Suggestions,
): Suggestions['items'] {
  const typed = line.slice(start, caret).trimStart().toLowerCase()
  const first = items.filter(({ label }) => label.startsWith(typed))
  return [...first, ...items.filter((item) => !first.includes(item) && item.label.includes(` ${typed}`))]
}
