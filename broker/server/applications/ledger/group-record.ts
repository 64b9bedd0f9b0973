import { BoundedCache } from '../../../base/index.ts'
import type { GroupChange, MemberExit, MemberJoin } from '../../../model/index.ts'

const MAX_MEMBERS = 200
const MAX_EXITS = 50
const MAX_RETURNS = 50

/** A member, as it last joined. */
export type Member = MemberJoin & { readonly atMs: number; readonly sinceMs: number }

interface Exit extends MemberExit {
  readonly member: Member
  readonly atMs: number
}

/** What a change means for the application of its member. */
export interface GroupOutcome {
  readonly member: Member
  /** The reason for a rebalance. */
  readonly reason: string
  /** The evidence that the member has polled too slowly. */
  readonly slowPoll?: string | undefined
}

/** Follows the members of one group. */
export class GroupRecord {
  readonly members = new BoundedCache<string, Member>(MAX_MEMBERS)
  /** Each time that a member joined after one had gone. Starting or stopping many instances adds at most one. */
  readonly returns: Member[] = []
  readonly #exitsByConnection = new BoundedCache<string, Exit>(MAX_EXITS)
  #hasVacancy = false

  /** Returns null for a change that starts no rebalance. */
  apply(change: GroupChange & { readonly atMs: number }): GroupOutcome | null {
    if (change.type === 'join') return this.#join(change)
    const member = this.members.get(change.memberId)
    if (member === undefined) return null
    this.members.delete(change.memberId)
    const { clientId } = member.identity
    if (change.type === 'removed') return { member, reason: `Loupe removed ${clientId}` }
    this.#hasVacancy = true
    const reason = `${clientId} ${change.type === 'left' ? 'left' : 'was removed'}${change.reason && `: ${change.reason}`}`
    if (/poll timeout|max\.poll/.test(change.reason))
      return {
        member,
        reason,
        slowPoll: `It said so when it left. Its limit is ${member.rebalanceTimeoutMs} ms.`,
      }
    this.#exitsByConnection.set(member.connection, { ...change, member })
    return { member, reason }
  }

  #join(join: MemberJoin & { readonly memberId: string; readonly atMs: number }): GroupOutcome | null {
    const known = this.members.get(join.memberId)
    const member = { ...join, sinceMs: known?.sinceMs ?? join.atMs }
    const { clientId } = join.identity
    let replacesStaticMember = false
    for (const [memberId, other] of this.members) {
      const isReplaced = join.instanceId !== null && other.instanceId === join.instanceId
      // A member that has missed a whole generation went while its coordinator could not report.
      if (isReplaced || (other.generation ?? Number.POSITIVE_INFINITY) < (join.generation ?? 0) - 1)
        this.members.delete(memberId)
      replacesStaticMember ||= isReplaced
    }
    this.members.set(join.memberId, member)
    if (known !== undefined) {
      if (known.topics.join() !== join.topics.join())
        return { member, reason: `${clientId} changed its subscription` }
      if (known.partitionCount !== join.partitionCount)
        return { member, reason: `The topics of ${clientId} have ${join.partitionCount} partitions` }
      const isFollowing =
        this.members.size > 1 && (join.reason === '' || /already rebalancing/.test(join.reason))
      return isFollowing || known.generation === join.generation
        ? null
        : { member, reason: `${clientId} joined again${join.reason && `: ${join.reason}`}` }
    }
    if (replacesStaticMember) return null
    if (this.#hasVacancy && join.instanceId === null && this.returns.push(member) > MAX_RETURNS)
      this.returns.shift()
    this.#hasVacancy = false
    const exit = this.#exitsByConnection.get(join.connection)
    this.#exitsByConnection.delete(join.connection)
    return {
      member,
      reason: `${clientId} joined`,
      slowPoll: exit?.member.topics.join() === join.topics.join() ? explainReturn(exit) : undefined,
    }
  }
}

/** Only Java says why it leaves. Other clients show it by coming back on the same connection. */
function explainReturn({ type, reason, atMs, member }: Exit): string | undefined {
  if (type === 'timeout') return `It looks like that: ${reason}, and it came back on the same connection.`
  if (reason !== '' || member.rebalanceTimeoutMs <= 0 || atMs - member.sinceMs < member.rebalanceTimeoutMs)
    return undefined
  return `It looks like that: it left after its limit of ${member.rebalanceTimeoutMs} ms, and came back on the same connection.`
}
