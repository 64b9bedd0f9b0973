/** Compares Loupe's answers with the truth of a scenario. */
import { partitionKey } from '#broker/base/partition-key'
import type { Figure } from '#contract/figure'
import type { GroupStats } from '#contract/kafka/history'
import type { PartitionVerdict, VerdictKind } from '#contract/types/verdict'
import { BEHIND_SECONDS } from '#logic/health/lag'
import type { Scenario } from './scenario.ts'
import type { SimulatedGroup } from './simulated-group.ts'
import type { SimulatedLog } from './simulated-log.ts'
import {
  findDelaySeconds,
  findTruth,
  findUnreadSeconds,
  hasMetBadRecord,
  isHeld,
  listSubscribed,
  type Truth,
} from './truth.ts'

const SAMPLE_SECONDS = 10
const STUCK_LIMIT_SECONDS = 120
const HEALTHY_LIMIT_SECONDS = 60
/** A rate is an average, and commits and samples cut its period at any second. */
const TOLERANCE = 0.35
const RATE_PERIOD_SECONDS = 60
/** The rate of a sink comes from its last two commits, which can be this far apart. */
const SINK_PAUSE_SECONDS = 300
/** A partition whose commit has changed within this time moves. */
const MOVING_SECONDS = 20

export interface Answer {
  readonly stats: GroupStats
  readonly partitions: readonly PartitionVerdict[]
}

export const FAULTS = ['stuck', 'stopped', 'slow', 'keepsUp', 'lag', 'delay', 'duration', 'rate'] as const

/** A time in which a group is stuck or healthy, and Loupe can see the cluster. */
interface Episode {
  readonly truth: Truth | null
  readonly fromSecond: number
  namedAtSecond: number | null
}

interface Track {
  episode: Episode
  /** By second: the offsets that were read and written so far. */
  readonly readCounts: number[]
  readonly writtenCounts: Map<SimulatedLog, number[]>
  /** The last second at which a partition had no working consumer, and at which the group was not healthy. */
  stoppedAtSecond: number
  troubledAtSecond: number
  /** The commit of each partition, and the second at which it has changed. */
  readonly commits: Map<SimulatedLog, { readonly second: number; readonly offset: number | undefined }>
  /** The commits of the last sample, and whether two samples have shown a step of a settled group. */
  sampled: { readonly second: number; readonly commits: ReadonlyMap<SimulatedLog, number> } | null
  hasShownStep: boolean
  /** The last second at which the consumer of a partition could not get on, and why. */
  readonly stalls: Map<SimulatedLog, { readonly second: number; readonly offset: number | undefined }>
}

export class Judge {
  readonly scenario: Scenario
  readonly faults: { readonly kind: (typeof FAULTS)[number]; readonly text: string }[] = []
  readonly answers: { readonly truth: Truth; readonly kind: VerdictKind }[] = []
  /** The episodes that have lasted for their limit. `sort` says what limits the evidence. */
  readonly episodes: {
    readonly truth: Truth
    readonly isNamed: boolean
    readonly sort: string
    readonly text: string
  }[] = []
  /** The delays with the mark "about", by whether they are within one sample and the tolerance of the truth. */
  readonly estimates = { closeCount: 0, farCount: 0 }
  /** The answers that have taken back "stuck" of a group that still is. */
  readonly relapses: string[] = []
  readonly #tracks = new Map<SimulatedGroup, Track>()
  readonly #sampleSeconds: number[] = []

  constructor(scenario: Scenario) {
    this.scenario = scenario
  }

  noteSample(): void {
    const { second } = this.scenario
    this.#sampleSeconds.push(second)
    for (const [{ commits }, track] of this.#tracks) {
      const { sampled, stoppedAtSecond } = track
      track.hasShownStep ||=
        sampled !== null &&
        stoppedAtSecond < sampled.second - 2 * SAMPLE_SECONDS &&
        [...sampled.commits].some(([log, offset]) => log.hasLeader && offset < (commits.get(log) ?? 0))
      track.sampled = this.scenario.has('coordinatorLoading') ? null : { second, commits: new Map(commits) }
    }
  }

