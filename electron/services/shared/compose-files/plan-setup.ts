/** Finds the topics, SCRAM users and ACLs that the commands and variables of a Compose file create. */
import path from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { describeError } from '#broker/base/logger'
import type { ScramUser } from '#broker/cluster/node-security'
import { checkTopicName } from '#broker/metadata/topic-name'
import type { Acl } from '#broker/security/acl'
import type { ComposeService } from './compose-service.ts'
import { answerIdleProgram, isServerStart, programOf } from './known-programs.ts'
import { readOptions } from './marked.ts'
import { readAcls } from './read-acls.ts'
import { findKafkaVersion } from './service-kinds.ts'
import { runScripts } from './shell/run-scripts.ts'
import { type Answer, type Call, UNKNOWN } from './shell/shell.ts'

const SWITCH =
  /^(--(create|alter|delete|list|describe|if-(not-)?exists|add|force|ignore-formatted|standalone|no-initial-controllers|exclude-internal|dry)|-[gdv])$/
const ADDRESS_OPTIONS = [
  '--bootstrap-server',
  '--bootstrap-controller',
  '--zookeeper',
  '--brokers',
  '--api-urls',
]
const COUNT = /^(-1|[1-9]\d{0,8})$/
export const OWN_HOSTS = ['localhost', '127.0.0.1', '0.0.0.0']
const FAILURE: Answer = { code: 1 }

export interface SetupTopic {
  readonly name: string
  /** -1 for the broker's default. */
  readonly partitionCount: number
  readonly replicationFactor: number
  readonly configs: ReadonlyMap<string, string>
}

/** What all services together create. */
export class Setup {
  readonly topics = new Map<string, SetupTopic>()
  /** The cause by the name of each topic that is in doubt, also if it is not created. */
  readonly doubts = new Map<string, string>()
  /** The service that creates each topic. */
  readonly creators = new Map<string, string>()
  readonly scramUsers: ScramUser[] = []
  readonly acls: Acl[] = []
}

interface Cluster {
  readonly setup: Setup
  readonly brokerCount: number
  /** The names of its brokers, controllers and ZooKeeper. */
  readonly hostNames: readonly string[]
  /** The ports on which its brokers listen in their containers. Undefined if they are not known. */
  readonly ports?: readonly string[] | undefined
  /** Those of the other clusters of the file. */
  readonly strangerNames: readonly string[]
  /** Addresses of the other clusters with a host that is not theirs alone, such as `localhost:9093` or `zookeeper:2181/b`. */
  readonly strangerAddresses?: readonly string[]
  /** Those of all services. */
  readonly serviceNames: readonly string[]
}

type Command = Call & ReturnType<typeof readOptions>

/** Evaluates the commands of one service, and adds what they create to the cluster's set-up. */
export class ServiceSetup {
  /** The programs that the service starts. */
  readonly calls: Call[] = []
  readonly options: ComposeService['options'] = []
  /** True if a command sets something up, or may do so. */
  isSetup = false
  readonly #service: ComposeService
  readonly #cluster: Cluster
  readonly #setup: Setup
  readonly #sentences = new Set<string>()
  /** The different commands of each program whose effect is missing. */
  readonly #skipped = new Map<string, Set<string>>()
  /** The causes by the names of users and ACLs, and by those of topics. */
  readonly #doubts = { others: new Map<string, string>(), topics: new Map<string, string>() }
  readonly #gaps: readonly string[]
  /** True once a command has waited for the answer of a broker. */
  #hasAskedBroker = false

  constructor(service: ComposeService, cluster: Cluster) {
    this.#service = service
    this.#cluster = cluster
    this.#setup = cluster.setup
    this.#gaps = runScripts(service, (call) => this.#answer(call))
  }

  /** True if Loupe knows the effect of each command. */
  get isComplete(): boolean {
    return this.#skipped.size + this.#gaps.length === 0
  }

