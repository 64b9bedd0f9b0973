/** The rules for CREATE with a name that is in use. */
import type { CreateAsSelect, CreateSource } from '../language/ast.ts'
import { quoteName } from '../language/suggest-name.ts'
import { columnsOf, type DataSource, readsChangeEvents } from '../plan/data-source.ts'
import { formatColumns } from '../plan/plan-persistent-query.ts'
import { KsqlError } from '../types/ksql-error.ts'
import { isSameType } from '../types/sql-type.ts'
import type { StatementEffect } from './statement-effect.ts'

/** Returns the effect of IF NOT EXISTS on an existing source, or null if the statement goes on. @throws KsqlError */
export function skipExisting(
  statement: CreateSource | CreateAsSelect,
  existing: DataSource | undefined,
): StatementEffect | null {
  const { name, orReplace, ifNotExists } = statement
  if (
    orReplace &&
    (existing?.isReadOnly === true || (statement.kind === 'createSource' && statement.isReadOnly))
  ) {
    throw new KsqlError(
      'A SOURCE STREAM or SOURCE TABLE cannot be replaced. Drop it, and create it again.',
      name.span,
    )
  }
  if (existing === undefined || orReplace) return null
  const message = `The ${existing.kind.toLowerCase()} ${quoteName(name.text)} exists already.`
  if (ifNotExists) return { message, changes: [] }
  throw new KsqlError(`${message} Drop it, or use CREATE OR REPLACE.`, name.span, { code: 'exists' })
}

/** A replacement must still read the records that exist, so it may only append columns. @throws KsqlError */
export function checkReplacement(existing: DataSource, next: DataSource): void {
  const refuse = (reason: string) =>
    new KsqlError(
      `${quoteName(existing.name)} cannot be replaced, because ${reason}. Drop it, and create it again.`,
    )
  const encodingOf = ({ format, delimiter, isWrapped }: DataSource['key']) => [
    format,
    delimiter,
    isWrapped === false,
  ]
  const aspects: Record<string, (source: DataSource) => unknown> = {
    kind: ({ kind }) => kind,
    topic: ({ topic }) => topic,
    'key format': ({ key }) => encodingOf(key),
    'value format': ({ value }) => encodingOf(value),
    'property CAPTURED': readsChangeEvents,
    window: ({ window }) => window,
    'timestamp column': ({ timestamp }) => timestamp,
    key: (source) => formatColumns(columnsOf(source, 'key')),
  }
  for (const [aspect, read] of Object.entries(aspects)) {
    if (JSON.stringify(read(existing)) !== JSON.stringify(read(next)))
      throw refuse(`its ${aspect} would change`)
  }
  const [before = [], after = []] = [existing, next].map(({ columns }) =>
    columns.filter(({ role }) => role !== 'key'),
  )
  const changed = before.filter(
    ({ name, type, role }, index) =>
      name !== after[index]?.name || role !== after[index].role || !isSameType(type, after[index].type),
  )
  if (changed.length > 0)
    throw refuse(
      `columns can only be added at the end, and these would be changed, moved or removed: ${formatColumns(changed)}`,
    )
}
