import { plural } from '#broker/data'
import { type ListSubject, selectCaveats } from '#contract/caveat'
import type { AccessLimit, AccessReport, Right } from '#contract/kafka/access'
import { formatPattern } from '#logic/access/access-text'

type Facts = Pick<AccessReport, 'topics' | 'groups' | 'caveats' | 'clusterOperations'> & {
  readonly areBrokerConfigsRefused: boolean
}

/** Returns what the login's rights keep Loupe from showing. A right that the brokers do not report is not missing. */
export function listLimits({
  topics,
  groups,
  caveats,
  clusterOperations,
  areBrokerConfigsRefused,
}: Facts): AccessLimit[] {
  const onAll = (operation: Right['operation'], resourceType: Right['resourceType']) => ({
    operation,
    resourceType,
    name: '*',
    isPrefix: false,
  })
  const isHidden = (subject: ListSubject) => selectCaveats(caveats, subject).length > 0
  const lacksCluster = clusterOperations?.includes('DESCRIBE') === false
  const doubt = lacksCluster ? ' Loupe can confirm this permission only with Describe on the cluster.' : ''
  const limits: AccessLimit[] = []
  for (const [operation, right, noun, effect] of [
    ['READ', 'Read', 'records', 'Messages, search and SQL are closed for'],
    ['DESCRIBE_CONFIGS', 'DescribeConfigs', 'configs', 'Loupe cannot show, export or check the configs of'],
  ] as const)
    for (const row of topics.filter(({ operations }) => operations?.includes(operation) === false))
      limits.push({
        id: `${noun}:${formatPattern(row)}`,
        title: `The ${noun} of ${formatPattern(row)}`,
        effect: `${effect} ${plural(row.names.length, 'topic')}.`,
        right: { operation: right, resourceType: 'topic', name: row.name, isPrefix: row.isPrefix },
      })
  if (lacksCluster)
    limits.push({
      id: 'sizes',
      title: 'Sizes on disk, and the ACLs',
      effect: 'Sizes are shown as a dash, and Loupe cannot warn about a full disk or a missing controller.',
      right: onAll('Describe', 'cluster'),
    })
  if (areBrokerConfigsRefused)
    limits.push({
      id: 'configs',
      title: 'The configs of the brokers',
      effect: 'Loupe cannot show or compare the configs of brokers, or the quotas.',
      right: onAll('DescribeConfigs', 'cluster'),
    })
  if (isHidden('groups') || groups.some(({ operations }) => operations?.length === 0))
    limits.push({
      id: 'groups',
      title: 'The lag of other groups',
      effect: `A topic can look unused although another team reads it.${doubt}`,
      right: onAll('Describe', 'group'),
    })
  if (isHidden('topics'))
    limits.push({
      id: 'topics',
      title: 'Totals for the whole cluster',
      effect: `Counts, lag and health cover only the topics that you see.${doubt}`,
      right: onAll('Describe', 'topic'),
    })
  return limits
}
