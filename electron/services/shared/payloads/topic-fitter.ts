/**
 * Carries out a `WritePlan`: completes records as the topic's own producers would, and says what it has added. A guess never
 * refuses: text that does not fit it is sent as it is, which is how people test a dead-letter queue. A format, a schema or a
 * partition that the user has chosen stays.
 */

import { findEnvelope } from '#broker/base/paths/wrappers'
import type { RecordHeader } from '#broker/wire/record'
import { advice, approximate, type Caveat } from '#contract/caveat'
import { AppError } from '#contract/errors'
import type { PayloadInput } from '#contract/producing'
import type { PartPlan, WritePlan } from '#contract/write-plan'
import { type EncodingProblem, tryEncodeText } from './encode-text.ts'
import { describePlacement, KeyPlacer } from './key-placer.ts'
import { encodeText, type PayloadEncoder } from './payload-encoder.ts'
import { EVENT_HEADER, findJsonKind, SPRING_HEADERS } from './plan-write.ts'
import type { PayloadPart } from './schema-payload.ts'

const PARTS = ['key', 'value'] as const

/** A record as text or as bytes. */
export interface RecordParts<Payload> {
  readonly key: Payload
  readonly value: Payload
  readonly headers: readonly { readonly key: string; readonly value: Payload }[]
  readonly partition: number | null
}

type TextInput = Extract<PayloadInput, { type: 'text' }>

export class TopicFitter {
  readonly plan: WritePlan
  readonly placer: KeyPlacer
  readonly #caveats = new Map<string, Caveat>()

  constructor(plan: WritePlan) {
    this.plan = plan
    this.placer = new KeyPlacer(plan.placement, this.report)
  }

