/** `kafka-configs` and `kafka-storage`. Sources: Kafka's ConfigCommand and StorageTool. */

import type { ConfigResource } from '#broker/client'
import { parseProperties } from '#broker/data'
import { isDeploymentConfig } from '../plan-configs.ts'
import { findKafkaVersion } from '../service-kinds.ts'
import { type Answer, UNKNOWN } from '../shell/shell.ts'
import { type Command, combineAnswers, noteChange, runStep } from './command.ts'
import { alterConfigs, toConfigs } from './config-changes.ts'
import { nameEntity, nameResource, type QuotaEntity } from './step.ts'
import { changeTopic, findTopicDoubt } from './topic-changes.ts'
import { addFormatUser, deletePassword, setPassword, toMechanism } from './user-changes.ts'

const MECHANISM = /^SCRAM-SHA-(256|512)$/
const ENTITY_TYPES = ['topic', 'broker', 'group', 'user', 'client', 'ip']
/** The tools of these releases refuse to delete a config that is not set. */
const STRICT_VERSION = /^([0-3]\.|4\.[01]$)/

/** The name is null for the default entity, and undefined if the command gives none. */
interface Entity {
  readonly type: string
  readonly name: string | null | undefined
}

interface Changes {
  readonly pairs: readonly string[]
  readonly deletedNames: readonly string[]
}

/** Returns null for a form whose effect Loupe does not know. */
export function runKafkaConfigs(command: Command): Answer | null {
  const { options, list } = command
  const entities = readEntities(command)
  const [first] = entities
  if (first === undefined || !entities.every(({ type }) => ENTITY_TYPES.includes(type))) return null
  if (options.all.has('--describe')) return entities.length === 1 ? describeEntity(command, first) : null
  const filePairs = readConfigFiles(command)
  if (options.use('--alter') === undefined || filePairs === null) return null
  const pairs = [...splitPairs(list('--add-config')), ...filePairs]
  const deletedNames = list('--delete-config').flatMap((text) => text.split(',').map((name) => name.trim()))
  if (pairs.length + deletedNames.length === 0 || entities.some(({ name }) => name === undefined)) return null
  const { type } = first
  if (type === 'topic' || type === 'broker' || type === 'group') {
    const changes = { pairs: pairs.map((pair) => pair.replaceAll(/[[\]]/g, '')), deletedNames }
    return alterResource(command, { type, name: first.name ?? '' }, changes)
  }
  const logins = pairs.flatMap((pair) => readLogin(pair) ?? [])
  const mechanisms = deletedNames.filter((name) => MECHANISM.test(name))
  if (logins.length + mechanisms.length === 0) return alterQuotas(command, entities, { pairs, deletedNames })
  const name = first.name ?? ''
  // With ZooKeeper, the tool writes both kinds of settings together.
  const others = {
    pairs: pairs.filter((pair) => readLogin(pair) === null),
    deletedNames: deletedNames.filter((each) => !MECHANISM.test(each)),
  }
  const hasQuotas = others.pairs.length + others.deletedNames.length > 0
  if (hasQuotas && !options.all.has('--zookeeper'))
    return noteChange(command, `the SCRAM user ${name}`, true)
      ? command.report.fail(
          `the SCRAM user ${name}`,
          'kafka-configs cannot change quotas and credentials together',
        )
      : {}
  return combineAnswers([
    ...logins.map((login) => setPassword(command, { ...login, name })),
    ...mechanisms.map((text) => deletePassword(command, { name, mechanism: toMechanism(text) })),
    ...(hasQuotas ? [alterQuotas(command, entities, others)] : []),
  ])
}

/** Returns null for a form whose effect Loupe does not know. */
export function runKafkaStorage(command: Command): Answer | null {
  const { operands, list } = command
  if (operands[0] === 'random-uuid') return {}
  if (operands[0] !== 'format') return null
  // The broker's definition reads these.
  list('-t', '--cluster-id', '-c', '--config')
  const logins = splitPairs(list('--add-scram', '-S')).map(readLogin)
  for (const login of logins) if (login !== null) addFormatUser(command, login)
  return logins.includes(null) ? null : {}
}

function alterResource(command: Command, resource: ConfigResource, changes: Changes): Answer {
  const { setup, report, cluster, service } = command
  const alter = (target: ConfigResource, knownNames: readonly string[] | null, allowed = changes) => {
    const isStrict = STRICT_VERSION.test(findKafkaVersion(service) ?? '')
    const missingNames = allowed.deletedNames.filter(
      (name) => isStrict && knownNames?.includes(name) === false,
    )
    return missingNames.length > 0
      ? report.fail(nameResource(target), `${missingNames.join(', ')} is not set`)
      : alterConfigs(command, target, allowed)
  }
  if (resource.type === 'topic')
    return changeTopic(command, resource.name, ({ configs }) => alter(resource, [...configs.keys()]))
  if (!noteChange(command, `the configs of ${nameResource(resource)}`, !resource.name.includes(UNKNOWN)))
    return {}
  // Kafka cannot list the groups that have configs in every release, so the stored state lacks them.
  if (resource.type === 'group') return alter(resource, null)
  const index = cluster.brokerIds.indexOf(resource.name)
  if (index < 0 && resource.name !== '') {
    report.sentences.add(`The configs of ${nameResource(resource)}: the file gives no broker this id.`)
    return {}
  }
  const isAllowed = (text: string) => {
    const name = text.replace(/=.*/s, '').trim()
    if (isDeploymentConfig(name))
      report.sentences.add(`The dynamic config ${name}. It belongs to the deployment.`)
    return !isDeploymentConfig(name)
  }
  const target = { ...resource, name: index < 0 ? '' : String(index + 1) }
  return alter(target, setup.listSettingNames(nameResource(target)), {
    pairs: changes.pairs.filter(isAllowed),
    deletedNames: changes.deletedNames.filter(isAllowed),
  })
}

