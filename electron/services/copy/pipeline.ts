/** Filters and transforms records, and converts them for a target. A plan and a run use the same pipeline. */

import { KafkaError } from '#broker'
import { describeError } from '#broker/base/logger'
import { TimeLimitError, TimeLimiter } from '#broker/ecosystem/time-limit'
import type { CopySpec } from '#contract/copy'
import { AppError, listChoices } from '#contract/errors'
import { RecordMatcher } from '../shared/records/record-matcher.ts'
import { asSentence } from '../shared/runtime/sentence.ts'
import { describeMergedKeys, KeyMerges } from './key-merges.ts'
import type { PayloadReader } from './payload-reader.ts'
import { BadRecordError, LoadNeeded, PARTS, type SourceRecord } from './source-record.ts'
import { compileRule, type RuleSettings, type RuleStep } from './transform/compile-rule.ts'
import { Draft } from './transform/draft.ts'

/** Time limit for a user's code. It covers a slice of records, which normally takes a few milliseconds. */
const SLICE_TIMEOUT_MS = 5_000
const SLICE_RECORDS = 100

/** Maximum number of loads for one record: its schemas, their subjects, and their ids in the target. */
const MAX_LOADS_PER_RECORD = 20

/** A warning with so many names needs no further ones. */
const MAX_UNKNOWN_TYPES = 20
const MAX_RULE_WARNINGS = 20

/** What became of a record: its form in the target, null if a filter dropped it, or the reason to skip it. */
export type Outcome<Output> = Output | null | BadRecordError

export const DROPPED_TOMBSTONES_NOTE =
  'A tombstone has no value, so the filter leaves out the deletions. A row that was deleted in the source can stay in the target.'

export class Pipeline<Output> {
  /** The indexes of the rules that have found the part that they name. */
  readonly appliedRules = new Set<number>()
  /** True if a rule has masked a field, because its schema does not let the rule remove it. */
  hasMaskedRemoval = false
  /** The named types of changed values that Loupe could not check. */
  readonly unknownTypes = new Set<string>()
  /** True if a condition on the value has dropped a tombstone, which has no value. */
  hasDroppedTombstones = false
  /** Set if a filter has seen the raw bytes of a payload that could not be decoded. */
  undecodedReason: string | null = null
  /** What the rules have done to single fields. */
  readonly ruleWarnings = new Set<string>()
  readonly #keyMerges = new KeyMerges()
  readonly #targetName: string
  readonly #payloads: PayloadReader
  readonly #matcher: RecordMatcher
  readonly #readsValues: boolean
  readonly #steps: readonly RuleStep[]
  readonly #convert: (record: SourceRecord, original: SourceRecord) => Output | null
  readonly #timeLimiter: TimeLimiter | null

  /** `convert` can throw BadRecordError and LoadNeeded. @throws AppError for an invalid filter or rule. */
  constructor(
    spec: Pick<CopySpec, 'filters' | 'predicate' | 'rules'> & Partial<Pick<CopySpec, 'target'>>,
    options: RuleSettings & {
      readonly payloads: PayloadReader
      readonly convert: (record: SourceRecord, original: SourceRecord) => Output | null
    },
  ) {
    this.#payloads = options.payloads
    this.#convert = options.convert
    this.#targetName = spec.target?.type === 'topic' ? spec.target.topic : 'the file'
    this.#matcher = new RecordMatcher(spec)
    this.#readsValues =
      /\bvalue\b/.test(spec.predicate) ||
      spec.filters.some(
        ({ target, isNegated }) => !isNegated && (target.type === 'field' || target.type === 'value'),
      )
    const keepsRequiredFields = spec.target?.type === 'topic'
    this.#steps = spec.rules.map((rule) => compileRule(rule, { ...options, keepsRequiredFields }))
    this.#timeLimiter = spec.rules.some(({ action }) => action === 'script') ? new TimeLimiter() : null
  }

