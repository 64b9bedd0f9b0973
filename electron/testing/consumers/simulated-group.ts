/** A group's coordinator and its consumers, one second at a time. */
import type { Dice } from '#broker/testing/simulation/world/dice'
import { type ConsumerSettings, HABITS, SimulatedConsumer } from './simulated-consumer.ts'
import type { SimulatedLog } from './simulated-log.ts'

/** The defaults of `session.timeout.ms` and `max.poll.interval.ms`. */
const SESSION_SECONDS = 45
const MAX_POLL_SECONDS = 300
const REBALANCE_SECONDS = 3
const MAX_START_JITTER_SECONDS = 4

export interface GroupSettings extends ConsumerSettings {
  /** With `none`, the consumers are no members, as in Flink. */
  readonly protocol: 'classic' | 'consumer' | 'none'
  /** The time after which a supervisor starts a crashed consumer again. */
  readonly restartSeconds: number
  /** False if a crashed process stays a member until its session ends. */
  readonly leavesAtCrash: boolean
}

export class SimulatedGroup {
  readonly groupId: string
  readonly settings: GroupSettings
  /** The partitions of all its topics, also of those that it has stopped reading. */
  readonly logs: SimulatedLog[] = []
  readonly commits = new Map<SimulatedLog, number>()
  consumers: SimulatedConsumer[] = []
  /** The topics that its application is meant to read. */
  topics: readonly string[] = []
  /** The second at which the rebalance can end, or null. */
  rebalanceUntilSecond: number | null = null
  /** The second at which a consumer first met the bad record of a partition. */
  readonly badSinceSecond = new Map<SimulatedLog, number>()
  /** The offsets that its consumers have passed. */
  readOffsetCount = 0
  readonly #dice: Dice
  #starts: { readonly second: number; readonly topics: readonly string[] }[] = []
  #consumerCount = 0
  #knownCount = 0

  constructor(groupId: string, settings: GroupSettings, dice: Dice) {
    this.groupId = groupId
    this.settings = settings
    this.#dice = dice
  }

  get members(): readonly SimulatedConsumer[] {
    return this.settings.protocol === 'none' ? [] : this.consumers
  }

  /** Kafka learns of a group without members at its first commit. */
  get isKnown(): boolean {
    return this.settings.protocol !== 'none' || this.commits.size > 0
  }

  findOwner(log: SimulatedLog): SimulatedConsumer | undefined {
    return this.consumers.find(({ positions }) => positions.has(log))
  }

  start(second: number, topics: readonly string[]): void {
    this.#starts.push({ second, topics })
  }

  /** A consumer that is closed commits and leaves. One that is killed does neither. */
  stop(consumer: SimulatedConsumer, second: number, how: 'close' | 'kill'): void {
    if (how === 'close' && consumer.isResponsive) {
      consumer.commitTo(this.commits)
      this.#remove(consumer, second)
    } else this.silence(consumer, second, 'dead')
  }

  silence(consumer: SimulatedConsumer, second: number, state: 'dead' | 'frozen' | 'hanging'): void {
    const limitSeconds = state === 'hanging' ? MAX_POLL_SECONDS : SESSION_SECONDS
    consumer.state = state
    consumer.expiresAtSecond = Math.min(consumer.expiresAtSecond, second + limitSeconds)
  }

  /** Lets a paused or frozen consumer go on. If its session has ended, it joins again. */
  resume(consumer: SimulatedConsumer, second: number): void {
    if (consumer.state !== 'paused' && consumer.state !== 'frozen') return
    if (consumer.expiresAtSecond <= second) this.start(second, consumer.topics)
    else Object.assign(consumer, { state: 'running', expiresAtSecond: Number.POSITIVE_INFINITY })
  }

  /** Call it for each second in which the consumers reach the cluster. */
  tick(second: number): void {
    for (const consumer of this.consumers)
      if (consumer.expiresAtSecond <= second) this.#remove(consumer, second)
    for (const { topics } of this.#starts.filter((start) => start.second <= second)) {
      const id = `${this.groupId}-${this.#consumerCount++}`
      this.consumers.push(new SimulatedConsumer(id, { topics, settings: this.settings, second }))
      this.#rebalance(second)
    }
    this.#starts = this.#starts.filter((start) => start.second > second)
    const knownLogs = this.logs.filter((log) => log.knownFromSecond <= second)
    if (knownLogs.length !== this.#knownCount && this.consumers.length > 0) this.#rebalance(second)
    this.#knownCount = knownLogs.length
    if (second >= (this.rebalanceUntilSecond ?? Infinity)) this.#assign(knownLogs)
    for (const consumer of this.consumers) {
      const badLog =
        consumer.state === 'running'
          ? consumer.work(this.#dice, (count) => (this.readOffsetCount += count))
          : null
      if (badLog !== null) this.#meetBadRecord(consumer, badLog, second)
      else if (consumer.isCommitDue(second)) consumer.commitTo(this.commits)
    }
  }

  #meetBadRecord(consumer: SimulatedConsumer, log: SimulatedLog, second: number): void {
    const { atBadRecord, client, leavesAtCrash, restartSeconds } = this.settings
    if (!this.badSinceSecond.has(log)) this.badSinceSecond.set(log, second)
    if (atBadRecord === 'hangs') this.silence(consumer, second, 'hanging')
    else if (atBadRecord === 'crashes') {
      if (leavesAtCrash && HABITS[client].commitsAtCrash) consumer.commitTo(this.commits)
      if (leavesAtCrash) this.#remove(consumer, second)
      else this.silence(consumer, second, 'dead')
      this.start(second + restartSeconds + this.#dice.below(MAX_START_JITTER_SECONDS), consumer.topics)
    } else if (consumer.isCommitDue(second)) consumer.commitTo(this.commits)
  }

  #remove(consumer: SimulatedConsumer, second: number): void {
    this.consumers = this.consumers.filter((each) => each !== consumer)
    this.#rebalance(second)
  }

  /** With the classic protocol, every consumer gives up its partitions until all have joined again. */
  #rebalance(second: number): void {
    this.rebalanceUntilSecond ??= second + REBALANCE_SECONDS
    if (this.settings.protocol !== 'classic') return
    for (const consumer of this.consumers.filter(({ isResponsive }) => isResponsive)) {
      consumer.commitTo(this.commits)
      consumer.assign([], this.commits)
    }
  }

  #assign(logs: readonly SimulatedLog[]): void {
    const { protocol, client } = this.settings
    const responsive = this.consumers.filter(({ isResponsive }) => isResponsive)
    const isComplete = responsive.length === this.consumers.length
    if (protocol === 'classic' && !isComplete) return
    if (isComplete) this.rebalanceUntilSecond = null
    // The leader of a kafkajs group assigns only its own topics.
    const leaderTopics = client === 'kafkajs' && protocol === 'classic' ? responsive[0]?.topics : undefined
    const owners = new Map(
      logs
        .filter(
          (log) => this.findOwner(log)?.isResponsive !== false && leaderTopics?.includes(log.topic) !== false,
        )
        .map((log, index) => {
          const subscribers = this.consumers.filter(({ topics }) => topics.includes(log.topic))
          return [log, subscribers[index % subscribers.length]]
        }),
    )
    const listOwn = (consumer: SimulatedConsumer) => logs.filter((log) => owners.get(log) === consumer)
    for (const consumer of responsive)
      if ([...consumer.positions.keys()].some((log) => owners.get(log) !== consumer))
        consumer.commitTo(this.commits)
    for (const consumer of responsive) consumer.assign(listOwn(consumer), this.commits)
  }
}
