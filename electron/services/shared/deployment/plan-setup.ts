/** Finds the topics, SCRAM users and ACLs that the commands and variables of a Compose file create. */
import path from 'node:path'
import { describeError } from '#broker/base/logger'
import type { ScramUser } from '#broker/cluster/node-security'
import { checkTopicName } from '#broker/metadata/topic-name'
import {
  type Acl,
  ALL_OPERATIONS,
  CLUSTER_RESOURCE_NAME,
  findAclProblem,
  OPERATION,
  PATTERN,
  PERMISSION,
  RESOURCE,
} from '#broker/security/acl'
import { parseAclCommands } from '#contract/logic/parse-acl-commands'
import { formatShellCommand } from '#contract/logic/shell-command'
import type { ComposeService } from './compose-file.ts'
import type { Notes } from './notes.ts'
import { flagValues } from './shell-commands.ts'

/** Commands that wait, print or start the broker. */
const IDLE_COMMAND =
  /^(echo|printf|sleep|set|wait|exit|return|break|continue|shift|true|false|:|\[\[?|test|cub|dub|nc|grep|tail|cat|sed|chmod|trap|seq|run|launch|configure|ensure|start|start-kafka|entrypoint|kafka-(server-start|broker-api-versions|storage|cluster)|redpanda|-.*)$/
const RPK_FLAGS_WITH_VALUE =
  /^(-[prcX]|--(partitions|replicas|topic-config|config|brokers|user|password|sasl-mechanism))$/

export interface SetupTopic {
  readonly name: string
  /** -1 for the broker's default. */
  readonly partitionCount: number
  readonly replicationFactor: number
  readonly configs: ReadonlyMap<string, string>
}

type Command = readonly string[]

export class Setup {
  readonly topics = new Map<string, SetupTopic>()
  readonly scramUsers: ScramUser[] = []
  readonly acls: Acl[] = []
  readonly #notes: Notes
  readonly #brokerCount: number

  constructor(brokerCount: number, notes: Notes) {
    this.#brokerCount = brokerCount
    this.#notes = notes
  }

  /** Reads `NAME:PARTITIONS:REPLICAS[:POLICY]`. */
  addVariable({ name: source, image, environment }: ComposeService): void {
    const text = environment.get('KAFKA_CREATE_TOPICS') ?? environment.get('CREATE_TOPICS')
    if (!text) return
    if (/confluent|bitnami|apache/.test(image))
      return this.#notes.leaveOut(`${source}: KAFKA_CREATE_TOPICS, which its image ignores too.`)
    for (const item of text.split(/[,\s;]+/).filter(Boolean)) {
      const [name = '', partitions, replicas, policy] = item.replaceAll(/["']/g, '').split(':')
      this.#addTopic(source, {
        name,
        partitions,
        replicas,
        pairs: policy ? [`cleanup.policy=${policy}`] : [],
      })
    }
  }

  /** Returns true if a command sets something up, and the programs whose effect is missing. */
  addCommands(source: string, commands: readonly Command[]) {
    const skipped = new Set<string>()
    let isSetup = false
    for (const command of commands) {
      // The entry point of Redpanda's image is rpk.
      const words = /^(topic|acl|security)$/.test(command[0] ?? '') ? ['rpk', ...command] : command
      const program = path.posix.basename(words[0] ?? '').replace(/\.sh$/, '')
      if (this.#addCommand(source, program, words)) isSetup = true
      else if (
        !IDLE_COMMAND.test(program) &&
        !words.some((word) => /^(--)?(list|describe|info|health|start)$/.test(word))
      )
        // A word that is no program can be a part of a secret.
        skipped.add(/^[\w.-]{1,40}$/.test(program) ? program : 'a command that only a shell can work out')
    }
    return { isSetup, skipped: [...skipped] }
  }

  #addCommand(source: string, program: string, words: Command): boolean {
    const last = (...names: string[]) => flagValues(words, ...names).at(-1)
    const line = words.join(' ')
    if (program === 'kafka-topics' && words.includes('--create'))
      this.#addTopic(source, {
        name: last('--topic') ?? '',
        partitions: last('--partitions') ?? last('--replica-assignment')?.split(',').length.toString(),
        replicas: last('--replication-factor'),
        pairs: flagValues(words, '--config'),
      })
    else if (program === 'kafka-topics' && words.includes('--alter'))
      return this.#addPartitions(last('--topic') ?? '', words)
    else if (
      program === 'kafka-topics' &&
      words.includes('--delete') &&
      this.topics.has(last('--topic') ?? '')
    )
      // The command can be in a branch that a shell would not take.
      this.#notes.leaveOut(
        `${source}: the deletion of ${last('--topic')}. The topic stays as it was first created.`,
      )
    else if (program === 'rpk' && / topic create /.test(line))
      for (const name of listOperands(words, 'create'))
        this.#addTopic(source, {
          name,
          partitions: last('-p', '--partitions'),
          replicas: last('-r', '--replicas'),
          pairs: flagValues(words, '-c', '--topic-config'),
        })
    else if (program === 'rpk' && / user create /.test(line))
      this.#addUser(source, last('--new-username') ?? listOperands(words, 'create')[0], {
        mechanism: last('--mechanism') ?? 'SCRAM-SHA-256',
        password: last('-p', '--new-password') ?? last('--password'),
      })
    else if (/^kafka-(configs|storage)$/.test(program) && line.includes('SCRAM-SHA-'))
      for (const [, mechanism = '', fields = ''] of line.matchAll(/(SCRAM-SHA-\d+)=\[([^\]]*)\]/g)) {
        const read = (name: string) => new RegExp(`(?:^|,)${name}="?([^,"]*)`).exec(fields)?.[1]
        this.#addUser(source, read('name') ?? last('--entity-name', '--user'), {
          mechanism,
          password: read('password'),
        })
      }
    else if (program === 'kafka-configs' && last('--add-config') !== undefined)
      return this.#addTopicConfigs(last('--topic', '--entity-name') ?? '', last('--add-config') ?? '')
    else if (program === 'kafka-acls' && words.includes('--add')) this.#addAcls(source, words)
    else return false
    return true
  }

  #addTopic(
    source: string,
    {
      name,
      partitions = '-1',
      replicas = '-1',
      pairs,
    }: {
      name: string
      partitions: string | undefined
      replicas: string | undefined
      pairs: readonly string[]
    },
  ): void {
    if (this.topics.has(name)) return
    try {
      if (/[$`]/.test([name, partitions, replicas, ...pairs].join()))
        throw new RangeError('Only a running shell knows its name or its settings.')
      checkTopicName(name)
      if (![partitions, replicas].every((count) => /^(-1|[1-9]\d{0,8})$/.test(count)))
        throw new RangeError('Its partitions and replicas must be whole numbers.')
    } catch (error) {
      return this.#notes.leaveOut(`${source}: the topic "${name}". ${describeError(error)}`)
    }
    const replicationFactor = Math.min(Number(replicas), this.#brokerCount)
    if (replicationFactor < Number(replicas))
      this.#notes.leaveOut(`${source}: the ${replicas} replicas of ${name}. It gets one on each broker.`)
    this.topics.set(name, {
      name,
      partitionCount: Number(partitions),
      replicationFactor,
      configs: toConfigs(pairs),
    })
  }

  /** Returns false if a part of the command has no effect. */
  #addPartitions(name: string, words: Command): boolean {
    const topic = this.topics.get(name)
    const count = flagValues(words, '--partitions').at(-1) ?? ''
    if (topic === undefined || !/^[1-9]\d{0,8}$/.test(count) || Number(count) < topic.partitionCount)
      return false
    this.topics.set(name, { ...topic, partitionCount: Number(count) })
    return flagValues(words, '--config', '--delete-config').length === 0
  }

  #addTopicConfigs(name: string, text: string): boolean {
    const topic = this.topics.get(name)
    const pairs = (text.match(/(?:\[[^\]]*\]|[^,])+/g) ?? []).map((pair) => pair.replaceAll(/[[\]]/g, ''))
    if (topic !== undefined)
      this.topics.set(name, { ...topic, configs: new Map([...topic.configs, ...toConfigs(pairs)]) })
    return topic !== undefined
  }

  #addUser(
    source: string,
    name: string | undefined,
    login: { mechanism: string; password: string | undefined },
  ): void {
    const mechanism = login.mechanism.endsWith('512') ? 'SCRAM-SHA-512' : 'SCRAM-SHA-256'
    const { password } = login
    if (name && password && !/^\$[\w({]/.test(password) && !name.includes('$'))
      this.scramUsers.push({ name, mechanism, password })
    else
      this.#notes.leaveOut(
        `${source}: the SCRAM user ${name ?? ''}. Only a running shell knows its name or its password.`,
      )
  }

  #addAcls(source: string, words: Command): void {
    // The ACLs of a ZooKeeper cluster are the same.
    const kept = words.filter((word, index) => ![word, words[index - 1]].includes('--authorizer-properties'))
    try {
      if (kept.some((word) => word.includes('$')))
        throw new RangeError('Only a running shell knows their values.')
      const acls = parseAclCommands(formatShellCommand(kept)).map(toAcl)
      const problem = acls.map(findAclProblem).find((each) => each !== null)
      if (problem !== undefined) throw new RangeError(problem)
      this.acls.push(...acls)
    } catch (error) {
      this.#notes.leaveOut(`${source}: the ACLs of a kafka-acls command. ${describeError(error)}`)
    }
  }
}

function toAcl(acl: ReturnType<typeof parseAclCommands>[number]): Acl {
  const operation = acl.operation.toUpperCase().replaceAll('_', '')
  const ids = Object.entries({ ...OPERATION, ALL: ALL_OPERATIONS })
  return {
    resourceType: RESOURCE[acl.resourceType],
    resourceName: acl.resourceType === 'CLUSTER' ? CLUSTER_RESOURCE_NAME : acl.resourceName,
    patternType: acl.pattern.toLowerCase() === 'prefixed' ? PATTERN.PREFIXED : PATTERN.LITERAL,
    principal: acl.principal,
    host: acl.host,
    operation: ids.find(([name]) => name.replaceAll('_', '') === operation)?.[1] ?? 0,
    permissionType: acl.permission === 'deny' ? PERMISSION.DENY : PERMISSION.ALLOW,
  }
}

function listOperands(words: Command, verb: string): Command {
  const rest = words.slice(words.indexOf(verb) + 1)
  return rest.filter(
    (word, index) => !word.startsWith('-') && !RPK_FLAGS_WITH_VALUE.test(rest[index - 1] ?? ''),
  )
}

function toConfigs(pairs: readonly string[]): Map<string, string> {
  return new Map(
    pairs.map((pair) => {
      const [name = '', value = ''] = pair.split(/[=:](.*)/s)
      return [name, value]
    }),
  )
}
