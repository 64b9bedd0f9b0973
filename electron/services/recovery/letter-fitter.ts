/** Applies the write plans of their targets to dead letters. Only a value that the user has edited gets other bytes. */

import { assert } from '#broker/base'
import type { KafkaClient } from '#broker/client'
import { findEnvelope } from '#broker/data'
import type { Int64 } from '#broker/protocol'
import { advice, type Caveat } from '#contract/caveat'
import type { PayloadInput } from '#contract/kafka/producing'
import { withPartitioner } from '#contract/types/write-plan'
import { PARTITIONERS } from '../../engines/cluster/index.ts'
import type { SchemaDecoders } from '../../engines/decode/index.ts'
import {
  createPayloadEncoder,
  KeyFollower,
  type PlacedRecord,
  readWritePlan,
  TopicFitter,
} from '../../engines/write/index.ts'
import { readTopicFormats } from '../../store/topic-formats.ts'
import type { RawLetter } from './check-letters.ts'
import { restoreOriginal } from './dead-letter-headers.ts'
import { type InputOf, type RecoveryContext, toPayloadInput } from './recovery-context.ts'

type Input = Pick<
  InputOf<'sendBack'>,
  'connectionId' | 'headerNames' | 'records' | 'allow' | 'partitioner'
> & {
  readonly keepsTimestamps?: boolean
}

interface Source {
  readonly client: KafkaClient
  readonly schemas: SchemaDecoders | null
  readonly signal: AbortSignal
}

/** The record that a letter becomes. `partition` is null until a key is placed. */
export interface RestoredRecord extends PlacedRecord {
  readonly topic: string
  readonly headers: RawLetter['headers']
  readonly timestampMs?: Int64
}

export class LetterFitter {
  readonly #input: Input
  readonly #source: Source
  readonly #followers: ReadonlyMap<string, KeyFollower>

  private constructor(input: Input, source: Source, followers: ReadonlyMap<string, KeyFollower>) {
    this.#input = input
    this.#source = source
    this.#followers = followers
  }

  /** @throws the errors of `readWritePlan`. */
  static async open(input: Input, source: Source): Promise<LetterFitter> {
    const followers = new Map<string, KeyFollower>()
    for (const topic of new Set(input.records.map(({ targetTopic }) => targetTopic))) {
      const { plan } = await readWritePlan(source.client, topic, source.signal)
      const fitter = new TopicFitter(withPartitioner(plan, input.partitioner), input.allow)
      followers.set(topic, new KeyFollower(fitter, source))
    }
    return new LetterFitter(input, source, followers)
  }

