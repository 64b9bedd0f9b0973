/** What the user has chosen in "Reproduce locally", and the spec and the command that it stands for. */
import {
  type CopyPlace,
  DEFAULT_RANGE,
  type ExactCopySpec,
  type MaskingChoices,
} from '#contract/kafka/exact-copy'
import { formatPlace } from '#logic/copies/describe-copy'
import { parseEndTime, parsePastTime, type TimeContext } from '#logic/filter/parse-time'
import { formatShellCommand } from '#logic/shell/shell-command'

/** Where the dialog was opened. */
export interface ReproduceRequest {
  readonly groupId?: string | null
  readonly record?: CopyPlace
  readonly topics?: readonly string[]
}

export interface ReproduceDraft {
  readonly groupId: string
  readonly record: CopyPlace | null
  readonly range: 'position' | 'period'
  readonly beforeCount: number | null
  readonly afterCount: number | null
  readonly since: string
  readonly until: string
  readonly skipsLate: boolean
  readonly topics: readonly string[]
  readonly partialTopics: readonly string[]
  readonly wholeTopics: readonly string[]
  readonly hasInternalTopics: boolean
  readonly rewindsGroup: boolean
  readonly target: 'cluster' | 'file'
  readonly fileName: string
  readonly isMasked: boolean
  readonly keepsUndecodable: boolean
  /** Null unless everything else is masked. */
  readonly exceptFields: readonly string[] | null
  readonly masksNames: boolean
}

export interface DraftProps {
  readonly draft: ReproduceDraft
  readonly onChange: (change: Partial<ReproduceDraft>) => void
}

export function createDraft({ groupId, record, topics = [] }: ReproduceRequest): ReproduceDraft {
  return {
    ...DEFAULT_RANGE,
    groupId: groupId ?? '',
    record: record ?? null,
    range: 'position',
    since: '15m',
    until: '',
    skipsLate: false,
    topics,
    partialTopics: [],
    wholeTopics: [],
    hasInternalTopics: false,
    rewindsGroup: true,
    target: 'cluster',
    fileName: `${(groupId || record?.topic || 'copy').replace(/[^\w.-]+/g, '-')}.loupe`,
    isMasked: true,
    keepsUndecodable: false,
    exceptFields: null,
    masksNames: false,
  }
}

export function toChoices({ keepsUndecodable, exceptFields, masksNames }: ReproduceDraft): MaskingChoices {
  return {
    keepsUndecodable,
    exceptFields: exceptFields && [...exceptFields],
    masksNames: masksNames && exceptFields !== null,
  }
}

/** Returns what is missing if the draft is incomplete. */
export function toSpec(draft: ReproduceDraft, time: TimeContext): ExactCopySpec | string {
  const { record, beforeCount, afterCount } = draft
  const isPeriod = draft.range === 'period'
  const fromMs = parsePastTime(draft.since, time)
  const toMs = draft.until.trim() === '' ? undefined : parseEndTime(draft.until, time, draft.since)
  if (isPeriod && (fromMs === null || toMs === null))
    return 'Enter times such as 14:30, 2h or 2026-03-01 09:15.'
  if (!isPeriod && (beforeCount === null || !afterCount)) return 'Enter the numbers of records.'
  if (draft.groupId === '' && record === null && draft.topics.length === 0)
    return 'Choose a group or a topic.'
  return {
    groupId: draft.groupId || null,
    record: isPeriod ? null : record,
    period: isPeriod ? { fromMs: Number(fromMs), toMs: toMs === undefined ? null : Number(toMs) } : null,
    skipsLate: isPeriod && draft.skipsLate,
    beforeCount: beforeCount ?? DEFAULT_RANGE.beforeCount,
    afterCount: afterCount || DEFAULT_RANGE.afterCount,
    topics: [...new Set([...(isPeriod && record !== null ? [record.topic] : []), ...draft.topics])],
    wholeTopics: [...draft.wholeTopics],
    partialTopics: [...draft.partialTopics, ...(isPeriod && record !== null ? [record.topic] : [])],
    hasInternalTopics: draft.hasInternalTopics,
    rewindsGroup: draft.rewindsGroup && draft.groupId !== '' && (isPeriod || record !== null),
  }
}

export function formatCommand(sourceName: string, spec: ExactCopySpec, draft: ReproduceDraft): string {
  const { groupId, record, period, beforeCount, afterCount } = spec
  const flag = (name: string, ...values: (string | number | null | false)[]) =>
    values.flatMap((value) => (value === null || value === false ? [] : [`--${name}`, String(value)]))
  const toTime = (ms: number | null | undefined) => (typeof ms === 'number' ? new Date(ms).toJSON() : null)
  const masksAll = draft.isMasked && draft.exceptFields !== null
  const switches = {
    'internal-topics': spec.hasInternalTopics,
    'skip-late': spec.skipsLate,
    rewind: spec.rewindsGroup,
    'no-masking': !draft.isMasked,
    'keep-undecodable': draft.isMasked && draft.keepsUndecodable,
    'mask-all': masksAll,
    'mask-names': masksAll && draft.masksNames,
    exact: true,
  }
  return formatShellCommand([
    'loupe',
    'local-copy',
    sourceName,
    ...flag('group', groupId),
    ...flag('record', record && formatPlace(record)),
    ...flag('since', toTime(period?.fromMs)),
    ...flag('until', toTime(period?.toMs)),
    ...flag('before', period === null && beforeCount !== DEFAULT_RANGE.beforeCount && beforeCount),
    ...flag('after', period === null && afterCount !== DEFAULT_RANGE.afterCount && afterCount),
    ...flag('topic', ...spec.topics),
    ...flag('whole', ...spec.wholeTopics),
    ...flag('partial', ...spec.partialTopics),
    ...Object.entries(switches).flatMap(([name, isOn]) => (isOn ? `--${name}` : [])),
    ...flag('except', ...(masksAll ? (draft.exceptFields ?? []) : [])),
    ...flag('to-file', draft.target === 'file' && draft.fileName),
  ])
}
