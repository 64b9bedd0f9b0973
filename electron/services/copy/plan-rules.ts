/** Judges what the rules of a copy have done to its sample, and what stays readable. */
import type { Masker } from '#broker/serde/masker'
import { approximate, type Caveat } from '#contract/caveat'
import { AppError } from '#contract/errors'
import { describeReadableFields } from '#contract/logic/copies/describe-copy'
import type { TextRecord } from '#contract/logic/records/record-text'
import { toTextRecord } from './files/export-line.ts'
import { listReadableFields } from './list-readable-fields.ts'
import type { PayloadReader } from './payload-reader.ts'
import { DROPPED_TOMBSTONES_NOTE, Pipeline } from './pipeline.ts'
import { mergesKeys } from './plan-target.ts'
import { BadRecordError, type SourceRecord } from './source-record.ts'
import { describeUnknownTypes } from './transform/fit-types.ts'
import { describeUnusedRule } from './unused-rules.ts'
import type { PlanCall } from './worker-contract.ts'

/** The records in which a name like that of an unused rule is sought. */
const NAME_SAMPLE_RECORDS = 200

interface RuleContext {
  readonly call: PlanCall
  readonly payloads: PayloadReader
  readonly masker: Masker | null
  readonly sample: readonly SourceRecord[]
  /** The records of the sample that are written, as they were before the rules. */
  readonly written: readonly SourceRecord[]
  readonly isExact: boolean
  readonly isCompacted: boolean
}

/** `pipeline` has processed the sample. */
export async function planRules(pipeline: Pipeline<unknown>, context: RuleContext) {
  const { call, masker, written, isCompacted } = context
  const { spec } = call
  const { target } = spec
  const readable = await describeReadable(context)
  const unusedRules = spec.rules.flatMap((rule, index) =>
    'target' in rule && written.length > 0 && !pipeline.appliedRules.has(index) ? [rule] : [],
  )
  const namedRecords =
    unusedRules.length === 0 ? [] : await readTexts(written.slice(-NAME_SAMPLE_RECORDS), context)
  const risks = [
    target.type === 'topic' && isCompacted && (pipeline.keyWarning !== null || spec.rules.some(mergesKeys))
      ? `A rule makes different keys equal, and ${target.topic} is compacted, so it keeps only the last of their records. Hash the key instead.`
      : pipeline.keyWarning !== null && pipeline.keyWarning,
    ...pipeline.ruleWarnings,
    ...unusedRules.map((rule) => describeUnusedRule(rule, namedRecords)),
    ...describeUnknownTypes(pipeline.unknownTypes),
    target.type === 'topic' && pipeline.hasDroppedTombstones && DROPPED_TOMBSTONES_NOTE,
    pipeline.hasMaskedRemoval &&
      "A field that the schema in Connect's envelope requires is masked instead of removed, because JsonConverter would refuse the record.",
    masker !== null &&
      (target.type === 'file'
        ? 'Masking is on, so the file is masked too.'
        : 'Masking hides parts of this preview, but not of the copied records. Add a rule to mask them.'),
    ...readable,
  ].filter((warning) => warning !== false)
  const caveats: Caveat[] = risks.map((message) => approximate('risk', message))
  return { caveats, hasUnusedMask: unusedRules.some(({ action }) => action !== 'set') }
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
      !isExact && 'Loupe has checked only a sample. Other records can have more fields that stay readable.',
    ].filter((sentence) => sentence !== false)
  } catch (error) {
    // A registry that does not answer must not block a copy that needs no schemas.
    if (!(error instanceof AppError)) throw error
    return [`Loupe cannot list the fields that stay readable. ${error.message}`]
  }
}
