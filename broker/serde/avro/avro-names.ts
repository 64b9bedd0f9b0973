import type { GeneratedText } from '../schema-codec.ts'
import { type AvroType, nameOfType } from './avro-type.ts'

/**
 * Returns the names that can appear in the JSON text of a decoded value: field names, enum symbols, and the type names
 * that wrap union values, as in `{"int": 1}`.
 */
export function avroNames(type: AvroType): readonly string[] {
  return describeAvroText(type).names
}

/** Says what the decoder writes of its own for values of this type. */
export function describeAvroText(type: AvroType): GeneratedText {
  const names = new Set<string>()
  const visitedTypes = new Set<AvroType>()
  const visit = (currentType: AvroType) => {
    if (visitedTypes.has(currentType)) return
    visitedTypes.add(currentType)
    names.add(nameOfType(currentType))
    if (currentType.kind === 'union') currentType.branches.forEach(visit)
    else if (currentType.kind === 'array') visit(currentType.items)
    else if (currentType.kind === 'map') visit(currentType.values)
    else if (currentType.kind === 'enum') for (const symbol of currentType.symbols) names.add(symbol)
    else if (currentType.kind === 'record')
      for (const field of currentType.fields) {
        names.add(field.name)
        visit(field.type)
      }
  }
  visit(type)
  const hasBinaryUuids = [...visitedTypes].some(
    (each) => (each.kind === 'fixed' || each.kind === 'bytes') && each.logical?.name === 'uuid',
  )
  return { names: [...names], hasBinaryUuids, hasAnyWord: false }
}
