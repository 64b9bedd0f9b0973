import { BYTE_MARKS } from '../../paths/byte-marks.ts'
import type { DeclaredNames } from '../../paths/value-view.ts'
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
  const types = listTypes(type)
  const names = types.flatMap((each) => [
    nameOfType(each),
    ...(each.kind === 'enum' ? each.symbols : []),
    ...(each.kind === 'record' ? each.fields.map(({ name }) => name) : []),
  ])
  const logicalNames = types.flatMap((each) =>
    each.kind === 'fixed' || each.kind === 'bytes' ? [each.logical?.name] : [],
  )
  const hasPlainBytes = logicalNames.includes(undefined)
  return {
    names: [...new Set(names), ...(hasPlainBytes ? BYTE_MARKS : [])],
    hasBinaryUuids: hasPlainBytes || logicalNames.includes('uuid'),
    hasAnyWord: false,
  }
}

const declaredNamesByType = new WeakMap<AvroType, DeclaredNames>()

/** Returns the aliases of the fields, and the names of the types in unions. */
export function listDeclaredNames(root: AvroType): DeclaredNames {
  const known = declaredNamesByType.get(root)
  if (known !== undefined) return known
  const names = { otherNames: new Map<string, string[]>(), branchNames: new Set<string>() }
  for (const type of listTypes(root)) {
    if (type.kind === 'union') for (const branch of type.branches) names.branchNames.add(nameOfType(branch))
    for (const { name, aliases } of type.kind === 'record' ? type.fields : [])
      if (aliases.length > 0) names.otherNames.set(name, [...(names.otherNames.get(name) ?? []), ...aliases])
  }
  declaredNamesByType.set(root, names)
  return names
}

/** Returns `root`, and then the types inside it at any depth. */
export function listTypes(root: AvroType): AvroType[] {
  const types = new Set([root]) // grows while the loop runs
  for (const type of types) {
    if (type.kind === 'record') for (const field of type.fields) types.add(field.type)
    else if (type.kind === 'union') for (const branch of type.branches) types.add(branch)
    else if (type.kind === 'array') types.add(type.items)
    else if (type.kind === 'map') types.add(type.values)
  }
  return [...types]
}
