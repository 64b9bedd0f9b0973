/** Says which fields a name in a path means. Filters, the rules of copies and SQL share it. */

/** How a name is compared with those of the fields. */
export interface NameOptions {
  /** If false, a name that no field has matches those that differ only in letter case. */
  readonly isCaseSensitive: boolean
  /** Further names of the fields, by their names in the text. Protobuf shows `route_id` as `routeId`. */
  readonly otherNames?: ReadonlyMap<string, readonly string[]> | undefined
  /** If true, a name also means its repetitions and its other spellings where a field has exactly that name. */
  readonly findsCopies?: boolean
}

/** If a name is repeated, its last field counts, as in JSON.parse. */
export function selectNamed<Field extends { readonly name: string }>(
  fields: readonly Field[],
  name: string,
  { isCaseSensitive, otherNames, findsCopies }: NameOptions,
): readonly Field[] {
  for (let index = findsCopies ? -1 : fields.length - 1; index >= 0; index -= 1)
    if (fields[index]?.name === name) return fields.slice(index, index + 1)
  const lowerCaseName = name.toLowerCase()
  const isWanted = (each: string) => (isCaseSensitive ? each === name : each.toLowerCase() === lowerCaseName)
  return fields.filter((field) => isWanted(field.name) || otherNames?.get(field.name)?.some(isWanted))
}
