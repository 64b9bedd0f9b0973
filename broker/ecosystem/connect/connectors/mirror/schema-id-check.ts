/** A mirror copies schema ids as they are. It stops before an id that means another schema on the target, and warns of a missing one. */
import pLimit from 'p-limit'
import { describeError } from '../../../../base/logger.ts'
import { basicAuthorization, type HttpEndpoint } from '../../../../http/http-client.ts'
import { compareSchemaId } from '../../../../registry-client/compare-schema-id.ts'
import { RegistryClient } from '../../../../registry-client/registry-client.ts'
import { ConnectError } from '../../../../serde/model/data-error.ts'
import type { RecordView } from '../../../../wire/record.ts'
import { ALLOW_SETTING, offerAllowance } from './mirror-settings.ts'
import type { Mirror } from './mirror-sides.ts'

/** Binary values can look like any id, so only this many ids of a topic are looked up. */
const MAX_IDS_PER_TOPIC = 100
/** Confluent's wire format: a zero, then the id. */
const PREFIX_BYTES = 5

/** Checks the ids of one task. */
export class SchemaIdCheck {
  readonly #mirror: Mirror
  readonly #idsByTopic = new Map<string, Set<number>>()
  readonly #inTurn = pLimit(1)
  #lastCheck: Promise<void> | null = null
  #conflict: string | null = null
  /** After a registry has failed, the checks run in the background, so that its timeouts delay no record. */
  #hasFailed = false

  constructor(mirror: Mirror) {
    this.#mirror = mirror
  }

  /** Looks at the key and the value of a record. */
  notice(topic: string, { bytes, keyStart, keyEnd, valueStart, valueEnd }: RecordView): void {
    if (hasPrefix(bytes, keyStart, keyEnd)) this.#noticeId(topic, bytes.readInt32BE(keyStart + 1))
    if (hasPrefix(bytes, valueStart, valueEnd)) this.#noticeId(topic, bytes.readInt32BE(valueStart + 1))
  }

  /** Waits for the checks of the records so far. @throws ConnectError if one of them must not be written. */
  async settle(): Promise<void> {
    if (!this.#hasFailed) await this.#lastCheck
    if (this.#conflict !== null) throw new ConnectError(this.#conflict)
  }

  #noticeId(topic: string, id: number): void {
    const ids = this.#idsByTopic.get(topic) ?? new Set()
    if (id <= 0 || ids.has(id) || ids.size >= MAX_IDS_PER_TOPIC) return
    this.#idsByTopic.set(topic, ids.add(id))
    if (this.#mirror.names.isHeartbeatsTopic(topic)) return
    const check = this.#inTurn(() => this.#compare(topic, id)).catch((error: unknown) => {
      this.#hasFailed = true
      this.#mirror.warn(`The schema ids in ${topic} cannot be compared: ${describeError(error)}`)
    })
    this.#lastCheck = Promise.resolve(this.#lastCheck).then(() => (this.#hasFailed ? undefined : check))
  }

  async #compare(topic: string, id: number): Promise<void> {
    const { target, warn, context, settings } = this.#mirror
    const [sourceRegistry, targetRegistry] = [this.#findRegistry('source'), this.#findRegistry('target')]
    if (sourceRegistry === null || targetRegistry === null)
      return warn(
        `The records of ${topic} seem to start with schema ids, which are copied as they are. Readers on ${target.label} need a registry with the same ids.`,
      )
    if (sourceRegistry.url === targetRegistry.url) return
    const difference = await compareSchemaId(id, {
      source: new RegistryClient(context, sourceRegistry),
      target: new RegistryClient(context, targetRegistry),
    })
    if (difference === null) return
    const problem = difference === 'missing' ? 'lacks this id' : 'has another schema with this id'
    const message = `The records of ${topic} use the schema id ${id}, but the registry of ${target.label} ${problem}. Ids are copied as they are, so readers there cannot decode the records correctly.`
    if (difference === 'missing' || settings.list(ALLOW_SETTING).includes('unreadable')) return warn(message)
    this.#conflict ??= `${message} Use a registry with the ids of the source. ${offerAllowance('unreadable')}`
  }

  #findRegistry(side: 'source' | 'target'): HttpEndpoint | null {
    const { settings, context } = this.#mirror
    const url = settings.list(`${side}.cluster.schema.registry.url`).join(',')
    if (url === '') return this.#mirror[side].client === context.kafka.own ? context.schemaRegistry : null
    const [, username, password = ''] =
      /^([^:]*):(.*)$/s.exec(settings.text(`${side}.cluster.basic.auth.user.info`)) ?? []
    return { url, authorization: username === undefined ? null : basicAuthorization(username, password) }
  }
}

function hasPrefix(bytes: Buffer, start: number, end: number): boolean {
  return start >= 0 && end - start > PREFIX_BYTES && bytes[start] === 0
}
