/** Adds the owners to lists of topics and groups. It starts no service, and a slow one holds no list up for long. */
import { BoundedCache, type Clock } from '#broker/base'
import type { AppServices } from '#contract'
import type { OwnerLabel } from '#contract/kafka/topics'
import type { ConnectionId } from '#contract/values'
import { SlowSources } from '../../../runtime/slow-sources.ts'
import type { ClusterAndConnectAccess } from '../connect/connect-access.ts'
import {
  findGroupOwner,
  findTopicOwner,
  formatOwner,
  type Owner,
  type OwnerFacts,
  STREAMS_TOPIC,
} from './owners.ts'
import { readOwnerFacts } from './read-owner-facts.ts'
import { findRunningServices, type ServiceSources } from './running-services.ts'

/** On a Java worker, the facts cost a request for each source connector. A list whose length changes reads them at once. */
const MAX_AGE_MS = 30_000
/** Longer than the longest time between two polls of a list. */
const MAX_UNUSED_MS = 660_000
const MAX_LISTS = 200
const NO_FACTS: OwnerFacts = { groups: [], connectors: [], queries: [], workers: [] }

interface DirectorySources extends ServiceSources {
  readonly access: ClusterAndConnectAccess
  readonly services: () => Pick<AppServices, 'ksql'>
  readonly clock: Clock
  /** Aborts when the app stops. */
  readonly signal: AbortSignal
}

export class OwnerDirectory {
  readonly #sources: DirectorySources
  readonly #recentFacts: SlowSources<OwnerFacts & { readonly streamsTopics: readonly string[] }>
  /** The latest length of each list, and how often it has changed. */
  readonly #lengths = new BoundedCache<string, { length: number | null; changeCount: number }>(MAX_LISTS)

  constructor(sources: DirectorySources) {
    this.#sources = sources
    this.#recentFacts = new SlowSources({ ...sources, maxAgeMs: MAX_AGE_MS, maxUnusedMs: MAX_UNUSED_MS })
  }

  /** Reads the facts now, for a decision that must not rest on old ones. */
  async read(connectionId: ConnectionId, signal: AbortSignal) {
    const { access, services } = this.#sources
    const { connectUrls, hasKsql } = await findRunningServices(this.#sources, connectionId, signal)
    return readOwnerFacts({
      client: access.client(connectionId),
      connectClusters: connectUrls.map((url) => access.connect(connectionId).open(url, signal)),
      readCatalog: async () => (hasKsql ? services().ksql.catalog({ connectionId }, { signal }) : null),
      signal,
    })
  }

  withTopicOwners(service: AppServices['topics']): AppServices['topics'] {
    const list: typeof service.list = async (input, context) => {
      const listing = service.list(input, context)
      if (input.omitsOwners) return listing
      const facts = (await this.#findFacts(input.connectionId, 'topics', listing)) ?? NO_FACTS
      return (await listing).map((topic) => withOwner(topic, findTopicOwner(topic.name, facts)))
    }
    return { ...service, list }
  }

  withGroupOwners(service: AppServices['groups']): AppServices['groups'] {
    const list: typeof service.list = async (input, context) => {
      const listing = service.list(input, context)
      if (input.omitsOwners) return listing
      const whenListed = listing.then(({ groups }) => groups)
      const facts = await this.#findFacts(input.connectionId, 'groups', whenListed)
      const { groups, ...rest } = await listing
      const findOwner = (groupId: string) => facts && findGroupOwner(groupId, facts, facts.streamsTopics)
      return { ...rest, groups: groups.map((group) => withOwner(group, findOwner(group.groupId))) }
    }
    return { ...service, list }
  }

  /** Reads the facts beside the list, and again if its length has changed. Returns null while they are unknown. */
  async #findFacts(
    connectionId: ConnectionId,
    list: 'topics' | 'groups',
    listing: Promise<readonly unknown[]>,
  ) {
    const { access } = this.#sources
    const state = this.#lengths.getOrCreate(`${connectionId} ${list}`, () => ({
      length: null,
      changeCount: 0,
    }))
    const read = async (signal: AbortSignal) => {
      // This throws for a stopped cluster, so it comes before any promise exists that nobody would wait for.
      const client = list === 'groups' ? access.client(connectionId) : null
      const [facts, metadata] = await Promise.all([
        this.read(connectionId, signal),
        client?.metadata({ signal }),
      ])
      const streamsTopics = [...(metadata?.topics.keys() ?? [])].filter((name) => STREAMS_TOPIC.test(name))
      return { value: { ...facts, streamsTopics }, caveats: [] }
    }
    const find = async () => {
      const key = `${connectionId} ${list} ${state.changeCount}`
      const round = access.peek(connectionId)?.roundNumber
      return (await this.#recentFacts.get({ key, round, what: 'Owners', otherRead: listing }, read)).value
    }
    const [{ length }, facts] = await Promise.all([listing, find()])
    const hasChanged = state.length !== null && state.length !== length
    state.length = length
    if (!hasChanged) return facts
    state.changeCount += 1
    return (await find()) ?? facts
  }
}

function withOwner<Item>(item: Item, owner: Owner | null): Item | (Item & { owner: OwnerLabel }) {
  // Users name topics `heartbeats` or `price-list-changelog` too. Pruning keeps those, but a list must not hide them.
  const isGuess = owner?.isGuess === true
  return owner === null || isGuess
    ? item
    : { ...item, owner: { label: formatOwner(owner).replace(/^(the|a) /, ''), isInternal: owner.isInternal } }
}
