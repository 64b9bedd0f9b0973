/** The rows of the form. A row passes the JSON text of its new value to its parent. */
import { Plus, X } from 'lucide-react'
import { type ReactNode, useState } from 'react'
import { formatJson, type JsonNode } from '../../../../lib/json-lossless.ts'
import { Button, IconButton } from '../../../../ui/button.tsx'
import type { TextProblem } from '../../../../ui/code-editor/code-editor-props.ts'
import { SelectField } from '../../../../ui/select-field.tsx'
import { TextField } from '../../../../ui/text-field.tsx'
import { type FieldType, hasType, initialText, labelOf, typesOf } from './field-type.ts'
import { ScalarInput } from './scalar-input.tsx'

interface ValueProps {
  /** The root schema and the first validation error in the JSON document. */
  readonly form: { readonly root: unknown; readonly problem: TextProblem | null }
  /** For example `value.items[0].price`. */
  readonly path: string
  readonly onChange: (text: string) => void
}

export interface FormFieldProps extends ValueProps {
  readonly label: ReactNode
  readonly schema: unknown
  /** Undefined if the text does not have the field. */
  readonly node: JsonNode | undefined
  /** Undefined for a required field. */
  readonly onRemove?: (() => void) | undefined
}

export function FormField({ label, schema, node, onRemove, ...props }: FormFieldProps) {
  const { form, path, onChange } = props
  const types = typesOf(schema, form.root)
  // Keep the selected union type while the user types an incomplete value.
  const [selected, setSelected] = useState<number | null>(null)
  const index = selected ?? branchOf(node, types)
  const type = types[index] ?? { kind: 'any' }
  const select = (branch: number) => {
    setSelected(branch)
    onChange(initialText(types[branch], form.root))
  }
  const isNested = node?.type === type.kind && (node.type === 'object' || node.type === 'array')
  return (
    <div className="value-form-field">
      <div className="value-form-row">
        <span className="value-form-name mono truncate" title={path}>
          {label}
        </span>
        {node === undefined && <AddButton label="Set" name={`Set ${path}`} onClick={() => select(index)} />}
        {node !== undefined && types.length > 1 && (
          <SelectField
            ariaLabel={`Type of ${path}`}
            width={112}
            value={String(index)}
            options={types.map((fieldType, branch) => ({ value: String(branch), label: labelOf(fieldType) }))}
            onChange={(branch) => select(Number(branch))}
          />
        )}
        {node !== undefined && !isNested && type.kind !== 'null' && (
          <ScalarInput
            path={path}
            type={type}
            node={node}
            onChange={(text) => {
              setSelected(index)
              onChange(text)
            }}
          />
        )}
        <span className="value-form-hint muted truncate" title={type.description}>
          {type.description ?? type.title}
        </span>
        {node !== undefined && onRemove !== undefined && (
          <IconButton isSmall label={`Remove ${path}`} icon={<X size={13} />} onClick={onRemove} />
        )}
      </div>
      {form.problem !== null && form.problem.start === node?.span.start && (
        <p className="payload-file-problem" role="alert">
          {form.problem.message}
        </p>
      )}
      {isNested && (
        <div className="value-form-fields">
          {node.type === 'object' ? (
            <ObjectFields {...props} type={type} node={node} />
          ) : (
            <ArrayItems {...props} type={type} node={node} />
          )}
        </div>
      )}
    </div>
  )
}

/** Returns the index of the union type that matches the value, or of the first non-null type. */
function branchOf(node: JsonNode | undefined, types: readonly FieldType[]): number {
  const index = types.findIndex((type) => node !== undefined && hasType(node, type))
  return index >= 0
    ? index
    : Math.max(
        0,
        types.findIndex(({ kind }) => kind !== 'null'),
      )
}

type NestedProps<Type> = ValueProps & {
  readonly type: FieldType
  readonly node: Extract<JsonNode, { type: Type }>
}

/** The fields of a record, or the entries of a map. */
function ObjectFields({ form, path, type, node: { entries }, onChange }: NestedProps<'object'>) {
  const { properties = {}, required = [], additionalProperties } = type
  const isMap = type.properties === undefined
  const write = (index: number, entry: readonly [string, string] | null) => {
    const texts = entries.map(({ keySource, value }) => `${keySource}:${formatJson(value, 0)}`)
    const added = entry === null ? [] : [`${JSON.stringify(entry[0])}:${entry[1]}`]
    onChange(`{${texts.toSpliced(index < 0 ? texts.length : index, 1, ...added).join(',')}}`)
  }
  return (
    <>
      {Object.entries(properties).map(([name, schema]) => {
        const index = entries.findIndex(({ key }) => key === name)
        return (
          <FormField
            key={name}
            form={form}
            path={`${path}.${name}`}
            label={name}
            schema={schema}
            node={entries[index]?.value}
            onChange={(text) => write(index, [name, text])}
            onRemove={required.includes(name) ? undefined : () => write(index, null)}
          />
        )
      })}
      {entries.map(
        ({ key, value }, index) =>
          !Object.hasOwn(properties, key) && (
            <FormField
              key={`${index} of ${entries.length}`}
              form={form}
              path={`${path}.${key}`}
              schema={additionalProperties}
              node={value}
              label={
                isMap ? (
                  <TextField
                    isData
                    ariaLabel={`Key ${index + 1} of ${path}`}
                    value={key}
                    onChange={(name) => write(index, [name, formatJson(value, 0)])}
                  />
                ) : (
                  key
                )
              }
              onChange={(text) => write(index, [key, text])}
              onRemove={() => write(index, null)}
            />
          ),
      )}
      {isMap && (
        <AddButton
          label="Add entry"
          name={`Add entry to ${path}`}
          onClick={() => write(-1, ['', initialText(typesOf(additionalProperties, form.root)[0], form.root)])}
        />
      )}
    </>
  )
}

function ArrayItems({ form, path, type, node: { items }, onChange }: NestedProps<'array'>) {
  const write = (index: number, ...added: readonly string[]) =>
    onChange(
      `[${items
        .map((item) => formatJson(item, 0))
        .toSpliced(index, 1, ...added)
        .join(',')}]`,
    )
  return (
    <>
      {items.map((item, index) => (
        // The React key includes the length, so removing an item resets the selected union types.
        <FormField
          key={`${index} of ${items.length}`}
          form={form}
          path={`${path}[${index}]`}
          label={index}
          schema={type.items}
          node={item}
          onChange={(text) => write(index, text)}
          onRemove={() => write(index)}
        />
      ))}
      <AddButton
        label="Add item"
        name={`Add item to ${path}`}
        onClick={() => write(items.length, initialText(typesOf(type.items, form.root)[0], form.root))}
      />
    </>
  )
}

function AddButton({
  label,
  name,
  onClick,
}: {
  readonly label: string
  readonly name: string
  readonly onClick: () => void
}) {
  return (
    <Button isSmall variant="quiet" icon={<Plus size={13} />} aria-label={name} onClick={onClick}>
      {label}
    </Button>
  )
}
