import { countOf } from '../../../base/index.ts'
import type { Finding, Severity } from '../../../model/index.ts'
import { findConsumerProblems } from './consumer-findings.ts'
import type { Draft, View } from './draft.ts'
import { listFixes } from './fixes.ts'
import { findProducerProblems } from './producer-findings.ts'
import { findProgressProblems } from './progress-findings.ts'

const SEVERITIES: readonly Severity[] = ['serious', 'warning', 'hint']
const MAX_FINDINGS = 50
const NEWER_VERSION = { library: 'Client', setting: 'Raise its Kafka version setting, or upgrade it' }

/** Returns the findings of an application whose evidence is in the period. Evidence of harm never expires. */
export function listFindings(view: View): Finding[] {
  const { name, isOwn } = view.application
  if (isOwn) return []
  return [
    ...findProducerProblems(view),
    ...findConsumerProblems(view),
    ...findProgressProblems(view),
    ...findRequestProblems(view),
  ]
    .filter(({ source, severity }) => severity === 'serious' || source.lastAtMs >= view.nowMs - view.periodMs)
    .map(({ predicate, source: { subject, count, lastAtMs, records = [] }, fixes, ...draft }) => ({
      ...draft,
      client: name,
      subject,
      message: `${name} ${predicate}`,
      count,
      lastAtMs,
      records,
      fixes: fixes ?? listFixes(draft.kind, view.application),
    }))
    .sort(compareFindings)
    .slice(0, MAX_FINDINGS)
}

/** Puts the most serious first, in an order that does not change with each request. */
export function compareFindings(a: Finding, b: Finding): number {
  return SEVERITIES.indexOf(a.severity) - SEVERITIES.indexOf(b.severity) || a.client.localeCompare(b.client)
}

function* findRequestProblems({ application: { tallies, logins }, ledger }: View): Iterable<Draft> {
  // Correct applications have topics such as `order-picked` and `order-packed` too, so this guess is no warning.
  const typo = { kind: 'topic-typo', severity: 'hint', label: 'Misspells a topic' } as const
  for (const [subject, similarName] of ledger.misspelledTopics) {
    const source = { subject, ...tallies.total('missingTopic', subject) }
    if (source.count > 0)
      yield {
        ...typo,
        source,
        predicate: `asks for the topic ${source.subject}, which does not exist. Did you mean ${similarName}?`,
        evidence: `It has asked ${countOf(source.count, 'time')}.`,
        fixes: [{ library: 'Topic', setting: 'Correct the name, or create the topic' }],
      }
  }
  for (const source of tallies.list('typo'))
    yield {
      ...typo,
      source,
      predicate: `created the topic ${source.subject} by asking for it, which looks like a typo of ${source.detail}.`,
      evidence: 'Its Metadata request allowed automatic creation.',
    }
  for (const source of tallies.list('malformed'))
    yield {
      kind: 'malformed-request',
      severity: 'warning',
      label: 'Sends unreadable requests',
      source,
      predicate: `sent a request that the broker cannot read (${source.subject}), which closed its connection.`,
      evidence: `${source.detail.replace(/\.$/, '')}.${source.amount > 0 ? ' Kafka 4.0 has removed this version.' : ''}`,
      fixes: source.amount > 0 ? [NEWER_VERSION] : [],
    }
  for (const source of tallies.list('onlyInLoupe'))
    yield {
      kind: 'only-in-loupe',
      severity: 'warning',
      label: 'Apache Kafka would refuse this',
      source,
      predicate: `set the config ${source.subject}, which Apache Kafka would refuse.`,
      evidence: source.detail,
      fixes: [
        { library: 'Config', setting: `Remove ${source.subject}, unless your production cluster accepts it` },
      ],
    }
  for (const source of tallies.list('denied')) {
    const isAllowedNow = tallies
      .list('allowed', source.subject)
      .some(({ detail, lastAtMs }) => detail === source.detail && lastAtMs > source.lastAtMs)
    const [type = '', operation = ''] = source.detail.split(' ')
    const resource = `${type.toLowerCase().replace('_', ' ')} ${source.subject}`
    const principal = `User:${logins.join(' or ')}`
    yield {
      kind: 'denied',
      severity: 'serious',
      label: 'Is denied',
      source,
      predicate: `was denied ${operation} on the ${resource}.`,
      evidence: `The ACLs refused ${principal} ${countOf(source.count, 'time')}.${isAllowedNow ? ' A later request was allowed.' : ''}`,
      fixes: isAllowedNow
        ? []
        : [
            {
              library: 'ACL',
              setting: `Allow ${principal} ${operation} on the ${resource}, or remove a DENY`,
            },
          ],
    }
  }
}
