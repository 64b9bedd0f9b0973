import { BoundedCache, type Clock } from '../../base/index.ts'
import { isOwnClient, type TopicLookup } from '../../model/index.ts'
import type { Session } from './session.ts'

const MAX_CONNECTIONS = 500
const MAX_REQUESTS_PER_CONNECTION = 10
/** Of a larger cluster, the other topics count as not listed. */
const MAX_LISTED_TOPICS = 2_000

type Lookup = { -readonly [Key in keyof TopicLookup]: TopicLookup[Key] }
type Client = { readonly session: Session; readonly clientId: string | null }

/**
 * What the Metadata requests of each connection tell about its subscription. A member of a classic group tells its
 * coordinator neither its pattern nor, with some libraries, the topics that do not exist yet.
 */
export class TopicLookups {
  /** The topics that the reset of a test cluster has deleted. Connected producers still know them. */
  readonly resetTopics = new BoundedCache<string, true>(MAX_LISTED_TOPICS)
  readonly #lookups = new BoundedCache<AbortSignal, Lookup>(MAX_CONNECTIONS)

  /** Notes a request for all topics. */
  addListing(client: Client, names: readonly string[], clock: Clock): void {
    const lookup = this.#open(client, clock)
    if (lookup === null) return
    lookup.firstListing ??= { atMs: clock.nowMs(), names: names.slice(0, MAX_LISTED_TOPICS) }
    lookup.asksByName = false
  }

  /** Notes a request by name. `missing` are the topics that the broker neither has nor creates. */
  addRequest(client: Client, request: TopicLookup['requests'][number], clock: Clock): void {
    const known = this.#lookups.get(client.session.closed)
    if (known !== undefined && request.names.length > 0) known.asksByName = true
    const lookup = request.missing.length === 0 ? null : this.#open(client, clock)
    if (lookup === null) return
    const others = lookup.requests.filter(({ names }) => names.join() !== request.names.join())
    lookup.requests = [...others, request].slice(-MAX_REQUESTS_PER_CONNECTION)
  }

  list(): TopicLookup[] {
    return [...this.#lookups.values()]
  }

  #open({ session: { closed, software }, clientId }: Client, clock: Clock): Lookup | null {
    const known = this.#lookups.get(closed)
    if (known !== undefined || isOwnClient(clientId ?? '', software.name)) return known ?? null
    const lookup: Lookup = {
      clientId: clientId ?? '',
      softwareName: software.name,
      closedAtMs: null,
      firstListing: null,
      asksByName: false,
      requests: [],
    }
    closed.addEventListener('abort', () => (lookup.closedAtMs = clock.nowMs()), { once: true })
    this.#lookups.set(closed, lookup)
    return lookup
  }
}
