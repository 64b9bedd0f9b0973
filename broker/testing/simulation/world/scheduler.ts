/**
 * Virtual time. All timers, packets and disk syncs of a run are events in one queue, ordered by time and then by
 * creation. An event ends when all its promises have settled, so the order of the events decides the whole run.
 */
import { setImmediate as nextTurn } from 'node:timers/promises'
import { assert } from '../../../base/assert.ts'
import type { CancelTimer } from '../../../base/clock.ts'

/** A run with more events is in a busy loop. An ordinary run has fewer than a tenth of them. */
const MAX_EVENTS = 1_000_000

/** Node settles all promises between two immediates, so one pass of its event loop can run this many events. */
const TURNS_PER_LOOP = 256

/** The process in which an event runs. */
export interface EventOwner {
  readonly isAlive: boolean
  /** Events wait until this time. */
  readonly pausedUntilMs: number
  /** Called after each event. */
  afterEvent(): void
  /** Called with an uncaught exception or an unhandled rejection. */
  onUncaught(error: unknown): void
}

interface ScheduledEvent {
  dueMs: number
  sequence: number
  readonly owner: EventOwner
  /** Null after the event was cancelled. */
  task: (() => void) | null
}

/** Runs the events of one simulation. Only one scheduler can run in a thread at a time. */
export class Scheduler {
  nowMs = 0
  eventCount = 0
  /** A hash of the times of all events and of all bytes on the network. Equal runs have equal hashes. */
  hash = 0
  readonly #heap: ScheduledEvent[] = []
  #nextSequence = 0
  #failure: { readonly error: unknown } | null = null

  at(dueMs: number, owner: EventOwner, task: () => void): CancelTimer {
    const event: ScheduledEvent = { dueMs: Math.max(dueMs, this.nowMs), sequence: 0, owner, task }
    this.#push(event)
    return () => {
      event.task = null
    }
  }

  addToHash(value: number): void {
    this.hash = Math.imul(this.hash ^ value, 0x01000193) >>> 0
  }

  /** Ends the run. `runUntil` rejects with the first error. */
  fail(error: unknown): void {
    this.#failure ??= { error }
  }

  /** Code that waits for Node's own event loop needs a `turnsPerLoop` of 1, or that many events would pass first. */
  async runUntil(isDone: () => boolean, turnsPerLoop = TURNS_PER_LOOP): Promise<void> {
    let owner: EventOwner | null = null
    let turns: Promise<void>[] = []
    const onRejection = (error: unknown): void => owner?.onUncaught(error)
    process.on('unhandledRejection', onRejection)
    try {
      while (this.#failure === null && !isDone()) {
        const event = this.#nextEvent()
        owner = event.owner
        try {
          event.task?.()
        } catch (error) {
          owner.onUncaught(error)
        }
        if (turns.length === 0) turns = Array.from({ length: turnsPerLoop }, () => nextTurn())
        await turns.shift()
        if (this.#failure === null) owner.afterEvent()
      }
    } finally {
      process.off('unhandledRejection', onRejection)
    }
    if (this.#failure !== null) throw this.#failure.error
  }

  #nextEvent(): ScheduledEvent {
    for (;;) {
      const event = this.#pop()
      if (event.task === null || !event.owner.isAlive) continue
      if (event.owner.pausedUntilMs > event.dueMs) {
        event.dueMs = event.owner.pausedUntilMs
        this.#push(event)
        continue
      }
      this.nowMs = event.dueMs
      this.eventCount += 1
      assert(this.eventCount < MAX_EVENTS, 'no process is in a busy loop')
      this.addToHash(event.dueMs * 1_000)
      return event
    }
  }

  #push(event: ScheduledEvent): void {
    event.sequence = this.#nextSequence++
    let index = this.#heap.length
    for (; index > 0; index = (index - 1) >> 1) {
      const parent = this.#heap[(index - 1) >> 1]
      if (parent === undefined || !isEarlier(event, parent)) break
      this.#heap[index] = parent
    }
    this.#heap[index] = event
  }

  #pop(): ScheduledEvent {
    const heap = this.#heap
    const first = heap[0]
    const last = heap.pop()
    assert(first !== undefined && last !== undefined, 'an unfinished run has a pending event')
    if (first === last) return first
    let index = 0
    for (;;) {
      const left = 2 * index + 1
      const childIndex = isEarlier(heap[left + 1], heap[left]) ? left + 1 : left
      const child = heap[childIndex]
      if (child === undefined || !isEarlier(child, last)) break
      heap[index] = child
      index = childIndex
    }
    heap[index] = last
    return first
  }
}

function isEarlier(a: ScheduledEvent | undefined, b: ScheduledEvent | undefined): boolean {
  if (a === undefined || b === undefined) return false
  return a.dueMs < b.dueMs || (a.dueMs === b.dueMs && a.sequence < b.sequence)
}
