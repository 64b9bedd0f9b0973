/** Starts an Apache Kafka cluster from its published jars, and runs the UI tests in `e2e/interop/ui` against it. */
import fs from 'node:fs'
import net from 'node:net'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { CheckFailure } from './checks.ts'
import type { Command, StartedCommand } from './commands.ts'
import { withLoupeClient } from './kafka-tools/tool.ts'
import type { RunContext } from './program.ts'
import { javaCommand } from './toolchains.ts'

const ROOT = path.resolve(import.meta.dirname, '../..')

const CLUSTER_ID = 'bG91cGUtaW50ZXJvcC0wMQ'

/** What starting Apache Kafka needs. */
export type KafkaRun = Pick<RunContext, 'brokerCount' | 'folder' | 'commands' | 'java'>

export type ServerConfig = Readonly<Record<string, string | number>>

const POLL_INTERVAL_MS = 300

const MAX_PORT_ATTEMPTS = 100

/** The results of `findFreePort`. A complete interop run needs a few hundred ports at most. */
const returnedPorts = new Set<number>()

/** Runs one spec file in `e2e/interop/ui`. */
export async function runUiTests(
  { commands }: RunContext,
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
export async function startApacheKafka(...args: Parameters<typeof startKafkaNodes>): Promise<string> {
  return (await startKafkaNodes(...args)).bootstrap
}

/** Like `startApacheKafka`, but can also kill a node. */
export async function startKafkaNodes(
  run: KafkaRun,
  customizeConfig: (config: ServerConfig) => ServerConfig = (config) => config,
  firstNodeEnv: Readonly<Record<string, string>> = {},
) {
  const controllerPort = await findFreePort()
  const nodes = await Promise.all(
    Array.from({ length: run.brokerCount }, async (_, index) => ({
      id: index + 1,
      port: await findFreePort(),
    })),
  )
  const nodeCommands: Command[] = []
  for (const node of nodes) {
    const configPath = await formatKafkaNode(run, { ...node, controllerPort }, customizeConfig)
    // Java reads `krb5.conf` only if a listener uses Kerberos.
    const env = {
      JAVA_TOOL_OPTIONS: `-Djava.security.krb5.conf=${path.join(run.folder, 'krb5.conf')}`,
      ...(node.id === 1 ? firstNodeEnv : {}),
    }
    nodeCommands.push({ ...(run.java ?? javaCommand)('kafka.Kafka', [configPath]), env })
  }
  const startedNodes = nodeCommands.map((command) => run.commands.start(command))
  const bootstrap = nodes.map(({ port }) => `127.0.0.1:${port}`).join(',')
  await waitForBrokers({ ...run, bootstrap }, startedNodes)
  const killAndRestartLastNode = async () => {
    const node = startedNodes.pop()
    node?.signal('SIGKILL')
    await node?.whenExited
    startedNodes.push(...nodeCommands.slice(-1).map((command) => run.commands.start(command)))
  }
  return { bootstrap, killAndRestartLastNode }
}

/** Writes the config of a node and formats its log directory. Returns the path of the config. */
export async function formatKafkaNode(
  run: KafkaRun,
  node: Parameters<typeof buildServerConfig>[1],
  customizeConfig = (config: ServerConfig) => config,
): Promise<string> {
  const configPath = writeServerConfig(
    run,
    `server-${node.id}`,
    customizeConfig(buildServerConfig(run, node)),
  )
  const formatArgs = ['format', '--cluster-id', CLUSTER_ID, '--config', configPath]
  await run.commands.run((run.java ?? javaCommand)('kafka.tools.StorageTool', formatArgs))
  return configPath
}

/** Writes a properties file into the folder of the run, and returns its path. */
export function writeServerConfig(
  { folder }: Pick<RunContext, 'folder'>,
  name: string,
  config: ServerConfig,
): string {
  const file = path.join(folder, `${name}.properties`)
  fs.writeFileSync(
    file,
    Object.entries(config)
      .map(([key, value]) => `${key}=${value}\n`)
      .join(''),
  )
  return file
}

function buildServerConfig(
  { brokerCount, folder }: Pick<RunContext, 'brokerCount' | 'folder'>,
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
    'default.replication.factor': brokerCount,
    'offsets.topic.replication.factor': brokerCount,
    'transaction.state.log.replication.factor': brokerCount,
    'transaction.state.log.min.isr': 1,
    'share.coordinator.state.topic.replication.factor': brokerCount,
    'share.coordinator.state.topic.min.isr': 1,
  }
}

/** Waits until all brokers have registered. Has no timeout of its own: the timeout of the test program applies. */
export async function waitForBrokers(
  run: Pick<RunContext, 'bootstrap' | 'brokerCount'>,
  nodes: readonly StartedCommand[],
): Promise<void> {
  let hasBrokerExited = false
  for (const node of nodes) void node.whenExited.then(() => (hasBrokerExited = true))
  await withLoupeClient(run, async ({ admin }) => {
    while (true) {
      const cluster = await admin.describeCluster({ timeoutMs: 2_000 }).catch(() => null) // The cluster may still be starting.
      if (cluster?.brokers.length === run.brokerCount) return
      if (hasBrokerExited) throw new CheckFailure('an Apache Kafka broker exited during startup')
      await sleep(POLL_INTERVAL_MS)
    }
  })
}

/**
 * Returns a free port, and never the same port twice: the system can offer a port again until its server has started.
 * The port is not reserved, so another process can still take it.
 */
export async function findFreePort(): Promise<number> {
  for (let attempt = 0; attempt < MAX_PORT_ATTEMPTS; attempt += 1) {
    const port = await probeFreePort()
    if (returnedPorts.has(port)) continue
    returnedPorts.add(port)
    return port
  }
  throw new CheckFailure('no free port was found')
}

function probeFreePort(): Promise<number> {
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
