/** Filters and transforms records, and converts them for a target. A plan and a run use the same pipeline. */

import { describeError } from '#broker/base'
import { asSentence } from '#broker/data'
import { Masker } from '#broker/data/masking'
import { KafkaError } from '#broker/protocol'
import { TimeLimitError, TimeLimiter } from '#broker/system'
import type { MaskingRules } from '#contract/app/settings'
import { AppError, listChoices, refusal } from '#contract/errors'
import type { CopyRule, CopySpec } from '#contract/kafka/copy'
import { type Allowance, allowChoice } from '#contract/types/write-plan'
import type { UnreadRecords } from '../decode/index.ts'
import { LetterCases, RecordMatcher } from '../read/index.ts'
import type { PayloadReader } from './payload-reader.ts'
import { identifyKey, KeyMerges, refuseMergedKeys, refuseUncomparedKeys } from './plan/key-merges.ts'
import { isKeyPlace } from './plan/rule-plan.ts'
import type { PartRule } from './plan/unused-rules.ts'
import { BadRecordError, LoadNeeded, PARTS, type SourceRecord } from './source-record.ts'
import {
  compileRule,
  hidesAnyData,
  hidesData,
  type RuleSettings,
  type RuleStep,
} from './transform/compile-rule.ts'
import { Draft } from './transform/draft.ts'
import { describeUnknownTypes } from './transform/fit-types.ts'
import { compileCopyHiding } from './transform/hidden-copies.ts'
import { watchScreen } from './transform/watch-screen.ts'
import { watchSuspects } from './transform/watch-suspects.ts'

/** Time limit for a user's code. It covers a slice of records, which normally takes a few milliseconds. */
const SLICE_TIMEOUT_MS = 5_000
const SLICE_RECORDS = 100

/** Maximum number of loads for one record: its schemas, their subjects, and their ids in the target. */
const MAX_LOADS_PER_RECORD = 20

/** A warning with so many names needs no further ones. */
const MAX_UNKNOWN_TYPES = 20
const MAX_RULE_WARNINGS = 20
/** Maximum number of written keys whose tombstones pass a filter. */
const MAX_REMEMBERED_KEYS = 100_000

/** What became of a record: its form in the target, null if a filter dropped it, or the reason to skip it. */
export type Outcome<Output> = Output | null | BadRecordError

export const DROPPED_TOMBSTONES_NOTE =
  'A tombstone has no value, so the filter leaves out the deletions. A row that was deleted in the source can stay in the target.'

type PipelineSpec = Pick<CopySpec, 'filters' | 'predicate' | 'rules' | 'allow'> &
  Partial<Pick<CopySpec, 'target'>>

interface PipelineOptions<Output> extends RuleSettings {
  readonly payloads: PayloadReader
  readonly convert: (record: SourceRecord, original: SourceRecord) => Output | null
  /** It counts only if the target is a file. */
  readonly screenMasking?: MaskingRules | undefined
  /** True if the target is a compacted topic. */
  readonly isCompacted?: boolean
  /** True if the target had no records before the copy. */
  readonly wasEmpty?: boolean
  /** True if an earlier run has written records, whose keys this pipeline does not know. */
  readonly isResumed?: boolean
  /** The keys that another pipeline has seen. */
  readonly keyMerges?: KeyMerges
  /** If true, a field that only a guess would give the name of a hidden one is refused. That reads each record twice. */
  readonly findsSuspects?: boolean
  /** Receives each record after the rules, which is then not converted. */
  readonly inspect?: (draft: Draft) => void
}

