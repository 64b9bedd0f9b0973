/**
 * Members that use Loupe's client, the Java client and librdkafka share one group, and copy the topic `input` to
 * `output` while records arrive. Each client leads the group once: it stays while one of the others leaves, one is
 * killed, and both start again.
 *
 * A member takes the arguments BOOTSTRAP NAME ASSIGNOR TRANSACTIONAL-ID, where the id can be empty. It uses its name as
 * its client id and as the key of its output, and leaves the group on SIGTERM.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import { type AssignorName, KafkaClient, systemRuntime } from '../../broker/library.ts'
import { CheckFailure, expectEqual } from './checks.ts'
import type { Command, StartedCommand } from './commands.ts'
import type { Program, RunContext } from './program.ts'
import { javaCommand, pythonCommand } from './toolchains.ts'

const PARTITION_COUNT = 12
/** Each step of the test writes this many records to each partition, and then reads the output for `STEP_MS`. */
const RECORDS_PER_STEP = 5
const STEP_MS = 100
const MAX_WAIT_MS = 60_000

const COMMANDS = {
  loupe: (args) => ({
    file: process.execPath,
    args: [fileURLToPath(new URL('./group-member.ts', import.meta.url)), ...args],
  }),
  java: (args) => javaCommand('GroupMember', args),
  librdkafka: (args) => pythonCommand('group_member.py', args),
} as const satisfies Record<string, (args: readonly string[]) => Command>
type ClientName = keyof typeof COMMANDS

/** The leader of each round, the member that leaves, and the member that is killed. */
const ROUNDS = [
  ['java', 'loupe', 'librdkafka'],
  ['librdkafka', 'java', 'loupe'],
  ['loupe', 'librdkafka', 'java'],
] as const

interface Scenario {
  readonly assignor: AssignorName
  readonly isTransactional: boolean
}

export const mixedGroupPrograms: readonly Program[] = (
  [
    { assignor: 'cooperative-sticky', isTransactional: true },
    { assignor: 'cooperative-sticky', isTransactional: false },
    { assignor: 'range', isTransactional: true },
  ] as const
).map((scenario) => ({
  name: `Mixed group: ${scenario.assignor}${scenario.isTransactional ? ', transactions' : ''}`,
  toolchain: 'java',
  otherToolchains: ['python'],
  package: 'kafka',
  checksDescription: `members of Loupe’s client, Java and librdkafka lead, leave, are killed and rejoin: no record is lost${scenario.isTransactional ? ' or repeated' : ''}`,
  timeoutMs: 300_000,
  configs: { 'group.initial.rebalance.delay.ms': '0' },
  run: (run) => runMixedGroup(run, scenario),
}))

async function runMixedGroup(run: RunContext, scenario: Scenario): Promise<void> {
  const client = new KafkaClient({
    bootstrapServers: run.bootstrap.split(','),
    clientId: 'checker',
    runtime: systemRuntime,
  })
  try {
    await client.admin.createTopics([
      { name: 'input', partitionCount: PARTITION_COUNT, replicationFactor: run.brokerCount },
      { name: 'output', partitionCount: 1, replicationFactor: run.brokerCount },
    ])
    const group = new MixedGroup(run, client, scenario)
    await group.start(['loupe', 'java', 'librdkafka'])
    for (const [leader, leavingMember, killedMember] of ROUNDS) {
      await group.stop(leavingMember, 'SIGTERM')
      await group.waitForBalance()
      await group.stop(killedMember, 'SIGKILL')
      await group.waitForBalance()
      run.commands.log(`\n${leader} is the only member, and leads the group\n`)
      await group.start([leavingMember, killedMember])
    }
    await group.checkOutput()
  } finally {
    await client.close()
  }
}

/** Starts and stops the members. While it waits for them, it writes input and reads their output. */
class MixedGroup {
  readonly #run: RunContext
  readonly #client: KafkaClient
  readonly #scenario: Scenario
  readonly #producer
  readonly #consumer
  readonly #members = new Map<ClientName, { readonly name: string; readonly command: StartedCommand }>()
  readonly #copiedValues = new Set<string>()
  readonly #namesWithOutput = new Set<string>()
  #startCount = 0
  #inputCount = 0
  #outputCount = 0
  #isWritingInput = true
  #memberFailure: string | null = null

  constructor(run: RunContext, client: KafkaClient, scenario: Scenario) {
    this.#run = run
    this.#client = client
    this.#scenario = scenario
    this.#producer = client.producer()
    this.#consumer = client.consumer({ isolation: 'readCommitted', maxPollRecords: 100_000 })
    this.#consumer.assign([{ topic: 'output', partition: 0, offset: 0 }])
  }

