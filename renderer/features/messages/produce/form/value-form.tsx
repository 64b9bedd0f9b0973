import { useMemo, useState } from 'react'
import { formatJson, type JsonNode, parseJson } from '../../../../lib/json-lossless.ts'
import type { TextProblem } from '../../../../ui/code-editor/code-editor-props.ts'
import { FormField } from './form-field.tsx'
import './value-form.css'

/** Maximum number of values in the form. More would make typing sluggish. */
const MAX_VALUES = 300

export interface ValueFormProps {
  readonly text: string
  /** The JSON schema of the text. */
  readonly textSchema: string
  readonly problem: TextProblem | null
  readonly onChange: (text: string) => void
}

/** Edits the JSON text of a value with one control per field. Fields that the user does not change stay exactly the same. */
export function ValueForm({ text, textSchema, problem, onChange }: ValueFormProps) {
  const root = useMemo((): unknown => JSON.parse(textSchema), [textSchema])
  const parsed = useMemo(() => (text.trim() === '' ? null : parseJson(text)), [text])
  // An external change, such as a copied record, resets the selected union types.
  const [shown, setShown] = useState({ text, revision: 0 })
  if (shown.text !== text) setShown({ text, revision: shown.revision + 1 })
  if (parsed?.isOk === false)
    return (
      <p className="produce-none">
        The form needs valid JSON. Turn off the form and correct line {parsed.problem.line}. Template values
        must be inside strings.
      </p>
    )
  if (parsed !== null && countValues(parsed.root) > MAX_VALUES)
    return (
      <p className="produce-none">
        The form shows at most {MAX_VALUES} fields. Turn off the form to edit this value as JSON.
      </p>
    )
  const write = (json: string) => {
    const result = parseJson(json)
    const next = result.isOk ? formatJson(result.root) : json
    setShown({ ...shown, text: next })
    onChange(next)
  }
  return (
    <div className="value-form" role="group" aria-label="Fields of the value">
      <FormField
        key={shown.revision}
        form={{ root, problem }}
        path="value"
        label="value"
        schema={root}
        node={parsed?.root}
        onChange={write}
      />
    </div>
  )
}

function countValues(node: JsonNode): number {
  if (node.type === 'array') return node.items.reduce((sum, item) => sum + countValues(item), 1)
  if (node.type === 'object') return node.entries.reduce((sum, { value }) => sum + countValues(value), 1)
  return 1
}
