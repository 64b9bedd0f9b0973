/** The commands of Redpanda's `rpk` for topics, users and ACLs. */
import { type Answer, UNKNOWN } from '../shell/shell.ts'
import { type Command, combineAnswers } from './command.ts'
import { alterConfigs } from './config-changes.ts'
import { changeAcls } from './kafka-acls.ts'
import { compileTopicPattern } from './kafka-topics.ts'
import { addPartitions, changeTopic, createTopic, deleteTopic, findTopicDoubt } from './topic-changes.ts'
import { deletePassword, setPassword } from './user-changes.ts'

/** The options of ACLs that `kafka-acls` has too. In `rpk`, each takes a list. */
const ACL_OPTIONS = [
  '--allow-principal',
  '--deny-principal',
  '--allow-host',
  '--deny-host',
  '--topic',
  '--group',
  '--transactional-id',
  '--operation',
  '--resource-pattern-type',
]

/** Returns null for a form whose effect Loupe does not know. */
export function runRpk(command: Command): Answer | null {
  const { operands, list, last } = command
  const start = operands.findIndex(
    (word, index) => /^(topic|user)$/.test(word) || (word === 'acl' && operands[index + 1] !== 'user'),
  )
  const [noun, verb = '', ...names] = start < 0 ? [] : operands.slice(start)
  list('-X', '--user', '--sasl-mechanism')
  const password = last('--password')
  if (noun === 'topic') return runTopic(command, verb, names)
  if (noun === 'acl') return runAcl(command, verb)
  return noun === 'user'
    ? runUser(command, verb, { name: last('--new-username') ?? names[0], password })
    : null
}

function runTopic(command: Command, verb: string, names: readonly string[]): Answer | null {
  const { list, last, setup } = command
  const forEach = (change: (name: string) => Answer, targets = names) => combineAnswers(targets.map(change))
  switch (verb) {
    case 'list':
    case 'ls': {
      // Redpanda's defaults are 1 partition and 1 replica.
      const rows = [...setup.topics.values()]
        .filter(({ name }) => !name.startsWith('__'))
        .map(
          (each) => `${each.name}  ${Math.abs(each.partitionCount)}  ${Math.abs(each.replicationFactor)}\n`,
        )
      return {
        output: `NAME  PARTITIONS  REPLICAS\n${rows.join('')}`,
        doubt: findTopicDoubt(setup, () => true),
      }
    }
    case 'describe': {
      const [name = ''] = names
      const doubt = findTopicDoubt(setup, (each) => each === name || name.includes(UNKNOWN))
      return { code: Number(!setup.topics.has(name)), doubt }
    }
    case 'create': {
      if (last('--dry', '-d') !== undefined) return {}
      const settings = {
        partitions: last('-p', '--partitions'),
        replicas: last('-r', '--replicas'),
        pairs: list('-c', '--topic-config'),
        mayExist: last('--if-not-exists') !== undefined,
      }
      return forEach((name) => createTopic(command, { name, ...settings }))
    }
    case 'alter-config': {
      if (last('--dry') !== undefined) return {}
      list('--no-confirm')
      const changes = { pairs: list('-s', '--set'), deletedNames: list('-d', '--delete') }
      return forEach((name) =>
        changeTopic(command, name, () => alterConfigs(command, { type: 'topic', name }, changes)),
      )
    }
    case 'add-partitions': {
      const added = last('-n', '--num') ?? ''
      const toTotal = (count: number) =>
        /^\d+$/.test(added) ? String(Math.abs(count) + Number(added)) : added
      return forEach((name) => addPartitions(command, name, toTotal))
    }
    case 'delete': {
      const patterns = last('-r', '--regex') === undefined ? null : names.map(compileTopicPattern)
      if (patterns?.includes(null)) return null
      command.report.isSetup = true
      // A missing topic is only a row of the output.
      const targets = [...setup.topics.keys()].filter((name) =>
        patterns === null
          ? names.includes(name)
          : !name.startsWith('_') && patterns.some((matches) => matches?.(name)),
      )
      return forEach((name) => deleteTopic(command, name), targets)
    }
    default:
      return null
  }
}

function runUser(
  command: Command,
  verb: string,
  { name, password }: { readonly name: string | undefined; readonly password: string | undefined },
): Answer | null {
  const { last, setup, report, isTaken } = command
  const credentials = setup.credentials.filter((each) => each.name === name)
  if (verb === 'list') {
    const names = new Set(setup.credentials.map((each) => `${each.name}\n`))
    return { output: `USERNAME\n${[...names].join('')}` }
  }
  if (!['create', 'update', 'delete'].includes(verb)) return null
  report.isSetup = true
  if (verb === 'delete') return combineAnswers(credentials.map((user) => deletePassword(command, user)))
  const mechanism = last('--mechanism') ?? 'SCRAM-SHA-256'
  const user = { name, mechanism, password: last('-p', '--new-password') ?? password }
  if (verb === 'update' && credentials.length === 0 && isTaken)
    return report.fail(`the SCRAM user ${name}`, 'it does not exist')
  if (verb === 'update' || credentials.length === 0) return setPassword(command, user)
  // Redpanda accepts a repeated creation if the password is the same, which Loupe assumes.
  if (isTaken) report.sentences.add(`The SCRAM user ${name} exists already, and keeps its password.`)
  return {}
}

function runAcl(command: Command, verb: string): Answer | null {
  const { list, last, options } = command
  const hasAll = (...patterns: readonly RegExp[]) =>
    patterns.every((pattern) => options.all.keys().some((name) => pattern.test(name)))
  // A deletion without one of these matches every value, which `kafka-acls` cannot express.
  const isExact = hasAll(/-principal$/, /^--operation$/, /^--(topic|group|transactional-id|cluster)$/)
  if (!isExact || !(verb === 'create' || (verb === 'delete' && last('--no-confirm') !== undefined)))
    return null
  if (last('--dry', '-d') !== undefined) return {}
  const words = ACL_OPTIONS.flatMap((option) =>
    list(option)
      .flatMap((text) => text.split(','))
      .flatMap((value) => [
        option,
        option.endsWith('principal') && !value.includes(':') ? `User:${value}` : value,
      ]),
  )
  const cluster = list('--cluster').map(() => '--cluster')
  return changeAcls(command, ['kafka-acls', verb === 'create' ? '--add' : '--remove', ...words, ...cluster])
}