  get caveats(): Caveat[] {
    return [...this.#followers.values()].flatMap(({ fitter }) => fitter.findings.caveats)
  }

  /**
   * Removes the dead letter headers, and chooses the timestamp. The consumers of its own topic have already met a letter. Those of
   * another topic must be able to read it, unless `edit` will replace its value. @throws AppError.
   */
  restore(
    { targetTopic: topic, ...letter }: RawLetter,
    { isEdited }: { readonly isEdited: boolean },
  ): RestoredRecord {
    const { headerNames, keepsTimestamps, allow = [] } = this.#input
    const { fitter } = this.#followerOf(topic)
    const original = restoreOriginal(letter.headers, headerNames)
    const key = original.isKeyless ? null : letter.key
    const partition = Number(original.partition ?? -1)
    const isInTopic =
      original.topic === topic && partition >= 0 && partition < fitter.plan.placement.partitionCount
    const timestampMs = original.timestampMs ?? letter.timestampMs
    const ownName = letter.headers.find((header) => headerNames?.topic && header.key === headerNames.topic)
    const isForeign = !isEdited && (ownName?.value?.toString() ?? original.topic) !== topic
    const record = fitter.fit(
      {
        topic,
        key,
        value: letter.value,
        headers: original.headers,
        partition: isInTopic && (key === null || keepsPartition(fitter, key, partition)) ? partition : null,
      },
      { origin: isForeign ? 'foreign' : 'kept', timestampMs: null },
    )
    if (keepsTimestamps !== true || timestampMs < 0) return record
    const isLost =
      (fitter.rules.isExpired(Number(timestampMs)) && !allow.includes('expired')) ||
      fitter.rules.findRejection(true, Number(timestampMs)) !== null
    if (!isLost) return { ...record, timestampMs }
    fitter.findings.report(
      advice(
        `A letter is written with the current time if ${topic} would not keep it with its original timestamp.`,
      ),
    )
    return record
  }

  /** Replaces the value. A text without a schema is encoded as the target's values are. @throws AppError. */
  async edit(
    record: RestoredRecord,
    edited: PayloadInput,
    context: RecoveryContext,
  ): Promise<RestoredRecord> {
    const { fitter } = this.#followerOf(record.topic)
    const input = await this.#chooseEncoding(edited, fitter, context)
    const headers = record.headers.map(({ key, value }) => ({ key, value: toPayloadInput(value) }))
    const encode = await createPayloadEncoder([input], this.#source.schemas?.forTopic(record.topic) ?? null)
    const draft = { key: { type: 'null' }, value: input, headers, partition: null } as const
    const parts = fitter.fit(fitter.payloads.encode(draft, encode), { origin: 'encoded', timestampMs: null })
    if (parts.value !== null) {
      fitter.payloads.checkPlaceholder(parts.value)
      fitter.payloads.checkBytes(parts.value, 'value')
    }
    return { ...record, value: parts.value, headers: parts.headers }
  }

  /** Sets the partitions. A tombstone also gets its further places. @throws the errors of `KeyFollower.place`. */
  async place(records: readonly RestoredRecord[]): Promise<void> {
    for (const [topic, ofTopic] of Map.groupBy(records, (record) => record.topic)) {
      const follower = this.#followerOf(topic)
      const { isEmpty, isBlind } = follower.fitter.plan
      const tombstones = ofTopic.flatMap((record) => {
        const { key, value, partition } = record
        const isNamed = key !== null && value === null && partition !== null
        return isNamed && !isEmpty && !isBlind ? { record, key, partition } : []
      })
      for (const { record } of tombstones) record.partition = null
      await follower.place([...ofTopic])
      // A consumer of the original partition can still have the key, even if the log no longer does.
      for (const { record, key, partition } of tombstones) {
        const places = record.furtherPlaces ?? []
        if ([record, ...places].every((place) => place.partition !== partition))
          record.furtherPlaces = [...places, { key, partition }]
      }
    }
  }

  async #chooseEncoding(
    edited: PayloadInput,
    { plan }: TopicFitter,
    { services, workspace }: RecoveryContext,
  ): Promise<PayloadInput> {
    if (edited.type !== 'text' || (edited.schema ?? edited.envelope) !== undefined) return edited
    const address = { connectionId: this.#input.connectionId, topic: plan.topic }
    const formats = await readTopicFormats(workspace, address)
    const { value } = await services.producing.target({ ...address, formats, isLenient: true }, this.#source)
    // The stored bytes of the letter keep what its text does not show, unless the letter gets a schema that it did not have.
    // A topic with a subject can still have plain values.
    if (value.schema !== null && (plan.value.kind ?? 'schema') === 'schema')
      return { type: 'text', text: edited.text, format: value.format, schema: value.schema }
    return plan.value.envelope !== null &&
      findEnvelope(Buffer.from(edited.sourceBase64 ?? '', 'base64').toString()) === null
      ? { type: 'text', text: edited.text, format: 'auto' }
      : edited
  }

  #followerOf(topic: string): KeyFollower {
    const follower = this.#followers.get(topic)
    assert(follower !== undefined, 'every target has a plan', { topic })
    return follower
  }
}

/**
 * The original partition shows where the producers put a key, even if they use a partitioner of their own. It is outdated if the
 * topic's partitioner has chosen it for fewer partitions, because the producers then put the key elsewhere.
 */
function keepsPartition({ plan, placer }: TopicFitter, key: Buffer, partition: number): boolean {
  const { reason, hasKeys, partitioner, partitionCount } = plan.placement
  if (reason === 'chosen') return false
  const isKnown = reason === 'detected' || (reason === 'default' && hasKeys)
  if (!isKnown || placer.findHome(key) === partition) return true
  for (let count = partition + 1; count < partitionCount; count += 1)
    if (PARTITIONERS[partitioner](key, count) === partition) return false
  return true
}
