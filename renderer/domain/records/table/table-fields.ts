/** Joins the fields of the loaded records, their schemas and the user's layout into the field columns. */

import type { SavedView } from '#contract/app/views'
import type { DeclaredField } from '#contract/types/declared-field'
import { fieldColumnId } from '#logic/records/cells'
import {
  type FieldPath,
  MIN_ID_LENGTH,
  type SeenField,
  type SeenFields,
  type SeenKind,
} from './field-catalog.ts'

export interface TableField extends Omit<DeclaredField, 'path'> {
  readonly id: string
  readonly path: FieldPath
  /** The path in SQL. */
  readonly storedPath: FieldPath
  readonly textLength: number
  /** True if the values are numbers in strings, and no schema says that they are numbers. */
  readonly isDigits: boolean
  /** False if neither a loaded record nor its schema has the field. */
  readonly isKnown: boolean
  /** True if only some records have a list here, as with an XML element that may repeat. */
  readonly isSometimesList?: boolean
}

/** The values that fit each declared kind. */
const FITTING_KINDS: Readonly<Record<DeclaredField['kind'], readonly SeenKind[] | null>> = {
  number: ['number', 'digits'],
  text: ['text', 'digits', 'time'],
  enum: ['text', 'digits', 'number', 'time'],
  time: ['time'],
  boolean: ['boolean'],
  object: ['object'],
  array: ['array'],
  mixed: null,
}

/** `schemas` has the fields of each schema of the loaded records. `wantedFields` get a column even if no record has them. */
export function listTableFields(
  { fields: seenFields, order }: Pick<SeenFields, 'fields' | 'order'>,
  schemas: readonly (readonly DeclaredField[])[],
  wantedFields: readonly FieldPath[],
): TableField[] {
  const declarations = Map.groupBy(schemas.flat(), ({ path }) => fieldColumnId(path))
  const openedFields = [...new Set([...order, ...seenFields.keys()])]
    .flatMap((id) => seenFields.get(id) ?? [])
    .filter(({ storedPath }) => storedPath !== undefined)
  // A Protobuf record can have another message than the declared one.
  const doSchemasFit = openedFields.every(({ storedPath = [] }) =>
    declarations.has(fieldColumnId(storedPath.slice(0, 1))),
  )
  const paths = [
    ...openedFields.map(({ path }) => path),
    ...(doSchemasFit ? schemas.flat() : []).map(({ path }) => path).filter((path) => path.length === 1),
    ...wantedFields,
  ]
  return [...new Map(paths.map((path) => [fieldColumnId(path), path]))].map(([id, path]) => {
    const seen = seenFields.get(id)
    const kinds = [...(seen?.kinds ?? [])]
    const [name = '', ...names] = path
    const storedPath = seen?.storedPath ?? [
      ...(seenFields.get(fieldColumnId([name]))?.storedPath ?? [name]),
      ...names,
    ]
    const declared = chooseDeclaration(declarations.get(fieldColumnId(storedPath)) ?? [], kinds)
    const inferred = inferType(kinds)
    return {
      id,
      path,
      storedPath,
      ...(declared ?? inferred),
      textLength: seen?.textLength ?? 0,
      isDigits: declared === null && inferred.kind === 'number' && kinds.includes('digits'),
      isKnown: seen !== undefined || declarations.has(id),
      isSometimesList: kinds.includes('array') && kinds.length > 1,
    }
  })
}

type Facts = Pick<SeenFields, 'fields' | 'hasEnoughRows' | 'hasKeys' | 'keyLength'>

/** Returns the paths of the columns that show the fields of a filter. A field that no record has gets none. */
export function findNamedPaths(fields: SeenFields['fields'], namedFields: readonly FieldPath[]): FieldPath[] {
  // A filter ignores letter case, and takes the name "log.level" for a path.
  const toText = (path: FieldPath = []) => path.join('.').toLowerCase()
  const paths = namedFields.flatMap((named) => {
    const exact = fields.get(fieldColumnId(named))
    const field =
      exact?.storedPath === undefined
        ? ([...fields.values()].find(
            ({ path, storedPath }) =>
              storedPath && [toText(path), toText(storedPath)].includes(toText(named)),
          ) ?? exact)
        : exact
    return field === undefined ? [] : [field.path]
  })
  return [...new Set(paths)]
}

