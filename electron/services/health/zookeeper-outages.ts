/**
 * Finds out whether the brokers can reach ZooKeeper. Without it they serve records, but no topic can be created.
 *
 * No request shows this without holding one of a broker's eight threads until ZooKeeper is back, and the thread outlives the process
 * that has asked. So the outage is stored, and later checks report it without a request. They ask again only after the pauses
 * of `HeldThreads`, one broker after another. Any response that needed ZooKeeper ends the outage, whichever command gets it.
 */
import path from 'node:path'
import { z } from 'zod'
import { type Clock, describeError, type Logger, raceAbort } from '#broker/base'
import { addressOf, type BrokerStates, pauseAfterMs } from '#broker/client'
import { errorNameOf, KafkaError } from '#broker/protocol'
import { describeClientQuotas } from '#broker/protocol/generated/describe-client-quotas'
import { describeConfigs } from '#broker/protocol/generated/describe-configs'
import { metadata } from '#broker/protocol/generated/metadata'
import type { AttentionItem } from '#contract/kafka/health'
import { formatRoughDuration } from '#logic/health/forecast-text'
import type { ClusterView } from '../../engines/cluster/index.ts'
import { JsonStore } from '../../store/json-store.ts'

/** Longer than the timeout of a request, after which the client regards the thread as held. */
const CHECK_TIMEOUT_MS = 60_000
const DESCRIBE_CONFIGS_BIT = 1 << 10
const TOPIC_RESOURCE = 2
const MAX_OUTAGES = 100

/** Each broker of the cluster, with the number of requests that it has not answered and the time of the last one. */
const Outage = z
  .array(z.object({ address: z.string(), strikeCount: z.number().int(), askedAtMs: z.number() }))
  .min(1)
type Outage = z.infer<typeof Outage>

export class ZooKeeperOutages {
  readonly #store: JsonStore<Outage[]>
  readonly #clock: Clock
  readonly #logger: Logger
  readonly #checks = new WeakMap<ClusterView, Promise<Outage | null>>()

  constructor(options: { readonly dataDirectory: string; readonly clock: Clock; readonly logger: Logger }) {
    const { dataDirectory, clock, logger } = options
    const file = path.join(dataDirectory, 'zookeeper-outages.json')
    this.#store = new JsonStore({ file, schema: z.array(Outage), initialValue: [], migrations: [], logger })
    this.#clock = clock
    this.#logger = logger
  }

