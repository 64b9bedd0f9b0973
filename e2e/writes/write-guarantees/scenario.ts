/** A topic with its producers, what a user wants to write to it, and what a reader must find there afterwards. */
import type { SeededRandom } from '#broker/base/random'

const DAY_MS = 86_400_000
const CANDIDATE_COUNT = 200

export interface Customer {
  readonly id: string
  readonly email: string
  readonly status: string
}

export interface TestRecord {
  readonly key: string
  readonly value: Customer | null
  readonly timestampMs: number
  readonly headers?: Readonly<Record<string, string>>
}

export type Scenario = ReturnType<typeof generateScenario>

/**
 * Returns few scenarios that together have each trait of many random ones. It always takes the scenario that adds most traits.
 * A scenario that the way refuses writes nothing, so it has only the reason as its trait.
 */
export function selectScenarios(
  random: SeededRandom,
  { prefix, isRefused }: { readonly prefix: string; readonly isRefused: (scenario: Scenario) => boolean },
): Scenario[] {
  const listTraits = (scenario: Scenario) => {
    const { format, partitioner, partitionCount, formerCount, policy, rule, ageMs } = scenario
    const [expires, isBehind] = [isExpired(scenario), isOutdated(scenario)]
    const age = expires && isBehind ? [] : `old: ${ageMs > 0}, expired: ${expires}, outdated: ${isBehind}`
    if (isRefused(scenario)) return [age].flat()
    const placement =
      partitionCount > 1 ? [partitioner, `grown: ${formerCount < partitionCount}`] : 'one partition'
    return [age, format, placement, policy, `rule: ${rule}`].flat()
  }
  const candidates = Array.from({ length: CANDIDATE_COUNT }, (_, index) =>
    generateScenario(random, `${prefix}-${100 + index}`, Date.now()),
  )
  const missing = new Set(candidates.flatMap(listTraits))
  const countNew = (scenario: Scenario) => listTraits(scenario).filter((trait) => missing.has(trait)).length
  const selected: Scenario[] = []
  while (missing.size > 0) {
    const best = candidates.reduce((left, right) => (countNew(right) > countNew(left) ? right : left))
    for (const trait of listTraits(best)) missing.delete(trait)
    selected.push(best)
  }
  return selected
}

/** The user's records have the keys 0 to 3, which the topic has, the new keys 100 to 103, and a tombstone for each of 4 to 9. */
function generateScenario(random: SeededRandom, topic: string, nowMs: number) {
  const pick = <Item>(...items: Item[]) => items[random.below(items.length)] as Item
  const toRecord = (number: number, status: string | null, timestampMs: number): TestRecord => {
    const id = `${topic.slice(-3)}-customer-${number}`
    const value = status === null ? null : { id, email: `user${number}@example.org`, status }
    return { key: id, value, timestampMs }
  }
  const fill = (status: string, timestampMs: number) =>
    Array.from({ length: 24 }, (_, number) => toRecord(number, status, timestampMs))
  const partitionCount = pick(1, 3, 6, 7)
  const ageMs = pick(0, 0, 2 * DAY_MS, 30 * DAY_MS)
  return {
    topic,
    format: pick('json', 'avro', 'envelope', 'spring'),
    partitioner: pick('murmur2_random', 'consistent_random', 'fnv1a_random'),
    partitionCount,
    formerCount: partitionCount > 3 ? pick(2, partitionCount) : partitionCount,
    policy: pick('delete', 'compact', 'compact,delete'),
    retentionMs: pick(-1, DAY_MS, 7 * DAY_MS),
    rule: pick(null, null, 'mask', 'hash'),
    ageMs,
    formerRecords: fill('former', nowMs - 120_000),
    currentRecords: fill('current', nowMs - 60_000),
    input: [
      ...[0, 1, 2, 3, 100, 101, 102, 103].map((number) => toRecord(number, 'written', nowMs - ageMs)),
      ...[4, 5, 6, 7, 8, 9].map((number) => toRecord(number, null, nowMs - ageMs)),
    ],
  }
}

export function isExpired({ policy, retentionMs, ageMs }: Scenario): boolean {
  return policy.includes('delete') && retentionMs >= 0 && ageMs > retentionMs
}

/** True if the topic has newer values for the user's keys, and only the last value of a key counts. */
export function isOutdated({ policy, ageMs }: Scenario): boolean {
  return policy.includes('compact') && ageMs > 0
}
