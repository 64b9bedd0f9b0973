/**
 * Learns from one sample how the producers of a topic write: their partitioner, Java's binary integers, Connect's envelope and
 * Spring's type headers. Following them changes what a user has typed, so each needs evidence. Without it, nothing is added.
 */

import { findJsonRoot } from '#broker/base/paths/json-outline'
import { findEnvelope } from '#broker/base/paths/wrappers'
import { hasNumericDecimals } from '#broker/serde/model/write-envelope'
import { isJson, readText } from '#broker/serde/text-decoder'
import { readInteger } from '#contract/logic/records/hex-text'
import type { PartPlan, WritePlan } from '#contract/write-plan'
import { planPlacement } from './key-placer.ts'
import type { PayloadPart } from './schema-payload.ts'
import type { SampledRecord, TopicSample } from './topic-sample.ts'

/** One or two records are often a smoke test or a mistake, such as a converter with `schemas.enable=true` by default. */
const MIN_RECORDS = 3
/** So many envelopes show how decimals are written. A decimal can be null in some. */
const MAX_PARSED_ENVELOPES = 20

/**
 * The headers of Spring's `DefaultJacksonJavaTypeMapper`: the class, the class of a collection's items, and that of a map's
 * keys. A deserializer fails if the first names a collection and the others are missing.
 */
export const SPRING_HEADERS: Readonly<Record<PayloadPart, readonly [string, string, string]>> = {
  key: ['__Key_TypeId__', '__Key_ContentTypeId__', '__Key_KeyTypeId__'],
  value: ['__TypeId__', '__ContentTypeId__', '__KeyTypeId__'],
}
/** The SDKs of CloudEvents refuse a record in the binary mode without it. */
export const EVENT_HEADER = 'ce_specversion'

export function planWrite(sample: TopicSample): WritePlan {
  const withValues = sample.records.filter(({ value }) => value !== null)
  const events = withValues.filter((record) => readHeader(record, EVENT_HEADER) !== undefined)
  return {
    key: planPart(sample.records, 'key'),
    value: planPart(sample.records, 'value'),
    hasEvents: events.length > withValues.length / 2,
    isBlind: sample.hasFailed,
    placement: planPlacement(sample),
  }
}

/** Returns the kind of a JSON text, such as `object`, or null for any other text. */
export function findJsonKind(text: string): string | null {
  return isJson(text) ? findJsonRoot(text).type : null
}

function planPart(allRecords: readonly SampledRecord[], part: PayloadPart): PartPlan {
  const records = allRecords.filter((record) => record[part]?.length)
  const payloads = records.flatMap((record) => record[part] ?? [])
  const isMost = ({ length }: readonly unknown[]) => length > records.length / 2
  const isHabit = (items: readonly unknown[]) => isMost(items) && items.length >= MIN_RECORDS
  const hasIntegers = (sizeBytes: number) =>
    isHabit(payloads.filter((bytes) => bytes.length === sizeBytes && readInteger(bytes.toString('hex'))))
  const envelopes = payloads
    .flatMap((bytes) => (bytes[0] === 0x7b ? bytes.toString() : []))
    .filter((text) => findEnvelope(text) !== null)
  const typedRecords = records.filter((record) => readHeader(record, SPRING_HEADERS[part][0]) !== undefined)
  const springType = isHabit(typedRecords) ? planSpringType(typedRecords, part) : null
  const findDoubt = (): PartPlan['doubt'] => {
    if (isMost(payloads.filter((bytes) => typeof readText(bytes) !== 'string'))) return 'bytes'
    if (isMost(envelopes) && !isHabit(envelopes)) return 'few-envelopes'
    if (!isMost(typedRecords) || springType !== null) return null
    return isHabit(typedRecords) ? 'several-types' : 'few-types'
  }
  return {
    guess: null,
    integerFormat: hasIntegers(8) ? 'int64' : hasIntegers(4) ? 'int32' : null,
    envelope: isHabit(envelopes) ? planEnvelope(envelopes) : null,
    springType,
    doubt: findDoubt(),
  }
}

function planEnvelope(envelopes: readonly string[]): PartPlan['envelope'] {
  const [newest = ''] = envelopes
  const payload = findEnvelope(newest)?.payload
  if (payload === undefined) return null
  return {
    model: `${newest.slice(0, payload.start)}null${newest.slice(payload.end)}`,
    hasNumericDecimals: envelopes.slice(0, MAX_PARSED_ENVELOPES).some(hasNumericDecimals),
  }
}

/** Returns null unless all records name the same class, because a text does not tell which of several it is. */
function planSpringType(records: readonly SampledRecord[], part: PayloadPart): PartPlan['springType'] {
  const types = records.map((record) =>
    SPRING_HEADERS[part].flatMap((key) => {
      const text = readHeader(record, key)
      return text === undefined ? [] : { key, text }
    }),
  )
  const [headers = []] = types
  if (new Set(types.map((type) => JSON.stringify(type))).size > 1) return null
  return {
    headers,
    kinds: [...new Set(records.flatMap((record) => findJsonKind(String(record[part])) ?? []))],
  }
}

function readHeader({ headers }: SampledRecord, name: string): string | undefined {
  return headers.findLast(({ key }) => key === name)?.value?.toString()
}
