/** Runs the programs of `cases.ts`: each faulty one must get its finding, and no corrected one may. */

import { spawnSync } from 'node:child_process'
import path from 'node:path'
import { KafkaClient } from '#broker/client'
import { type RunningCluster, startCluster } from '#broker/launch'
import { systemRuntime } from '#broker/system'
import { OPERATION, PATTERN, PERMISSION, RESOURCE } from '../../../broker/security/acl.ts'
import { expectEqual } from '../checks.ts'
import type { Command } from '../commands.ts'
import type { Program, RunContext } from '../program.ts'
import { javaCommand, pythonCommand } from '../toolchains.ts'
import { FILLED_COUNT, type Library, listCases } from './cases.ts'

const DRIVERS: Readonly<Record<Library, (args: readonly string[]) => Command>> = {
  java: (args) => javaCommand('RunSteps', args),
  librdkafka: (args) => pythonCommand('run_steps.py', args),
  kafkajs: (args) => ({
    file: process.execPath,
    args: [path.join(import.meta.dirname, 'run-steps.ts'), ...args],
  }),
}

const SHARED = {
  checksDescription:
    'a faulty and a corrected program for each finding of Clients; lost answers of Produce and EndTxn',
  timeoutMs: 300_000,
  isSingleBroker: true,
  skipReason: () => (spawnSync('kcat', ['-V']).status === 0 ? null : 'kcat was not found'),
}

export const findingPrograms: readonly Program[] = [
  {
    ...SHARED,
    name: 'Findings: Java client',
    toolchain: 'java',
    package: 'kafka',
    run: (run) => prove(run, 'java'),
  },
  {
    ...SHARED,
    name: 'Findings: librdkafka, and kafkajs',
    toolchain: 'python',
    package: 'confluent-kafka',
    run: async (run) => {
      await prove(run, 'librdkafka')
      await prove(run, 'kafkajs')
    },
  },
]

/** The cluster is secured, so that ACLs apply. The programs use an additional listener without a login. */
async function prove(run: RunContext, library: Library): Promise<void> {
  const cluster = await startCluster({
    brokers: 1,
    security: 'sasl_plaintext',
    listeners: [{ name: 'OPEN', protocol: 'PLAINTEXT' }],
    configs: { 'allow.everyone.if.no.acl.found': true },
  })
  try {
    await runCases({ ...cluster, bootstrap: cluster.listeners['OPEN'] ?? '' }, run, library)
  } finally {
    await cluster.stop()
  }
}

async function runCases(cluster: RunningCluster, { commands }: RunContext, library: Library): Promise<void> {
  const programs = listCases(library).flatMap((each) =>
    (['faulty', 'corrected'] as const).map((variant) => ({
      ...each,
      variant,
      name: `${each.kind}.${variant}`,
    })),
  )
  await prepareTopics(
    cluster.bootstrap,
    programs.map(({ name }) => name),
  )
  for (const { name: client, losesAnswerOf: api } of programs)
    if (api !== undefined)
      await cluster.faults.add({ match: { client, api }, trigger: { times: 1 }, effect: 'lose-answer' })
  for (const { name: client } of programs.filter(({ refusesWrite }) => refusesWrite))
    await cluster.faults.add({
      match: { client, api: 'Produce' },
      trigger: { times: 1 },
      effect: { error: 'NOT_ENOUGH_REPLICAS' },
    })
  await commands.run(
    DRIVERS[library]([
      cluster.bootstrap,
      ...programs.map((each) => `@;${each[each.variant]}`.replaceAll('@', each.name)),
    ]),
  )
  const problems: string[] = []
  for (const { name, variant, recordCounts } of programs) {
    if (recordCounts === undefined) continue
    const output = await commands.run({
      file: 'kcat',
      args: ['-C', '-q', '-e', '-b', cluster.bootstrap, '-t', name, '-f', '.', '-X', 'fetch.wait.max.ms=10'],
    })
    if (output.length !== recordCounts[variant]) problems.push(`${name} left ${output.length} records`)
  }
  for (const { name, kind, variant } of programs) {
    const { findings } = await cluster.clients.describe(name)
    for (const { severity, message, evidence } of findings)
      commands.log(`${severity}: ${message} ${evidence}\n`)
    const isFlagged = findings.some(
      (each) => each.kind === kind || (variant === 'corrected' && each.severity === 'serious'),
    )
    if (isFlagged !== (variant === 'faulty'))
      problems.push(`${name} has [${findings.map((each) => each.kind).join()}]`)
  }
  expectEqual(`problems with ${library}`, problems, [])
  const unusedRules = (await cluster.faults.list()).filter(({ hitCount }) => hitCount !== 1)
  expectEqual(
    'programs that lost no answer',
    unusedRules.map(({ match }) => match.client),
    ['open-transaction.faulty'],
  )
}

async function prepareTopics(bootstrap: string, names: readonly string[]): Promise<void> {
  const open = (clientId: string) =>
    new KafkaClient({ bootstrapServers: [bootstrap], clientId, runtime: systemRuntime })
  const client = open('loupe-test')
  const application = open('filler')
  try {
    await client.admin.createTopics(
      [...names, 'forbidden'].flatMap((name) => [
        { name, partitionCount: 1, replicationFactor: 1, configs: new Map([['max.message.bytes', '10000']]) },
        { name: `filled.${name}`, partitionCount: 3, replicationFactor: 1 },
      ]),
    )
    await client.admin.createAcls([
      {
        principal: 'User:ANONYMOUS',
        host: '*',
        permissionType: PERMISSION.ALLOW,
        operation: OPERATION.READ,
        resourceType: RESOURCE.TOPIC,
        patternType: PATTERN.LITERAL,
        resourceName: 'forbidden',
      },
    ])
    for (const name of names) {
      // The brokers sample only so many keys of one application.
      const producer = (name.startsWith('split-keys') ? application : client).producer({})
      await Promise.all(
        Array.from({ length: FILLED_COUNT }, (_, index) =>
          producer.send({
            topic: `filled.${name}`,
            key: Buffer.from(`key${index}`),
            value: Buffer.from('x'),
          }),
        ),
      )
      await producer.close()
      if (!name.startsWith('reset-skipped')) continue
      const topic = `filled.${name}`
      await client.admin.alterGroupOffsets(name, [{ topic, partition: 0, offset: 1 }])
      await client.admin.deleteRecords(topic, [{ partition: 0, offset: 3 }])
    }
  } finally {
    await Promise.all([client.close(), application.close()])
  }
}
