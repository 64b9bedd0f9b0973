/** Runs every fault against generated applications on stock clients, and compares the report with what a stock consumer reads. */
import path from 'node:path'
import { SeededRandom } from '../../../broker/base/random.ts'
import { MINUTE_MS } from '../../../broker/base/units.ts'
import { SURVIVAL_FAULTS } from '../../../broker/model/applications/fault.ts'
import { listSeeds } from '../../../broker/testing/case-counts.ts'
import { openControlPort } from '../../../electron/control/control-port.ts'
import { startCluster } from '../../../electron/library.ts'
import type { Choices } from '../../applications/survival/application.ts'
import { runGenerated } from '../../applications/survival/run-generated.ts'
import { CheckFailure, expectEqual } from '../checks.ts'
import type { Command } from '../commands.ts'
import type { Program, RunContext } from '../program.ts'
import { javaCommand, pythonCommand, springCommand } from '../toolchains.ts'

interface Client extends Pick<Program, 'name' | 'toolchain' | 'package'> {
  readonly commits?: readonly Choices['commit'][]
  /** The name of the application, if it is not that of its group. */
  readonly client?: string
  /** A client that nothing on the wire ties to the application. */
  readonly assignedId?: string
  readonly command: (args: readonly string[]) => Pick<Command, 'file' | 'args'>
}

const CLIENTS: readonly Client[] = [
  {
    name: 'kafkajs, beside librdkafka',
    toolchain: 'python',
    package: 'confluent-kafka',
    command: ([bootstrap = '', name = '', commit, filters, fanOut]) => ({
      file: process.execPath,
      args: [
        path.join(import.meta.dirname, '../../applications/survival/application.ts'),
        bootstrap,
        name,
        JSON.stringify({ commit, retries: true, filters: filters === 'true', fanOut: Number(fanOut) }),
      ],
    }),
  },
  {
    name: 'librdkafka',
    toolchain: 'python',
    package: 'confluent-kafka',
    client: 'rdkafka',
    command: (args) => pythonCommand('copy_records.py', args),
  },
  {
    name: 'Java client',
    toolchain: 'java',
    package: 'kafka',
    assignedId: 'producer',
    command: (args) => javaCommand('CopyRecords', args),
  },
  {
    name: 'Kafka Streams',
    toolchain: 'java',
    package: 'kafka',
    commits: ['after', 'transaction'],
    command: (args) => javaCommand('CopyRecords', [...args, 'streams']),
  },
  { name: 'Spring Boot', toolchain: 'spring', package: 'spring-boot', command: springCommand },
]

export const survivalPrograms: readonly Program[] = CLIENTS.map((client) => ({
  name: `Does it survive: ${client.name}`,
  toolchain: client.toolchain,
  package: client.package,
  checksDescription:
    'generated applications under seven faults: the lost and repeated records are those that a stock consumer finds',
  timeoutMs: 60 * MINUTE_MS,
  isSingleBroker: true,
  run: async (run) => {
    const { commits = ['after', 'transaction', 'early'] } = client
    const results: string[] = []
    for (const seed of listSeeds(commits.length)) {
      const random = new SeededRandom(seed + client.name.length)
      const commit = commits[seed % commits.length] ?? 'after'
      results.push(
        await prove(run, client, { commit, filters: random.below(3) === 0, fanOut: 1 + random.below(2) }),
      )
    }
    return results.join('; ')
  },
}))

async function prove(
  { commands }: RunContext,
  client: Client,
  choices: Omit<Choices, 'retries'>,
): Promise<string> {
  const { commit, filters, fanOut } = choices
  const name = `copy${process.pid}${commit}`
  const cluster = await startCluster({ brokers: 2, configs: { 'default.replication.factor': 2 } })
  const control = await openControlPort(cluster.supervisor, 0)
  try {
    if (client.assignedId) await cluster.clients.assign({ application: name, clients: [client.assignedId] })
    const { file, args } = client.command([cluster.bootstrap, name, commit, String(filters), String(fanOut)])
    // They use no registry. A redelivery would write the lost records after all, and hide them from the consumer.
    const faults = SURVIVAL_FAULTS.filter(
      (fault) => fault !== 'registry-outage' && (fault !== 'redelivery' || commit !== 'early'),
    )
    const { status, stdout, stderr, lostOffsets, repeatedOffsets } = await runGenerated(cluster, {
      name,
      client: client.client,
      command: [file, ...args],
      choices,
      faults,
      controlPort: control.port,
      // Spring and kafkajs have a transaction for each record, and must be able to catch up.
      inputIntervalMs: commit === 'transaction' ? 1_500 : 300,
    })
    commands.log(`${JSON.stringify(choices)}\n${stdout}\n${stderr}\n`)
    const { rows, client: reportedName } = cluster.clients.runs()[0] ?? {}
    if (rows === undefined) throw new CheckFailure(`${commit}: no run has started: ${stderr.slice(-300)}`)
    const listOffsets = (outcome: string) =>
      [
        ...new Set(
          rows
            .flatMap(({ audit }) => audit?.records ?? [])
            .flatMap((each) => (each.outcome === outcome ? each.offset : [])),
        ),
      ].sort((a, b) => a - b)
    expectEqual(`${commit}: lost`, listOffsets('lost'), lostOffsets)
    expectEqual(`${commit}: repeated`, listOffsets('twice'), repeatedOffsets)
    const verdicts = {
      after: ['survived', 'duplicates'],
      transaction: ['survived'],
      early: ['survived', 'duplicates', 'lost'],
    }[commit]
    expectEqual(
      `${commit}: other verdicts`,
      rows.flatMap(({ fault, verdict, seen }) =>
        verdicts.includes(verdict) ? [] : `${fault} ${verdict}: ${seen}`,
      ),
      [],
    )
    if (commit !== 'after') expectEqual(`${commit}: exit code`, status, Number(lostOffsets.length > 0))
    const { clients, findings } = await cluster.clients.list()
    expectEqual(
      `${commit}: applications`,
      clients.flatMap((each) => (each.isOwn || each.name === 'feeder' ? [] : each.name)),
      [reportedName],
    )
    if (commit !== 'early')
      expectEqual(
        `${commit}: serious findings`,
        findings.flatMap(({ severity, message }) => (severity === 'serious' ? message : [])),
        [],
      )
    return `${commit} ${lostOffsets.length} lost, ${repeatedOffsets.length} repeated`
  } finally {
    await control.close()
    await cluster.stop()
  }
}
