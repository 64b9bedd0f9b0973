import type { MemberTimes } from '../applications/model/member-times.ts'
import { BoundedCache } from '../base/bounded-cache.ts'

const MAX_MEMBERS = 10_000

/** When the members of groups got their assignments. An older fetch says nothing about a member's position. */
export class AssignmentTimes {
  readonly #members = new BoundedCache<string, MemberTimes>(MAX_MEMBERS)

  add({ groupId, memberId }: Pick<MemberTimes, 'groupId' | 'memberId'>, nowMs: number): void {
    const key = JSON.stringify([groupId, memberId])
    const firstAtMs = this.#members.get(key)?.firstAtMs ?? nowMs
    this.#members.set(key, { groupId, memberId, firstAtMs, lastAtMs: nowMs })
  }

  list(groupId: string): MemberTimes[] {
    return [...this.#members.values()].filter((member) => member.groupId === groupId)
  }
}
