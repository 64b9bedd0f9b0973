/** Evaluates the commands of one service, and passes those of Kafka's tools to the model of the cluster. */
import path from 'node:path'
import type { ComposeService } from '../compose-service.ts'
import { answerIdleProgram, isServerStart, programOf } from '../known-programs.ts'
import { readOptions } from '../marked.ts'
import { runScripts } from '../shell/run-scripts.ts'
import type { Answer, Call, Status } from '../shell/shell.ts'
import { type Cluster, type Command, OWN_HOSTS } from './command.ts'
import { findAddressDoubt } from './find-address-doubt.ts'
import { runKafkaAcls } from './kafka-acls.ts'
import { runKafkaConfigs, runKafkaStorage } from './kafka-configs.ts'
import { runKafkaTopics } from './kafka-topics.ts'
import { runRpk } from './rpk.ts'
import { Setup } from './setup.ts'
import { StepReport } from './step-report.ts'
import { createTopic } from './topic-changes.ts'

const TOOLS: ReadonlyMap<string, (command: Command) => Answer | null> = new Map([
  ['kafka-topics', runKafkaTopics],
  ['kafka-configs', runKafkaConfigs],
  ['kafka-storage', runKafkaStorage],
  ['kafka-acls', runKafkaAcls],
  ['rpk', runRpk],
])
const SWITCH =
  /^(--(create|alter|delete|list|describe|if-(not-)?exists|add|remove|force|ignore-formatted|standalone|no-initial-controllers|exclude-internal|dry|entity-default|\w+-defaults)|-[gdv])$/
/** In `rpk topic`, `-r` and `-d` take a value for one verb, and none for another. */
const RPK_SWITCHES = {
  delete: /^(--(regex|no-confirm|dry|cluster)|-[rdv])$/,
  'alter-config': /^(--(no-confirm|dry)|-v)$/,
  other: /^(--(if-not-exists|dry|cluster|force)|-[dfv])$/,
}
const ADDRESS_OPTIONS = [
  '--bootstrap-server',
  '--bootstrap-controller',
  '--zookeeper',
  '--brokers',
  '--api-urls',
]

export class ServiceSetup {
  /** The programs that the service starts. */
  readonly calls: Call[] = []
  readonly options: ComposeService['options'] = []
  /** True if a command of a Kafka tool can reach the cluster, even if it only asks a question. */
  usesTools = false
  readonly #service: ComposeService
  readonly #cluster: Cluster
  readonly #setup: Setup
  readonly #report = new StepReport()
  /** The different commands of each program whose effect is missing. */
  readonly #skipped = new Map<string, Set<string>>()
  readonly #gaps: readonly string[]
  readonly #status: Status
  /** True once a command has waited for the answer of a broker. */
  #hasAskedBroker = false
  #hasStartedServer = false

