/** The newest requests of one broker with their answers, as bytes. It keeps no login, key or value. */
import { BoundedQueue, isObject, KIB, MIB } from '../../../base/index.ts'
import {
  type ClientIdentity,
  type KeptRequest,
  MAX_LISTED_REQUESTS,
  type PartQuery,
} from '../../../model/index.ts'
import { type ProduceRequest } from '../../../protocol/generated/produce.ts'
import {
  type AnyApiCodec,
  BATCH_HEADER_BYTES,
  type MessageCodec,
  Reader,
  Writer,
} from '../../../protocol/index.ts'
import type { BrokerServices } from '../../handlers/services.ts'
import { listFields } from './list-fields.ts'
import { listGroups, listPartitions } from './match-request.ts'

const MAX_KEPT_REQUESTS = 5_000
const MAX_PARTS = 200
const MAX_KEPT_BYTES = 4 * MIB
const MAX_MESSAGE_BYTES = 32 * KIB
const MAX_MALFORMED_BYTES = 256
const MAX_RECORD_LINKS = 10
const APIS_WITH_SECRETS = /^Sasl|Scram|DelegationToken|AlterConfigs|Envelope/
const APIS_WITH_RECORDS: ReadonlySet<string> = new Set(['Produce', 'Fetch', 'ShareFetch'])

interface Summary
  extends Pick<
    KeptRequest,
    'atMs' | 'durationMs' | 'version' | 'records' | 'recordCount' | 'problem' | 'ruleId'
  > {
  readonly identity: ClientIdentity
  readonly api: AnyApiCodec | undefined
}

/** The bytes are Latin-1 text, which needs less memory than a small buffer and holds no pool. */
interface Entry {
  readonly summary: Summary
  readonly sequence: number
  readonly sizeBytes: number
  readonly isMalformed: boolean
  readonly request: string | null
  readonly response: string | null
}

/** When it is full, the busiest part loses its oldest request, so a quiet one keeps all. */
export class KeptRequests {
  /** By part, the least recently active first. */
  readonly #queues = new Map<string, BoundedQueue<Entry>>()
  readonly #writer = new Writer()
  #newestQueue: BoundedQueue<Entry> | null = null
  #keptCount = 0
  #keptBytes = 0
  #sequence = 0

