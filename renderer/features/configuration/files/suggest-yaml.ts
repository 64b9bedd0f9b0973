/** Completes a resource. It goes by indentation, because a text is rarely valid YAML while it is typed. */
import type { Completions } from '#contract/kafka/config-files'
import type { Suggestions } from '../../../ui/code-editor/code-editor-props.ts'

/** The dash of a list counts as indentation. */
const FIELD = /^([ -]*)(?:([\w.][\w.-]*):(?= |$))?/

export function suggestYaml(
  completions: Completions,
  caret: number,
  { lines, lineIndex }: { readonly lines: readonly string[]; readonly lineIndex: number },
): Suggestions | null {
  const line = lines[lineIndex] ?? ''
  const typed = line.slice(0, caret)
  if (typed.includes('#') || typed.endsWith(':')) return null
  const start = lines.slice(0, lineIndex).findLastIndex((each) => each.startsWith('---')) + 1
  const kind =
    /^kind: *["']?(\w+)/.exec(lines.slice(start).find((each) => /^(kind:|---)/.test(each)) ?? '')?.[1] ?? ''
  const [, ownIndent = '', ownName] = FIELD.exec(typed) ?? []
  const path = ownName === undefined ? [] : [ownName]
  let depth = ownIndent.length
  for (const above of lines.slice(start, lineIndex).reverse()) {
    const [, indent = '', name] = FIELD.exec(above) ?? []
    if (name === undefined || indent.length >= depth) continue
    path.unshift(name)
    depth = indent.length
  }
  const rest = /^[\w./-]*(:?)/.exec(line.slice(caret))
  const hasColon = rest?.[1] === ':'
  const items = (completions[[path[0] === 'spec' ? kind : '', ...path].join('/')] ?? [])
    .filter(({ isField }) => !isField || ownName === undefined)
    .map(({ label, detail, isField }) => ({
      label,
      detail,
      insertText: isField && !hasColon ? `${label}: ` : label,
    }))
  const word = typed.split(/[^\w./-]/).at(-1) ?? ''
  return { start: caret - word.length, end: caret + (rest?.[0].length ?? 0) - Number(hasColon), items }
}
