/** What a `kafka.*` table gets to read its rows, including what the statement needs of it. */

import type { AppServices } from '#contract'
import type { Caveat } from '#contract/caveat'
import type { CallContext } from '#contract/define'
import type { ConnectionId } from '#contract/values'
import type { ClusterView } from '../cluster/index.ts'
import type { NAME_COLUMNS, ScanRequirements } from './statements/parse-statement.ts'

export type NameColumn = (typeof NAME_COLUMNS)[number]

export type Rows = readonly (readonly unknown[])[]

export interface TableContext extends CallContext {
  readonly services: Pick<
    AppServices,
    | 'access'
    | 'acls'
    | 'brokers'
    | 'connections'
    | 'groups'
    | 'history'
    | 'messages'
    | 'metrics'
    | 'schemas'
    | 'topics'
  >
  readonly client: ClusterView
  readonly connectionId: ConnectionId
  readonly nowMs: number
  readonly addCaveat: (caveat: Caveat) => void
  /** False if the statement cannot see this column, which may then be null. */
  readonly needs: (column: string) => boolean
  /** The only values of this column that the statement can select, or null for any. */
  readonly valuesOf: (column: NameColumn) => readonly string[] | null
}

export function describeNeeds({
  fields,
  nameConditions = [],
}: ScanRequirements): Pick<TableContext, 'needs' | 'valuesOf'> {
  return {
    needs: (column) => fields?.includes(column) ?? true,
    valuesOf: (column) => nameConditions.find((each) => each.column === column)?.values ?? null,
  }
}
