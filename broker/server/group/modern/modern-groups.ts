import { assert } from '../../../base/index.ts'
import type { GroupsContext, GroupsOfType, ListedGroup } from '../groups-of-type.ts'
import { MemberTimers } from './member-timers.ts'

/** What the consumer, share and Streams groups of one shard have in common. Their protocol type equals their type. */
export abstract class ModernGroups<
  Group extends {
    readonly state: ListedGroup['groupState']
    readonly members: ReadonlyMap<string, { readonly clientId: string }>
  },
> {
  abstract readonly type: GroupsOfType['type']
  readonly context: GroupsContext
  readonly timers: MemberTimers
  protected readonly groups = new Map<string, Group>()

  constructor(context: GroupsContext) {
    this.context = context
    this.timers = new MemberTimers(context.clock)
  }

  get count(): number {
    return this.groups.size
  }

  groupIds(): Iterable<string> {
    return this.groups.keys()
  }

  has(groupId: string): boolean {
    return this.groups.has(groupId)
  }

  find(groupId: string): Group | undefined {
    return this.groups.get(groupId)
  }

  list(groupId: string): ListedGroup {
    const groupState = this.requireGroup(groupId).state
    return { groupId, groupType: this.type, protocolType: this.type, groupState }
  }

  isEmpty(groupId: string): boolean {
    return this.requireGroup(groupId).members.size === 0
  }

  listClientIds(groupId: string): string[] {
    return [...this.requireGroup(groupId).members.values()].map(({ clientId }) => clientId)
  }

  protected requireGroup(groupId: string): Group {
    const group = this.groups.get(groupId)
    assert(group !== undefined, 'the group exists')
    return group
  }
}
