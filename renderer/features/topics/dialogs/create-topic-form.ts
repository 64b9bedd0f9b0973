import { formatDuration, plural } from '#broker/data'
import { readConfigValue, toRawConfigValue } from '#logic/changes/config-units'
import { checkTopicName } from '#logic/changes/topic-name'
import { commandConfigArgs, formatShellCommand } from '#logic/shell/shell-command'

/** The form values of the “Create topic” dialog, and their validation. */
export interface TopicDraft {
  readonly name: string
  readonly partitionCount: number | null
  readonly replicationFactor: number | null
  readonly cleanupPolicy: 'delete' | 'compact' | 'compact,delete'
  readonly retention: string
  readonly localRetention: string
  readonly minInSyncReplicas: number | null
  /** Additional configs, one `name=value` per line. */
  readonly moreConfigs: string
}

export type DraftProblems = Readonly<Partial<Record<keyof TopicDraft, string>>>

/** The options for `retention.ms`. An empty value means the broker default. */
const RETENTION_OPTIONS = [
  { value: '', label: 'Broker default' },
  { value: '3600000', label: '1 hour' },
  { value: '86400000', label: '1 day' },
  { value: '259200000', label: '3 days' },
  { value: '604800000', label: '7 days' },
  { value: '2592000000', label: '30 days' },
  { value: '31536000000', label: '1 year' },
  { value: '-1', label: 'No limit' },
] as const

/** The options for `local.retention.ms`. An empty value means no tiered storage. */
export const LOCAL_RETENTION_OPTIONS = [
  { value: '', label: 'Off' },
  { value: '60000', label: 'Keep 1 minute locally' },
  { value: '3600000', label: 'Keep 1 hour locally' },
  { value: '86400000', label: 'Keep 1 day locally' },
] as const

const MAX_PARTITIONS = 10_000

/**
 * Validates the draft, and returns an error message for each invalid field.
 */
export function validateTopicDraft(
  draft: TopicDraft,
  brokerCount: number | null,
  existingTopicNames: readonly string[] = [],
): DraftProblems {
  const problems: { -readonly [Key in keyof TopicDraft]?: string } = {}
  const nameProblem =
    draft.name === '' ? 'A topic needs a name.' : checkTopicName(draft.name, existingTopicNames).problem
  if (nameProblem !== null) problems.name = nameProblem
  const { partitionCount, replicationFactor, minInSyncReplicas } = draft
  if (partitionCount === null || partitionCount < 1) problems.partitionCount = 'At least one partition.'
  else if (partitionCount > MAX_PARTITIONS) problems.partitionCount = 'At most 10,000 partitions.'
  if (replicationFactor === null || replicationFactor < 1)
    problems.replicationFactor = 'At least one replica.'
  else if (brokerCount !== null && replicationFactor > brokerCount) {
    problems.replicationFactor = `The cluster has ${plural(brokerCount, 'broker')}, and each replica must be on a different broker.`
  } else if (minInSyncReplicas !== null && minInSyncReplicas > replicationFactor) {
    problems.minInSyncReplicas =
      'Must not be larger than the replication factor: writes with acks=all would fail.'
  }
  if (draft.localRetention !== '' && draft.cleanupPolicy !== 'delete')
    problems.localRetention = 'A compacted topic cannot use tiered storage.'
  const invalidLine = parseConfigLines(draft.moreConfigs).find((line) => !/^[a-z][\w.]*\s*=/.test(line))
  if (invalidLine !== undefined) problems.moreConfigs = `“${invalidLine}” must have the form name=value.`
  else
    for (const [name, text] of parseConfigEntries(draft.moreConfigs)) {
      const { problem } = readConfigValue(name, text)
      if (problem !== undefined) problems.moreConfigs ??= `${name}: ${problem}`
    }
  return problems
}

/** Returns the config overrides of the new topic. Omits the fields that still have their default value. */
export function configOverrides(draft: TopicDraft): Record<string, string> {
  const extraConfigs = parseConfigEntries(draft.moreConfigs).map(
    ([name, text]) => [name, toRawConfigValue(name, text)] as const,
  )
  return {
    ...(draft.cleanupPolicy === 'delete' ? {} : { 'cleanup.policy': draft.cleanupPolicy }),
    ...(draft.retention === '' ? {} : { 'retention.ms': draft.retention }),
    // Only closed segments move, and a busy partition would keep its segment open for a week.
    ...(draft.localRetention === ''
      ? {}
      : {
          'remote.storage.enable': 'true',
          'local.retention.ms': draft.localRetention,
          'segment.ms': draft.localRetention,
        }),
    ...(draft.minInSyncReplicas === null ? {} : { 'min.insync.replicas': String(draft.minInSyncReplicas) }),
    ...Object.fromEntries(extraConfigs),
  }
}

/** Puts each config of an existing topic into its field of the form, and the others into "More configs". */
export function toDraftFields(configs: Readonly<Record<string, string>>): Partial<TopicDraft> {
  const {
    'retention.ms': retention = '',
    'min.insync.replicas': minInSync,
    'cleanup.policy': policy,
    ...others
  } = configs
  const [compacts, deletes] = [policy?.includes('compact') === true, policy?.includes('delete') === true]
  return {
    retention,
    minInSyncReplicas: minInSync === undefined ? null : Number(minInSync),
    cleanupPolicy: compacts ? (deletes ? 'compact,delete' : 'compact') : 'delete',
    // An empty policy, which neither deletes nor compacts, has no option.
    moreConfigs: Object.entries(policy === '' ? { ...others, 'cleanup.policy': policy } : others)
      .map(([name, value]) => `${name}=${value}`)
      .join('\n'),
  }
}

/** Returns the usual options, and the current value if it is none of them. */
export function listRetentionOptions(retention: string): readonly { value: string; label: string }[] {
  if (RETENTION_OPTIONS.some(({ value }) => value === retention)) return RETENTION_OPTIONS
  return [...RETENTION_OPTIONS, { value: retention, label: formatDuration(Number(retention)) }]
}

/** The equivalent kafka-topics.sh command. */
export function createTopicCommand(
  draft: TopicDraft,
  bootstrapServers: string,
  securityFolder?: string,
): string {
  return formatShellCommand([
    'kafka-topics.sh',
    '--bootstrap-server',
    bootstrapServers.split(',')[0] ?? '',
    ...commandConfigArgs(securityFolder),
    '--create',
    '--topic',
    draft.name || 'NAME',
    '--partitions',
    String(draft.partitionCount ?? 1),
    '--replication-factor',
    String(draft.replicationFactor ?? 1),
    ...Object.entries(configOverrides(draft)).flatMap(([name, value]) => ['--config', `${name}=${value}`]),
  ])
}

function parseConfigLines(text: string): readonly string[] {
  return text
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '' && !line.startsWith('#'))
}

function parseConfigEntries(text: string): (readonly [name: string, value: string])[] {
  return parseConfigLines(text).map((line) => {
    const separatorIndex = line.indexOf('=')
    return [line.slice(0, separatorIndex).trim(), line.slice(separatorIndex + 1)]
  })
}
