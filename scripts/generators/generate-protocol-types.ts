import type { FieldModel, StructModel, TypeModel } from './generate-protocol-model.ts'

/** Generates two TypeScript interfaces for each struct: the result type of `decode`, and the input type of `encode`. */
export function renderInterfaces(struct: StructModel): string {
  return `${renderInterface(struct, '')}\n\n${renderInterface(struct, 'Input')}`
}

/**
 * Returns the TypeScript type of a non-null value or of one array element. `suffix` is `''` for the result of `decode`,
 * and `'Input'` for the input of `encode`.
 */
export function baseType(type: TypeModel, suffix: string): string {
  switch (type.kind) {
    case 'struct':
      return type.struct.typeName + suffix
    case 'bool':
      return 'boolean'
    case 'uuid':
      return 'Uuid'
    case 'int64':
      return 'Int64'
    case 'string':
      return 'string'
    case 'bytes':
      return suffix === '' ? 'Buffer' : 'Uint8Array'
    case 'records':
      return suffix === '' ? 'Buffer' : 'RecordsInput'
    default:
      return 'number'
  }
}

/** Returns the complete TypeScript type of a field, including `[]` and `| null`. */
export function fieldType(field: FieldModel, suffix: string): string {
  const base = baseType(field.type, suffix)
  return (field.isArray ? `readonly ${base}[]` : base) + (field.mayBeNull ? ' | null' : '')
}

function renderInterface(struct: StructModel, suffix: string): string {
  const doc = suffix === '' ? struct.doc : `Input of encode for ${struct.typeName}.`
  const lines = [`/** ${doc} */`, `export interface ${struct.typeName}${suffix} {`]
  if (struct.fields.length === 0) {
    return `/** ${doc} It has no fields. */\nexport type ${struct.typeName}${suffix} = object`
  }
  for (const field of struct.fields) {
    const isOptional = suffix !== '' && field.isOptional
    if (suffix === '') lines.push(`  /** ${field.doc} (v${field.versionsText}) */`)
    const type = fieldType(field, suffix) + (isOptional ? ' | undefined' : '')
    lines.push(`  readonly ${field.name}${isOptional ? '?' : ''}: ${type}`)
  }
  return `${lines.join('\n')}\n}`
}
