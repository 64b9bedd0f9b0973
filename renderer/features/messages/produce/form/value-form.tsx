import { useMemo, useState } from 'react'
import { formatJson, type JsonNode, parseJson } from '../../../../lib/json-lossless.ts'
import type { TextProblem } from '../../../../ui/code-editor/code-editor-props.ts'
import { FormField } from './form-field.tsx'
import './value-form.css'

/** Maximum number of values in the form. With more values, the form would respond slowly to typing. */
const MAX_VALUES = 300

export interface ValueFormProps {
  readonly text: string
  /** The serialized JSON Schema that describes `text`. */
  readonly textSchema: string
  readonly problem: TextProblem | null
  readonly onChange: (text: string) => void
}

/** Edits the JSON text of a value with one control per field. Fields that the user does not change stay exactly the same. */
export function ValueForm({ text, textSchema, problem, onChange }: ValueFormProps) {
  const root = useMemo((): unknown => JSON.parse(textSchema), [textSchema])
  const parsedText = useMemo(() => (text.trim() === '' ? null : parseJson(text)), [text])
  // An external change, such as a copied record, resets the selected union branches.
  const [formState, setFormState] = useState({ text, revision: 0 })
  if (formState.text !== text) setFormState({ text, revision: formState.revision + 1 })
  if (parsedText?.isOk === false)
    return (
      <p className="produce-none">
        The form needs valid JSON. Turn off the form and correct line {parsedText.problem.line}. Template
        values must be inside strings.
      </p>
    )
  if (parsedText !== null && countValues(parsedText.root) > MAX_VALUES)
    return (
      <p className="produce-none">
        The form shows at most {MAX_VALUES} fields. Turn off the form to edit this value as JSON.
      </p>
    )
  const updateText = (json: string) => {
    const parsedEdit = parseJson(json)
    const formattedText = parsedEdit.isOk ? formatJson(parsedEdit.root) : json
    setFormState({ ...formState, text: formattedText })
    onChange(formattedText)
  }
  return (
    <div className="value-form" role="group" aria-label="Fields of the value">
      <FormField
        key={formState.revision}
        form={{ root, problem }}
        path="value"
        label="value"
        schema={root}
        node={parsedText?.root}
        onChange={updateText}
      />
    </div>
  )
}

function countValues(node: JsonNode): number {
  if (node.kind === 'array') return node.items.reduce((sum, item) => sum + countValues(item), 1)
  if (node.kind === 'object') return node.entries.reduce((sum, { value }) => sum + countValues(value), 1)
  return 1
}
