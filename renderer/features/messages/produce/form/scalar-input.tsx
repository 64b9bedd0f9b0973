import { formatJson, type JsonNode, parseJson } from '../../../../lib/json-lossless.ts'
import { nowMs } from '../../../../lib/now.ts'
import { Button } from '../../../../ui/button.tsx'
import { SelectField } from '../../../../ui/select-field.tsx'
import { TextField } from '../../../../ui/text-field.tsx'
import { type FieldType, isNumeric } from './field-type.ts'

export interface ScalarInputProps {
  readonly path: string
  readonly type: FieldType
  readonly node: JsonNode
  /** Receives JSON text. */
  readonly onChange: (text: string) => void
}

const now = () => new Date(nowMs()).toISOString()

/** Buttons that fill a field, by the format of the field. */
const GENERATORS = new Map([
  ['date', { label: 'Today (UTC)', generate: () => now().slice(0, 10) }],
  ['date-time', { label: 'Now', generate: now }],
  ['date-time-local', { label: 'Now (UTC)', generate: () => now().slice(0, -1) }],
  ['time-local', { label: 'Now (UTC)', generate: () => now().slice(11, -1) }],
  ['uuid', { label: 'Random', generate: () => crypto.randomUUID() }],
])

/** The control for a string, a number, a boolean or an enum. Numbers keep all digits. */
export function ScalarInput({ path, type, node, onChange }: ScalarInputProps) {
  const source = formatJson(node, 0)
  const symbols = type.kind === 'boolean' ? [false, true] : type.enum
  if (symbols !== undefined) {
    const values = new Set([...symbols.map((symbol) => JSON.stringify(symbol)), source])
    const options = [...values].map((value) => ({ value, label: value.replace(/^"|"$/g, '') }))
    return <SelectField ariaLabel={path} value={source} options={options} onChange={onChange} />
  }
  const value = node.type === 'string' ? node.value : source
  // A single-line input would remove line breaks.
  if ((type.kind !== 'string' && !isNumeric(type)) || /[\r\n]/.test(value))
    return (
      <>
        <span className="mono truncate">{source}</span>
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
        onChange={(text) => onChange(isNumeric(type) && isNumber(text) ? text : JSON.stringify(text))}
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
function isNumber(text: string): boolean {
  const parsed = parseJson(text)
  return parsed.isOk && parsed.root.type === 'number'
}