  get unreadableTime(): RecordMatcher['unreadableTime'] {
    return this.#matcher.unreadableTime
  }

  /** Null unless the rules have given different keys the same value. */
  get keyWarning(): string | null {
    return this.#keyMerges.hasMerged ? describeMergedKeys(this.#targetName) : null
  }

  /** Returns one outcome for each record. @throws AppError if a registry or a user's code does not answer. */
  async process(records: readonly SourceRecord[]): Promise<Outcome<Output>[]> {
    const outcomes: Outcome<Output>[] = []
    const processSlice = () => {
      for (const record of records.slice(outcomes.length, outcomes.length + SLICE_RECORDS))
        outcomes.push(this.#processRecord(record))
    }
    let lastLoad = { index: -1, count: 0 }
    while (outcomes.length < records.length) {
      try {
        this.#matcher.runWithTimeLimit(() =>
          this.#timeLimiter === null ? processSlice() : this.#timeLimiter.run(SLICE_TIMEOUT_MS, processSlice),
        )
      } catch (error) {
        if (error instanceof TimeLimitError)
          throw new AppError(
            'invalid-input',
            `The function did not finish within ${SLICE_TIMEOUT_MS / 1_000} s.`,
          )
        if (!(error instanceof LoadNeeded)) throw error
        lastLoad = {
          index: outcomes.length,
          count: lastLoad.index === outcomes.length ? lastLoad.count + 1 : 1,
        }
        if (lastLoad.count > MAX_LOADS_PER_RECORD)
          throw new AppError('timeout', 'The schema registry is too slow to load a schema.', {
            isRetriable: true,
          })
        await error.load()
      }
    }
    return outcomes
  }

  #processRecord(record: SourceRecord): Outcome<Output> {
    const { details } = record
    if (details?.problem !== undefined) return new BadRecordError(details.problem)
    try {
      if (this.#matcher.isFiltering && !this.#matches(record)) {
        this.hasDroppedTombstones ||= this.#readsValues && record.valueStart < 0 && record.keyStart >= 0
        return null
      }
      if (this.#steps.length === 0 && details?.editedValue === undefined) return this.#convert(record, record)
      const draft = new Draft(record, this.#payloads)
      if (details?.editedValue !== undefined) draft.write('value', details.editedValue)
      for (const [index, step] of this.#steps.entries()) {
        const result = step(draft)
        if (result !== 'absent') this.appliedRules.add(index)
        this.hasMaskedRemoval ||= result === 'masked'
        if (result === 'dropped') return null
      }
      for (const name of draft.unknownTypes)
        if (this.unknownTypes.size < MAX_UNKNOWN_TYPES) this.unknownTypes.add(name)
      for (const warning of draft.warnings)
        if (this.ruleWarnings.size < MAX_RULE_WARNINGS) this.ruleWarnings.add(warning)
      const result = draft.toRecord()
      const output = this.#convert(result, record)
      this.#keyMerges.add(record.key(), result.key())
      return output
    } catch (error) {
      if (error instanceof BadRecordError) return error
      // A copy has no option for a header, which a rule sets instead.
      const choices = listChoices(error).filter(({ option }) => option !== 'header')
      if (choices.length > 0) return Object.assign(new BadRecordError(describeError(error)), { choices })
      if (error instanceof KafkaError) return new BadRecordError(asSentence(error.message)) // damaged headers
      throw error
    }
  }

  #matches(record: SourceRecord): boolean {
    const view = this.#payloads.decodedView(record)
    for (const part of view === record ? [] : PARTS) {
      const decoded = this.#payloads.decode(part)
      if (decoded !== null && 'reason' in decoded) this.undecodedReason ??= decoded.reason
    }
    try {
      return this.#matcher.matches(view, record.partition ?? 0)
    } catch (error) {
      throw error instanceof AppError ? new BadRecordError(error.message) : error
    }
  }
}
