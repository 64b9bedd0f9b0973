/** Autocompletion for template placeholders such as `{{uuid}}`. Each suggestion includes an example result. */
import {
  fillTemplate,
  parseTemplate,
  TEMPLATE_EXPRESSION_HELP,
  type TemplateContext,
} from '#logic/producing/template'
import { nowMs } from '../../../../lib/now.ts'
import type { Suggestions } from '../../../../ui/code-editor/code-editor-props.ts'

/**
 * Returns one suggestion per placeholder, and the text range that an accepted suggestion replaces. If there is no
 * unclosed `{{` before the caret, the suggestions include the braces.
 */
export function getTemplateSuggestions(
  line: string,
  caret: number,
  context: Omit<TemplateContext, 'nowMs'>,
): Suggestions | null {
  const openBracesIndex = line.lastIndexOf('{{', caret - 1)
  const typedText =
    openBracesIndex < 0 || line.slice(openBracesIndex, caret).includes('}}')
      ? null
      : line.slice(openBracesIndex + 2, caret)
  if (typedText !== null && /[{}]/.test(typedText)) return null
  const start = typedText === null ? caret : openBracesIndex + 2
  const closingBraceCount = /^\}{0,2}/.exec(line.slice(caret))?.[0].length ?? 0
  const items = TEMPLATE_EXPRESSION_HELP.map(({ sample }) => {
    const expression = `{{${sample}}}`
    return {
      label: sample,
      detail: fillTemplate(expression, parseTemplate(expression), { ...context, nowMs: nowMs() }),
      insertText: typedText === null ? expression : `${sample}}}`,
    }
  })
  return { start, end: typedText === null ? caret : caret + closingBraceCount, items }
}

/**
 * Returns the suggestions in which any word starts with the typed text. Matches on the first word are
 * listed first.
 */
export function filterSuggestions(
  line: string,
  caret: number,
  { start, items }: Suggestions,
): Suggestions['items'] {
  const typedText = line.slice(start, caret).trimStart().toLowerCase()
  const prefixMatches = items.filter(({ label }) => label.startsWith(typedText))
  return [
    ...prefixMatches,
    ...items.filter((item) => !prefixMatches.includes(item) && item.label.includes(` ${typedText}`)),
  ]
}