  /** Lets any response to the clients of a connection end a stored outage. It keeps them from no request. */
  watch(states: BrokerStates): void {
    for (const outage of this.#store.value) this.#mark(states, outage, 0)
    states.onChange((change) => {
      if (!('heldThread' in change) || change.heldThread !== null || change.dependency !== 'zookeeper') return
      if (this.#find([change.address]) !== undefined) this.#save([change.address], null)
    })
  }

  /** Returns the problem, if there is one. Rejects if the login may send no request that needs ZooKeeper. */
  async findProblems(client: ClusterView, signal: AbortSignal): Promise<Omit<AttentionItem, 'since'>[]> {
    const outage = await raceAbort(this.#check(client), signal)
    if (outage === null) return []
    const waitSeconds = Math.max(1, (findNextAskMs(outage) - this.#clock.nowMs()) / 1_000)
    return [
      {
        id: 'zookeeper',
        tone: 'bad',
        title: 'ZooKeeper does not answer the brokers',
        reason: `Topics cannot be created or changed, and no leaders are elected. Loupe checks again in ${formatRoughDuration(waitSeconds)}, or when you read the configs of a topic`,
        destination: { page: 'brokers' },
      },
    ]
  }

  /** Runs checks that may be repeated every minute. During a stored outage, they send no request that needs ZooKeeper. */
  async protect<Result>(openClient: () => ClusterView, run: () => Promise<Result>): Promise<Result> {
    if (this.#store.value.length === 0) return run()
    // `run` makes the same calls, and reports their failures.
    const client = await Promise.resolve()
      .then(openClient)
      .catch(() => null)
    const outage = client && (await this.#check(client).catch(() => null))
    const states = client?.link?.brokers
    if (!outage || !states) return run()
    const occupied = states.listOccupied('zookeeper')
    const others = outage.filter(({ address }) => !occupied.includes(address))
    this.#mark(states, others, Number.POSITIVE_INFINITY)
    return run().finally(() => this.#mark(states, others, 0))
  }

  /** Callers share a check, and cannot cancel it, because its request would hold the thread all the same. */
  #check(client: ClusterView): Promise<Outage | null> {
    return this.#checks.getOrInsertComputed(client, () =>
      this.#ask(client).finally(() => this.#checks.delete(client)),
    )
  }

  async #ask(client: ClusterView): Promise<Outage | null> {
    const states = client.link?.brokers
    // The check of the brokers reports a cluster that does not answer.
    if (!states || !(await client.hasAbility('zooKeeper').catch(() => false))) return null
    const { brokers, topics } = await client.metadata()
    const addresses = brokers.map(addressOf)
    this.#store.reload()
    const known = this.#find(addresses)
    if (known !== undefined && this.#clock.nowMs() < findNextAskMs(known)) return known
    const outage = addresses.map(
      (address) =>
        known?.find((each) => each.address === address) ?? { address, strikeCount: 0, askedAtMs: 0 },
    )
    const isOccupied = ({ address }: Outage[number]) => states.listOccupied('zookeeper').includes(address)
    const [next] = outage
      .filter(({ address }) => states.troubleOf(address) === undefined)
      .toSorted((a, b) => Number(isOccupied(a)) - Number(isOccupied(b)) || a.askedAtMs - b.askedAtMs)
    const broker = brokers.find((each) => addressOf(each) === next?.address)?.brokerId
    if (next === undefined || broker === undefined) return known ?? null
    if (known !== undefined && isOccupied(next)) return known
    const topic = [...topics.values()].find(
      ({ error, authorizedOperations = DESCRIBE_CONFIGS_BIT }) =>
        error === null && (authorizedOperations & DESCRIBE_CONFIGS_BIT) !== 0,
    )
    let errorCode: number | null = null
    try {
      errorCode = await readFromZooKeeper(client, broker, topic?.name)
    } catch (error) {
      await client.waitForBrokerChecks(AbortSignal.timeout(CHECK_TIMEOUT_MS))
      if (!isOccupied(next) || states.troubleOf(next.address) !== undefined) throw error
      // A broker that answers nothing, or a link that has dropped, says nothing about ZooKeeper.
      await client.send(metadata, { topics: [] }, { broker })
    }
    if (errorCode === 0) return this.#save(addresses, null)
    if (errorCode !== null) throw new KafkaError(errorNameOf(errorCode))
    const askedAtMs = this.#clock.nowMs()
    const isStruck = (each: Outage[number]) => each === next || (known === undefined && isOccupied(each))
    this.#mark(
      states,
      outage.filter((each) => !isOccupied(each)),
      0,
    )
    return this.#save(
      addresses,
      outage.map((each) =>
        isStruck(each) ? { ...each, strikeCount: each.strikeCount + 1, askedAtMs } : each,
      ),
    )
  }

  /** A client reports a response only from a broker that has such a mark. Before `untilMs`, it sends no request there. */
  #mark(states: BrokerStates, outage: Outage, untilMs: number): void {
    for (const { address, strikeCount } of outage) {
      const heldThread = { apiName: describeConfigs.name, sinceMs: this.#clock.nowMs(), untilMs, strikeCount }
      states.report({ address, dependency: 'zookeeper', heldThread })
    }
  }

  #find(addresses: readonly string[]): Outage | undefined {
    return this.#store.value.find((outage) => outage.some(({ address }) => addresses.includes(address)))
  }

  /** Replaces the outage of the cluster that has these brokers. */
  #save(addresses: readonly string[], outage: Outage | null): Outage | null {
    this.#store.reload()
    const known = this.#find(addresses)
    if (known === undefined && outage === null) return null
    const others = this.#store.value.filter((each) => each !== known).slice(-MAX_OUTAGES)
    try {
      this.#store.save(outage === null ? others : [...others, outage])
    } catch (error) {
      this.#logger.warn('the outage of ZooKeeper was not stored', { error: describeError(error) })
    }
    return outage
  }
}

/** The brokers take turns, so that a recovery is noticed sooner than after the pause of one broker. */
function findNextAskMs(outage: Outage): number {
  const latest = outage.reduce((a, b) => (b.askedAtMs > a.askedAtMs ? b : a))
  const turnMs = latest.askedAtMs + pauseAfterMs(latest.strikeCount) / outage.length
  return Math.max(turnMs, Math.min(...outage.map((each) => each.askedAtMs + pauseAfterMs(each.strikeCount))))
}

/** Returns the error code of a request that the broker answers from ZooKeeper, without a cache. */
async function readFromZooKeeper(client: ClusterView, broker: number, topic: string | undefined) {
  const options = { broker, timeoutMs: CHECK_TIMEOUT_MS }
  if (topic === undefined) {
    const components = [{ entityType: 'client-id', matchType: 0, match: 'loupe' }]
    return (await client.send(describeClientQuotas, { components, strict: true }, options)).errorCode
  }
  const resources = [
    { resourceType: TOPIC_RESOURCE, resourceName: topic, configurationKeys: ['retention.ms'] },
  ]
  return (await client.send(describeConfigs, { resources }, options)).results[0]?.errorCode ?? -1
}
