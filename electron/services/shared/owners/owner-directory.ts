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
    this.#recentOwners = new SlowSources({ ...sources, maxAgeMs: MAX_AGE_MS })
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
    const list: typeof service.list = async ({ connectionId }, context) => {
      const topics = await service.list({ connectionId }, context)
      const owners = await this.#find(`topics ${connectionId} ${topics.length}`, async (signal) => {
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
      const { groups, ...rest } = await service.list({ connectionId }, context)
      const owners = await this.#find(`groups ${connectionId} ${groups.length}`, async (signal) => {
        const facts = await this.read(connectionId, signal)
        const { topics } = await this.#sources.access.client(connectionId).metadata({ signal })
        const names = [...topics.keys()].filter((name) => STREAMS_TOPIC.test(name))
        return groups.map(({ groupId }) => [groupId, findGroupOwner(groupId, facts, names)])
      })
      return { ...rest, groups: groups.map((group) => withOwner(group, owners?.get(group.groupId) ?? null)) }
    }
    return { ...service, list }
  }

  async #find(key: string, read: (signal: AbortSignal) => Promise<[string, Owner | null][]>) {
    return (
      await this.#recentOwners.get({ key, what: 'Owners' }, async (signal) => ({
        value: new Map(await read(signal)),
        gap: null,
      }))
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
