import type { CancelTimer, Clock } from '../../../base/index.ts'

/**
 * The event that a timer waits for: a heartbeat (`session`), the revocation of partitions (`rebalance`), a JoinGroup
 * request (`join`) or a SyncGroup request (`sync`).
 */
export type TimerKind = 'session' | 'rebalance' | 'join' | 'sync'

/** The member that a timer belongs to. */
export interface TimerOwner {
  readonly groupId: string
  readonly memberId: string
}

type TimersByKind = Map<TimerKind, CancelTimer>

/** Timers of consumer and share group members, at most one of each kind per member. */
export class MemberTimers {
  readonly #clock: Clock
  readonly #timersByGroup = new Map<string, Map<string, TimersByKind>>()

  constructor(clock: Clock) {
    this.#clock = clock
  }

  /** Starts a timer and replaces the previous one of the same kind. */
  set(owner: TimerOwner, kind: TimerKind, { delayMs, task }: { delayMs: number; task: () => void }): void {
    this.cancel(owner, kind)
    const cancel = this.#clock.after(Math.max(0, delayMs), () => {
      this.cancel(owner, kind)
      task()
    })
    const timersByMember = this.#timersByGroup.get(owner.groupId) ?? new Map<string, TimersByKind>()
    const timers = timersByMember.get(owner.memberId) ?? new Map<TimerKind, CancelTimer>()
    this.#timersByGroup.set(owner.groupId, timersByMember.set(owner.memberId, timers.set(kind, cancel)))
  }

  has(owner: TimerOwner, kind: TimerKind): boolean {
    return this.#timersByGroup.get(owner.groupId)?.get(owner.memberId)?.has(kind) ?? false
  }

  cancel({ groupId, memberId }: TimerOwner, kind: TimerKind): void {
    const timersByMember = this.#timersByGroup.get(groupId)
    const timers = timersByMember?.get(memberId)
    timers?.get(kind)?.()
    timers?.delete(kind)
    if (timers?.size === 0) timersByMember?.delete(memberId)
    if (timersByMember?.size === 0) this.#timersByGroup.delete(groupId)
  }

  cancelMember(owner: TimerOwner): void {
    const kinds = [...(this.#timersByGroup.get(owner.groupId)?.get(owner.memberId)?.keys() ?? [])]
    for (const kind of kinds) this.cancel(owner, kind)
  }

  cancelGroup(groupId: string): void {
    const memberIds = [...(this.#timersByGroup.get(groupId)?.keys() ?? [])]
    for (const memberId of memberIds) this.cancelMember({ groupId, memberId })
  }

  cancelAll(): void {
    const groupIds = [...this.#timersByGroup.keys()]
    for (const groupId of groupIds) this.cancelGroup(groupId)
  }
}
