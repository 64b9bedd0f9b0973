/**
 * Makes the plan for a write from the configs and one sample of a topic. It learns how the producers write: their partitioner,
 * Java's binary integers, Connect's envelope, and the headers of Spring and CloudEvents. Without evidence, nothing is added.
 */

import type { KafkaClient } from '#broker/client'
import { findEnvelope } from '#broker/data'
import { hasNumericDecimals, isJson, readText } from '#broker/data/serde'
import { readSchemaFrame } from '#broker/protocol'
import type { PartPlan, TopicConfigs, WritePlan } from '#contract/types/write-plan'
import { readInteger } from '#logic/records/hex-text'
import type { PayloadPart } from '../decode/index.ts'
import { planPlacement } from './keys/key-placer.ts'
import { isBinaryEvent, planSpringTypes } from './required-headers.ts'
import { RULE_CONFIGS } from './topic-rules.ts'
import { readConfigs, readTopicSample, type SampledRecord, type TopicSample } from './topic-sample.ts'

/** One or two records of JSON do not show that the consumers can read nothing else. */
const MIN_JSON_RECORDS = 3
/** A topic has a kind if this share of its payloads has it. The others are usually the records on which a consumer has failed. */
const MIN_KIND_SHARE = 0.8
/** So many envelopes show how decimals are written. A decimal can be null in some. */
const MAX_PARSED_ENVELOPES = 20
const INT64_BYTES = 8

/** @throws the errors of `readTopicSample`. */
export async function readWritePlan(client: KafkaClient, topic: string, signal: AbortSignal) {
  const [sample, configs] = await Promise.all([
    readTopicSample(client, topic, signal),
    readConfigs(client, { type: 'topic', name: topic }, signal),
  ])
  return { sample, plan: planWrite(sample, configs) }
}

export function planWrite(sample: TopicSample, configs: TopicConfigs): WritePlan {
  const withValues = sample.records.filter(({ value }) => value !== null)
  return {
    topic: sample.topic,
    configs: Object.fromEntries(Object.entries(configs).filter(([name]) => RULE_CONFIGS.includes(name))),
    key: planPart(sample.records, 'key'),
    value: planPart(sample.records, 'value'),
    hasEvents: withValues.filter(isBinaryEvent).length > withValues.length / 2,
    isBlind: sample.hasFailed,
    isEmpty: sample.records.length === 0 && !sample.hasFailed,
    placement: planPlacement(sample),
  }
}

/** True if the payload starts with the id of a schema. A small Int64 only looks so. */
export function hasSchemaId(bytes: Buffer): boolean {
  return bytes[0] === 0 && bytes.length !== INT64_BYTES && readSchemaFrame(bytes) !== null
}

/** True for an object or a list. */
export function isJsonDocument(text: string): boolean {
  return /^\s*[[{]/.test(text) && isJson(text)
}

function planPart(allRecords: readonly SampledRecord[], part: PayloadPart): PartPlan {
  const records = allRecords.filter((record) => record[part]?.length)
  const payloads = records.flatMap((record) => record[part] ?? [])
  const isMost = ({ length }: readonly unknown[]) => length > records.length / 2
  const hasIntegers = (sizeBytes: number) =>
    isMost(payloads.filter((bytes) => bytes.length === sizeBytes && readInteger(bytes.toString('hex'))))
  const envelopes = payloads
    .flatMap((bytes) => (bytes[0] === 0x7b ? bytes.toString() : []))
    .filter((text) => findEnvelope(text) !== null)
  return {
    guess: null,
    kind: findKind(payloads),
    integerFormat: hasIntegers(8) ? 'int64' : hasIntegers(4) ? 'int32' : null,
    envelope: isMost(envelopes) ? planEnvelope(envelopes) : null,
    springTypes: planSpringTypes(records, part),
  }
}

function findKind(payloads: readonly Buffer[]): PartPlan['kind'] {
  const have = (test: (bytes: Buffer) => boolean) =>
    payloads.length > 0 && payloads.filter(test).length >= MIN_KIND_SHARE * payloads.length
  if (have((bytes) => bytes[0] === 0 && readSchemaFrame(bytes) !== null) && payloads.some(hasSchemaId))
    return 'schema'
  if (have((bytes) => typeof readText(bytes) !== 'string')) return 'bytes'
  return payloads.length >= MIN_JSON_RECORDS && have((bytes) => isJsonDocument(String(bytes))) ? 'json' : null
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
