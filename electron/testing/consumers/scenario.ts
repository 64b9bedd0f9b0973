/** Turns a seed into groups, their traffic, and what happens to them and to Loupe. */
import { Dice } from '#broker/testing/simulation/world/dice'
import type { SimulatedConsumer } from './simulated-consumer.ts'
import { type GroupSettings, SimulatedGroup } from './simulated-group.ts'
import { SimulatedLog } from './simulated-log.ts'

export const RUN_SECONDS = 900
const GROUP_COUNT = 3
const MAX_EVENTS_PER_GROUP = 3

/** What a group's application does. `frozen` is a paused process, and `pausing` calls `pause()`. */
const FATES = [
  ...(['fast', 'fast', 'fast', 'slow', 'slow', 'crashing', 'crashing', 'blocked', 'blocked'] as const),
  ...(['hanging', 'frozen', 'pausing', 'killed', 'halfKilled'] as const),
]
type Fate = (typeof FATES)[number]
const CONFIRMATIONS = ['record', 'record', 'record', 'record', 'batch', 'batch', 20, 100] as const
/** More than the age of any record, so that each timestamp is in the future. */
const CLOCK_LEAD_SECONDS = 10_800
const PAST_SECONDS = 200

type Disturbance = 'brokerDown' | 'coordinatorLoading' | 'vpnDown' | 'asleep'

export class Scenario {
  readonly groups: SimulatedGroup[] = []
  /** What has happened, for the report of a failure. */
  readonly story: string[] = []
  readonly connectSecond: number
  readonly isRemote: boolean
  /** True for every even seed: Loupe may read `__consumer_offsets`. Such a cluster is remote. */
  readonly hasReadablePast: boolean
  /** Loupe is asked for verdicts after one in this many samples. */
  readonly samplesPerQuestion: number
  second = 0
  /** The second at which each disturbance ends. */
  readonly #untilSecond = { brokerDown: 0, coordinatorLoading: 0, vpnDown: 0, asleep: 0 }
  /** After an outage, a group's consumers wait this long before they connect again. */
  readonly #awayUntilSecond = new Map<SimulatedGroup, number>()
  readonly #dice: Dice
  readonly #actions = new Map<number, (() => void)[]>()
  readonly #traffic = new Map<SimulatedLog, { recordsPerSecond: number; isTransactional: boolean }>()

  constructor(seed: number) {
    const dice = new Dice(seed).fork()
    this.#dice = dice
    this.hasReadablePast = seed % 2 === 0
    // A group has a past only if Loupe connects late.
    this.connectSecond = dice.pick([5, 20 + dice.below(400)]) + (this.hasReadablePast ? PAST_SECONDS : 0)
    this.isRemote = dice.chance(0.5) || this.hasReadablePast
    this.samplesPerQuestion = dice.pick([1, 1, 1, 1, 7])
    for (let index = 0; index < GROUP_COUNT; index += 1) this.#addGroup(`g${index}`)
    for (let count = dice.below(3); count > 0; count -= 1) this.#addDisturbance()
  }