  /** Call it after each second. */
  observe(): void {
    const { scenario } = this
    const { second, connectSecond } = scenario
    for (const group of scenario.groups) {
      const track = this.#tracks.get(group) ?? createTrack()
      this.#tracks.set(group, track)
      track.readCounts[second] = group.readOffsetCount
      for (const log of group.logs) {
        const counts = track.writtenCounts.get(log) ?? []
        counts[second] = log.endOffset
        track.writtenCounts.set(log, counts)
        const offset = group.commits.get(log)
        if (track.commits.get(log)?.offset !== offset) track.commits.set(log, { second, offset })
        const isMoving = second - (track.commits.get(log)?.second ?? 0) < MOVING_SECONDS
        if (isStalled(group, log, isMoving)) track.stalls.set(log, { second, offset })
      }
      const state = scenario.isAway(group) ? 'stopped' : findTruth(group, second)
      if (state !== 'healthy') track.troubledAtSecond = second
      if (state !== 'healthy' && state !== 'behind') track.stoppedAtSecond = second
      const isVisible =
        second >= connectSecond &&
        group.isKnown &&
        !(scenario.has('vpnDown') || scenario.has('asleep') || scenario.isAway(group)) &&
        group.logs.every((log) => log.hasLeader)
      const truth = isVisible && scenario.samplesPerQuestion === 1 ? findTruth(group, second) : null
      if (truth !== track.episode.truth) track.episode = { truth, fromSecond: second, namedAtSecond: null }
      // The answer of the last second comes after this call.
      if (second - track.episode.fromSecond === findLimitSeconds(group, truth) + 1 && truth !== null) {
        const text = `${group.groupId} ${truth} from ${track.episode.fromSecond} s`
        this.episodes.push({
          truth,
          isNamed: track.episode.namedAtSecond !== null,
          sort: describeSort(group, truth),
          text,
        })
      }
    }
  }