  add(
    summary: Summary & { readonly api: AnyApiCodec },
    messages: { readonly request: unknown; readonly requestBytes: Buffer; readonly response: unknown },
  ): void {
    const { api, version, records } = summary
    let request: string | null = null
    let response: string | null = null
    if (!APIS_WITH_SECRETS.test(api.name)) {
      const isProduce = api.name === 'Produce' // it justifies the cast
      request = isProduce
        ? this.#encode(api.request, withoutProducedRecords(messages.request as ProduceRequest), version)
        : toText(messages.requestBytes)
      if (messages.response !== null)
        response = this.#encode(
          api.response,
          !isProduce && APIS_WITH_RECORDS.has(api.name)
            ? withoutRecords(messages.response)
            : messages.response,
          version,
        )
    }
    this.#push({
      summary:
        records.length > MAX_RECORD_LINKS
          ? { ...summary, records: records.slice(0, MAX_RECORD_LINKS) }
          : summary,
      sequence: this.#sequence,
      sizeBytes: messages.requestBytes.length,
      isMalformed: false,
      request,
      response,
    })
  }

  addMalformed(
    summary: Pick<Summary, 'identity' | 'api' | 'version' | 'atMs' | 'problem'>,
    bytes: Buffer,
  ): void {
    const mayKeep = summary.api !== undefined && !APIS_WITH_SECRETS.test(summary.api.name)
    this.#push({
      summary: { ...summary, durationMs: 0, records: [], recordCount: 0, ruleId: null },
      sequence: this.#sequence,
      sizeBytes: bytes.length,
      isMalformed: true,
      request: mayKeep ? toText(bytes.subarray(0, MAX_MALFORMED_BYTES)) : null,
      response: null,
    })
  }

  list(
    { parts, id, hasProblem, fromMs = 0, toMs = Number.POSITIVE_INFINITY }: PartQuery,
    services: BrokerServices,
  ): KeptRequest[] {
    return parts
      .flatMap((part) => this.#queues.get(part)?.toArray() ?? [])
      .sort((a, b) => a.sequence - b.sequence)
      .filter(
        ({ summary: { atMs, durationMs, problem } }) =>
          atMs + durationMs >= fromMs && atMs <= toMs && (!hasProblem || problem !== null),
      )
      .filter((entry) => id === undefined || id === idOf(entry, services))
      .slice(-MAX_LISTED_REQUESTS)
      .reverse()
      .map((entry) => decodeEntry(entry, services, id !== undefined))
  }

  #push(entry: Entry): void {
    const name = entry.summary.identity.part
    const queue = this.#queues.get(name) ?? new BoundedQueue<Entry>(MAX_KEPT_REQUESTS + 1)
    if (queue !== this.#newestQueue) this.#activate(name, queue)
    queue.push(entry)
    this.#sequence += 1
    this.#keptCount += 1
    this.#keptBytes += keptBytesOf(entry)

    while (this.#keptCount > MAX_KEPT_REQUESTS || this.#keptBytes > MAX_KEPT_BYTES) {
      let longest = queue
      for (const other of this.#queues.values()) if (other.size > longest.size) longest = other
      this.#dropOldest(longest)
    }
  }

  #activate(name: string, queue: BoundedQueue<Entry>): void {
    this.#newestQueue = queue
    this.#queues.delete(name)
    this.#queues.set(name, queue)
    for (const [idleName, idleQueue] of this.#queues) {
      if (this.#queues.size <= MAX_PARTS) break
      while (idleQueue.size > 0) this.#dropOldest(idleQueue)
      this.#queues.delete(idleName)
    }
  }

  #dropOldest(queue: BoundedQueue<Entry>): void {
    this.#keptBytes -= keptBytesOf(queue.shift())
    this.#keptCount -= 1
  }

  #encode(codec: MessageCodec<unknown, unknown>, message: unknown, version: number): string | null {
    try {
      codec.encode(this.#writer, message, version)
      return toText(this.#writer.toBuffer())
    } catch {
      // A name with invalid UTF-8 can grow beyond its length field. The message is then not kept.
      this.#writer.discard()
      return null
    }
  }
}

function decodeEntry(entry: Entry, services: BrokerServices, hasContent: boolean): KeptRequest {
  const { identity, api, ...summary } = entry.summary
  const decode = (side: 'request' | 'response') => {
    const text = entry[side]
    return text === null || entry.isMalformed
      ? null
      : api?.[side].decode(new Reader(Buffer.from(text, 'latin1')), summary.version)
  }
  const toContent = (side: 'request' | 'response') => {
    const text = entry[side]
    return text === null
      ? null
      : {
          fields: listFields(decode(side), (topicId) => services.replicas.topicName(topicId)),
          hex: Buffer.from(text, 'latin1').toString('hex'),
        }
  }
  const request = decode('request')
  const name = api?.name ?? 'Unknown API'
  return {
    ...summary,
    id: idOf(entry, services),
    brokerId: services.brokerId,
    clientId: identity.clientId,
    api: name,
    sizeBytes: entry.sizeBytes,
    topic: (summary.records[0] ?? listPartitions({ api: name, request, services })[0])?.topic || null,
    group: listGroups(request)[0] ?? null,
    ...(hasContent && { content: { request: toContent('request'), response: toContent('response') } }),
  }
}

function idOf({ summary, sequence }: Entry, { brokerId }: BrokerServices): string {
  return `${brokerId}-${summary.atMs}-${sequence}`
}

function keptBytesOf(entry: Entry | undefined): number {
  return (entry?.request?.length ?? 0) + (entry?.response?.length ?? 0)
}

function toText(bytes: Buffer): string | null {
  return bytes.length > MAX_MESSAGE_BYTES ? null : bytes.toString('latin1')
}

/** Like `withoutRecords`, and faster for the most frequent request. */
function withoutProducedRecords(request: ProduceRequest): ProduceRequest {
  return {
    ...request,
    topicData: request.topicData.map(({ name, topicId, partitionData }) => ({
      name,
      topicId,
      partitionData: partitionData.map(({ index, records }) => ({
        index,
        records: records?.subarray(0, BATCH_HEADER_BYTES) ?? null,
      })),
    })),
  }
}

/** Returns a copy in which the records of each partition end after the first batch header. */
function withoutRecords(message: unknown): unknown {
  if (!isObject(message)) return message
  const copy: Record<string, unknown> = { ...message }
  for (const name in copy) {
    const value = copy[name]
    if (name === 'records') {
      const bytes: unknown = Array.isArray(value) ? value[0] : value
      if (bytes instanceof Uint8Array) copy[name] = bytes.subarray(0, BATCH_HEADER_BYTES)
    } else if (Array.isArray(value)) copy[name] = value.map(withoutRecords)
  }
  return copy
}
