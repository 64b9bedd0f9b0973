/** Tells a user what a mirror will copy, and what on the target is in its way. It changes nothing. */
import type { Finding } from '../../plugin.ts'
import { readIntervalMs } from './mirror-settings.ts'
import { type Mirror, readBothSides } from './mirror-sides.ts'
import { readConfigs, readSizeLimit, SIZE_LIMIT, selectTopics } from './remote-topics.ts'

const MAX_FINDINGS = 20

/** The first finding counts the topics. */
export async function inspectMirror(mirror: Mirror): Promise<Finding[]> {
  const { names, settings, source, target } = mirror
  const { sourceMetadata, targetMetadata } = await readBothSides(mirror)
  const topics = selectTopics(mirror, sourceMetadata).filter(({ name }) => !names.isHeartbeatsTopic(name))
  const pairs = topics.flatMap((topic) => {
    const remote = targetMetadata.topics.get(names.toRemoteTopic(topic.name))
    return remote === undefined ? [] : [{ topic, remote }]
  })
  const [sourceConfigs, targetConfigs] = await Promise.all([
    readConfigs(
      mirror,
      source,
      pairs.map(({ topic }) => topic.name),
    ),
    readConfigs(
      mirror,
      target,
      pairs.map(({ remote }) => remote.name),
    ),
  ])
  const problems = pairs.flatMap(({ topic, remote }) => {
    const findings: Finding[] = []
    const [count, remoteCount] = [topic.partitions.length, remote.partitions.length]
    if (remoteCount < count)
      findings.push({
        level: 'warning',
        text: `${remote.name} has ${remoteCount} of the ${count} partitions of ${topic.name}. The mirror adds the others, and refuses the topic if it contains other records than copies.`,
      })
    const [limit, remoteLimit] = [
      readSizeLimit(sourceConfigs.get(topic.name)),
      readSizeLimit(targetConfigs.get(remote.name)),
    ]
    if (remoteLimit < limit && readIntervalMs(settings, 'sync.topic.configs') === null)
      findings.push({
        level: 'warning',
        text: `${remote.name} accepts ${remoteLimit} bytes, but ${topic.name} accepts ${limit}. A larger record stops the mirror.`,
        fix: `Raise ${SIZE_LIMIT} of ${remote.name}, or let the mirror copy configs.`,
        setting: 'sync.topic.configs.enabled',
      })
    return findings
  })
  const hiddenCount = problems.length - MAX_FINDINGS
  return [
    {
      level: topics.length === 0 ? 'warning' : 'ok',
      text: `${topics.length} of the ${sourceMetadata.topics.size} topics of ${source.label} match.`,
      setting: 'topics',
    },
    ...problems.slice(0, MAX_FINDINGS),
    ...(hiddenCount > 0
      ? [{ level: 'warning', text: `There are ${hiddenCount} more such warnings.` } as const]
      : []),
  ]
}
