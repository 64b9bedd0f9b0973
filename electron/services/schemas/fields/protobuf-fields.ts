/** Lists the fields of a `.proto` file. The file is valid. */
import protobuf from 'protobufjs'
import { parseProtoFile } from '#broker/serde/protobuf/parse-protobuf'
import type { ReferencedSchema } from '#broker/serde/schema-source'
import { type ListedField, MAX_FIELD_DEPTH, MAX_FIELDS } from './field-list.ts'

/**
 * The fields of the first message have no prefix, because records usually contain this message. The fields of
 * unreferenced messages are prefixed with the message name.
 */
export function protobufFields(
  text: string,
  references: readonly ReferencedSchema[],
): readonly ListedField[] {
  const { types } = parseProtoFile(text, references)
  const messages = types.filter((type) => type instanceof protobuf.Type)
  const fields: ListedField[] = []
  const listed = new Set<protobuf.Type>()
  for (const [index, message] of messages.entries()) {
    if (listed.has(message)) continue
    const prefix = index === 0 ? '' : `${message.name}.`
    addFields(message, { prefix, numbers: prefix, ancestors: [], fields, listed })
  }
  return fields
}

interface FieldContext {
  readonly prefix: string
  /** The prefix with field numbers in place of names. */
  readonly numbers: string
  readonly ancestors: readonly protobuf.Type[]
  readonly fields: ListedField[]
  readonly listed: Set<protobuf.Type>
}

function addFields(message: protobuf.Type, context: FieldContext): void {
  const { prefix, numbers, ancestors, fields, listed } = context
  if (ancestors.includes(message) || ancestors.length >= MAX_FIELD_DEPTH) return
  listed.add(message)
  for (const field of message.fieldsArray) {
    if (fields.length >= MAX_FIELDS) return
    const { text, signature } = typeOf(field)
    const defaultValue: unknown = field.options?.['default']
    fields.push({
      path: prefix + field.name,
      type: text,
      signature,
      doc: field.comment,
      defaultValue: defaultValue === undefined ? null : JSON.stringify(defaultValue),
      aliases: [`${numbers}${field.id}`],
      isRequired: field.required,
    })
    if (field.resolvedType instanceof protobuf.Type)
      addFields(field.resolvedType, {
        ...context,
        prefix: `${prefix}${field.name}.`,
        numbers: `${numbers}${field.id}.`,
        ancestors: [...ancestors, message],
      })
  }
}

function typeOf(field: protobuf.Field): { readonly text: string; readonly signature: string } {
  const { resolvedType } = field
  const symbols = resolvedType instanceof protobuf.Enum ? Object.keys(resolvedType.values) : null
  const name = symbols === null ? (resolvedType?.name ?? field.type) : `enum of ${symbols.length}`
  const label = (type: string) => {
    if (field instanceof protobuf.MapField) return `map of ${type}`
    if (field.repeated) return `array of ${type}`
    return field.required ? `${type}, required` : type
  }
  return { text: label(name), signature: label(symbols === null ? name : `enum ${symbols.join(', ')}`) }
}
