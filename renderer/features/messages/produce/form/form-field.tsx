/**
 * The rows of the form that edits a record value. After an edit, a row passes its new value to its parent row as JSON
 * text.
 */

import { Plus, X } from 'lucide-react'
import { type ReactNode, useState } from 'react'
import { BYTE_MARKS } from '#broker/data'
import { formatJson, type JsonNode } from '../../../../lib/json-lossless.ts'
import { Button, IconButton } from '../../../../ui/button.tsx'
import type { TextProblem } from '../../../../ui/code-editor/code-editor-props.ts'
import { SelectField } from '../../../../ui/fields/select-field.tsx'
import { TextField } from '../../../../ui/fields/text-field.tsx'
import {
  branchLabel,
  type FieldType,
  hasType,
  inferSchema,
  initialValueJson,
  resolveFieldTypes,
} from './field-type.ts'
import { ScalarInput } from './scalar-input.tsx'

interface ValueProps {
  /** Shared by all fields of the form: the root schema, and the first validation error in the JSON document. */
  readonly form: { readonly root: unknown; readonly problem: TextProblem | null }
  /** The path of the field, for example `value.items[0].price`. */
  readonly path: string
  readonly onChange: (text: string) => void
}

export interface FormFieldProps extends ValueProps {
  readonly label: ReactNode
  readonly schema: unknown
  /** The field's parsed value, or undefined if the JSON document does not contain the field. */
  readonly node: JsonNode | undefined
  /** Removes the field. Required fields do not have this callback. */
  readonly onRemove?: (() => void) | undefined
}

/** A string of bytes is edited inside its mark, as in `{"@utf8": "PAID"}`. */
export function FormField(props: FormFieldProps) {
  const { node, onChange } = props
  const [entry, other] = node?.kind === 'object' ? node.entries : []
  if (entry?.value.kind !== 'string' || other !== undefined || !BYTE_MARKS.some((mark) => mark === entry.key))
    return <ValueField {...props} />
  const keepMark = (text: string) => onChange(text.startsWith('"') ? `{${entry.keyText}:${text}}` : text)
  return <ValueField {...props} node={entry.value} onChange={keepMark} />
}

function ValueField({ label, schema, node, onRemove, ...props }: FormFieldProps) {
  const { form, path, onChange } = props
  const types = resolveFieldTypes(schema, form.root)
  // Keep the selected union branch while the user types an incomplete value.
  const [selectedBranch, setSelectedBranch] = useState<number | null>(null)
  const index = selectedBranch ?? findBranchIndex(node, types)
  const type = types[index] ?? { kind: 'any' }
  const selectBranch = (branch: number) => {
    setSelectedBranch(branch)
    onChange(initialValueJson(types[branch], form.root))
  }
  const isNested = node?.kind === type.kind && (node.kind === 'object' || node.kind === 'array')
  return (
    <div className="value-form-field">
      <div className="value-form-row">
        <span className="value-form-name mono" title={path}>
          {label}
        </span>
        {node === undefined && (
          <AddButton label="Set" name={`Set ${path}`} onClick={() => selectBranch(index)} />
        )}
        {node !== undefined && types.length > 1 && (
          <SelectField
            ariaLabel={`Type of ${path}`}
            width={112}
            value={String(index)}
            options={types.map((fieldType, branch) => ({
              value: String(branch),
              label: branchLabel(fieldType),
            }))}
            onChange={(branch) => selectBranch(Number(branch))}
          />
        )}
        {node !== undefined && !isNested && type.kind !== 'null' && (
          <ScalarInput
            path={path}
            type={type}
            node={node}
            onChange={(text) => {
              setSelectedBranch(index)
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
      {form.problem !== null && form.problem.start === node?.start && (
        <p className="payload-file-problem" role="alert">
          {form.problem.message}
        </p>
      )}
      {isNested && (
        <div className="value-form-fields">
          {node.kind === 'object' ? (
            <ObjectFields {...props} type={type} node={node} />
          ) : (
            <ArrayItems {...props} type={type} node={node} />
          )}
        </div>
      )}
    </div>
  )
}

/** Returns the index of the union branch that matches the value. Falls back to the first branch that is not `null`. */
function findBranchIndex(node: JsonNode | undefined, types: readonly FieldType[]): number {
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
  readonly node: Extract<JsonNode, { kind: Type }>
}

/** Renders the fields of a JSON object, which represents either a record type or a map. */
function ObjectFields({ form, path, type, node: { entries }, onChange }: NestedProps<'object'>) {
  const { properties = {}, required = [], additionalProperties } = type
  const isMap = type.properties === undefined
  const replaceEntry = (index: number, entry: readonly [string, string] | null) => {
    const texts = entries.map(({ keyText, value }) => `${keyText}:${formatJson(value, 0)}`)
    const insertedTexts = entry === null ? [] : [`${JSON.stringify(entry[0])}:${entry[1]}`]
    onChange(`{${texts.toSpliced(index < 0 ? texts.length : index, 1, ...insertedTexts).join(',')}}`)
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
            onChange={(text) => replaceEntry(index, [name, text])}
            onRemove={required.includes(name) ? undefined : () => replaceEntry(index, null)}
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
              schema={Object.hasOwn(properties, '@type') ? inferSchema(value) : additionalProperties}
              node={value}
              label={
                isMap ? (
                  <TextField
                    isData
                    ariaLabel={`Key ${index + 1} of ${path}`}
                    value={key}
                    onChange={(name) => replaceEntry(index, [name, formatJson(value, 0)])}
                  />
                ) : (
                  key
                )
              }
              onChange={(text) => replaceEntry(index, [key, text])}
              onRemove={() => replaceEntry(index, null)}
            />
          ),
      )}
      {isMap && (
        <AddButton
          label="Add entry"
          name={`Add entry to ${path}`}
          onClick={() =>
            replaceEntry(-1, [
              '',
              initialValueJson(resolveFieldTypes(additionalProperties, form.root)[0], form.root),
            ])
          }
        />
      )}
    </>
  )
}

function ArrayItems({ form, path, type, node: { items }, onChange }: NestedProps<'array'>) {
  const replaceItem = (index: number, ...insertedTexts: readonly string[]) =>
    onChange(
      `[${items
        .map((item) => formatJson(item, 0))
        .toSpliced(index, 1, ...insertedTexts)
        .join(',')}]`,
    )
  return (
    <>
      {items.map((item, index) => (
        // The React key includes the array length, so removing an item resets the selected union branches.
        <FormField
          key={`${index} of ${items.length}`}
          form={form}
          path={`${path}[${index}]`}
          label={index}
          schema={type.items}
          node={item}
          onChange={(text) => replaceItem(index, text)}
          onRemove={() => replaceItem(index)}
        />
      ))}
      <AddButton
        label="Add item"
        name={`Add item to ${path}`}
        onClick={() =>
          replaceItem(items.length, initialValueJson(resolveFieldTypes(type.items, form.root)[0], form.root))
        }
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
