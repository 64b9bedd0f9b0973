/** Joins the fields of the loaded records, their schemas and the user's layout into the field columns. */
import { fieldColumnId } from '#contract/logic/records/cells'
import type { DeclaredField } from '#contract/messages'
import type { SavedView } from '#contract/views'
import {
  type FieldPath,
  isContentName,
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
  seenFields: ReadonlyMap<string, SeenField>,
  schemas: readonly (readonly DeclaredField[])[],
  wantedFields: readonly FieldPath[],
): TableField[] {
  const declarations = Map.groupBy(schemas.flat(), ({ path }) => fieldColumnId(path))
  const openedFields = putContentFirst(
    [...seenFields.values()].filter(({ storedPath }) => storedPath !== undefined),
  )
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
    }
  })
}

const isInContent = ({ path }: Pick<SeenField, 'path'>) => path.length > 1 && isContentName(path[0] ?? '')

/** People tell events apart by their type and their content, and seldom by the id, time or version around them. */
function putContentFirst(fields: readonly SeenField[]): readonly SeenField[] {
  if (!fields.some(isInContent)) return fields
  const rankOf = (field: SeenField) =>
    isInContent(field)
      ? 1
      : /^(op|action|event|(event|message|detail)?[_-]?type|event_?name)$/i.test(field.path[0] ?? '')
        ? 0
        : 2
  return fields.toSorted((left, right) => rankOf(left) - rankOf(right))
}

/**
 * Returns the columns that are hidden until the user shows them: fields that are the same in every row, an object whose
 * fields have columns, and a key that no record has. A saved table keeps the columns that it had.
 */
export function listQuietColumns(
  { fields, hasEnoughRows, hasKeys }: Pick<SeenFields, 'fields' | 'hasEnoughRows' | 'hasKeys'>,
  addedFields: readonly FieldPath[],
  savedView: SavedView | null,
): string[] {
  const opened = [...fields].filter(([, { storedPath }]) => storedPath !== undefined)
  const contentFields = opened.filter(([, field]) => isInContent(field))
  const parentIds = contentFields.map(([, { path }]) => fieldColumnId(path.slice(0, -1)))
  const constantIds = opened.filter(([, { constantText }]) => constantText !== null).map(([id]) => id)
  const canCompare = hasEnoughRows && constantIds.length < opened.length
  const ids = [...parentIds, ...(canCompare ? constantIds : []), ...(canCompare && !hasKeys ? ['key'] : [])]
  const savedIds = savedView?.layout.mode === 'table' ? savedView.columns : null
  const keptIds = new Set([...addedFields.map(fieldColumnId), ...(savedIds ?? [])])
  return [...new Set([...ids, ...(savedIds ? contentFields.map(([id]) => id) : [])])].filter(
    (id) => !keptIds.has(id),
  )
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