  /** Resolves when the partitions are balanced, and every member has copied a record. */
  async start(clientNames: readonly ClientName[]): Promise<void> {
    const { assignor, isTransactional } = this.#scenario
    for (const clientName of clientNames) {
      this.#startCount += 1
      const name = `${clientName}-${this.#startCount}`
      // A restarted member has the same transactional id, so it aborts the open transaction of a killed one.
      const args = [this.#run.bootstrap, name, assignor, isTransactional ? clientName : '']
      const command = this.#run.commands.start(COMMANDS[clientName](args))
      this.#members.set(clientName, { name, command })
      void command.whenExited.then((code) => {
        if (this.#members.get(clientName)?.name === name) this.#memberFailure = `${name} exited with ${code}`
      })
    }
    await this.waitForBalance()
    await this.#waitUntil('every member has copied a record', () =>
      [...this.#members.values()].every(({ name }) => this.#namesWithOutput.has(name)),
    )
  }

  async stop(clientName: ClientName, signal: 'SIGTERM' | 'SIGKILL'): Promise<void> {
    const command = this.#members.get(clientName)?.command
    this.#members.delete(clientName)
    command?.signal(signal)
    expectEqual(`the exit code of ${clientName}`, await command?.whenExited, signal === 'SIGTERM' ? 0 : null)
  }

  /** Resolves when the group consists of the running members, each with an equal share of the partitions. */
  waitForBalance(): Promise<void> {
    const expectedShares = [...this.#members.values()]
      .map(({ name }) => `${name}: ${PARTITION_COUNT / this.#members.size}`)
      .sort()
      .join()
    return this.#waitUntil(`the partition counts are ${expectedShares}`, async () => {
      const [group] = await this.#client.admin.describeGroups(['mixed'])
      const shares = (group?.members ?? []).map(({ clientId, assignment }) => ({
        clientId,
        partitions: assignment.flatMap(({ partitions }) => partitions),
      }))
      const partitions = shares.flatMap((share) => share.partitions)
      expectEqual('partitions with two owners', partitions.length - new Set(partitions).size, 0)
      return (
        shares
          .map((share) => `${share.clientId}: ${share.partitions.length}`)
          .sort()
          .join() === expectedShares
      )
    })
  }

  /** Stops the input and the members, and compares the whole output with the input. */
  async checkOutput(): Promise<void> {
    this.#isWritingInput = false
    await this.#waitUntil(
      `all ${this.#inputCount} records are copied`,
      () => this.#copiedValues.size >= this.#inputCount,
    )
    for (const clientName of this.#members.keys()) await this.stop(clientName, 'SIGTERM')
    const [end] = await this.#client.admin.listOffsets([{ topic: 'output', partition: 0, timestampMs: -1 }])
    await this.#waitUntil('the output is read', () => this.#consumer.position('output', 0) === end?.offset)
    const lostValues = Array.from({ length: this.#inputCount }, (_, index) => String(index)).filter(
      (value) => !this.#copiedValues.has(value),
    )
    expectEqual('lost records', lostValues, [])
    if (this.#scenario.isTransactional)
      expectEqual('repeated records', this.#outputCount - this.#inputCount, 0)
  }

  async #waitUntil(description: string, isDone: () => boolean | Promise<boolean>): Promise<void> {
    const deadlineMs = performance.now() + MAX_WAIT_MS
    while (!(await isDone())) {
      if (this.#memberFailure !== null) throw new CheckFailure(this.#memberFailure)
      if (performance.now() > deadlineMs) throw new CheckFailure(`timed out before ${description}`)
      if (this.#isWritingInput) await this.#writeInput()
      const [records] = await Promise.all([this.#consumer.poll({ maxWaitMs: STEP_MS }), sleep(STEP_MS)])
      this.#outputCount += records.length
      for (const { key, value } of records) {
        this.#namesWithOutput.add(String(key))
        this.#copiedValues.add(String(value))
      }
    }
  }

  async #writeInput(): Promise<void> {
    const records = Array.from({ length: RECORDS_PER_STEP * PARTITION_COUNT }, (_, index) => ({
      key: null,
      value: Buffer.from(String(this.#inputCount + index)),
      partition: index % PARTITION_COUNT,
    }))
    this.#inputCount += records.length
    await this.#producer.sendBatch('input', records)
  }
}
