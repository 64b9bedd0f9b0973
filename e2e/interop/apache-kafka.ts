/** Runs the UI tests in `e2e/kafka` against an Apache Kafka cluster, which is started from its published jars. */
import fs from 'node:fs'
import net from 'node:net'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { findChromium } from '../../scripts/test-tools.ts'
import { CheckFailure } from './checks.ts'
import type { StartedCommand } from './commands.ts'
import { withLoupeClient } from './kafka-tools/tool.ts'
import type { Program, Run } from './program.ts'
import { javaCommand } from './toolchains.ts'

const ROOT = path.resolve(import.meta.dirname, '../..')

const CLUSTER_ID = 'bG91cGUtaW50ZXJvcC0wMQ'

type ServerConfig = Readonly<Record<string, string | number>>

const POLL_INTERVAL_MS = 300

export const apacheKafkaProgram: Program = {
  name: 'Loupe’s UI with Apache Kafka',
  toolchain: 'java',
  package: 'kafka',
  checks: 'the app finds, tails, produces and exports records on an Apache Kafka cluster',
  limitMs: 420_000,
  missingReason: () => findChromium().reason ?? null,
  run: async (run) => {
    await runPageTests(run, 'apache-kafka.spec', { LOUPE_KAFKA: await startApacheKafka(run) })
  },
}

/** Runs one spec file in `e2e/kafka`. */
export async function runPageTests(
  { commands }: Run,
  spec: string,
  env: Readonly<Record<string, string>>,
): Promise<void> {
  await commands.run({
    file: process.execPath,
    args: ['scripts/bootstrap.mjs', 'e2e', '--project=kafka', spec],
    folder: ROOT,
    env,
  })
}

/**
 * Starts an Apache Kafka cluster of the same size as the Loupe cluster in `run`. The first broker is also the
 * controller. Returns the bootstrap servers.
 */
export async function startApacheKafka(
  run: Run,
  configure: (config: ServerConfig) => ServerConfig = (config) => config,
  firstNodeEnv: Readonly<Record<string, string>> = {},
): Promise<string> {
  const controllerPort = await freePort()
  const nodes = await Promise.all(
    Array.from({ length: run.brokers }, async (_, index) => ({ id: index + 1, port: await freePort() })),
  )
  const startedNodes: StartedCommand[] = []
  for (const node of nodes) {
    const configPath = path.join(run.folder, `server-${node.id}.properties`)
    const config = configure(serverConfig(run, { ...node, controllerPort }))
    fs.writeFileSync(
      configPath,
      Object.entries(config)
        .map(([name, value]) => `${name}=${value}\n`)
        .join(''),
    )
    const format = ['format', '--cluster-id', CLUSTER_ID, '--config', configPath]
    await run.commands.run(javaCommand('kafka.tools.StorageTool', format))
    // Java reads this file only if a listener uses Kerberos.
    const env = {
      JAVA_TOOL_OPTIONS: `-Djava.security.krb5.conf=${path.join(run.folder, 'krb5.conf')}`,
      ...(node.id === 1 ? firstNodeEnv : {}),
    }
    startedNodes.push(run.commands.start({ ...javaCommand('kafka.Kafka', [configPath]), env }))
  }
  const bootstrap = nodes.map(({ port }) => `127.0.0.1:${port}`).join(',')
  await waitForBrokers({ ...run, bootstrap }, startedNodes)
  return bootstrap
}

function serverConfig(
  { brokers, folder }: Run,
  node: { readonly id: number; readonly port: number; readonly controllerPort: number },
): ServerConfig {
  const isController = node.id === 1
  const listeners = [`PLAINTEXT://127.0.0.1:${node.port}`]
  if (isController) listeners.push(`CONTROLLER://127.0.0.1:${node.controllerPort}`)
  return {
    'node.id': node.id,
    'process.roles': isController ? 'broker,controller' : 'broker',
    'controller.quorum.voters': `1@127.0.0.1:${node.controllerPort}`,
    'controller.listener.names': 'CONTROLLER',
    'listener.security.protocol.map': 'PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT',
    listeners: listeners.join(','),
    'log.dirs': path.join(folder, `data-${node.id}`),
    'default.replication.factor': brokers,
    'offsets.topic.replication.factor': brokers,
    'transaction.state.log.replication.factor': brokers,
    'transaction.state.log.min.isr': 1,
    'share.coordinator.state.topic.replication.factor': brokers,
    'share.coordinator.state.topic.min.isr': 1,
  }
}

/** Waits until the brokers are up, or until the test program times out. */
async function waitForBrokers(run: Run, nodes: readonly StartedCommand[]): Promise<void> {
  let hasEnded = false
  for (const node of nodes) void node.whenEnded.then(() => (hasEnded = true))
  await withLoupeClient(run, async ({ admin }) => {
    while (true) {
      const cluster = await admin.describeCluster({ timeoutMs: 2_000 }).catch(() => null) // it may still be starting
      if (cluster?.brokers.length === run.brokers) return
      if (hasEnded) throw new CheckFailure('a broker of Apache Kafka ended early')
      await sleep(POLL_INTERVAL_MS)
    }
  })
}

/** A port that was free a moment ago. */
export function freePort(): Promise<number> {
  return new Promise((resolve, reject) => {
    const server = net.createServer()
    server.once('error', reject)
    server.listen(0, '127.0.0.1', () => {
      const address = server.address()
      const port = typeof address === 'object' && address !== null ? address.port : 0
      server.close(() => resolve(port))
    })
  })
}
