/**
 * One seeded sequence of requests to one cluster. The same sequence runs on both clusters, each time with that
 * cluster's own ids. As long as the responses are equal, so are the next requests. All names start with a prefix, so
 * several sequences can share a cluster.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { assert } from '#broker/base/assert'
import { SeededRandom } from '#broker/base/random'
import type { AnyApiCodec, ApiCodec } from '#broker/protocol/codec'
import { createAcls } from '#broker/protocol/generated/create-acls'
import { deleteAcls } from '#broker/protocol/generated/delete-acls'
import { describeAcls } from '#broker/protocol/generated/describe-acls'
import { offsetCommit } from '#broker/protocol/generated/offset-commit'
import { errorCode } from '#broker/protocol/kafka-error'
import { loadApis } from '#broker/protocol/testing/load-schemas'
import { listErrors } from './normalize.ts'
import { type Peer, type User, waitUntil } from './peer.ts'
import { completeRequest, distortRequest, type Message } from './request-shapes.ts'

export const SCHEMAS = new Map((await loadApis()).map(({ schema }) => [schema.key, schema]))

/** A request and its response. */
export interface Exchange {
  readonly api: string
  readonly version: number
  readonly user: User
  readonly request: Message
  readonly response: unknown
}

export interface SendOptions {
  readonly version?: number
  /** Default: the coordinator of the groups. */
  readonly brokerId?: number
  readonly user?: User
  readonly channel?: string
  /** The fields that must not be distorted, or `all`. */
  readonly keep?: readonly string[] | 'all'
}

/** What a sequence does next. `run` sends at least one request to `api`. */
export interface Action {
  readonly api: AnyApiCodec
  /** The relative frequency. Default: 1. */
  readonly weight?: number
  readonly run: () => Promise<unknown>
}

/** Prepares a cluster, and returns actions that share what they have learned about its state. */
export type Theme = (sequence: Sequence) => Promise<readonly Action[]>

/** The broker that leads the only partition of each internal topic. */
export interface Coordinators {
  /** An OffsetCommit for the group that all sequences share. */
  readonly sharedCommit: Message
  readonly group: number
  readonly transaction: number
}

export interface Topic {
  readonly name: string
  readonly topicId: string
}

const REPEATED_ERRORS = new Set<unknown>(
  (['COORDINATOR_LOAD_IN_PROGRESS', 'COORDINATOR_NOT_AVAILABLE', 'CONCURRENT_TRANSACTIONS'] as const).map(
    errorCode,
  ),
)
const MAX_ATTEMPTS = 8
const DISTORTED_FRACTION = 0.3

export class Sequence {
  readonly transcript: Exchange[] = []
  /** Names for the ids that the cluster has generated. */
  readonly aliases = new Map<unknown, string>()
  readonly peer: Peer
  readonly prefix: string
  readonly coordinators: Coordinators
  /** The sender of the compared requests. */
  user: User = 'root'
  /** A sweep tries every version of every action in turn, and distorts nothing. */
  isSweep = false
  forcedVersion: { readonly api: AnyApiCodec; readonly version: number } | null = null
  #random = new SeededRandom(0)

  constructor(peer: Peer, prefix: string, coordinators: Coordinators) {
    this.peer = peer
    this.prefix = prefix
    this.coordinators = coordinators
  }

  /** Each step has its own seed, so that a harmless difference in one step does not change the next. */
  reseed(seed: number): void {
    this.#random = new SeededRandom(seed)
  }

  below(bound: number): number {
    return this.#random.below(bound)
  }

  chance(fraction: number): boolean {
    return this.#random.next() < fraction
  }

  pick<Value>(values: readonly Value[]): Value {
    const value = values[this.below(values.length)]
    assert(value !== undefined, 'there is a value to pick')
    return value
  }

  /** Returns `usual`, or sometimes one of `others`. */
  mostly<Value>(usual: Value, ...others: Value[]): Value {
    return this.chance(0.8) ? usual : this.pick(others)
  }

  /** Returns one or two values. */
  some<Value>(create: () => Value): Value[] {
    return this.chance(0.7) ? [create()] : [create(), create()]
  }

  name(suffix: string): string {
    return this.prefix + suffix
  }

  /** Picks a version. The newest, which most clients use, is the most frequent. */
  versionOf(api: AnyApiCodec): number {
    if (this.forcedVersion?.api === api) return this.forcedVersion.version
    return this.chance(0.35) ? api.maxVersion : this.pick(listVersions(api))
  }

