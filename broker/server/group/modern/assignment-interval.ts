import type { GroupsContext } from '../groups-of-type.ts'

interface Group {
  readonly groupId: string
  readonly members: ReadonlyMap<string, unknown>
}

/**
 * Keeps a minimum time between two target assignments of a group, so that many members that join at once cause few
 * assignments (KIP-1263). The first member of an empty group never waits, and nor does anyone after a failover.
 */
export class AssignmentInterval {
  readonly #context: GroupsContext
  readonly #groupType: 'consumer' | 'share' | 'streams'
  readonly #lastAssignmentMs = new WeakMap<Group, number>()

  constructor(context: GroupsContext, groupType: 'consumer' | 'share' | 'streams') {
    this.#context = context
    this.#groupType = groupType
  }

  /** True if a new target assignment must wait for a later heartbeat. */
  isRunning(group: Group): boolean {
    const { clock, groupSettings } = this.#context
    const elapsedMs = clock.monotonicMs() - (this.#lastAssignmentMs.get(group) ?? -Infinity)
    return (
      group.members.size > 0 && elapsedMs < groupSettings(group.groupId).assignmentIntervalMs[this.#groupType]
    )
  }

  /** Starts the interval if the written records contain a new target assignment. */
  noteRecords(group: Group | undefined, records: readonly { readonly type: string }[]): void {
    if (group !== undefined && records.some(({ type }) => type === `${this.#groupType}Target`))
      this.#lastAssignmentMs.set(group, this.#context.clock.monotonicMs())
  }
}
