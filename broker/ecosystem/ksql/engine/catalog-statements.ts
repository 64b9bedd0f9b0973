/** DROP, the statements for types, and TERMINATE, PAUSE and RESUME. */
import { resolveType } from '../expressions/resolve-type.ts'
import { FORMATS } from '../formats/formats.ts'
import type { StatementOf } from '../language/ast.ts'
import { isBuiltInType } from '../language/parse-type.ts'
import { quoteName, suggestName } from '../language/suggest-name.ts'
import { KsqlError } from '../types/ksql-error.ts'
import { formatType } from '../types/sql-type.ts'
import type { CatalogChange } from './command.ts'
import type { StatementContext, StatementEffect } from './statement-effect.ts'

/** Limits a type that is written out, because types that contain each other can double in size with each statement. */
const MAX_TYPE_LENGTH = 20_000

/** Also terminates the query that was created with the source. @throws KsqlError */
export function dropSource(
  { name, sourceKind, ifExists, deletesTopic }: StatementOf<'dropSource'>,
  { catalog }: StatementContext,
): StatementEffect {
  const label = quoteName(name.text)
  if (ifExists && !catalog.sources.has(name.text))
    return { message: `There is no stream or table ${label}.`, changes: [] }
  const source = catalog.getSource(name)
  if (source.kind !== sourceKind)
    throw new KsqlError(`${label} is a ${source.kind.toLowerCase()}. Use DROP ${source.kind}.`, name.span)
  if (source === catalog.builtInSource) return { message: `${label} is built in, so it stays.`, changes: [] }
  const creator = catalog.creatorOf(source.name)
  const users = [...catalog.readersOf(source.name), ...catalog.writersOf(source.name)].filter(
    (query) => query !== creator,
  )
  if (users.length > 0)
    throw new KsqlError(
      `${label} is in use. Terminate these queries first, or drop what they fill: ${users.map(({ id }) => id).join(', ')}.`,
      name.span,
    )
  const changes: CatalogChange[] = [
    ...(creator === undefined ? [] : [{ type: 'terminateQuery', id: creator.id } as const]),
    { type: 'dropSource', name: source.name },
  ]
  if (!deletesTopic) return { message: `Dropped ${label}. Its topic ${source.topic} remains.`, changes }
  if (source.isReadOnly)
    throw new KsqlError(
      `${label} was created as a SOURCE ${source.kind}, so its topic cannot be deleted. Leave out DELETE TOPIC.`,
      name.span,
    )
  const sharer = [...catalog.sources.values()].find(
    (other) => other !== source && other.topic === source.topic,
  )
  if (sharer !== undefined)
    throw new KsqlError(
      `The topic ${source.topic} cannot be deleted, because ${quoteName(sharer.name)} uses it too.`,
      name.span,
    )
  const subjects = (['key', 'value'] as const)
    .filter((part) => FORMATS[source[part].format].schemaType !== null)
    .map((part) => `${source.topic}-${part}`)
  return {
    message: `Dropped ${label}, and deleted its topic ${source.topic}.`,
    changes,
    deletedTopic: { name: source.topic, subjects },
  }
}

/** @throws KsqlError */
export function createType(
  { name, type, ifNotExists }: StatementOf<'createType'>,
  { catalog, findCustomType }: StatementContext,
): StatementEffect {
  const label = quoteName(name.text)
  if (ifNotExists && catalog.types.has(name.text))
    return { message: `The type ${label} exists already.`, changes: [] }
  if (catalog.types.has(name.text) || isBuiltInType(name.text))
    throw new KsqlError(`The type ${label} exists already.`, name.span, { code: 'exists' })
  const sqlType = resolveType(type, findCustomType)
  if (formatType(sqlType).length > MAX_TYPE_LENGTH)
    throw new KsqlError(`Written out, the type has more than ${MAX_TYPE_LENGTH} characters.`, type.span)
  return {
    message: `Created the type ${label} as ${formatType(sqlType)}.`,
    changes: [{ type: 'putType', name: name.text, sqlType }],
  }
}

/** Sources keep the definition that the type had. @throws KsqlError */
export function dropType(
  { name, ifExists }: StatementOf<'dropType'>,
  { catalog }: StatementContext,
): StatementEffect {
  const label = quoteName(name.text)
  if (catalog.types.has(name.text))
    return { message: `Dropped the type ${label}.`, changes: [{ type: 'dropType', name: name.text }] }
  if (ifExists) return { message: `There is no type ${label}.`, changes: [] }
  throw new KsqlError(`There is no type ${label}.${suggestName(name.text, catalog.types.keys())}`, name.span)
}

const ACTIONS = {
  TERMINATE: { type: 'terminateQuery', verb: 'terminated' },
  PAUSE: { type: 'pauseQuery', verb: 'paused' },
  RESUME: { type: 'resumeQuery', verb: 'resumed' },
} as const

/** The query of a SOURCE TABLE ends only with its table. @throws KsqlError */
export function controlQuery(
  { action, queryId }: StatementOf<'controlQuery'>,
  { catalog }: StatementContext,
): StatementEffect {
  const { type, verb } = ACTIONS[action]
  const chosen = queryId === null ? [...catalog.queries.values()] : [catalog.getQuery(queryId)]
  const queries = chosen.filter(({ kind }) => kind !== 'SOURCE_TABLE' || action !== 'TERMINATE')
  if (queryId !== null && queries.length === 0)
    throw new KsqlError(
      `The query ${queryId.text} belongs to a SOURCE TABLE. Drop the table to end it.`,
      queryId.span,
    )
  return {
    message: queryId === null ? `All queries ${verb}.` : `Query ${verb}.`,
    changes: queries.map(({ id }) => ({ type, id })),
  }
}
