/** `kafka-acls`. Source: Kafka's AclCommand. */
import { describeError } from '#broker/base'
import { type Acl, matchesFilter, PATTERN } from '#broker/security'
import { type Answer, UNKNOWN } from '../shell/shell.ts'
import { type Action, type Command, noteChange, runStep } from './command.ts'
import { readAcls } from './read-acls.ts'

/** The filter value for every operation and permission. */
const ANY = 1

/** Returns null for a form whose effect Loupe does not know. */
export function runKafkaAcls(command: Command): Answer | null {
  const { words, options, report, isTaken } = command
  if (!options.all.has('--add') && !options.all.has('--remove')) return null
  options.useWhere(() => true)
  if (options.all.has('--remove') && !options.all.has('--force') && isTaken) {
    report.isSetup = true
    return report.fail(
      'the removal of ACLs',
      'without --force, kafka-acls asks for a confirmation on a terminal',
    )
  }
  return changeAcls(command, words)
}

/** `words` are those of `kafka-acls --add` or `--remove`. */
export function changeAcls(action: Action, words: readonly string[]): Answer {
  const { report, cluster, setup } = action
  const split = words.flatMap((word) => /^(--[\w-]+)=(.*)$/s.exec(word)?.slice(1) ?? word)
  const valuesOf = (option: RegExp) => split.filter((_, index) => option.test(split[index - 1] ?? ''))
  const principals = valuesOf(/^--(allow|deny)-principal$/)
  const thing = `ACLs for ${principals.join(' and ') || 'all principals'}`
  if (!noteChange(action, thing, !words.join().includes(UNKNOWN))) return {}
  const hosts = valuesOf(/^--(allow|deny)-host$/).filter((host) => host !== '*')
  if (hosts.length > 0)
    report.sentences.add(
      `ACLs name the hosts ${hosts.join(', ')}. Loupe's clients come from other addresses than in Docker, usually from 127.0.0.1.`,
    )
  if (!cluster.hasAuthorizer) {
    const cause = 'the brokers have no authorizer'
    if (words.some((word) => word.startsWith('--bootstrap-'))) return report.fail('ACLs', cause)
    // ZooKeeper and Redpanda store ACLs that nothing enforces.
    report.sentences.add(`The ACLs: ${cause}.`)
    return {}
  }
  const isRemoval = words.includes('--remove')
  // Without a principal, the command removes every ACL of its resources.
  const removesAll = isRemoval && principals.length === 0
  let acls: Acl[]
  try {
    acls = readAcls([
      ...words.map((word) => (word === '--remove' ? '--add' : word)),
      ...(removesAll ? ['--allow-principal', 'User:*'] : []),
    ])
  } catch (error) {
    report.sentences.add(`The ${thing}. ${describeError(error)}`)
    return {}
  }
  if (!isRemoval) return runStep(action, thing, { kind: 'add-acls', acls })
  const patternName = valuesOf(/^--resource-pattern-type$/)[0]?.toUpperCase()
  const filters = acls.map((acl) => ({
    resourceTypeFilter: acl.resourceType,
    resourceNameFilter: acl.resourceName,
    patternTypeFilter:
      patternName === 'ANY' || patternName === 'MATCH' ? PATTERN[patternName] : acl.patternType,
    principalFilter: removesAll ? null : acl.principal,
    hostFilter: removesAll ? null : acl.host,
    operation: removesAll ? ANY : acl.operation,
    permissionType: removesAll ? ANY : acl.permissionType,
  }))
  const matches = setup.acls.filter((acl) => filters.some((filter) => matchesFilter(filter, acl)))
  return matches.length === 0 ? {} : runStep(action, thing, { kind: 'remove-acls', acls: matches })
}
