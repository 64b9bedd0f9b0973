/** Finds the masks and exclusions of change capture that match nothing in the database, and so hide nothing. */
import { distance as editDistance } from 'fastest-levenshtein'
import type { Finding } from '../../plugin.ts'
import type { Settings } from '../../settings.ts'
import { createNameFilter } from './capture-settings.ts'
import { MASK_SETTING } from './column-masks.ts'

/** Above this, a catalog is not searched for the columns that the settings name. */
export const MAX_CATALOG_COLUMNS = 200_000

/** The time of a comparison grows with the product of the lengths. */
const MAX_COMPARED_CHARACTERS = 200
const EXCLUSION_SETTING = /^(database|schema|table|column)\.exclude\.list$/

/** The names that a database shows to the connector's user. */
export interface ColumnCatalog {
  /** The server's own schemas, whose columns are never captured. */
  readonly systemSchemas: readonly string[]
  /** Lists schema, table and column names. The last two are null for a schema without tables. */
  readonly readColumns: () => Promise<readonly (readonly unknown[])[]>
  /** False if the pattern can match a captured column that the catalog hides from the user. */
  readonly isCompleteFor: (pattern: string) => Promise<boolean>
}

/** Returns a finding for each such pattern. It is a mistake if the catalog proves it, and otherwise a warning. */
export async function findIdlePatterns(settings: Settings, catalog: ColumnCatalog): Promise<Finding[]> {
  const uses = Object.keys(settings.config)
    .filter((name) => MASK_SETTING.test(name) || EXCLUSION_SETTING.test(name))
    .flatMap((setting) => settings.list(setting).map((source) => ({ setting, source })))
  const rows = uses.length === 0 ? [] : await catalog.readColumns()
  if (rows.length >= MAX_CATALOG_COLUMNS) {
    const text = 'The database has too many columns to check that each mask and exclusion matches one.'
    return [{ level: 'warning', text }]
  }
  const columns = rows.filter(
    ([schema, , column]) => column !== null && !catalog.systemSchemas.includes(String(schema)),
  )
  const findings: Finding[] = []
  for (const { setting, source } of uses) {
    const [kind = ''] = setting.split('.')
    const partCount = kind === 'column' ? 3 : kind === 'table' ? 2 : 1
    const ids = (kind === 'column' ? columns : rows).map((row) => row.slice(0, partCount).join('.'))
    const pattern = settings.pattern(setting, source, 'i')
    if (ids.some((id) => pattern.test(id))) continue
    const wholeName = ids.find((id) => id.toLowerCase().endsWith(`.${source.toLowerCase()}`))
    const hint =
      wholeName === undefined
        ? kind === 'column' && describeNearest(settings, source, columns)
        : ` A pattern must match the whole name, such as ${wholeName}.`
    const text = `${source} in ${setting} matches no ${kind}, so it hides nothing.${hint || ''}`
    // Lists of tables often name some that exist only at times, such as those of a migration tool.
    const isMistake = (kind === 'column' || wholeName !== undefined) && (await catalog.isCompleteFor(source))
    findings.push(
      isMistake
        ? { level: 'error', setting, text, fix: 'Correct the pattern, or remove it.', isMistake }
        : { level: 'warning', setting, text },
    )
  }
  return findings
}

/** Prefers the columns of captured tables. Compares the names from the column backwards, and ignores wildcards. */
function describeNearest(
  settings: Settings,
  source: string,
  columns: readonly (readonly unknown[])[],
): string {
  const isCaptured = createNameFilter(settings, 'table')
  const capturedColumns = columns.filter((row) => isCaptured(row.slice(0, 2).join('.')))
  const parts = source
    .slice(-MAX_COMPARED_CHARACTERS)
    .toLowerCase()
    .replaceAll(/\.[*+]|[\\[\]()^$]/g, '')
    .split('.')
    .reverse()
  let nearest = { id: '', distance: Number.POSITIVE_INFINITY }
  for (const row of capturedColumns.length > 0 ? capturedColumns : columns) {
    const [column = 0, table = 0, schema = 0] = row
      .toReversed()
      .map((name, index) => (parts[index] ? editDistance(parts[index], String(name).toLowerCase()) : 0))
    const distance = 2 * column + table + schema
    if (distance < nearest.distance) nearest = { id: row.join('.'), distance }
  }
  return nearest.id === '' ? '' : ` The nearest column is ${nearest.id}.`
}
