/**
 * Learns how outputs match inputs, from the newest records that an application has processed. A rule is offered only
 * if it explains every one of them, because a rule that is nearly right would invent losses.
 */

import { countOf } from '#broker/base'
import { MASK } from '#broker/data'
import type { AuditRule, LearnedRule } from '#broker/model'
import { quoteStringLiteral } from '#logic/sql/sql-text'

export const MIN_LEARNED_RECORDS = 10
/** A field with more values is not taken for the reason why inputs are skipped. */
const MAX_FILTER_VALUES = 5
/** Each value of such a field needs this many inputs, so that chance is no explanation. */
const MIN_FILTER_SUPPORT = 5

/** The values of a record, by their SQL path after `in.` or `out.`. */
export type Fields = ReadonlyMap<string, string>

export interface Sample {
  /** The newest inputs that the application has finished. */
  readonly inputs: readonly Fields[]
  readonly outputs: readonly Fields[]
  /** The topic of each output. */
  readonly outputTopics?: readonly string[]
  readonly deadLetters: readonly Fields[]
}

export function learnRule(given: AuditRule, sample: Sample): LearnedRule {
  const { inputs, outputs } = sample
  if (inputs.length < MIN_LEARNED_RECORDS)
    return { rule: null, reason: `It has processed fewer than ${MIN_LEARNED_RECORDS} records so far.` }
  if (outputs.length === 0) return { rule: null, reason: 'It has committed no output so far.' }
  const outputCounts = new Map(listPaths(outputs).map((path) => [path, countValues(outputs, path)]))
  const candidates = listPaths(inputs)
    .filter((path) => countValues(inputs, path).size === inputs.length)
    .flatMap((input) =>
      [...outputCounts].map(([output, counts]) => {
        const found = inputs.map((fields) => counts.get(fields.get(input) ?? '') ?? 0)
        return { input, output, found, hitCount: found.filter((count) => count > 0).length }
      }),
    )
    .filter(({ hitCount }) => hitCount >= MIN_LEARNED_RECORDS / 2)
    .sort((a, b) => b.hitCount - a.hitCount || rate(b) - rate(a))
  const [best] = candidates
  if (best === undefined)
    return {
      rule: null,
      reason: 'No key, header or field of its outputs repeats a unique value of its inputs.',
    }
  const match = `in.${best.input} = out.${best.output}`
  const deadIds = countValues(sample.deadLetters, best.input)
  const isOut = inputs.map(
    (fields, index) => (best.found[index] ?? 0) > 0 || deadIds.has(fields.get(best.input) ?? ''),
  )
  const where = given.where ?? (isOut.every(Boolean) ? undefined : findFilter(inputs, isOut))
  if (where === null) {
    const missingCount = isOut.filter((each) => !each).length
    return {
      rule: null,
      hasUnexplainedInputs: true,
      reason: `With ${match}, ${missingCount} of ${countOf(inputs.length, 'input')} produced no output, and no field explains why. They are lost, unless the application skips them on purpose. In that case, specify a condition with --where.`,
    }
  }
  const found = best.found.filter((count) => count > 0)
  const fewest = found.reduce((a, b) => Math.min(a, b))
  // The extra outputs can be duplicates of an earlier fault, or intended. Only newer records can show which.
  if (given.outputsPerInput === undefined && found.some((count) => count !== fewest))
    return { rule: null, reason: `With ${match}, the number of outputs differs from input to input.` }
  const outputsPerInput = given.outputsPerInput ?? (fewest > 1 ? fewest : undefined)
  // A topic whose records lack the id is a second output of another kind, such as running totals.
  const to = given.to.filter(
    (topic) =>
      sample.outputTopics?.some((each, index) => each === topic && outputs[index]?.has(best.output)) ?? true,
  )
  return { rule: { ...given, to, match, where, outputsPerInput }, recordCount: inputs.length }
}

/** Between pairs that fit equally well, the same name and a name like an id win. */
function rate({ input, output }: { readonly input: string; readonly output: string }): number {
  return Number(input === output) + 2 * Number(/id"?$|id'\]$|^_key$/i.test(input))
}

function findFilter(inputs: readonly Fields[], isOut: readonly boolean[]): string | null {
  for (const path of listPaths(inputs)) {
    const kept = countValues(
      inputs.filter((_, index) => isOut[index]),
      path,
    )
    const skipped = countValues(
      inputs.filter((_, index) => !isOut[index]),
      path,
    )
    const counts = [...kept.values(), ...skipped.values()]
    const isComplete = counts.reduce((sum, count) => sum + count, 0) === inputs.length
    const isSupported =
      counts.length <= MAX_FILTER_VALUES && counts.every((count) => count >= MIN_FILTER_SUPPORT)
    if (isComplete && isSupported && [...kept.keys()].every((value) => !skipped.has(value)))
      return `in.${path} IN (${[...kept.keys()].sort().map(quoteStringLiteral).join(', ')})`
  }
  return null
}

function listPaths(records: readonly Fields[]): string[] {
  return [...new Set(records.flatMap((fields) => [...fields.keys()]))]
}

function countValues(records: readonly Fields[], path: string): Map<string, number> {
  const counts = new Map<string, number>()
  for (const fields of records) {
    const value = fields.get(path)
    if (value !== undefined && !value.includes(MASK)) counts.set(value, (counts.get(value) ?? 0) + 1)
  }
  return counts
}
