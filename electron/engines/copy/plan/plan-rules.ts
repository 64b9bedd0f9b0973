/** Judges what the rules of a copy have done to its sample, and what stays readable. */

import { ValueView } from '#broker/data'
import type { Masker } from '#broker/data/masking'
import { advice, approximate, type Caveat } from '#contract/caveat'
import { AppError, refusal } from '#contract/errors'
import type { CopyRule } from '#contract/kafka/copy'
import { allowChoice } from '#contract/types/write-plan'
import { describeReadableFields } from '#logic/copies/describe-copy'
import type { TextRecord } from '#logic/records/record-text'
import { toTextRecord } from '../files/export-line.ts'
import type { PayloadReader } from '../payload-reader.ts'
import { DROPPED_TOMBSTONES_NOTE, Pipeline } from '../pipeline.ts'
import { BadRecordError, LoadNeeded, type SourceRecord } from '../source-record.ts'
import { describeUnknownTypes } from '../transform/fit-types.ts'
import type { PlanCall } from '../worker-contract.ts'
import { refuseMergedKeys } from './key-merges.ts'
import { listReadableFields } from './list-readable-fields.ts'
import { isKeyPlace } from './rule-plan.ts'
import { describeUnusedRule, type PartRule } from './unused-rules.ts'

/** The records in which a name like that of an unused rule is sought. */
const NAME_SAMPLE_RECORDS = 200
const MAX_NAMED_PLACES = 10

interface RuleContext {
  readonly call: PlanCall
  readonly payloads: PayloadReader
  readonly masker: Masker | null
  readonly sample: readonly SourceRecord[]
  /** The records of the sample that are written. */
  readonly written: readonly Readonly<Record<'before' | 'after', SourceRecord>>[]
  /** The places in which the sample repeats a hidden value. */
  readonly copiedPlaces: readonly string[]
  readonly isExact: boolean
  readonly isCompacted: boolean
}

/** `pipeline` has processed the sample. @throws AppError with code `refused`. */
export async function planRules(pipeline: Pipeline<unknown>, context: RuleContext): Promise<Caveat[]> {
  const { call, masker, isCompacted, isExact, copiedPlaces } = context
  const { target, rules, allow = [] } = call.spec
  const makesOneKey = (rule: CopyRule) =>
    'target' in rule &&
    rule.target.type === 'key' &&
    (rule.action === 'mask' || (rule.action === 'set' && !isExact))
  if (target.type === 'topic' && isCompacted && !allow.includes('merged-keys') && rules.some(makesOneKey))
    throw refuseMergedKeys(target.topic)
  const unusedRuleNotes = await checkUnusedRules(pipeline, context)
  const showsOtherMasking = checkScreenMasking(context)
  const risks = [
    ...pipeline.ruleWarnings,
    ...unusedRuleNotes,
    ...describeUnknownTypes(pipeline.unknownTypes),
    target.type === 'topic' && pipeline.hasDroppedTombstones && DROPPED_TOMBSTONES_NOTE,
    ...(await describeReadable(context)),
  ].filter((warning) => warning !== false)
  const places = copiedPlaces.slice(0, MAX_NAMED_PLACES).map((place) => masker?.mask(place) ?? place)
  const notes = [
    places.length > 0 &&
      `A hidden value also occurs in other places, so Loupe hides it there too: ${places.join(', ')}${copiedPlaces.length > places.length ? ', …' : ''}.${copiedPlaces.some(isKeyPlace) ? ' In the key, it is hashed.' : ''}`,
    pipeline.hasMaskedRemoval &&
      "A field that the schema in Connect's envelope requires is masked instead of removed, because JsonConverter would refuse the record.",
    masker !== null && target.type === 'file' && 'Masking is on, so the file is masked too.',
    showsOtherMasking && 'Masking hides parts of this preview, but not of the written records.',
  ].filter((note) => note !== false)
  return [...risks.map((message) => approximate('risk', message)), ...notes.map((note) => advice(note))]
}

