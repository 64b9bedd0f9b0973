import { type AvroType, nameOfType } from './avro-type.ts'

/**
 * Returns the names that the decoded text can contain: field names, enum symbols, and the type names in union wrappers.
 */
export function avroNames(type: AvroType): readonly string[] {
  const names = new Set<string>()
  const visited = new Set<AvroType>()
  const visit = (currentType: AvroType) => {
    if (visited.has(currentType)) return
    visited.add(currentType)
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
  return [...names]
}