  /** The leader of a partition of a topic that `createTopic` has created. */
  leaderOf(partition: number): number {
    return (partition % this.peer.brokerIds.length) + 1
  }

  /** Sends a request that is compared, and sometimes distorts it. Returns what was sent, and the response, if any. */
  async ask<Request, Response>(
    api: ApiCodec<Request, never, Response, never>,
    draft: Message,
    options: SendOptions = {},
  ): Promise<{ request: Request; response: Response | null }> {
    const schema = SCHEMAS.get(api.key)
    assert(schema !== undefined, 'the API has a schema')
    const { version = this.versionOf(api), user = this.user, keep = [] } = options
    let request = completeRequest(schema.request, draft, version)
    if (keep !== 'all' && !this.isSweep && this.chance(DISTORTED_FRACTION)) {
      const distortion = {
        version,
        random: this.#random,
        unknownName: this.name('unknown'),
        keptFields: keep,
      }
      request = distortRequest(schema.request, request, distortion)
    }
    // The place is reserved first, because requests that block can finish in any order.
    const exchange = { api: api.name, version, user, request, response: {} }
    this.transcript.push(exchange)
    const response = await this.#send(api, request, { ...options, version, user })
    exchange.response = response
    // Kafka shows the group that such a commit has created only after its coordinator's next write.
    if (listErrors(response).includes(errorCode('OFFSET_METADATA_TOO_LARGE')))
      await this.call(offsetCommit, this.coordinators.sharedCommit)
    // The request is complete, and the codec has decoded the response.
    return { request: request as Request, response: 'failure' in response ? null : (response as Response) }
  }

  /** Sends a request as a super user, to prepare or to wait. It is not compared. */
  async call<Response>(
    api: ApiCodec<unknown, never, Response, never>,
    draft: Message,
    options: SendOptions = {},
  ): Promise<Response> {
    const { version = api.maxVersion, user = 'root' } = options
    const request = completeRequest(SCHEMAS.get(api.key)?.request ?? {}, draft, version)
    const response = await this.#send(api, request, { ...options, version, user })
    assert(!('failure' in response), 'the broker responds', { api: api.name })
    return response as Response // the codec has decoded it
  }

  /** Waits until every broker has applied all changes of the metadata: a later change must have come and gone. */
  async settle(user: User = 'root'): Promise<void> {
    const resourceName = `barrier-${this.prefix}`
    const acl = { resourceType: 3, resourceName, resourcePatternType: 3, principal: 'User:nobody' }
    const filter = { resourceTypeFilter: 3, resourceNameFilter: resourceName, patternTypeFilter: 3 }
    const anyEntry = { principalFilter: null, hostFilter: null, operation: 1, permissionType: 1 }
    const waitForCount = async (count: number) => {
      for (const brokerId of this.peer.brokerIds)
        await waitUntil('the metadata has spread', async () => {
          const { resources } = await this.call(describeAcls, { ...filter, ...anyEntry }, { brokerId, user })
          return resources.length === count
        })
    }
    await this.call(
      createAcls,
      { creations: [{ ...acl, host: '*', operation: 3, permissionType: 3 }] },
      { user },
    )
    await waitForCount(1)
    await this.call(deleteAcls, { filters: [{ ...filter, ...anyEntry }] }, { user })
    await waitForCount(0)
  }

  /** Repeats a request after the errors that every client repeats. */
  async #send(api: AnyApiCodec, request: Message, options: SendOptions & { version: number; user: User }) {
    const { brokerId = this.coordinators.group, channel = '' } = options
    // Beside other sequences, Kafka sometimes answers a change of its voters with this retriable error.
    const isRepeated = (code: unknown) =>
      REPEATED_ERRORS.has(code) ||
      (api.name.endsWith('RaftVoter') && code === errorCode('NOT_LEADER_OR_FOLLOWER'))
    for (let attempt = 1; ; attempt += 1) {
      const response: unknown = await this.peer.send(api, request, { ...options, brokerId, channel })
      assert(typeof response === 'object' && response !== null, 'a response is an object')
      if (attempt === MAX_ATTEMPTS || !listErrors(response).some(isRepeated)) return response
      await sleep(10 * 2 ** attempt)
    }
  }
}

/** Kafka advertises Produce from version 0 for the sake of librdkafka, but both brokers support it from version 3. */
export function listVersions(api: AnyApiCodec): number[] {
  const minVersion = api.name === 'Produce' ? 3 : api.minVersion
  return Array.from({ length: api.maxVersion - minVersion + 1 }, (_, index) => minVersion + index)
}
