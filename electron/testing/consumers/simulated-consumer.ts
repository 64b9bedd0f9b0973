/**
 * One consumer process, with the habits of a real client. `e2e/health/consumer-habits.test.ts` checks these habits against
 * the real ones.
 */
import type { Dice } from '#broker/testing/simulation/world/dice'
import type { SimulatedLog } from './simulated-log.ts'

/** What a client commits with its defaults, if the application confirms each record after it has handled it. */
export const HABITS = {
  java: { commitsWhileHanging: false, commitsAtCrash: false, commitsPastMarkers: true },
  librdkafka: { commitsWhileHanging: true, commitsAtCrash: true, commitsPastMarkers: false },
  kafkajs: { commitsWhileHanging: false, commitsAtCrash: true, commitsPastMarkers: false },
} as const
export type ClientName = keyof typeof HABITS

/** Stands for `max.partition.fetch.bytes`. */
const MAX_FETCHED_OFFSETS = 300

export interface ConsumerSettings {
  readonly client: ClientName
  readonly commitSeconds: number
  /** When a record is ready for a commit: at once, at the end of its batch, or after this many records of its partition. */
  readonly confirms: 'record' | 'batch' | number
  /** What one consumer can handle. */
  readonly recordsPerSecond: number
  readonly startsAt: 'earliest' | 'latest'
  readonly readsCommitted: boolean
  /** What a bad record does: the consumer holds back only its partition, its one thread hangs, or it exits. */
  readonly atBadRecord: 'blocks' | 'hangs' | 'crashes'
}

interface Position {
  offset: number
  /** What the application has confirmed, and how many records it has handled since. */
  confirmedOffset: number
  openCount: number
  hasRead: boolean
}

export class SimulatedConsumer {
  readonly id: string
  readonly topics: readonly string[]
  /** `dead` and `frozen` send no heartbeats. `paused` has called `pause()` for all its partitions, and still polls. */
  state: 'running' | 'paused' | 'hanging' | 'frozen' | 'dead' = 'running'
  /** The coordinator removes the member at this second, unless it runs again. */
  expiresAtSecond = Number.POSITIVE_INFINITY
  /** Its partitions, and where it is in each. */
  readonly positions = new Map<SimulatedLog, Position>()
  readonly #settings: ConsumerSettings
  #commitAtSecond: number
  #credit = 0
  /** What the last fetch has brought. A consumer works through it one partition after the other. */
  #fetched: { readonly log: SimulatedLog; readonly endOffset: number }[] = []

  constructor(
    id: string,
    options: { topics: readonly string[]; settings: ConsumerSettings; second: number },
  ) {
    this.id = id
    this.topics = options.topics
    this.#settings = options.settings
    this.#commitAtSecond = options.second + options.settings.commitSeconds
  }

  get isResponsive(): boolean {
    return this.state === 'running' || this.state === 'paused'
  }

  assign(logs: readonly SimulatedLog[], commits: ReadonlyMap<SimulatedLog, number>): void {
    for (const log of this.positions.keys()) if (!logs.includes(log)) this.positions.delete(log)
    for (const log of logs.filter((each) => !this.positions.has(each))) {
      const offset = commits.get(log) ?? (this.#settings.startsAt === 'latest' ? log.stableOffset : 0)
      this.positions.set(log, { offset, confirmedOffset: offset, openCount: 0, hasRead: false })
    }
    this.#fetched = this.#fetched.filter(({ log }) => logs.includes(log))
  }

  /** Works for one second. Returns the partition in which it has met a bad record, or null. */
  work(dice: Dice, onRead: (offsetCount: number) => void): SimulatedLog | null {
    const { recordsPerSecond, readsCommitted, atBadRecord } = this.#settings
    this.#credit = (this.#credit % 1) + recordsPerSecond
    let badLog: SimulatedLog | null = null
    for (let hasWork = true; hasWork && this.#credit >= 1;) {
      hasWork = this.#fetched.length > 0
      if (!hasWork) {
        const logs = [...this.positions].filter(([log]) => log.hasLeader)
        this.#fetched = dice.sample(logs, logs.length).map(([log, { offset }]) => ({
          log,
          endOffset: Math.min(
            readsCommitted ? log.stableOffset : log.endOffset,
            log.findRecord(offset) + MAX_FETCHED_OFFSETS,
          ),
        }))
      }
      for (let turn = this.#fetched[0]; turn !== undefined && this.#credit >= 1; turn = this.#fetched[0]) {
        const outcome = this.#handleNext(turn, onRead)
        hasWork ||= outcome === 'handled'
        if (outcome === 'bad') badLog = turn.log
        if (outcome === 'bad' && atBadRecord !== 'blocks') return badLog
        if (outcome !== 'handled') this.#fetched.shift()
      }
    }
    return badLog
  }

  /** True once in each commit interval, if the consumer can commit. */
  isCommitDue(second: number): boolean {
    const { client, commitSeconds } = this.#settings
    const canCommit = this.isResponsive || (this.state === 'hanging' && HABITS[client].commitsWhileHanging)
    if (!canCommit || second < this.#commitAtSecond) return false
    this.#commitAtSecond = second + commitSeconds
    return true
  }

  /** Only Java's consumer commits a position at which it has read nothing. */
  commitTo(commits: Map<SimulatedLog, number>): void {
    for (const [log, { confirmedOffset, hasRead }] of this.positions)
      if (hasRead || this.#settings.client === 'java') commits.set(log, confirmedOffset)
  }

  #handleNext(
    { log, endOffset }: { readonly log: SimulatedLog; readonly endOffset: number },
    onRead: (offsetCount: number) => void,
  ): 'handled' | 'bad' | 'done' {
    const position = this.positions.get(log)
    if (position === undefined) return 'done'
    const offset = Math.min(log.findRecord(position.offset), Math.max(position.offset, endOffset))
    const { client, confirms } = this.#settings
    const confirm = () => {
      if (position.offset === position.confirmedOffset) return
      onRead(position.offset - position.confirmedOffset)
      Object.assign(position, { confirmedOffset: position.offset, openCount: 0, hasRead: true })
    }
    if (offset >= endOffset) {
      if (HABITS[client].commitsPastMarkers) position.offset = offset
      if (typeof confirms !== 'number') confirm()
      return 'done'
    }
    if (offset === log.badOffset) return 'bad'
    this.#credit -= 1
    position.offset = offset + 1
    position.openCount += 1
    if (confirms === 'record' || confirms === position.openCount) confirm()
    return 'handled'
  }
}
