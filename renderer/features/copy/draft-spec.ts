/** Converts between the form and the definition of a copy. */
import { type CopyRule, type CopySource, type CopySpec, TopicTarget } from '#contract/kafka/copy'
import type { ScanEnd, SeekPosition } from '#contract/kafka/messages'
import { getFormatsStorageKey, PayloadFormats } from '#contract/payload-formats'
import { Condition } from '#contract/types/condition'
import type { ConnectionId } from '#contract/values'
import { parseRuleTarget } from '#logic/copies/rule-target'
import { targetText, toRecordFilters } from '#logic/filter/condition'
import type { TimeContext } from '#logic/filter/parse-time'
import { formatPartitions, parsePartitions } from '#logic/records/partition-text'
import { parseEnd, parseStart } from '#logic/records/range'
import { type CopyDraft, createDraft, type DraftStart, type RuleDraft } from '../../domain/copy/copy-draft.ts'
import { asFolderTarget } from '../../domain/copy/export-fields.tsx'
import { formatIso, type TimeZone } from '../../lib/format-time.ts'
import { readStored } from '../../lib/local-store.ts'

const MAX_PARTITIONS = 10_000

/** Returns what the user still has to enter or correct, if the draft is not complete. */
export function toSpec(draft: CopyDraft, time: TimeContext): CopySpec | string {
  const source = toSource(draft, time)
  if (typeof source === 'string') return source
  const filters = toRecordFilters(draft.conditions, { ...time, isCaseSensitive: draft.isCaseSensitive })
  const rules = draft.rules.map(toRule)
  const problem = [...filters, ...rules].find((result) => typeof result === 'string')
  if (problem !== undefined) return problem
  const topicTarget = TopicTarget.safeParse({ ...draft.topicTarget, topic: draft.topicTarget.topic.trim() })
  const target = draft.targetType === 'file' ? asFolderTarget(draft.fileTarget) : topicTarget.data
  if (target === undefined)
    return draft.topicTarget.topic.trim() === ''
      ? 'Choose the target topic, or enter a new name.'
      : `Check the target. ${topicTarget.error?.issues[0]?.message}`
  const { predicate, speed, maxSkipped, allow } = draft
  return {
    source,
    filters: filters.filter((filter) => typeof filter !== 'string'),
    predicate,
    rules: rules.filter((rule) => typeof rule !== 'string'),
    target,
    speed,
    maxSkipped,
    allow,
  }
}

function toSource(draft: CopyDraft, time: TimeContext): CopySource | string {
  const { connectionId, file, records } = draft
  if (draft.sourceType === 'sql') return { type: 'sql', runId: draft.runId, columns: file.columns }
  // Windows Explorer puts quotes around a copied path.
  const path = file.path.trim().replace(/^"(.*)"$/, '$1')
  if (draft.sourceType === 'file') return path === '' ? 'Choose a file, or drop it here.' : { ...file, path }
  const topic = draft.topic.trim()
  if (topic === '') return 'Choose the source topic.'
  const from = parseStart(draft.range.from, time)
  const to = parseEnd(draft.range.to, time, draft.range.from)
  const partitions = parsePartitions(draft.partitions, MAX_PARTITIONS)
  if (typeof from === 'string') return from
  if (typeof to === 'string') return to
  if (partitions === null) return 'Enter partitions such as 3, 7-12.'
  return {
    type: 'topic',
    connectionId,
    topic,
    from,
    to,
    partitions: [...partitions],
    isolation: draft.hasUncommitted ? 'readUncommitted' : 'readCommitted',
    formats:
      readStored(
        getFormatsStorageKey(connectionId, topic),
        (value) => PayloadFormats.safeParse(value).data ?? null,
      ) ?? undefined,
    records: records ?? undefined,
  }
}

function toRule({ action, part, text }: RuleDraft, index: number): CopyRule | string {
  if (action === 'maskingRules') return { action }
  if (action === 'script') return { action, source: text }
  const target = parseRuleTarget(part)
  if (target === null)
    return `Rule ${index + 1} needs a field such as card.number, or key, value or header NAME.`
  return action === 'set' ? { action, target, value: text } : { action, target }
}

export function toDraft(
  spec: CopySpec,
  { connectionId, timeZone }: { readonly connectionId: ConnectionId; readonly timeZone: TimeZone },
): CopyDraft {
  const { source, target, filters, predicate, speed, maxSkipped } = spec
  return createDraft(connectionId, {
    ...describeSource(source, timeZone),
    conditions: filters.map((filter) => Condition.parse(filter)),
    isCaseSensitive: filters.some(({ isCaseSensitive }) => isCaseSensitive),
    predicate,
    rules: spec.rules.map(toRuleDraft),
    targetType: target.type,
    ...(target.type === 'topic'
      ? { topicTarget: target }
      : { fileTarget: { ...target, path: target.path.replace(/(?<![^\\/])[^\\/]*$/, '') } }),
    speed,
    maxSkipped,
  })
}

function describeSource(source: CopySource, timeZone: TimeZone): DraftStart {
  if (source.type === 'sql') return { sourceType: 'sql', runId: source.runId }
  if (source.type === 'file') return { sourceType: 'file', file: source }
  const describe = (position: SeekPosition | ScanEnd, offsetShift: number) => {
    if (position.type === 'offset') return `offset ${Math.max(0, position.offset + offsetShift)}`
    if (position.type === 'timestamp') return formatIso(Number(position.timestampMs), timeZone)
    return position.type === 'group' ? `group ${position.groupId}` : ''
  }
  return {
    connectionId: source.connectionId,
    topic: source.topic,
    range: { from: describe(source.from, 0), to: describe(source.to, -1) },
    partitions: formatPartitions(source.partitions),
    hasUncommitted: source.isolation === 'readUncommitted',
    records: source.records ?? null,
  }
}

function toRuleDraft(rule: CopyRule): RuleDraft {
  const { action } = rule
  if (!('target' in rule)) return { action, part: '', text: rule.action === 'script' ? rule.source : '' }
  const { target } = rule
  const part = target.type === 'header' ? `header ${target.name}` : targetText(target)
  return { action, part, text: rule.action === 'set' ? rule.value : '' }
}