  /** Reads `NAME:PARTITIONS:REPLICAS[:POLICY]`, which only some images do. */
  addTopicsOfVariable(): void {
    const { image, environment } = this.#service
    if (/confluent|bitnami|apache|redpanda/.test(image)) return
    const text = environment.use('KAFKA_CREATE_TOPICS') ?? environment.use('CREATE_TOPICS') ?? ''
    for (const item of text.split(/[,\s;]+/).filter(Boolean)) {
      const [name = '', partitions, replicas, policy] = item.replaceAll(/["']/g, '').split(':')
      const pairs = policy ? [`cleanup.policy=${policy}`] : []
      this.#create({ doubt: null, isTaken: true }, { name, partitions, replicas, pairs, mayExist: true })
    }
  }

  describe(): string[] {
    const skipped = [...this.#skipped].map(([name, { size }]) =>
      size > 1 ? `${name} (${size} commands)` : name,
    )
    const doubts = [
      ...[...this.#doubts.topics].map(([name, cause]) => ({
        cause,
        thing: `the topic ${show(name)}${this.#setup.topics.has(name) ? '' : ' (not created)'}`,
      })),
      ...[...this.#doubts.others].map(([thing, cause]) => ({ cause, thing })),
    ]
    return [
      ...this.#sentences,
      ...(this.#gaps.length > 0
        ? [
            `Loupe cannot evaluate ${this.#gaps.join(', ')}. All that the script does from there on is doubtful.`,
          ]
        : []),
      ...[...Map.groupBy(doubts, ({ cause }) => cause)].map(
        ([cause, items]) => `Doubtful, because of ${cause}: ${items.map(({ thing }) => thing).join(', ')}.`,
      ),
      ...(skipped.length > 0 ? [`Loupe runs no command, so it skips ${skipped.join(', ')}.`] : []),
    ]
  }

  #answer(call: Call): Answer | null {
    // The entry point of Redpanda's image is rpk.
    const words = /^(topic|acl|security|cluster)$/.test(call.words[0] ?? '')
      ? ['rpk', ...call.words]
      : call.words
    if (isServerStart(words) && this.#hasAskedBroker && !this.calls.some((each) => isServerStart(each.words)))
      this.#sentences.add(
        'Doubtful: what it creates before it starts its broker, because no broker may answer.',
      )
    this.calls.push({ ...call, words })
    const program = programOf(words)
    const answer =
      (/^(rpk|kafka-(topics|configs|acls|storage))$/.test(program)
        ? this.#runTool({ ...call, words })
        : null) ?? answerIdleProgram(words, [...this.#cluster.serviceNames, ...OWN_HOSTS])
    if (answer !== null) return answer
    if (words.slice(1).some((word) => /kafka-(topics|configs|acls)/.test(word))) this.isSetup = true
    // A word that is no program can be a part of a secret.
    const name = /^[\w.-]{1,40}$/.test(program)
      ? path.posix.basename(words[0] ?? '').replace(/^-.*/, 'a command that starts with $&')
      : 'a command with an unknown name'
    const label =
      program === 'rpk'
        ? [name, ...words.slice(1, 3).filter((word) => /^[a-z][a-z-]*$/.test(word))].join(' ')
        : name
    this.#skipped.set(label, (this.#skipped.get(label) ?? new Set<string>()).add(words.join(' ')))
    return null
  }

  #runTool(call: Call): Answer | null {
    const program = programOf(call.words)
    const parsed = readOptions(call.words.slice(1), SWITCH)
    const addresses = [
      ...parsed.list(...ADDRESS_OPTIONS),
      ...(parsed.options.all.get('-X') ?? []).flatMap((pair) => /^brokers=(.*)/.exec(pair)?.[1] ?? []),
    ]
    const hosts = addresses
      .flatMap((text) => text.split(','))
      .map((text) => text.replaceAll(/^\w+:\/\/|[:/].*/gs, '').trim())
    const { strangerNames, strangerAddresses = [] } = this.#cluster
    if (
      hosts.some((host) => strangerNames.includes(host)) ||
      addresses.some((text) => strangerAddresses.includes(text))
    ) {
      this.#sentences.add('Its commands for another cluster.')
      return { doubt: 'another cluster' }
    }
    // Loupe needs no login to create things.
    for (const file of parsed.list('--command-config'))
      if (this.#service.findFile(file) === null) this.#service.writtenFiles.use(file)
    const command = {
      ...call,
      ...parsed,
      doubt:
        call.doubt ??
        this.#findObstacle(call, hosts) ??
        this.#findBadAddress({ ...call, ...parsed }, addresses),
    }
    this.#hasAskedBroker ||=
      !call.isBackground && call.isTaken && parsed.options.all.has('--bootstrap-server')
    let answer: Answer | null = null
    if (program === 'rpk') answer = this.#runRpk(command)
    else if (program === 'kafka-topics') answer = this.#runTopics(command)
    else if (program === 'kafka-acls') return call.words.includes('--add') ? this.#addAcls(command) : null
    else answer = this.#runConfigs(command)
    if (answer !== null) this.options.push([program, parsed.options])
    return answer
  }

  /** Returns why the command may fail in Docker. */
  #findObstacle({ words: [name = ''], environment }: Call, hosts: readonly string[]): string | null {
    const { image, hostNames, usesHostNetwork } = this.#service
    const isNear = usesHostNetwork || hostNames.some((each) => this.#cluster.hostNames.includes(each))
    const known = [...this.#cluster.hostNames, ...(isNear ? OWN_HOSTS : [])]
    if (hosts.length > 0 && !hosts.some((host) => known.includes(host)))
      return `the address ${show(hosts.join())}, which is no broker for this container`
    const isMissing = /^(docker\.io\/)?apache\/kafka:/.test(`${image}:`)
      ? !name.endsWith('.sh') || !(name.includes('/') || environment.has('PATH'))
      : (name.endsWith('.sh') ? /confluentinc\/cp-/ : /(bitnami\w{0,100}|wurstmeister)\/kafka/).test(image)
    return isMissing ? `the name ${show(name)}, which its image may not have` : null
  }

  /** Returns why the command may reach no broker, although it names no wrong host. */
  #findBadAddress({ words, options, environment }: Command, addresses: readonly string[]): string | null {
    const { ports, hostNames } = this.#cluster
    const service = this.#service
    const program = programOf(words)
    if (ports === undefined || program === 'kafka-storage') return null
    if (options.all.has('--zookeeper')) {
      const isOld = /^[0-2]\./.test(findKafkaVersion(service) ?? '')
      return program === 'kafka-topics' && !isOld
        ? '--zookeeper, which kafka-topics lacks since Kafka 3.0'
        : null
    }
    if (addresses.length === 0) {
      const hasDefault =
        program === 'rpk'
          ? service.usesHostNetwork ||
            hostNames.includes(service.name) ||
            /RPK_|REDPANDA_|hosts=/.test([...environment.keys(), ...words].join())
          : words.some((word) => word.startsWith('--authorizer-properties'))
      return hasDefault ? null : 'a command without the address of a broker'
    }
    if (service.usesHostNetwork || options.all.has('--api-urls') || options.all.has('--bootstrap-controller'))
      return null
    const named = addresses.flatMap((text) => text.match(/(?<=:)\d+/g) ?? [])
    return named.length > 0 && !named.some((port) => ports.includes(port))
      ? `the port ${named.join()}, on which no broker listens`
      : null
  }

  #runTopics(command: Command): Answer | null {
    const { options, list, last } = command
    const has = (name: string) => options.use(name) !== undefined
    const name = last('--topic')
    if (has('--create')) {
      // The count is used, but not the brokers, so the option stays unmarked.
      const assignment = options.all.get('--replica-assignment')?.at(-1)?.split(',')
      return this.#create(command, {
        name: name ?? '',
        partitions: last('--partitions') ?? assignment?.length.toString(),
        replicas: last('--replication-factor') ?? assignment?.[0]?.split(':').length.toString(),
        pairs: list('--config'),
        mayExist: has('--if-not-exists'),
      })
    }
    const mayLack = has('--if-exists')
    if (has('--list') || has('--describe')) {
      options.useWhere(() => true)
      const names = [...this.#setup.topics.keys()]
        .filter((each) => name === undefined || each === name)
        .toSorted()
      const doubt = this.#findTopicDoubt(name)
      if (has('--list')) return { output: names.map((each) => `${each}\n`).join(''), doubt }
      if (names.length > 0 || name === undefined) return { doubt }
      return { code: Number(!mayLack), output: '', doubt }
    }
    // These two commands take a regular expression.
    if (name === undefined || /[^\w.\0-]/.test(name)) return null
    // Pattern cost: the name contains no repetition.
    const pattern = new RegExp(`^${name}$`)
    if ([...this.#setup.topics.keys()].some((each) => each !== name && pattern.test(each))) return null
    if (has('--delete')) return this.#change(command, { name, mayLack }, () => null)
    if (!has('--alter')) return null
    const count = last('--partitions') ?? ''
    return this.#change(command, { name, mayLack }, (topic) =>
      COUNT.test(count) && Number(count) > topic.partitionCount
        ? { ...topic, partitionCount: Number(count) }
        : 'Kafka only adds partitions',
    )
  }

  #runRpk(command: Command): Answer | null {
    const { operands, list, last } = command
    const start = operands.findIndex((word) => /^(topic|user)$/.test(word))
    const [noun, verb, ...names] = start < 0 ? [] : operands.slice(start)
    list('-X', '--user', '--sasl-mechanism')
    const password = last('--password')
    if (noun === 'user' && verb === 'create')
      return this.#addUser(command, {
        name: last('--new-username') ?? names[0],
        mechanism: last('--mechanism') ?? 'SCRAM-SHA-256',
        password: last('-p', '--new-password') ?? password,
      })
    if (noun !== 'topic') return null
    const [first = ''] = names
    if (verb === 'list') {
      const rows = [...this.#setup.topics.values()].map(
        (each) => `${each.name}  ${each.partitionCount}  ${each.replicationFactor}\n`,
      )
      // Redpanda's defaults are 1 partition and 1 replica.
      const doubt = this.#findTopicDoubt(undefined)
      return { output: `NAME  PARTITIONS  REPLICAS\n${rows.join('').replaceAll(' -1', ' 1')}`, doubt }
    }
    if (verb === 'describe')
      return { code: Number(!this.#setup.topics.has(first)), doubt: this.#findTopicDoubt(first) }
    if (verb !== 'create' && verb !== 'alter-config') return null
    if (last('--dry', ...(verb === 'create' ? ['-d'] : [])) !== undefined) return {}
    const findWorst = (answers: readonly Answer[]) => answers.find(({ code, doubt }) => code || doubt) ?? {}
    if (verb === 'alter-config')
      return findWorst(names.map((name) => this.#addConfigs(command, name, list('-s', '--set'))))
    const settings = {
      partitions: last('-p', '--partitions'),
      replicas: last('-r', '--replicas'),
      pairs: list('-c', '--topic-config'),
      mayExist: last('--if-not-exists') !== undefined,
    }
    return findWorst(names.map((name) => this.#create(command, { name, ...settings })))
  }

  #runConfigs(command: Command): Answer | null {
    const { options, operands, list, last } = command
    if (operands[0] === 'random-uuid') return {}
    const isFormat = operands[0] === 'format'
    // The broker's definition reads these.
    if (isFormat) list('-t', '--cluster-id', '-c', '--config')
    else if (options.use('--alter') === undefined) return null
    const pairs = list('--add-config', '--add-scram', '-S').flatMap(
      (text) => text.match(/(?:\[[^[\]]*\]|\[(?![^[\]]*\])|[^,[])+/g) ?? [],
    )
    const name = last('--entity-name', '--topic', '--user')
    const isTopic = /^topics?$/.test(last('--entity-type') ?? '') || options.all.has('--topic')
    if (isTopic)
      return this.#addConfigs(
        command,
        name ?? '',
        pairs.map((pair) => pair.replaceAll(/[[\]]/g, '')),
      )
    const logins = pairs
      .map((pair) => /^\s*(SCRAM-SHA-(?:256|512))=\[(.*)\]$/s.exec(pair))
      .filter((match) => match !== null)
    for (const [, mechanism = '', fields = ''] of logins) {
      const read = (key: string) => new RegExp(`(?:^|,)${key}="?([^,"]*)`).exec(fields)?.[1]
      this.#addUser(command, { name: read('name') ?? name, mechanism, password: read('password') })
    }
    return logins.length === pairs.length && (isFormat || pairs.length > 0) ? {} : null
  }

  #findTopicDoubt(name: string | undefined): string | null {
    return (
      [...this.#setup.doubts].find(
        ([each]) => name === undefined || each === name || (each + name).includes(UNKNOWN),
      )?.[1] ?? null
    )
  }

  /** Notes the doubt of a command that changes a topic. Returns the doubt of its exit code. */
  #noteTopic(name: string, doubt: string | null): string | null {
    this.isSetup = true
    if (doubt !== null && !this.#setup.doubts.has(name))
      for (const doubts of [this.#setup.doubts, this.#doubts.topics]) doubts.set(name, doubt)
    return this.#setup.doubts.get(name) ?? null
  }

  #fail(name: string, cause: string): Answer {
    this.#sentences.add(`A command for the topic "${show(name)}" fails: ${cause.replace(/\.$/, '')}.`)
    return FAILURE
  }

  #create(
    call: Pick<Call, 'doubt' | 'isTaken'>,
    topic: {
      name: string
      partitions: string | undefined
      replicas: string | undefined
      pairs: readonly string[]
      mayExist: boolean
    },
  ): Answer {
    const { name, partitions = '-1', replicas = '-1', pairs, mayExist } = topic
    const { topics, creators } = this.#setup
    const replicationFactor = Math.min(Number(replicas), this.#cluster.brokerCount)
    const wanted = { name, partitionCount: Number(partitions), replicationFactor, configs: toConfigs(pairs) }
    const exists = topics.has(name)
    const creator = creators.get(name) ?? this.#service.name
    const isRace =
      exists &&
      ![this.#service.name, ...this.#service.dependencies].includes(creator) &&
      !isDeepStrictEqual(topics.get(name), wanted)
    const doubt = this.#noteTopic(
      name,
      call.doubt ?? (isRace ? `the order of this service and ${creator}` : null),
    )
    if (exists && mayExist) return {}
    if (!call.isTaken || [name, partitions, replicas].join().includes(UNKNOWN)) return { doubt }
    if (exists) return { ...this.#fail(name, 'it exists already'), doubt }
    try {
      checkTopicName(name)
    } catch (error) {
      return { ...this.#fail(name, describeError(error)), doubt }
    }
    if (![partitions, replicas].every((count) => COUNT.test(count)))
      return { ...this.#fail(name, 'its partitions and replicas must be whole numbers'), doubt }
    if (replicationFactor < Number(replicas))
      this.#sentences.add(`The ${replicas} replicas of ${name}. It gets one on each broker.`)
    topics.set(name, wanted)
    creators.set(name, this.#service.name)
    return mayExist ? {} : { doubt }
  }

  /** `change` returns null to delete the topic, or the cause of a failure. */
  #change(
    call: Call,
    { name, mayLack }: { name: string; mayLack: boolean },
    change: (topic: SetupTopic) => SetupTopic | string | null,
  ): Answer {
    const { topics } = this.#setup
    const doubt = this.#noteTopic(name, call.doubt)
    const topic = topics.get(name)
    if (!call.isTaken || (topic === undefined && mayLack)) return { doubt }
    const result = topic === undefined ? 'it does not exist' : change(topic)
    if (typeof result === 'string') return { ...this.#fail(name, result), doubt }
    if (result === null) topics.delete(name)
    else topics.set(name, result)
    return { doubt }
  }

  #addConfigs(call: Call, name: string, pairs: readonly string[]): Answer {
    return this.#change(call, { name, mayLack: false }, (topic) => ({
      ...topic,
      configs: new Map([...topic.configs, ...toConfigs(pairs)]),
    }))
  }

  #addUser(
    { doubt, isTaken }: Call,
    user: { name: string | undefined; mechanism: string; password: string | undefined },
  ): Answer {
    const { name = '', password = '' } = user
    const mechanism = user.mechanism.endsWith('512') ? 'SCRAM-SHA-512' : 'SCRAM-SHA-256'
    const isCreated = isTaken && name !== '' && password !== '' && !(name + password).includes(UNKNOWN)
    this.isSetup = true
    if (doubt !== null)
      this.#doubts.others.set(`the SCRAM user ${show(name)}${isCreated ? '' : ' (not created)'}`, doubt)
    else if (!isCreated)
      this.#sentences.add(`The SCRAM user ${name}: its command gives no name or no password.`)
    const { scramUsers } = this.#setup
    const index = scramUsers.findIndex((each) => each.name === name && each.mechanism === mechanism)
    if (isCreated) scramUsers[index < 0 ? scramUsers.length : index] = { name, mechanism, password }
    return {}
  }

  #addAcls({ words, doubt, isTaken, list }: Command): Answer {
    const isCreated = isTaken && !words.join().includes(UNKNOWN)
    const principals = show(list('--allow-principal', '--deny-principal').join(' and '))
    this.isSetup = true
    if (doubt !== null)
      this.#doubts.others.set(`ACLs for ${principals}${isCreated ? '' : ' (not created)'}`, doubt)
    const hosts = list('--allow-host', '--deny-host').filter((host) => host !== '*')
    if (hosts.length > 0)
      this.#sentences.add(
        `ACLs name the hosts ${show(hosts.join(', '))}. Loupe's clients come from other addresses than in Docker, usually from 127.0.0.1.`,
      )
    try {
      if (isCreated) this.#setup.acls.push(...readAcls(words))
    } catch (error) {
      this.#sentences.add(`The ACLs for ${principals}. ${describeError(error)}`)
    }
    return {}
  }
}

function show(text: string): string {
  return text.replaceAll(UNKNOWN, '…')
}

/** A config with an unknown value is left out. Its topic is in doubt. */
function toConfigs(pairs: readonly string[]): Map<string, string> {
  return new Map(
    pairs
      .filter((pair) => !pair.includes(UNKNOWN))
      .map((pair) => {
        const [name = '', value = ''] = pair.split(/[=:](.*)/s)
        return [name.trim(), value.trim()]
      }),
  )
}