  /** What the user must know about the records so far. */
  get caveats(): Caveat[] {
    return [...this.#caveats.values()]
  }

  /** Keeps the first caveat of each subject, so that many records cannot give many caveats. */
  readonly report = (caveat: Caveat, subject = caveat.message): void => {
    if (!this.#caveats.has(subject)) this.#caveats.set(subject, caveat)
  }

  /** True if `encode` changes nothing but the partition of a text, and has nothing to report. */
  get isPlain(): boolean {
    const { plan } = this
    return !plan.hasEvents && !plan.isBlind && PARTS.every((part) => describeHabit(plan[part], part) === null)
  }

  /** @throws AppError with code `invalid-input`. */
  encode(record: RecordParts<PayloadInput>, encode: PayloadEncoder) {
    const parts = this.encodeParts(record, encode)
    return { ...parts, partition: this.place({ ...parts, partition: record.partition }) }
  }

  /** Like `encode`, but does not choose the partition. */
  encodeParts(record: RecordParts<PayloadInput>, encode: PayloadEncoder) {
    const { key, value, headers } = this.complete(record)
    return {
      key: this.#encodePart(key, 'key', encode),
      value: this.#encodePart(value, 'value', encode),
      headers: headers.map((header) => ({ key: header.key, value: encode(header.value) })),
    }
  }

  /** Adds the envelopes, the formats of integers, and the type headers. */
  complete(record: RecordParts<PayloadInput>) {
    const headers = [...record.headers]
    const fit = (part: PayloadPart): PayloadInput => {
      const input = record[part]
      if (!isAutomatic(input)) return input
      for (const { key, text } of this.#listMissingHeaders(input.text, part, headers))
        headers.push({ key, value: { type: 'text', text } })
      const result = this.#fit(input, part)
      if ('type' in result) return result
      this.reportMisfit(part, result.message)
      return input
    }
    return { key: fit('key'), value: fit('value'), headers }
  }

  /** Encodes the text of a row or a file, if the topic has no schema for it. The caller handles a misfit. */
  encodeText(text: string, part: PayloadPart): Buffer | EncodingProblem {
    const result = this.#fit({ type: 'text', text }, part)
    return 'type' in result ? encodeText(result) : result
  }

  /** Returns the headers for a key or value that `encodeText` has encoded. */
  completeHeaders(
    text: string,
    part: PayloadPart,
    headers: readonly RecordHeader[],
  ): readonly RecordHeader[] {
    const missing = this.#listMissingHeaders(text, part, headers)
    if (missing.length === 0) return headers
    return [...headers, ...missing.map((header) => ({ key: header.key, value: Buffer.from(header.text) }))]
  }

  /** Says that a text is sent as it is, because it does not fit what the plan has guessed. */
  reportMisfit(part: PayloadPart, reason: string): void {
    const plan = this.plan[part]
    const guess = plan.guess?.description ?? describeHabit(plan, part)
    const message = `A ${part} is sent as it is, because it does not fit the topic's records (${guess}). ${reason}`
    this.report(approximate('risk', message), `misfit ${part}`)
  }

  /** Returns null if the record has neither a partition nor a key. `isSearched` says that the topic was searched for the key. */
  place(
    { key, value, partition }: Omit<RecordParts<Buffer | null>, 'headers'>,
    { isSearched = false } = {},
  ): number | null {
    if (partition !== null || key === null) return partition
    const { isBlind, placement, evolvedKeyId } = this.plan
    const mayHavePlaces = placement.partitionCount > 1 || evolvedKeyId !== undefined
    if (value === null && !isSearched && mayHavePlaces) this.report(UNSEARCHED)
    if (isBlind && placement.partitionCount > 1 && placement.reason !== 'chosen') this.report(BLIND)
    return this.placer.place(key, value === null)
  }

  #encodePart(input: PayloadInput, part: PayloadPart, encode: PayloadEncoder): Buffer | null {
    const { guess } = this.plan[part]
    if (input.type !== 'text' || guess === null) return encode(input, this.report)
    if ((input.format ?? 'auto') !== guess.format || (input.schema !== undefined) !== guess.hasSchema)
      return encode(input, this.report)
    try {
      const bytes = encode(input, this.report)
      this.report(describeFormatGuess(guess, part))
      return bytes
    } catch (error) {
      // A registered schema is a contract with the consumers, whichever way Loupe has found it.
      if (guess.hasSchema || !(error instanceof AppError)) throw error
      this.reportMisfit(part, error.message)
      return Buffer.from(input.text)
    }
  }

  #fit(input: TextInput, part: PayloadPart): TextInput | EncodingProblem {
    const plan = this.plan[part]
    const { envelope, integerFormat, doubt } = plan
    if (this.plan.isBlind) this.report(BLIND)
    const isInteger = integerFormat !== null && /^-?\d+$/.test(input.text)
    if (!isInteger && doubt === 'bytes') this.report(describeDoubt(doubt, part))
    const lacksEnvelope =
      (envelope !== null || doubt === 'few-envelopes') && findEnvelope(input.text) === null
    if (lacksEnvelope && doubt === 'few-envelopes') this.report(describeDoubt(doubt, part))
    const result = isInteger
      ? encodeText({ text: input.text, format: integerFormat })
      : lacksEnvelope && envelope !== null && tryEncodeText(input.text, { envelope })
    if (result === false) return input
    if (!Buffer.isBuffer(result)) return result
    this.report(describeEncodingGuess(plan, part))
    return isInteger ? { ...input, format: integerFormat } : { ...input, text: result.toString() }
  }

  #listMissingHeaders(text: string, part: PayloadPart, headers: readonly { readonly key: string }[]) {
    const { springType, doubt } = this.plan[part]
    if (part === 'value' && this.plan.hasEvents && headers.every(({ key }) => key !== EVENT_HEADER))
      this.report(
        describeRisk('are CloudEvents. Add the headers ce_specversion, ce_id, ce_source and ce_type'),
      )
    const hasTypes = springType !== null || doubt === 'few-types' || doubt === 'several-types'
    // Half of the family from the user and half from the topic would name a class that nobody has.
    if (!hasTypes || headers.some(({ key }) => SPRING_HEADERS[part].includes(key))) return []
    if (springType === null) {
      if (doubt !== null) this.report(describeDoubt(doubt, part))
      return []
    }
    if (!springType.kinds.includes(findJsonKind(text) ?? '')) {
      this.reportMisfit(part, `Theirs are JSON of the kind ${springType.kinds.join(' or ')}.`)
      return []
    }
    this.report(describeTypeGuess(springType, part))
    return springType.headers
  }
}

