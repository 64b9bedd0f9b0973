/**
 * Finds topics that a mirror would send back to the cluster they came from. Prefixes show this only with the default
 * policy and matching aliases, and Kafka otherwise copies the records in a circle. So each Loupe mirror announces on
 * its target by which routes records arrive there: its own, and those that are announced on its source.
 */
import { describeError, MIB, MINUTE_MS } from '../../../../base/index.ts'
import type { CompactedTopicReader, Producer, TopicMetadata } from '../../../../client/index.ts'
import { ConfigError } from '../../errors.ts'
import type { Config } from '../../settings.ts'
import { isRetriable } from '../../tasks/task-context.ts'
import { MirrorNames, ROUTES_TOPIC } from './mirror-names.ts'
import { SELECTION_SETTINGS } from './mirror-settings.ts'
import type { Mirror } from './mirror-sides.ts'

const FORMAT_VERSION = 1
/** After a crash, a mirror blocks the opposite direction for this long. */
const LIFETIME_MS = MINUTE_MS
/** How often `announce` must be called. */
export const ANNOUNCE_INTERVAL_MS = LIFETIME_MS / 4
const WITHDRAW_TIMEOUT_MS = 1_000
const MAX_HOPS = 8
const MAX_ROUTES = 100

/** One mirror on a route. */
interface Hop {
  readonly sourceId: string | null
  /** The settings that name and select its topics. */
  readonly config: Config
}

interface Announcement {
  readonly expiresAtMs: number
  /** The last hop of a route ends at the cluster that has the announcement. */
  readonly routes: readonly (readonly Hop[])[]
}

/** The guard of one mirror. */
export class LoopGuard {
  readonly #mirror: Mirror
  readonly #clusterIds: { readonly source: string | null; readonly target: string | null }
  readonly #announcements = new Map<string, Announcement>()
  readonly #reader: CompactedTopicReader
  #producer: Producer | null = null

  constructor(
    mirror: Mirror,
    clusterIds: { readonly source: string | null; readonly target: string | null },
  ) {
    this.#mirror = mirror
    this.#clusterIds = clusterIds
    this.#reader = mirror.source.client.compactedTopicReader({
      topic: ROUTES_TOPIC,
      isFollowing: false,
      onRecord: ({ key, value }) => {
        const announcement = parseAnnouncement(value)
        if (announcement === null) this.#announcements.delete(String(key))
        else this.#announcements.set(String(key), announcement)
      },
    })
  }

  /** Returns the topics that do not come from the target. @throws ConfigError if one does, and names are kept. */
  async removeLoops(topics: readonly TopicMetadata[]): Promise<TopicMetadata[]> {
    const { names, source, target, context, warn } = this.#mirror
    await this.#tolerate(() => this.#reader.catchUp({ signal: context.signal }))
    const routes = this.#readRoutes()
      .filter(([first]) => first !== undefined && this.#startsAtTarget(first))
      .map((route) => route.map(({ config }) => new MirrorNames(config)))
    return topics.filter(({ name }) => {
      const traceBack = (route: readonly MirrorNames[]) =>
        route.reduceRight<string | null>((topic, hop) => topic && hop.toSourceTopic(topic), name)
      const origin = routes.map(traceBack).find((topic) => topic !== null)
      if (origin === undefined) return true
      const problem = `Another mirror copies ${origin} from ${target.label} to ${name} on ${source.label}`
      if (names.toRemoteTopic(name) === origin)
        throw new ConfigError(
          'topics',
          `${problem}, so its records would go round in a loop. Leave the topic out of one direction, stop the other mirror, or use the policy with prefixes.`,
        )
      warn(`${problem}, so it is not copied back. Give each cluster the same alias in all mirrors.`)
      return false
    })
  }

  /** Call it after `removeLoops`, which reads the routes of the source. */
  async announce(): Promise<void> {
    const { settings, target, context } = this.#mirror
    const selection = Object.entries(settings.config).filter(
      ([name]) => SELECTION_SETTINGS.some((setting) => setting.name === name) && !name.endsWith('.servers'),
    )
    const hop = { sourceId: this.#clusterIds.source, config: Object.fromEntries(selection) }
    const routes = [[], ...this.#readRoutes()]
      .filter((route) => route.length < MAX_HOPS && !route.some((other) => this.#startsAtTarget(other)))
      .slice(0, MAX_ROUTES)
      .map((route) => [...route, hop])
    const expiresAtMs = Math.floor(context.clock.nowMs()) + LIFETIME_MS
    await this.#tolerate(async () => {
      if (this.#producer === null) {
        const replicas = settings.number('offset-syncs.topic.replication.factor')
        await target.createInternalTopic(ROUTES_TOPIC, replicas, { 'segment.bytes': String(MIB) })
        this.#producer = target.client.producer({ lingerMs: 0, allowAutoTopicCreation: false })
      }
      await this.#write(JSON.stringify({ version: FORMAT_VERSION, expiresAtMs, routes }), context.signal)
    })
  }

  /** Allows the opposite direction at once. */
  async withdraw(): Promise<void> {
    await this.#write(null, AbortSignal.timeout(WITHDRAW_TIMEOUT_MS)).catch(() => null) // it also expires
  }

  async #write(value: string | null, signal: AbortSignal): Promise<void> {
    const { names, context } = this.#mirror
    const key = Buffer.from(
      JSON.stringify([this.#clusterIds.source, names.sourceAlias, context.connectorName]),
    )
    const record = {
      topic: ROUTES_TOPIC,
      partition: 0,
      key,
      value: value === null ? null : Buffer.from(value),
    }
    await this.#producer?.send(record, { signal })
  }

  #readRoutes(): (readonly Hop[])[] {
    const nowMs = this.#mirror.context.clock.nowMs()
    return [...this.#announcements.values()].flatMap(({ expiresAtMs, routes }) =>
      expiresAtMs > nowMs ? routes : [],
    )
  }

  /** Clusters that share an id are told apart by their aliases. */
  #startsAtTarget({ sourceId, config }: Hop): boolean {
    const { source, target } = this.#clusterIds
    if (sourceId !== target) return false
    return source !== target || new MirrorNames(config).sourceAlias === this.#mirror.names.targetAlias
  }

  /** The ACLs of a mirror that was set up for Java need not cover the topic. */
  async #tolerate(request: () => Promise<unknown>): Promise<void> {
    const { names, context, warn } = this.#mirror
    try {
      await request()
    } catch (error) {
      if (isRetriable(error) || context.signal.aborted) throw error
      if (names.isIdentity)
        warn(
          `Loops are not detected, because the topic ${ROUTES_TOPIC} cannot be used: ${describeError(error)}`,
        )
    }
  }
}

function parseAnnouncement(value: Buffer | null): Announcement | null {
  try {
    const { version, expiresAtMs, routes } = JSON.parse(String(value))
    // Throws unless the routes have the right form and valid settings.
    for (const route of routes) route.map((hop: Hop) => new MirrorNames(hop.config))
    return version === FORMAT_VERSION && Array.isArray(routes)
      ? { expiresAtMs: Number(expiresAtMs), routes }
      : null
  } catch {
    return null // a tombstone, or the record of another program
  }
}