  /** Adds the changes of the service to `setup`. */
  constructor(service: ComposeService, cluster: Cluster, setup = new Setup()) {
    this.#service = service
    this.#cluster = cluster
    this.#setup = setup
    const earlierNames = service.dependencies.flatMap((name) => [...(setup.predecessors.get(name) ?? [])])
    setup.predecessors.set(service.name, new Set([service.name, ...earlierNames]))
    const { gaps, status } = runScripts(service, (call) => this.#answer(call))
    this.#gaps = gaps
    this.#status = status
  }

  /** True if a command sets something up, or may do so. */
  get isSetup(): boolean {
    return this.#report.isSetup
  }

  /** True if Loupe knows the effect of each command. */
  get isComplete(): boolean {
    return this.#skipped.size + this.#gaps.length === 0
  }

  /** True if the container certainly exits with an error. */
  get hasFailed(): boolean {
    return this.isSetup && this.#status.code !== 0 && this.#status.doubt === null && this.#gaps.length === 0
  }

  /** Reads `NAME:PARTITIONS:REPLICAS[:POLICY]`, which only some images do. */
  addTopicsOfVariable(): void {
    const { image, environment } = this.#service
    if (/confluent|bitnami|apache|redpanda/.test(image)) return
    const text = environment.use('KAFKA_CREATE_TOPICS') ?? environment.use('CREATE_TOPICS') ?? ''
    const action = { ...this.#context, doubt: null, dataDoubt: null, isTaken: true }
    // The images separate the topics with commas or spaces, but a policy can contain a comma too.
    for (const item of text.split(/[\s;]+|,(?!(?:compact|delete)(?![^\s;,"']))/).filter(Boolean)) {
      const [name = '', partitions, replicas, policy] = item.replaceAll(/["']/g, '').split(':')
      const pairs = policy ? [`cleanup.policy=${policy}`] : []
      this.usesTools = true
      createTopic(action, { name, partitions, replicas, pairs, mayExist: true })
    }
  }

  describe(): string[] {
    const skipped = [...this.#skipped].map(([name, { size }]) =>
      size > 1 ? `${name} (${size} commands)` : name,
    )
    return [
      ...(this.#gaps.length > 0
        ? [
            `Loupe cannot evaluate ${this.#gaps.join(', ')}. All that the script does from there on is doubtful.`,
          ]
        : []),
      ...this.#report.describe(this.#setup.topics),
      ...(this.hasFailed
        ? [`It ends with the exit code ${this.#status.code}, so any later command does not run.`]
        : []),
      ...(skipped.length > 0 ? [`Loupe runs no command, so it skips ${skipped.join(', ')}.`] : []),
    ]
  }

  get #context() {
    return { service: this.#service, cluster: this.#cluster, setup: this.#setup, report: this.#report }
  }

  #answer(call: Call): Answer | null {
    // The entry point of Redpanda's image is rpk.
    const words = /^(topic|acl|security|cluster)$/.test(call.words[0] ?? '')
      ? ['rpk', ...call.words]
      : call.words
    if (isServerStart(words) && this.#hasAskedBroker && !this.#hasStartedServer)
      this.#report.sentences.add(
        'Doubtful: what it creates before it starts its broker, because no broker may answer.',
      )
    this.#hasStartedServer ||= isServerStart(words)
    this.calls.push({ ...call, words })
    const program = programOf(words)
    const answer =
      (TOOLS.has(program) ? this.#runTool({ ...call, words }) : null) ??
      answerIdleProgram(words, [...this.#cluster.serviceNames, ...OWN_HOSTS])
    if (answer !== null) return answer
    if (words.slice(1).some((word) => /kafka-(topics|configs|acls)/.test(word))) this.#report.isSetup = true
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
    const parsed = readOptions(call.words.slice(1), chooseSwitches(call.words))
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
      this.#report.sentences.add('Its commands for another cluster.')
      return { doubt: 'another cluster' }
    }
    // Loupe needs no login to create things.
    for (const file of parsed.list('--command-config'))
      if (this.#service.findFile(file) === null) this.#service.writtenFiles.use(file)
    const request = { ...call, ...parsed, ...this.#context }
    const doubt = call.doubt ?? findAddressDoubt(request, { hosts, addresses })
    const dataDoubt = doubt ?? this.#findDataDoubt(call)
    this.#hasAskedBroker ||=
      !call.isBackground && call.isTaken && parsed.options.all.has('--bootstrap-server')
    const answer = TOOLS.get(program)?.({ ...request, doubt, dataDoubt }) ?? null
    this.usesTools ||= answer !== null && program !== 'kafka-storage'
    if (answer !== null) this.options.push([program, parsed.options])
    return answer
  }

  /** Returns why a command that certainly runs at the first start may not reach stored data in Docker. */
  #findDataDoubt({ isBackground, missingFile }: Call): string | null {
    const { name, command } = this.#service
    if (missingFile !== null) return `the file ${missingFile}, which an earlier run may create`
    const startsBroker = this.#cluster.hostNames.includes(name) && command.length > 0
    return startsBroker && !isBackground && !this.#hasStartedServer
      ? 'a command before the start of its broker'
      : null
  }
}

function chooseSwitches(words: readonly string[]): RegExp {
  if (programOf(words) !== 'rpk') return SWITCH
  const verb = words.find((word) => /^(create|delete|alter-config)$/.test(word))
  return RPK_SWITCHES[verb === 'delete' || verb === 'alter-config' ? verb : 'other']
}
