import { formatJson, type JsonNode, parseJson } from '../../../../lib/json-lossless.ts'
import { nowMs } from '../../../../lib/now.ts'
import { Button } from '../../../../ui/button.tsx'
import { SelectField } from '../../../../ui/fields/select-field.tsx'
import { TextField } from '../../../../ui/fields/text-field.tsx'
import { type FieldType, isNumeric } from './field-type.ts'

export interface ScalarInputProps {
  readonly path: string
  readonly type: FieldType
  readonly node: JsonNode
  /** Called with the new value as JSON text. */
  readonly onChange: (text: string) => void
}

const nowIso = () => new Date(nowMs()).toISOString()

/** Buttons that generate a value for a field, keyed by the JSON Schema `format`. */
const GENERATORS = new Map([
  ['date', { label: 'Today (UTC)', generate: () => nowIso().slice(0, 10) }],
  ['date-time', { label: 'Now', generate: nowIso }],
  ['date-time-local', { label: 'Now (UTC)', generate: () => nowIso().slice(0, -1) }],
  ['time-local', { label: 'Now (UTC)', generate: () => nowIso().slice(11, -1) }],
  ['uuid', { label: 'Random', generate: () => crypto.randomUUID() }],
])

/** The form control for a string, number, boolean or enum. Large numbers are not rounded. */
export function ScalarInput({ path, type, node, onChange }: ScalarInputProps) {
  const valueJson = formatJson(node, 0)
  const symbols = type.kind === 'boolean' ? [false, true] : type.enum
  if (symbols !== undefined) {
    const values = new Set([...symbols.map((symbol) => JSON.stringify(symbol)), valueJson])
    const options = [...values].map((value) => ({ value, label: value.replace(/^"|"$/g, '') }))
    return <SelectField ariaLabel={path} value={valueJson} options={options} onChange={onChange} />
  }
  const value = node.kind === 'string' ? node.value : valueJson
  // A string with line breaks is read-only here, because a single-line input would remove them.
  if ((type.kind !== 'string' && !isNumeric(type)) || /[\r\n]/.test(value))
    return (
      <>
        <span className="mono truncate">{valueJson}</span>
        <span className="muted nowrap">Edit this value as JSON.</span>
      </>
    )
  const generator = GENERATORS.get(type.format ?? '')
  return (
    <>
      <TextField
        isData
        className="value-form-input"
        ariaLabel={path}
        value={value}
        onChange={(text) => onChange(isNumeric(type) && isJsonNumber(text) ? text : JSON.stringify(text))}
      />
      {generator !== undefined && (
        <Button isSmall onClick={() => onChange(JSON.stringify(generator.generate()))}>
          {generator.label}
        </Button>
      )}
    </>
  )
}

/**
 * Returns true for a valid JSON number. The caller stores other input, such as `NaN` or an incomplete `1.`, as a
 * string.
 */
function isJsonNumber(text: string): boolean {
  const parseResult = parseJson(text)
  return parseResult.isOk && parseResult.root.kind === 'number'
}