/** Returns a few words for what happens to text in the format `auto`, or null if it is sent as it is, like the topic's own. */
export function describeHabit(plan: PartPlan, part: PayloadPart): string | null {
  if (plan.envelope !== null) return 'Connect envelope'
  if (plan.integerFormat !== null) return plan.integerFormat === 'int64' ? 'Long' : 'Integer'
  if (plan.doubt === 'bytes') return 'Text, although the topic has bytes'
  if (plan.springType !== null) return `JSON with the header ${SPRING_HEADERS[part][0]}`
  return plan.doubt === null ? null : 'Text as it is'
}

/**
 * Returns what the plan would say of a new key and a value that fit it, for a panel to show before anything is sent.
 * `isAutomatic` is false for a part whose format or schema is known.
 */
export function listGuesses(plan: WritePlan, isAutomatic: Readonly<Record<PayloadPart, boolean>>): Caveat[] {
  const describePart = (part: PayloadPart) => {
    const { guess, envelope, integerFormat, springType } = plan[part]
    if (guess !== null) return [describeFormatGuess(guess, part)]
    if (!isAutomatic[part]) return []
    return [
      (envelope ?? integerFormat) === null ? null : describeEncodingGuess(plan[part], part),
      springType && describeTypeGuess(springType, part),
    ]
  }
  return [...PARTS.flatMap(describePart), plan.isBlind ? BLIND : describePlacement(plan.placement)].filter(
    (caveat) => caveat !== null,
  )
}

const BLIND = approximate(
  'assumed',
  "The topic's records could not be read, so Loupe cannot follow their format and their partitioner.",
)

const UNSEARCHED = approximate(
  'unknown',
  'Loupe has not searched the topic for the key of a tombstone, so a value in another form or partition can stay.',
)

function isAutomatic(input: PayloadInput): input is TextInput {
  return input.type === 'text' && input.format === 'auto' && !input.schema && input.envelope === undefined
}

function describeFormatGuess({ description }: NonNullable<PartPlan['guess']>, part: PayloadPart): Caveat {
  return advice(`The ${part} is encoded like the topic's: ${description}.`, `guessed-${part}`)
}

function describeEncodingGuess(plan: PartPlan, part: PayloadPart): Caveat {
  const change =
    plan.envelope === null ? `is a binary ${describeHabit(plan, part)}` : "gets Connect's envelope"
  return advice(`The ${part} ${change}, like the topic's.`, `guessed-${part}`)
}

function describeTypeGuess({ headers }: NonNullable<PartPlan['springType']>, part: PayloadPart): Caveat {
  const names = headers.map(({ key }) => key).join(', ')
  return advice(`The ${part} gets Spring's ${names}, like the topic's.`, `guessed-${part}`)
}

function describeDoubt(doubt: NonNullable<PartPlan['doubt']>, part: PayloadPart): Caveat {
  const [header] = SPRING_HEADERS[part]
  if (doubt === 'bytes')
    return describeRisk(`have bytes as their ${part}, not text. Choose their format or schema`)
  if (doubt === 'several-types')
    return describeRisk(`name their class in the header ${header}, and have several. Add this header`)
  const habit = doubt === 'few-types' ? `the header ${header}` : "Connect's envelope"
  return advice(`The ${part} is sent as it is. Too few records have ${habit} for Loupe to add it.`, 'assumed')
}

function describeRisk(text: string): Caveat {
  return approximate('risk', `The topic's records ${text}, or its consumers may not read yours.`)
}
