/** Adds the owners to lists of topics and groups. It starts no service, and a slow one holds no list up for long. */
import type { Clock } from '#broker/base/clock'
import type { AppServices } from '#contract'
import type { OwnerLabel } from '#contract/topics'
import type { ConnectionId } from '#contract/values'
import type { ClusterAndConnectAccess } from '../connect/connect-access.ts'
import { SlowSources } from '../runtime/slow-sources.ts'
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

/** The facts cost two requests for each connector. A list whose length changes reads them at once. */
const MAX_AGE_MS = 30_000
/** Longer than the longest time between two polls of a list. */
const MAX_UNUSED_MS = 660_000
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
  readonly #recentOwners: SlowSources<ReadonlyMap<string, Owner | null>>

  constructor(sources: DirectorySources) {
    this.#sources = sources
    this.#recentOwners = new SlowSources({ ...sources, maxAgeMs: MAX_AGE_MS, maxUnusedMs: MAX_UNUSED_MS })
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
      const { connectionId } = input
      const topics = await service.list(input, context)
      const owners = await this.#find(connectionId, `topics ${topics.length}`, async (signal) => {
        const facts = await this.read(connectionId, signal)
        return topics.map(({ name }) => [name, findTopicOwner(name, facts)])
      })
      return topics.map((topic) =>
        withOwner(topic, owners?.get(topic.name) ?? findTopicOwner(topic.name, NO_FACTS)),
      )
    }
    return { ...service, list }
  }

  withGroupOwners(service: AppServices['groups']): AppServices['groups'] {
    const list: typeof service.list = async ({ connectionId }, context) => {
      const listing = service.list({ connectionId }, context)
      // Starting now saves a round trip. The read below reports a failure.
      const view = this.#sources.access.peek(connectionId)
      if (view?.link) view.metadata({ fresh: view.roundMs === 0, signal: context.signal }).catch(() => {})
      const { groups, ...rest } = await listing
      const owners = await this.#find(connectionId, `groups ${groups.length}`, async (signal) => {
        const facts = await this.read(connectionId, signal)
        const { topics } = await this.#sources.access.client(connectionId).metadata({ signal })
        const names = [...topics.keys()].filter((name) => STREAMS_TOPIC.test(name))
        return groups.map(({ groupId }) => [groupId, findGroupOwner(groupId, facts, names)])
      })
      return { ...rest, groups: groups.map((group) => withOwner(group, owners?.get(group.groupId) ?? null)) }
    }
    return { ...service, list }
  }

  async #find(
    connectionId: ConnectionId,
    list: string,
    read: (signal: AbortSignal) => Promise<[string, Owner | null][]>,
  ) {
    const round = this.#sources.access.peek(connectionId)?.roundNumber
    return (
      await this.#recentOwners.get(
        { key: `${connectionId} ${list}`, round, what: 'Owners' },
        async (signal) => ({
          value: new Map(await read(signal)),
          caveats: [],
        }),
      )
    ).value
  }
}

function withOwner<Item>(item: Item, owner: Owner | null): Item | (Item & { owner: OwnerLabel }) {
  // Users name topics `heartbeats` or `price-list-changelog` too. Pruning keeps those, but a list must not hide them.
  const isGuess = owner?.isGuess === true
  return owner === null || isGuess
    ? item
    : { ...item, owner: { label: formatOwner(owner).replace(/^(the|a) /, ''), isInternal: owner.isInternal } }
}