  check(group: SimulatedGroup, answer: Answer): void {
    const { second } = this.scenario
    const track = this.#tracks.get(group) ?? createTrack()
    const { kind, cause } = answer.stats.verdict
    this.answers.push({ truth: findTruth(group, second), kind })
    if (track.episode.truth === 'stuck' && track.episode.namedAtSecond !== null && kind !== 'stuck')
      this.relapses.push(`${second} s, ${group.groupId} (${kind}, ${cause})`)
    if (kind === (track.episode.truth === 'stuck' ? 'stuck' : 'keepsUp'))
      track.episode.namedAtSecond ??= second
    const report = (fault: (typeof FAULTS)[number], text: string) =>
      this.faults.push({ kind: fault, text: `${second} s, ${group.groupId} (${kind}, ${cause}): ${text}` })
    const gapSeconds = this.#findLongestGap()
    // A recovery shows with the next commit, in the sample after it.
    const recoverySeconds = 2 * group.settings.commitSeconds + 2 * gapSeconds
    if (kind === 'stopped' && second - track.stoppedAtSecond > recoverySeconds)
      report('stopped', `all its consumers have worked since ${track.stoppedAtSecond} s`)
    if (kind === 'slow' && second - track.troubledAtSecond > recoverySeconds + BEHIND_SECONDS)
      report('slow', `it has been healthy since ${track.troubledAtSecond} s`)
    const isSink = typeof group.settings.confirms === 'number'
    // Until a sink has shown a step, Kafka shows the same of it as of a consumer that hangs.
    const isUnknownSink = isSink && !track.hasShownStep
    for (const row of answer.partitions) {
      const log = group.logs.find(({ key }) => key === partitionKey(row))
      if (log === undefined) continue
      // Nobody can see that a consumer has recovered before it commits.
      const stall = track.stalls.get(log)
      const wasStalled = stall !== undefined && stall.offset === group.commits.get(log)
      if (row.kind === 'stuck' && !wasStalled && !isUnknownSink)
        report('stuck', `${log.key} is not stuck (${row.cause})`)
      const stoodSeconds = second - (track.commits.get(log)?.second ?? 0)
      const { standstill } = row
      const isFar =
        standstill?.kind === 'estimate' && Math.abs(standstill.roughValue - stoodSeconds) > 2 * SAMPLE_SECONDS
      if (standstill !== undefined && (isFar || !isTrue(standstill, stoodSeconds)))
        report('duration', `${log.key} has stood for ${stoodSeconds} s, not ${JSON.stringify(standstill)}`)
      const delaySeconds = findDelaySeconds(group, log, second)
      if (!isTrue(row.delay, delaySeconds))
        report('delay', `${log.key} has ${delaySeconds} s, not ${JSON.stringify(row.delay)}`)
      if (row.delay.kind === 'estimate')
        this.estimates[
          Math.abs(row.delay.roughValue - delaySeconds) <= gapSeconds + TOLERANCE * delaySeconds
            ? 'closeCount'
            : 'farCount'
        ] += 1
    }
    const logs = listSubscribed(group).filter(
      ({ topic }) =>
        group.consumers.length === 0 || group.consumers.some(({ topics }) => topics.includes(topic)),
    )
    // A consumer that has just died looks like one that is about to commit.
    const graceSeconds = Math.max(BEHIND_SECONDS, 1.5 * group.settings.commitSeconds) + 2 * SAMPLE_SECONDS
    const isUnread = (log: SimulatedLog) =>
      group.findOwner(log) === undefined && group.rebalanceUntilSecond === null && group.members.length > 0
        ? log.findRecord(group.commits.get(log) ?? 0) < log.endOffset &&
          group.consumers.some(({ topics }) => topics.includes(log.topic))
        : findUnreadSeconds(group, log, second) > graceSeconds
    // Kafka keeps no trace of a topic without a commit while the group has no members.
    const isTraceable = ({ topic }: SimulatedLog) =>
      group.members.length > 0 || [...group.commits.keys()].some((log) => log.topic === topic)
    const unread = kind === 'keepsUp' ? logs.filter(isTraceable).find(isUnread) : undefined
    if (unread !== undefined) report('keepsUp', `nobody reads ${unread.key}`)
    const lag = countLag(group)
    if (!isTrue(answer.stats.lag, lag))
      report('lag', `the lag is ${lag}, not ${JSON.stringify(answer.stats.lag)}`)
    const periodSeconds =
      RATE_PERIOD_SECONDS + gapSeconds + (isSink ? SINK_PAUSE_SECONDS : 2 * group.settings.commitSeconds)
    // Nothing tells that a group without members, or in a rebalance, has stopped reading a topic.
    const { topics, leftOverTopics = [] } = answer.stats
    const counted = group.logs.filter(
      ({ topic }) => topics.includes(topic) && !leftOverTopics.includes(topic),
    )
    const written = (at: number) =>
      counted.reduce((sum, log) => sum + (track.writtenCounts.get(log)?.[at] ?? 0), 0)
    const rates = [
      ['read', answer.stats.readPerSecond, (at: number) => track.readCounts[at] ?? 0],
      ['written', answer.stats.writtenPerSecond, written],
    ] as const
    for (const [name, rate, countAt] of rates) {
      const [lowest, max] = findRateRange(countAt, {
        second,
        periodSeconds,
        sampleSeconds: this.#sampleSeconds.slice(-7),
      })
      // What a consumer reads before it dies or hangs is never committed.
      const isSteady =
        group.consumers.some(({ state }) => state === 'running') && group.badSinceSecond.size === 0
      const min = name === 'read' && !isSteady ? 0 : lowest
      if (rate !== null && (rate < min * (1 - TOLERANCE) - 0.1 || rate > max * (1 + TOLERANCE) + 0.1))
        report('rate', `${name} ${min.toFixed(1)} to ${max.toFixed(1)} records/s, not ${rate.toFixed(1)}`)
    }
  }