function alterQuotas(
  command: Command,
  entities: readonly Entity[],
  { pairs, deletedNames }: Changes,
): Answer {
  const entity: QuotaEntity = entities.map(({ type, name = null }) => ({
    entityType: type === 'client' ? 'client-id' : type,
    entityName: name,
  }))
  const owner = nameEntity(entity)
  if (
    !noteChange(
      command,
      `the quotas of ${owner}`,
      ![owner, ...pairs, ...deletedNames].join().includes(UNKNOWN),
    )
  )
    return {}
  const missingNames = deletedNames.filter((name) => !command.setup.listSettingNames(owner).includes(name))
  if (missingNames.length > 0) return command.report.fail(owner, `${missingNames.join(', ')} is not set`)
  const changes = [
    ...[...toConfigs(pairs)].map(([key, text]) => ({ key, value: text === '' ? Number.NaN : Number(text) })),
    ...deletedNames.map((key) => ({ key, value: null })),
  ]
  return changes.some(({ value }) => Number.isNaN(value))
    ? command.report.fail(owner, 'a quota must be a number')
    : runStep(command, owner, { kind: 'alter-quotas', entity, changes })
}

/** Returns null if the output is unknown. */
function describeEntity({ setup, options }: Command, { type, name }: Entity): Answer | null {
  if (options.all.has('--all') || name?.includes(UNKNOWN)) return null
  if (type === 'user') {
    options.useWhere(() => true)
    const lines = setup.credentials
      .filter((each) => name === undefined || each.name === name)
      .map(
        (each) =>
          `SCRAM credential configs for user-principal '${each.name}' are ${each.mechanism}=iterations=4096\n`,
      )
    const hasQuotas =
      name && setup.listSettingNames(nameEntity([{ entityType: type, entityName: name }])).length > 0
    return name === null || hasQuotas ? {} : { output: lines.join('') }
  }
  if (type !== 'topic' || !name) return null
  options.useWhere(() => true)
  const doubt = findTopicDoubt(setup, (each) => each === name)
  const topic = setup.topics.get(name)
  if (topic === undefined) return { output: '', doubt: doubt ?? 'a description of a missing topic' }
  const lines = [...topic.configs]
    .map((pair) => pair.join('='))
    .map((pair) => `  ${pair} sensitive=false synonyms={DYNAMIC_TOPIC_CONFIG:${pair}}\n`)
  return { output: `Dynamic configs for topic ${name} are:\n${lines.join('')}`, doubt }
}

/** The tool pairs its types and names by their order. */
function readEntities({ words, options, list }: Command): Entity[] {
  const givenNames = list('--entity-name')
  options.use('--entity-default')
  const names = words
    .filter((word) => /^--entity-(name|default)(=|$)/.test(word))
    .map((word) => (word.startsWith('--entity-name') ? givenNames.shift() : null))
  return [
    ...list('--entity-type').map((type, index) => ({ type: type.replace(/s$/, ''), name: names[index] })),
    ...ENTITY_TYPES.flatMap((type) => [
      ...list(`--${type}`).map((name) => ({ type, name })),
      ...list(`--${type}-defaults`).map(() => ({ type, name: null })),
    ]),
  ]
}

/** Returns null if a file is not mounted. */
function readConfigFiles({ list, service }: Command): string[] | null {
  const texts = list('--add-config-file').map((name) => service.readMountedFile(name))
  return texts.includes(null)
    ? null
    : texts.flatMap((text) => Object.entries(parseProperties(text ?? '')).map((pair) => pair.join('=')))
}

/** Splits at the commas outside brackets. */
function splitPairs(texts: readonly string[]): string[] {
  return texts.flatMap((text) => text.match(/(?:\[[^[\]]*\]|\[(?![^[\]]*\])|[^,[])+/g) ?? [])
}

function readLogin(pair: string) {
  const [, mechanism, fields = ''] = /^\s*(SCRAM-SHA-(?:256|512))=\[(.*)\]$/s.exec(pair) ?? []
  const read = (key: string) => new RegExp(`(?:^|,)${key}="?([^,"]*)`).exec(fields)?.[1]
  return mechanism === undefined ? null : { name: read('name'), mechanism, password: read('password') }
}