export class Pipeline<Output> {
  /** The indexes of the rules that have found the part that they name. */
  readonly appliedRules = new Set<number>()
  /** True if a rule has masked a field, because its schema does not let the rule remove it. */
  hasMaskedRemoval = false
  /** The named types of changed values that Loupe could not check. */
  readonly unknownTypes = new Set<string>()
  /** True if a condition on the value has dropped a tombstone whose key the target may have received. */
  hasDroppedTombstones = false
  /** Set if a filter has seen the raw bytes of a payload that could not be decoded. */
  undecodedReason: string | null = null
  /** What the rules have done to single fields. */
  readonly ruleWarnings = new Set<string>()
  /** Null if no rule can change a key, or if merged keys do no harm or are allowed. */
  readonly keyMerges: KeyMerges | null
  readonly #spec: PipelineSpec
  readonly #options: PipelineOptions<Output>
  /** The source keys of the written records, if the filter would leave their tombstones out of a compacted target. */
  readonly #writtenKeys: Set<string> | null
  readonly #letterCases: LetterCases
  readonly #suspectRules: readonly PartRule[]
  readonly #screen: Masker | null
  readonly #hideCopies: ((draft: Draft) => void) | null
  /** A field that the schema lacks can contain what a rule hides, so such a rule drops it. */
  readonly #keepsUnknownFields: boolean
  readonly #payloads: PayloadReader
  readonly #matcher: RecordMatcher
  readonly #readsValues: boolean
  readonly #steps: readonly RuleStep[]
  readonly #timeLimiter: TimeLimiter | null