  get logs(): SimulatedLog[] {
    return [...this.#traffic.keys()]
  }

  has(disturbance: Disturbance): boolean {
    return this.second < this.#untilSecond[disturbance]
  }

  /** True while the consumers of a group cannot reach the cluster, or cannot commit. */
  isAway(group: SimulatedGroup): boolean {
    return this.second < (this.#awayUntilSecond.get(group) ?? 0)
  }

  /** Runs the next second. */
  tick(): void {
    this.second += 1
    const { second } = this
    for (const action of this.#actions.get(second) ?? []) action()
    if (this.has('brokerDown')) return
    for (const [log, { recordsPerSecond, isTransactional }] of this.#traffic) {
      const count = Math.floor(recordsPerSecond + this.#dice.next())
      if (count === 0 || !log.hasLeader) continue
      if (isTransactional && log.openOffset === null) {
        log.beginTransaction(second, count)
        log.endTransaction(second, this.#dice.chance(0.9))
      } else log.append(second, count)
    }
    for (const group of this.groups) if (!this.isAway(group)) group.tick(second)
  }

  #at(second: number, label: string, action: () => void): void {
    const run = () => {
      this.story.push(`${this.second} s: ${label}`)
      action()
    }
    this.#actions.set(second, [...(this.#actions.get(second) ?? []), run])
  }

  #addGroup(groupId: string): void {
    const dice = this.#dice
    const protocol = dice.pick(['classic', 'classic', 'classic', 'consumer', 'consumer', 'none'])
    const fate = protocol === 'none' ? dice.pick(['fast', 'fast', 'slow', 'killed']) : dice.pick(FATES)
    const topics = ['orders', 'refunds'].slice(dice.below(2)).map((name) => `${groupId}.${name}`)
    const logs = topics.flatMap((topic) => this.#addTopic(topic))
    const writeRate = logs.reduce((sum, log) => sum + (this.#traffic.get(log)?.recordsPerSecond ?? 0), 0)
    const consumerCount = protocol === 'none' ? 1 : 1 + dice.below(3)
    const canCollect = protocol !== 'none' && fate !== 'slow'
    const confirms = canCollect ? dice.pick<GroupSettings['confirms']>(CONFIRMATIONS) : 'record'
    const settings: GroupSettings = {
      confirms,
      protocol,
      client:
        protocol === 'none'
          ? 'java'
          : dice.pick(['java', 'librdkafka', protocol === 'classic' ? 'kafkajs' : 'java']),
      commitSeconds:
        protocol === 'none' ? dice.pick([10, 60, 180]) : dice.pick(confirms === 'record' ? [5, 5, 60] : [5]),
      recordsPerSecond:
        fate === 'slow'
          ? Math.max(0.2, (dice.spread(0.2, 0.7) * writeRate) / consumerCount)
          : 100 + 10 * writeRate,
      startsAt: dice.pick(['earliest', 'earliest', 'latest']),
      readsCommitted: dice.chance(0.6),
      atBadRecord: fate === 'crashing' ? 'crashes' : fate === 'hanging' ? 'hangs' : 'blocks',
      restartSeconds: 3 + dice.below(15),
      leavesAtCrash: dice.chance(0.6),
    }
    const group = new SimulatedGroup(groupId, settings, dice.fork())
    group.logs.push(...logs)
    group.topics = topics
    this.groups.push(group)
    const isSplit = consumerCount > 1 && topics.length > 1 && dice.chance(0.3)
    for (let index = 0; index < consumerCount; index += 1)
      group.start(1, isSplit ? topics.slice(index % 2, (index % 2) + 1) : topics)
    if (protocol !== 'none' && dice.chance(0.25))
      for (const log of this.#addTopic(`${groupId}.former`)) {
        group.logs.push(log)
        group.commits.set(log, 0)
      }
    this.story.push(
      `${groupId}: ${fate}, ${consumerCount} of ${JSON.stringify(settings)}${isSplit ? ', split' : ''}`,
    )
    this.#addFate(group, fate)
    // Nobody deploys a service in the middle of a kill, and a pause that ends in a restart looks like a hang.
    const canDeploy = !['frozen', 'pausing', 'killed', 'halfKilled'].includes(fate)
    const events = this.#listEvents(group, canDeploy)
    for (const [label, event] of dice.sample(Object.entries(events), dice.below(MAX_EVENTS_PER_GROUP + 1)))
      this.#at(10 + dice.below(RUN_SECONDS - 100), `${groupId} ${label}`, event)
  }

  /** Old records make partitions without a commit, if the consumer starts at the end and nothing more is written. */
  #addTopic(topic: string): SimulatedLog[] {
    const dice = this.#dice
    const isTransactional = dice.chance(0.25)
    const topicRate = dice.pick([0.05, 0.5, 3, 3])
    const leadSeconds = dice.chance(0.05) ? CLOCK_LEAD_SECONDS : 0
    return Array.from({ length: dice.pick([1, 2, 3, 6]) }, (_, partition) => {
      const log = new SimulatedLog(topic, partition)
      log.leadSeconds = leadSeconds
      if (dice.chance(0.5)) log.append(-dice.below(7_200), 1 + dice.below(30))
      this.#traffic.set(log, {
        recordsPerSecond: dice.chance(0.1) ? 0 : topicRate * dice.spread(0.3, 2),
        isTransactional,
      })
      return log
    })
  }

  #addFate(group: SimulatedGroup, fate: Fate): void {
    const dice = this.#dice
    const second = dice.pick([2, 30 + dice.below(500), 30 + dice.below(500), 30 + dice.below(500)])
    const each = (action: (consumer: SimulatedConsumer) => void) => () => {
      const count = fate === 'halfKilled' || (fate !== 'killed' && dice.chance(0.5)) ? 1 : Infinity
      for (const consumer of dice.sample(group.consumers, count)) action(consumer)
    }
    const resumeLater = (consumer: SimulatedConsumer) =>
      this.#at(this.second + 20 + dice.below(250), `${consumer.id} resumes`, () =>
        group.resume(consumer, this.second),
      )
    const poison = () => {
      const log = dice.pick(group.logs.filter(({ topic }) => group.topics.includes(topic)))
      log.badOffset = log.endOffset
      log.append(this.second, 1)
      this.story.push(`the bad record is ${log.key}@${log.badOffset}`)
    }
    const kill = each((consumer) => group.stop(consumer, this.second, 'kill'))
    const actions: Partial<Record<Fate, () => void>> = {
      crashing: poison,
      blocked: poison,
      hanging: poison,
      killed: kill,
      halfKilled: kill,
      frozen: each((consumer) => (group.silence(consumer, this.second, 'frozen'), resumeLater(consumer))),
      pausing: each((consumer) => ((consumer.state = 'paused'), resumeLater(consumer))),
    }
    const action = actions[fate]
    if (action !== undefined) this.#at(second, `${group.groupId} ${fate}`, action)
  }

  #listEvents(group: SimulatedGroup, canDeploy: boolean): Record<string, () => void> {
    const dice = this.#dice
    const pickLog = () => dice.pick(group.logs)
    const later = (seconds: number, label: string, action: () => void) =>
      this.#at(this.second + seconds, `${group.groupId} ${label}`, action)
    const events = {
      burst: () => pickLog().append(this.second, dice.pick([100, 3_000])),
      retention: () => {
        const log = pickLog()
        log.startOffset = Math.max(log.startOffset, log.stableOffset - dice.below(50))
      },
      'opens a transaction': () => {
        const log = pickLog()
        log.beginTransaction(this.second, 1)
        later(dice.pick([20, 100, 300, RUN_SECONDS]), `ends the transaction in ${log.key}`, () =>
          log.endTransaction(this.second, dice.chance(0.5)),
        )
      },
      'loses a leader': () => {
        const log = pickLog()
        log.hasLeader = false
        later(15 + dice.below(120), `has a leader of ${log.key}`, () => (log.hasLeader = true))
      },
      'gets a partition': () => {
        const { topic } = pickLog()
        const log = new SimulatedLog(topic, group.logs.filter((each) => each.topic === topic).length)
        log.knownFromSecond = this.second + dice.below(300)
        this.#traffic.set(log, { recordsPerSecond: dice.pick([0, 0.1, 2]), isTransactional: false })
        group.logs.push(log)
        if (group.settings.protocol === 'none') log.knownFromSecond = this.second
      },
    }
    if (!canDeploy || group.settings.protocol === 'none') return events
    const deploy = (how: 'close' | 'kill', dropsTopic: boolean) => () => {
      const stepSeconds = 5 + dice.below(40)
      const isUniform = group.consumers.every(({ topics }) => topics.length === group.topics.length)
      const kept = dropsTopic && isUniform ? group.topics.slice(0, 1) : null
      group.topics = kept ?? group.topics
      for (const [index, consumer] of group.consumers.entries())
        later(1 + index * stepSeconds, `replaces ${consumer.id}`, () => {
          if (!group.consumers.includes(consumer) || consumer.state === 'dead') return
          group.start(this.second + dice.below(10), kept ?? consumer.topics)
          group.stop(consumer, this.second, how)
        })
    }
    return {
      ...events,
      deploys: deploy('close', false),
      'deploys by killing': deploy('kill', false),
      'deploys with fewer topics': deploy('close', true),
      'moves to another topic': () => {
        const { consumers } = group
        if (!consumers.every(({ isResponsive }) => isResponsive) || group.badSinceSecond.size > 0) return
        group.topics = [`${group.groupId}.next`]
        group.logs.push(...group.topics.flatMap((topic) => this.#addTopic(topic)))
        const startSecond = this.second + 5 + dice.below(60)
        for (const consumer of consumers) {
          group.stop(consumer, this.second, 'close')
          group.start(startSecond, group.topics)
        }
      },
      'scales up': () => group.start(this.second, group.consumers[0]?.topics ?? group.topics),
      'scales down': () => {
        const consumer = group.consumers[2]
        if (consumer !== undefined) group.stop(consumer, this.second, 'close')
      },
      'is reset': () => {
        const { consumers } = group
        if (!consumers.every(({ isResponsive }) => isResponsive)) return
        for (const consumer of consumers) group.stop(consumer, this.second, 'close')
        const pauseSeconds = 5 + dice.below(60)
        for (const { topics } of consumers) group.start(this.second + pauseSeconds, topics)
        later(1 + dice.below(pauseSeconds - 1), 'has new offsets', () => {
          const isForward = dice.chance(0.5)
          if (group.consumers.length > 0) return
          for (const log of group.logs) group.commits.set(log, isForward ? log.stableOffset : log.startOffset)
        })
      },
    }
  }

  #addDisturbance(): void {
    const dice = this.#dice
    const [from, seconds] = [30 + dice.below(RUN_SECONDS - 200), Math.round(dice.spread(5, 300))]
    const kind = dice.pick(['brokerDown', 'brokerDown', 'coordinatorLoading', 'vpnDown', 'asleep'])
    // A local cluster and its consumers sleep with the laptop.
    const kinds = kind === 'asleep' && !this.isRemote ? ([kind, 'brokerDown'] as const) : [kind]
    this.#at(from, `${kinds.join(' and ')} for ${seconds} s`, () => {
      for (const name of kinds) this.#untilSecond[name] = Math.max(this.#untilSecond[name], from + seconds)
      if (kind === 'vpnDown' || (kind === 'asleep' && this.isRemote)) return
      for (const group of this.groups) {
        const untilSecond = from + seconds + dice.below(10)
        this.#awayUntilSecond.set(group, Math.max(untilSecond, this.#awayUntilSecond.get(group) ?? 0))
      }
    })
  }
}