/** Returns a sentence for each rule that finds nothing, unless such a rule should hide data. */
async function checkUnusedRules(pipeline: Pipeline<unknown>, context: RuleContext): Promise<string[]> {
  const { call, payloads, sample, written, isExact } = context
  const { rules, allow = [] } = call.spec
  if (sample.length === 0 || (isExact && written.length === 0)) return []
  const unusedRules: PartRule[] = []
  for (const [index, rule] of rules.entries()) {
    if (!('target' in rule) || pipeline.appliedRules.has(index)) continue
    // The name is right if only the filter or an earlier rule has kept the rule from its field.
    const alone = new Pipeline(
      { filters: [], predicate: '', rules: [rule] },
      { ...call, payloads, inspect: () => {}, convert: () => null },
    )
    await alone.process(sample)
    if (alone.appliedRules.size === 0 && !namesKeyCopy(rule, context.copiedPlaces)) unusedRules.push(rule)
  }
  if (unusedRules.length === 0) return []
  const records = await readTexts(sample.slice(-NAME_SAMPLE_RECORDS), context)
  const hasValues = sample.some(({ valueStart }) => valueStart >= 0)
  const mayLeak = ({ action, target }: PartRule) => {
    if (action === 'set' || allow.includes('unused-rules')) return false
    if ('path' in target || target.type === 'header') return target.type !== 'field' || hasValues || !isExact
    // No name can be misspelled, but the user can mean a field that is named `key` or `value`.
    return records.some(({ value }) => value.text.includes(`"${target.type}":`))
  }
  const leakingRules = unusedRules.filter(mayLeak)
  const describe = (rule: PartRule) => describeUnusedRule(rule, records)
  if (leakingRules.length > 0)
    throw refusal(leakingRules.map(describe).join(' '), [allowChoice('unused-rules')])
  return unusedRules.map(describe)
}

function namesKeyCopy({ target }: PartRule, copiedPlaces: readonly string[]): boolean {
  const name = target.type === 'field' ? `.${target.path.at(-1)?.toLowerCase()}` : null
  return copiedPlaces.some(
    (place) => name !== null && isKeyPlace(place) && place.toLowerCase().endsWith(name),
  )
}

/**
 * Returns true if the preview hides a value that a topic receives as it is. That needs a choice, unless the records come from
 * the user's file or stay in their topic.
 */
function checkScreenMasking({ call, masker, payloads, written }: RuleContext): boolean {
  const { source, target, rules, allow = [] } = call.spec
  if (masker === null || target.type === 'file' || rules.some(({ action }) => action === 'maskingRules'))
    return false
  const listTexts = (record: SourceRecord, recordMasker: Masker | null) => {
    const { key, value, headers } = toTextRecord(record, payloads, recordMasker)
    return [key, value, ...headers.map((header) => header.value)].flatMap(({ kind, text }) =>
      kind === 'json'
        ? ValueView.open(text)
            .listScalars({ entersStrings: true })
            .flatMap((scalar) =>
              scalar.type === 'null' ? [] : `${scalar.storedPath.join('.')} ${scalar.text}`,
            )
        : text,
    )
  }
  const hidesWrittenText = ({ before, after }: RuleContext['written'][number]) => {
    try {
      const visibleTexts = new Set(listTexts(after, masker))
      const hiddenTexts = listTexts(after, null).filter((text) => text !== '' && !visibleTexts.has(text))
      const sourceTexts = new Set(hiddenTexts.length === 0 ? [] : listTexts(before, null))
      return hiddenTexts.some((text) => sourceTexts.has(text))
    } catch (error) {
      // Without its schema, a payload is binary, and masking hides it completely.
      if (error instanceof AppError || error instanceof LoadNeeded) return true
      throw error
    }
  }
  if (!written.some(hidesWrittenText)) return false
  const staysInPlace =
    source.type === 'file' || (source.connectionId === target.connectionId && source.topic === target.topic)
  if (staysInPlace || allow.includes('unmasked')) return true
  throw refusal(
    `Masking is on and hides parts of these records, but ${target.topic} would receive them unmasked.`,
    [{ label: 'Mask the copied records', option: 'maskingRules', value: true }, allowChoice('unmasked')],
  )
}

async function readTexts(
  records: readonly SourceRecord[],
  { call, payloads, masker }: RuleContext,
): Promise<TextRecord[]> {
  const convert = (record: SourceRecord) => toTextRecord(record, payloads, masker)
  const pipeline = new Pipeline({ filters: [], predicate: '', rules: [] }, { ...call, payloads, convert })
  const outcomes = await pipeline.process(records)
  return outcomes.flatMap((outcome) =>
    outcome === null || outcome instanceof BadRecordError ? [] : [outcome],
  )
}

/** Names all that stays readable, if the user may expect the result to be masked. */
async function describeReadable({ sample, isExact, ...source }: RuleContext): Promise<string[]> {
  const { spec, screenMasking, leavesProduction = false } = source.call
  const isMasked =
    spec.rules.some(({ action }) => action !== 'set' && action !== 'script') ||
    (spec.target.type === 'file' && screenMasking !== undefined)
  if (!isMasked && !leavesProduction) return []
  try {
    const fields = await listReadableFields(sample, source)
    return [
      ...describeReadableFields(fields),
      fields.losesUnknownBytes &&
        'Some records lose the bytes that their schema or format does not describe, such as unknown fields of Protobuf.',
      !isExact &&
        'Loupe has checked only a sample. Other records may contain more fields that remain readable.',
    ].filter((sentence) => sentence !== false)
  } catch (error) {
    // A registry that does not answer must not block a copy that needs no schemas.
    if (!(error instanceof AppError)) throw error
    return [`Loupe cannot list the fields that stay readable. ${error.message}`]
  }
}