  /** `convert` can throw BadRecordError and LoadNeeded. @throws AppError for an invalid filter or rule. */
  constructor(spec: PipelineSpec, options: PipelineOptions<Output>) {
    const { rulePlan, hashSecret, screenMasking, isCompacted = false } = options
    const allows = (name: Allowance) => spec.allow?.includes(name) === true
    this.#spec = spec
    this.#options = options
    this.#payloads = options.payloads
    const changesKeys = spec.rules.some(mayChangeKey) || rulePlan?.copies.some(isKeyPlace) === true
    this.keyMerges =
      isCompacted && changesKeys && !allows('merged-keys') ? (options.keyMerges ?? new KeyMerges()) : null
    this.#letterCases = new LetterCases(allows('any-case') ? [] : spec.filters)
    this.#screen = screenMasking && spec.target?.type === 'file' ? new Masker(screenMasking) : null
    const hasHiding = !allows('readable-copies') && (this.#screen !== null || spec.rules.some(hidesAnyData))
    this.#suspectRules = options.findsSuspects && !allows('unchecked') ? spec.rules.filter(hidesData) : []
    // A copy that resumes with the allowance must hash its keys as before.
    this.#hideCopies =
      rulePlan === undefined || (!hasHiding && rulePlan.copies.length === 0)
        ? null
        : compileCopyHiding(rulePlan, { hashSecret, checksKeys: !allows('readable-copies') })
    this.#keepsUnknownFields = !spec.rules.some(hidesAnyData)
    this.#matcher = new RecordMatcher(spec)
    this.#readsValues =
      /\bvalue\b/.test(spec.predicate) ||
      spec.filters.some(
        ({ target, isNegated }) => !isNegated && (target.type === 'field' || target.type === 'value'),
      )
    this.#writtenKeys = isCompacted && this.#readsValues ? new Set() : null
    const keepsRequiredFields = spec.target?.type === 'topic'
    this.#steps = spec.rules.map((rule) => compileRule(rule, { ...options, keepsRequiredFields }))
    this.#timeLimiter = spec.rules.some(({ action }) => action === 'script') ? new TimeLimiter() : null
  }

  get unreadableTime(): RecordMatcher['unreadableTime'] {
    return this.#matcher.unreadableTime
  }

  /** Returns one outcome for each record. @throws AppError if a registry or a user's code does not answer. */
  async process(records: readonly SourceRecord[]): Promise<Outcome<Output>[]> {
    const outcomes: Outcome<Output>[] = []
    const processSlice = () => {
      for (const record of records.slice(outcomes.length, outcomes.length + SLICE_RECORDS))
        outcomes.push(this.#processRecord(record))
    }
    const unreadRecords: UnreadRecords = {
      peek: (visit) =>
        void records
          .slice(outcomes.length)
          .every((record) => record.details?.problem !== undefined || visit(record)),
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
        this.#payloads.preload(unreadRecords)
        await error.load()
      }
    }
    return outcomes
  }

  #processRecord(record: SourceRecord): Outcome<Output> {
    const { details } = record
    if (details?.problem !== undefined) return new BadRecordError(details.problem)
    try {
      if (this.#matcher.isFiltering && !this.#selects(record)) return null
      const isChanged = this.#steps.length > 0 || this.#screen !== null || details?.editedValue !== undefined
      const result = isChanged ? this.#applyRules(record) : record
      const output = result && this.#options.convert(result, record)
      const key = this.#writtenKeys === null || output === null ? null : record.key()
      if (key !== null && this.#writtenKeys !== null && this.#writtenKeys.size < MAX_REMEMBERED_KEYS)
        this.#writtenKeys.add(identifyKey(key))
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

  /** A tombstone has no value to match. In a compacted target it follows the values of its key, which would otherwise stay. */
  #selects(record: SourceRecord): boolean {
    const isMatch = this.#matches(record)
    if (this.#letterCases.isChecking) this.#letterCases.check(this.#openTexts(record), isMatch)
    const key = isMatch || !this.#readsValues || record.valueStart >= 0 ? null : record.key()
    if (key === null) return isMatch
    const keys = this.#writtenKeys
    if (keys?.has(identifyKey(key))) return true
    if (keys !== null && keys.size < MAX_REMEMBERED_KEYS && this.#options.isResumed !== true) return false
    // A needless tombstone does no harm in a target that has only the records of this copy.
    if (keys !== null && this.#options.wasEmpty === true) return true
    if (keys !== null && !this.#spec.allow?.includes('unchecked'))
      throw refusal(
        'The filter cannot match a tombstone, and Loupe no longer knows whether it has copied its key. If the tombstone is left out, a deleted row can stay in the target.',
        [{ ...allowChoice('unchecked'), label: 'Leave out such tombstones' }],
      )
    this.hasDroppedTombstones = true
    return false
  }

  #openTexts(record: SourceRecord) {
    const payloads = this.#payloads
    return {
      listHeaders: () => record.headers().map(({ key, value }) => ({ key, text: value?.toString() })),
      readPart: (part: 'key' | 'value') => {
        const bytes = record[part]()
        const text = bytes && payloads.text(part, bytes)
        return typeof text === 'string' ? text : undefined
      },
      pathOptionsOf: (part: 'key' | 'value') => payloads.pathOptionsOf(part),
    }
  }

  /** Returns null if a rule drops the record. */
  #applyRules(record: SourceRecord): SourceRecord | null {
    const { target, allow } = this.#spec
    const { rulePlan, inspect } = this.#options
    const draft = new Draft(record, this.#payloads, rulePlan?.hasIntegerKeys)
    if (record.details?.editedValue !== undefined) draft.write('value', record.details.editedValue)
    const checkSuspects = watchSuspects(draft, this.#suspectRules)
    for (const [index, step] of this.#steps.entries()) {
      const result = step(draft)
      if (result !== 'absent') this.appliedRules.add(index)
      this.hasMaskedRemoval ||= result === 'masked'
      if (result === 'dropped') return null
    }
    if (this.#screen !== null) watchScreen(draft, this.#screen)
    if (inspect !== undefined) {
      inspect(draft)
      return null
    }
    this.#hideCopies?.(draft)
    checkSuspects()
    const [unknownTypes] = describeUnknownTypes(draft.unknownTypes)
    if (unknownTypes !== undefined && target?.type === 'topic' && !allow?.includes('unreadable'))
      throw refusal(unknownTypes, [allowChoice('unreadable')])
    for (const name of draft.unknownTypes)
      if (this.unknownTypes.size < MAX_UNKNOWN_TYPES) this.unknownTypes.add(name)
    for (const warning of draft.warnings)
      if (this.ruleWarnings.size < MAX_RULE_WARNINGS) this.ruleWarnings.add(warning)
    const result = draft.isUnchanged
      ? record
      : draft.toRecord({ keepsUnknownFields: this.#keepsUnknownFields })
    const { keyMerges } = this
    const [sourceKey, key] = keyMerges === null ? [] : [record.key(), result.key()]
    if (keyMerges === null || !sourceKey || !key || target?.type !== 'topic') return result
    if (keyMerges.isMerged(sourceKey, key)) throw refuseMergedKeys(target.topic)
    if (keyMerges.isIncomplete) throw refuseUncomparedKeys(target.topic)
    return result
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

function mayChangeKey(rule: CopyRule): boolean {
  if (rule.action === 'script') return /\bkey\b/.test(rule.source)
  return rule.action === 'maskingRules' || rule.target.type === 'key' || rule.target.type === 'keyField'
}
