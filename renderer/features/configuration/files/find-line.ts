import type { TextProblem } from '../../../ui/code-editor/code-editor-props.ts'
import type { OpenFile } from './files-draft.ts'

/** Returns the line that a message such as `a.yaml:3: Text` names, or null if it is about another file. */
export function findLine(message: string, { name, text }: OpenFile): TextProblem | null {
  const match = message.startsWith(name) ? /^:(\d+)(?:: )?(.*)/s.exec(message.slice(name.length)) : null
  if (match === null) return null
  const lines = text.split('\n', Number(match[1]))
  const line = lines.pop() ?? ''
  const offset = lines.reduce((sum, { length }) => sum + length + 1, 0)
  return {
    start: offset + Math.max(0, line.search(/\S/)),
    end: offset + line.trimEnd().length,
    message: match[2] ?? '',
  }
}
