/** Three brokers of Apache Kafka 2.8 or 3.9, which a test can stop, hide from Loupe, or leave without ZooKeeper. */
import path from 'node:path'
import { startCountingProxy } from '../../electron/testing/counting-proxy.ts'
import { findFreePort, formatKafkaNode, waitForBrokers, writeServerConfig } from './apache-kafka.ts'
import { CommandRunner } from './commands.ts'

const BROKER_IDS = [1, 2, 3]
const JVM_OPTIONS = [
  '-XX:TieredStopAtLevel=1',
  '-XX:+UseSerialGC',
  '-Xmx400m',
  '-Dorg.slf4j.simpleLogger.defaultLogLevel=warn',
]
const CONFIGS = {
  'super.users': 'User:ANONYMOUS',
  'offsets.topic.num.partitions': 6,
  'offsets.topic.replication.factor': 3,
  'transaction.state.log.num.partitions': 3,
  'log.cleaner.dedupe.buffer.size': 4_000_000,
  'auto.leader.rebalance.enable': 'false',
}

export type OlderCluster = Awaited<ReturnType<typeof startOlderCluster>>

/** `jars` is the folder of a release. With KRaft, broker 1 is also the controller. `resources` stops everything. */
export async function startOlderCluster(
  resources: AsyncDisposableStack,
  {
    jars,
    folder,
    hasZooKeeper,
  }: { readonly jars: string; readonly folder: string; readonly hasZooKeeper: boolean },
) {
  const commands = resources.adopt(new CommandRunner(path.join(folder, 'output.txt')), (each) => each.close())
  const java = (mainClass: string, args: readonly string[]) => ({
    file: 'java',
    args: [...JVM_OPTIONS, '-cp', path.join(jars, '*'), mainClass, ...args],
  })
  const run = { brokerCount: BROKER_IDS.length, folder, commands, java }
  const controllerPort = await findFreePort()
  const zooKeeperConfig = writeServerConfig(run, 'zookeeper', {
    dataDir: path.join(folder, 'zookeeper'),
    clientPort: controllerPort,
    clientPortAddress: '127.0.0.1',
    'admin.enableServer': 'false',
    forceSync: 'no',
    maxSessionTimeout: 300_000,
  })
  const zooKeeper = hasZooKeeper
    ? commands.start(java('org.apache.zookeeper.server.ZooKeeperServerMain', [zooKeeperConfig]))
    : null
  const silentIds = new Set<number>()
  const brokers = await Promise.all(
    BROKER_IDS.map(async (id) => {
      const port = await findFreePort()
      const address = `127.0.0.1:${port}`
      const configFile = hasZooKeeper
        ? writeServerConfig(run, `server-${id}`, {
            ...CONFIGS,
            'broker.id': id,
            listeners: `PLAINTEXT://${address}`,
            'log.dirs': path.join(folder, `data-${id}`),
            'authorizer.class.name': 'kafka.security.authorizer.AclAuthorizer',
            'zookeeper.connect': `127.0.0.1:${controllerPort}`,
            // The sessions outlast the outage, so that the brokers need not register again.
            'zookeeper.session.timeout.ms': 300_000,
          })
        : await formatKafkaNode(run, { id, port, controllerPort }, (config) => ({
            ...config,
            ...CONFIGS,
            'authorizer.class.name': 'org.apache.kafka.metadata.authorizer.StandardAuthorizer',
            'broker.session.timeout.ms': 30_000,
          }))
      const hold = () => (silentIds.has(id) ? new Promise(() => {}) : undefined)
      const proxy = resources.adopt(await startCountingProxy(address, { hold }), (each) => each.close())
      return { id, address, proxy, process: commands.start(java('kafka.Kafka', [configFile])) }
    }),
  )
  const bootstrap = brokers.map(({ address }) => address).join(',')
  await waitForBrokers(
    { ...run, bootstrap },
    brokers.map((broker) => broker.process),
  )
  return {
    bootstrap,
    brokers,
    zooKeeper,
    /** The address of each broker's proxy. A proxy passes on no request while `silentIds` has its broker. */
    addresses: Object.fromEntries(brokers.map(({ address, proxy }) => [address, proxy.bootstrap])),
    silentIds,
    /** Returns the number of request threads that wait for ZooKeeper, for each broker. */
    countHeldThreads: () =>
      Promise.all(
        brokers.map(async ({ process }) => {
          const dump = await commands.run({ file: 'jstack', args: [String(process.pid)] })
          const isHeld = (stack: string) =>
            stack.includes('KafkaRequestHandler.run') && stack.includes('kafka.zookeeper.ZooKeeperClient')
          return dump.split('\n\n').filter(isHeld).length
        }),
      ),
  }
}