  /** The longest time between two samples of the last minutes. An estimate cannot be finer. */
  #findLongestGap(): number {
    const recent = this.#sampleSeconds.slice(-30)
    return Math.max(SAMPLE_SECONDS, ...recent.map((second, index) => second - (recent[index - 1] ?? second)))
  }
}

function createTrack(): Track {
  const episode = { truth: null, fromSecond: 0, namedAtSecond: null }
  const times = { stoppedAtSecond: 0, troubledAtSecond: 0, sampled: null, hasShownStep: false }
  return {
    episode,
    ...times,
    readCounts: [],
    writtenCounts: new Map(),
    commits: new Map(),
    stalls: new Map(),
  }
}

function describeSort(group: SimulatedGroup, truth: Truth): string {
  const { commitSeconds, confirms, atBadRecord, leavesAtCrash } = group.settings
  if (typeof confirms === 'number') return 'a sink that commits after some records'
  if (listSubscribed(group).some((log) => !group.commits.has(log) && log.startOffset < log.endOffset))
    return 'a partition without a commit'
  if (truth === 'stuck' && atBadRecord === 'crashes')
    return leavesAtCrash ? 'crashes and leaves' : 'crashes and stays a member'
  return `commits every ${commitSeconds <= SAMPLE_SECONDS ? '5 or 10' : '60 or 180'} s`
}

function findLimitSeconds({ settings }: SimulatedGroup, truth: Truth | null): number {
  if (truth === 'healthy') return Math.max(HEALTHY_LIMIT_SECONDS, 2 * settings.commitSeconds)
  return truth === 'stuck' ? STUCK_LIMIT_SECONDS : Number.NaN
}

/**
 * True if the consumer of this partition hangs or crashes, or waits for a transaction. A consumer that has called
 * `pause()` counts too: Kafka shows exactly the same of it as of one that hangs.
 */
function isStalled(group: SimulatedGroup, log: SimulatedLog, isMoving: boolean): boolean {
  if (!listSubscribed(group).includes(log)) return false
  const isBad = (each: SimulatedLog) => hasMetBadRecord(group, each)
  const state = group.findOwner(log)?.state
  const isShared =
    group.settings.atBadRecord !== 'blocks' && group.logs.some(isBad) && state !== 'running' && !isMoving
  return isBad(log) || isShared || state === 'paused' || isHeld(group, log)
}

/** Kafka's lag, and the records that wait in partitions without a commit. */
function countLag(group: SimulatedGroup): number {
  // Kafka hides the subscriptions during a classic rebalance.
  const members =
    group.settings.protocol === 'classic' && group.rebalanceUntilSecond !== null ? [] : group.members
  const subscribed = group.logs.filter(({ topic }) => members.some(({ topics }) => topics.includes(topic)))
  return group.logs.reduce((sum, log) => {
    const waitsFrom =
      subscribed.includes(log) && group.settings.startsAt === 'earliest' ? log.startOffset : log.endOffset
    return sum + log.endOffset - (group.commits.get(log) ?? waitsFrom)
  }, 0)
}

/** An estimate has its mark, and claims no bound. */
function isTrue(figure: Figure, truth: number): boolean {
  if (figure.kind === 'exact') return figure.value === truth
  if (figure.kind === 'atLeast') return figure.roughValue <= truth
  return figure.kind !== 'atMost' || figure.roughValue >= truth
}

/** Returns the lowest and the highest average of any ten seconds of the period, and of the time between two of its samples. */
function findRateRange(
  countAt: (second: number) => number,
  {
    second,
    periodSeconds,
    sampleSeconds,
  }: { readonly second: number; readonly periodSeconds: number; readonly sampleSeconds: readonly number[] },
): [number, number] {
  const average = (from: number, to: number) => (countAt(to) - countAt(from)) / (to - from)
  const rates = sampleSeconds.slice(1).map((to, index) => average(sampleSeconds[index] ?? 0, to))
  for (let to = second; to > Math.max(0, second - periodSeconds); to -= SAMPLE_SECONDS)
    rates.push(average(to - SAMPLE_SECONDS, to))
  return [Math.min(...rates), Math.max(...rates)]
}