/** Returns the fields that repeat the key. In one or two rows, a short value can equal the key by chance. */
export function listKeyCopies({ fields, hasEnoughRows, keyLength }: Facts): FieldPath[] {
  if (!hasEnoughRows && keyLength < MIN_ID_LENGTH) return []
  const leaves = [...fields.values()].filter(({ storedPath, isParent }) => storedPath && !isParent)
  const copies = leaves.filter(({ repeatsKey }) => repeatsKey)
  // Without any column of a field, a row would look like a record without a value.
  return copies.length < leaves.length ? copies.map(({ path }) => path) : []
}

interface QuietOptions {
  readonly addedFields: readonly FieldPath[]
  readonly savedView: SavedView | null
  readonly hidesConstants: boolean
  readonly keyCopies: readonly FieldPath[]
}

/**
 * Returns the columns that are hidden until the user shows them: an object whose fields have columns, a field that repeats
 * the key or is the same in every row, and a key that no record has. A saved table keeps the columns that it had, and
 * gains only a field at the top that is new.
 */
export function listQuietColumns(
  { fields, hasEnoughRows, hasKeys }: Facts,
  { addedFields, savedView, hidesConstants, keyCopies }: QuietOptions,
): ReadonlySet<string> {
  const opened = [...fields].filter(([, { storedPath }]) => storedPath !== undefined)
  const idsOf = (test: (field: SeenField) => boolean) =>
    opened.flatMap(([id, field]) => (test(field) ? id : []))
  const repeatedIds = [
    ...idsOf(({ isParent, hasOwnValue }) => isParent && !hasOwnValue),
    ...keyCopies.map(fieldColumnId),
  ]
  const constantIds = idsOf(({ constantText }) => constantText !== null)
  const canCompare =
    hidesConstants && hasEnoughRows && new Set([...repeatedIds, ...constantIds]).size < opened.length
  const view = savedView?.layout.mode === 'table' ? savedView : null
  const ids = new Set([
    ...repeatedIds,
    ...(canCompare ? [...constantIds, ...(hasKeys ? [] : ['key'])] : []),
    ...(view === null ? [] : [...view.layout.order, ...idsOf(({ path }) => path.length > 1)]),
  ])
  for (const id of [...addedFields.map(fieldColumnId), ...(view?.columns ?? [])]) ids.delete(id)
  return ids
}

/** Returns null if the schemas disagree with each other or with the values. */
function chooseDeclaration(
  declarations: readonly DeclaredField[],
  kinds: readonly SeenKind[],
): Omit<DeclaredField, 'path'> | null {
  const [first] = declarations
  const withoutNull = ({ type }: DeclaredField) => type.replace(/ or null$/, '')
  if (first === undefined || declarations.some((other) => withoutNull(other) !== withoutNull(first)))
    return null
  const { kind, type } = declarations.find((other) => other.type.endsWith(' or null')) ?? first
  return kinds.every((seenKind) => FITTING_KINDS[kind]?.includes(seenKind) ?? true) ? { kind, type } : null
}

function inferType(kinds: readonly SeenKind[]): Omit<DeclaredField, 'path'> {
  if (kinds.length === 0) return { kind: 'mixed', type: '' }
  const fits = (kind: DeclaredField['kind']) =>
    kinds.every((seenKind) => FITTING_KINDS[kind]?.includes(seenKind))
  if (fits('number'))
    return { kind: 'number', type: kinds.length > 1 ? 'mixed' : kinds[0] === 'digits' ? 'string' : 'number' }
  const kind = (['time', 'text', 'boolean', 'object', 'array'] as const).find(fits) ?? 'mixed'
  return { kind, type: kind === 'text' ? 'string' : kind }
}
