/** What the configs of a topic do to a record: whether the broker accepts it, and whether retention keeps it. */

import { formatBytes, formatDuration } from '#broker/data'
import { readRetention, toLimit } from '#broker/model'
import { type Choice, refusal } from '#contract/errors'
import { type Allowance, allowChoice, type TopicConfigs } from '#contract/types/write-plan'

/** The configs that a plan carries. */
export const RULE_CONFIGS = [
  'cleanup.policy',
  'max.message.bytes',
  'message.timestamp.type',
  'message.timestamp.before.max.ms',
  'message.timestamp.after.max.ms',
  'message.timestamp.difference.max.ms',
  'retention.bytes',
  'retention.ms',
  'segment.bytes',
]

/** A record counts as expired if it has less than a tenth of the retention left, but at most this long. */
const MAX_MARGIN_MS = 3_600_000

/** For a write that has the option `timestamps`. */
export const CURRENT_TIME: Choice = { label: 'Use the current time', option: 'timestamps', value: 'now' }

interface RuleSettings {
  readonly topic: string
  /** A config that the login may not read sets no limit. */
  readonly configs: TopicConfigs
  readonly allow: readonly Allowance[]
  readonly nowMs: () => number
}

export class TopicRules {
  readonly isCompacted: boolean
  readonly usesAppendTime: boolean
  /** This and the other limits are infinite if the topic has none. */
  readonly maxBytes: number
  readonly retentionMs: number
  readonly #settings: RuleSettings
  readonly #retainedBytes: number
  readonly #beforeMs: number
  readonly #afterMs: number
  readonly #startedAtMs: number

  constructor(settings: RuleSettings) {
    const { configs } = settings
    const limitOf = (name: string) => toLimit(configs[name])
    const timeLimitOf = (side: string) =>
      Math.min(limitOf(`message.timestamp.${side}.max.ms`), limitOf('message.timestamp.difference.max.ms'))
    const retention = readRetention(configs)
    this.#settings = settings
    this.isCompacted = retention.isCompacted
    this.usesAppendTime = retention.usesAppendTime
    this.maxBytes = limitOf('max.message.bytes')
    this.retentionMs = retention.retentionMs
    this.#retainedBytes = retention.retainedBytes
    this.#beforeMs = timeLimitOf('before')
    this.#afterMs = timeLimitOf('after')
    this.#startedAtMs = settings.nowMs()
  }

  /** Returns why the broker would reject a record, or null. `timestampMs` is null for the current time. */
  findRejection(hasKey: boolean, timestampMs: number | null): string | null {
    const { topic, nowMs } = this.#settings
    if (!hasKey && this.isCompacted) return `${topic} is compacted, so each record needs a key.`
    if (timestampMs === null || timestampMs === -1 || this.usesAppendTime) return null
    const isAhead = timestampMs > this.#startedAtMs + this.#afterMs && timestampMs > nowMs() + this.#afterMs
    if (!isAhead && timestampMs >= this.#startedAtMs - this.#beforeMs) return null
    return `The timestamp is outside message.timestamp.${isAhead ? 'after' : 'before'}.max.ms of ${topic}. Use the current time instead.`
  }

  isExpired(timestampMs: number): boolean {
    const keptMs = this.retentionMs - Math.min(MAX_MARGIN_MS, this.retentionMs / 10)
    return timestampMs >= 0 && timestampMs < this.#startedAtMs - keptMs && !this.usesAppendTime
  }

  /** @throws AppError with code `refused`, which offers `choices` first. */
  checkAge(timestampMs: number, choices: readonly Choice[] = []): void {
    const { topic, allow } = this.#settings
    if (!this.isExpired(timestampMs) || allow.includes('expired')) return
    const age = formatDuration(this.#startedAtMs - timestampMs)
    throw refusal(
      `A record is ${age} old, and the retention of ${topic} is ${formatDuration(this.retentionMs)}, so the broker can delete it within minutes. To keep its timestamp, first raise retention.ms.`,
      [...choices, allowChoice('expired')],
    )
  }

  /** A partition can exceed `retention.bytes` by one segment. @throws AppError with code `refused`. */
  checkVolume(sizeBytes: number, partitionCount: number): void {
    const { topic, allow, configs } = this.#settings
    const maxBytes = this.#retainedBytes + Number(configs['segment.bytes'] ?? 0)
    if (sizeBytes <= partitionCount * maxBytes || allow.includes('expired')) return
    throw refusal(
      `The records have about ${formatBytes(sizeBytes)}, but ${topic} keeps ${formatBytes(this.#retainedBytes)} in each partition, so the broker would delete the first of them. To keep them all, first raise retention.bytes.`,
      [allowChoice('expired')],
    )
  }
}
