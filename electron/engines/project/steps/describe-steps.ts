/** Turns the result of the file's commands into the sentences of the report. */
import { assertNever } from '#broker/base'
import { plural } from '#broker/data'
import type { Setup } from './setup.ts'
import { nameEntity, nameResource, type Step } from './step.ts'

/** Names what the steps have changed, without values, which can be secrets. */
export function describeSteps({ steps, topics }: Setup): string[] {
  const items = steps.flatMap((step) =>
    step.kind === 'create-topic' && !topics.has(step.topic.name) ? [] : [describeStep(step)],
  )
  const countAcls = (kind: Step['kind']) =>
    new Set(
      steps.flatMap((step) =>
        step.kind === kind && 'acls' in step ? step.acls.map((acl) => JSON.stringify(acl)) : [],
      ),
    ).size
  const [addedCount, removedCount] = [countAcls('add-acls'), countAcls('remove-acls')]
  return [
    ...[
      ...Map.groupBy(
        items.filter((item) => item !== null),
        ([start]) => start,
      ),
    ].map(([start, group]) => `${start} ${[...new Set(group.map(([, text]) => text))].join(', ')}.`),
    ...(addedCount > 0 ? [`${plural(addedCount, 'ACL')}.`] : []),
    ...(removedCount > 0 ? [`The removal of ${plural(removedCount, 'ACL')}.`] : []),
  ]
}

/** Names the stored topics that differ from the commands that would have created them. */
export function describeIgnoredSettings({ ignoredSettings }: Setup): string[] {
  return [...ignoredSettings]
    .filter(([, differences]) => differences.size > 0)
    .map(
      ([name, differences]) =>
        `The topic ${name} exists already, and keeps its settings: ${[...differences.values()].join(', ')}.`,
    )
}

/** Steps with the same start share a sentence. ACLs are only counted. */
function describeStep(step: Step): readonly [start: string, text: string] | null {
  const list = (changes: readonly { readonly name: string; readonly value: unknown }[]) =>
    changes.map(({ name, value }) => (value === null ? `${name} removed` : name)).join(', ')
  switch (step.kind) {
    case 'create-topic':
      return ['The topics', step.topic.name]
    case 'delete-topic':
      return ['The deletion of the topics', step.name]
    case 'add-partitions':
      return ['More partitions for', `${step.name} (${step.totalCount} in total)`]
    case 'alter-configs':
      return ['The configs of', `${nameResource(step.resource)} (${list(step.changes)})`]
    case 'alter-quotas':
      return [
        'The quotas of',
        `${nameEntity(step.entity)} (${list(step.changes.map(({ key, value }) => ({ name: key, value })))})`,
      ]
    case 'set-password':
      return ['The passwords of the SCRAM users', step.user.name]
    case 'delete-password':
      return ['The deletion of the SCRAM users', `${step.user.name} (${step.user.mechanism})`]
    case 'add-acls':
    case 'remove-acls':
      return null
    default:
      return assertNever(step)
  }
}
