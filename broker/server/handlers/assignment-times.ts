import { BoundedCache } from '../../base/index.ts'
import type { MemberTimes } from '../../model/index.ts'

const MAX_MEMBERS = 10_000

type Member = Pick<MemberTimes, 'groupId' | 'memberId'>

/** When the members of groups got their assignments. An older fetch says nothing about a member's position. */
export class AssignmentTimes {
  readonly #members = new BoundedCache<string, Omit<MemberTimes, 'isConnected'> & { closed: AbortSignal }>(
    MAX_MEMBERS,
  )

  /** `closed` aborts when the member's connection closes. */
  add(
    { groupId, memberId, topics = [] }: Member & { readonly topics?: readonly string[] },
    closed: AbortSignal,
    nowMs: number,
  ): void {
    const key = JSON.stringify([groupId, memberId])
    const { firstAtMs = nowMs, topics: earlier = [] } = this.#members.get(key) ?? {}
    this.#members.set(key, {
      groupId,
      memberId,
      firstAtMs,
      lastAtMs: nowMs,
      topics: topics.length > 0 ? topics : earlier,
      closed,
    })
  }

  /** A new group with this id can read other topics. */
  deleteGroup(groupId: string): void {
    for (const [key, member] of this.#members) if (member.groupId === groupId) this.#members.delete(key)
  }

  /** Notes the connection of another request, because a member can connect again. */
  touch({ groupId, memberId }: Member, closed: AbortSignal): void {
    const member = this.#members.get(JSON.stringify([groupId, memberId]))
    if (member !== undefined) member.closed = closed
  }

  /** Without a group, it returns the members of all groups. */
  list(groupId?: string): MemberTimes[] {
    return [...this.#members.values()]
      .filter((member) => groupId === undefined || member.groupId === groupId)
      .map(({ closed, ...member }) => ({ ...member, isConnected: !closed.aborted }))
  }
}
