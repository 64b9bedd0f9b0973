/** The forms that start, stop and copy local clusters. Most of their changes are too slow to make twice. */
import net from 'node:net'
import { AppError } from '#contract/errors'
import type { Bench } from '../bench.ts'
import { file, group, removeConnections, saveConnection, topic, waitForJobs } from '../objects.ts'
import { fill, inRowMenu, type Recipe, type Recipes, type Step } from '../recipe.ts'

const APPLY = 'changes.apply'
const reconnect: Step = (bench) => bench.connectStock()
const PAGE = '/local-cluster'

function onCluster(open: string, sends: string, rest: Partial<Recipe> = {}): Recipe {
  return {
    route: PAGE,
    open: [open],
    sends: `localCluster.${sends}`,
    isSlow: true,
    tearDown: [waitForJobs, reconnect],
    ...rest,
  }
}

const secondBroker: Step = async (bench) => {
  const { nodes } = await bench.waitForCluster()
  if (!nodes.some(({ id }) => id === 2)) await bench.client.localCluster.addBroker({})
  await bench.connectStock()
}

const snapshot: Step = async (bench) => {
  if ((await bench.client.localCluster.snapshots({})).length > 0) return
  await bench.client.localCluster.saveSnapshot({ name: 'Monday' })
  await bench.waitForJobs()
  await bench.connectStock()
}

async function createCluster({ client }: Bench, name: string): Promise<string> {
  const existing = (await client.connections.list({})).find((profile) => profile.name === name)
  if (existing !== undefined) return existing.id
  const { settings } = await client.localCluster.status({})
  const input = { name, brokerCount: 1, kafkaVersion: settings.kafkaVersion, isSecured: false }
  return (await client.localCluster.create(input)).connectionId
}

const standby: Step = async (bench) =>
  bench.client.localCluster.start({ connectionId: await createCluster(bench, 'standby') })

/** Returns the page of the mirror `$`, which copies the topic `$` to the cluster `standby`. */
async function mirror(bench: Bench): Promise<string> {
  const { client, name } = bench
  const { connector } = await client.mirror.create({
    connectionId: 'local',
    name,
    sourceId: 'local',
    targetId: await createCluster(bench, 'standby'),
    sourceAlias: name,
    targetAlias: 'standby',
    topics: name,
    groups: name,
    settings: '',
    keepsTopicNames: false,
    isExactlyOnce: false,
    syncsGroupOffsets: false,
    readsSourceOnly: true,
    acceptsPlainSecrets: false,
  })
  return `mirrors/${connector}`
}
const deleteConnectors: Step = async ({ client }) => {
  const { connectors } = await client.connect.list({ connectionId: 'local' })
  const changes = connectors.map(({ name }) => ({
    change: { type: 'deleteConnector', connector: name } as const,
  }))
  if (changes.length > 0) await client.changes.apply({ connectionId: 'local', changes })
}
const ON_MIRROR = { setUp: [topic(), standby], route: mirror, tearDown: [deleteConnectors] }

const copyFile: Step = async (bench) => {
  const { exactCopy } = bench.client
  const { id } = await exactCopy.plan({ sourceId: 'local', groupId: bench.name })
  await exactCopy.start({
    sourceId: 'local',
    planId: id,
    file: { path: bench.expand('~/$.loupe'), overwrites: false },
  })
  await bench.waitForJobs()
}
const COPY_FILE = [topic(), group, copyFile]
const ON_COPY = {
  setUp: [...COPY_FILE, (bench: Bench) => bench.client.exactCopy.open({ path: bench.expand('~/$.loupe') })],
  route: PAGE,
  prepare: [
    ({ page }: Bench) =>
      page
        .getByRole('radio', { name: /Running/ })
        .nth(1)
        .click(),
  ],
  tearDown: [removeConnections],
}
const LOCAL_COPY = {
  setUp: [topic()],
  route: 'configuration',
  isSlow: true,
  tearDown: [waitForJobs, removeConnections],
} as const
const OPEN_LOCAL_COPY = ['tab:Compare', 'Make a local copy']
const BALANCER = { setUp: [secondBroker, topic()], route: 'brokers?view=balancer' }

export const COPY_RECIPES: Recipes = {
  'local-cluster/cluster': onCluster('New cluster', 'create localCluster.start', {
    values: { Name: '$' },
    tearDown: [removeConnections],
  }),
  'local-cluster/new-local-cluster-from-a-compose-file': onCluster(
    'From a Compose file…',
    'openProject localCluster.start',
    {
      setUp: [file('~/$.yml', 'services:\n  kafka:\n    image: apache/kafka:4.0.0\n')],
      values: { 'Compose file or its folder': '~/$.yml' },
      // The file's cluster would take port 9092.
      mocks: { 'localCluster.start': () => ({}) },
      tearDown: [removeConnections],
    },
  ),
  'local-cluster/delete-cluster': onCluster('Cluster actions > Delete cluster', 'remove', {
    setUp: [(bench) => createCluster(bench, bench.name)],
    prepare: [({ page, name }) => page.getByRole('radio', { name }).click()],
    tearDown: [removeConnections],
  }),
  'local-cluster/open-a-loupe-file': {
    setUp: COPY_FILE,
    route: PAGE,
    open: ['Open a .loupe file…'],
    values: { Path: '~/$.loupe' },
    sends: 'exactCopy.open',
    isSlow: true,
    tearDown: [removeConnections],
  },
  'local-cluster/copy-details': { ...ON_COPY, open: ['Copy as test…'] },
  'local-cluster/start-copy-again': {
    ...ON_COPY,
    open: ['Start again…'],
    sends: 'exactCopy.startAgain',
    isSlow: true,
  },
  'configuration/local-copy': {
    ...LOCAL_COPY,
    open: OPEN_LOCAL_COPY,
    sends: 'localCluster.create localCluster.start configFiles.copyToLocal',
  },
  'configuration/copy-progress': { ...LOCAL_COPY, open: [...OPEN_LOCAL_COPY, 'Make copy'], submit: null },
  'local-cluster/experiment': {
    route: '/experiments',
    submit: 'Run experiment',
    sends: 'experiments.run',
    isSlow: true,
    tearDown: ['Stop experiment', waitForJobs],
  },
  'connect/new-mirror': {
    setUp: [topic(), standby],
    route: 'new-mirror',
    values: { Name: '$', Topics: '$' },
    submit: 'Create mirror',
    sends: 'mirror.create',
    isSlow: true,
    changes: '+ connector $-source ON',
    tearDown: [deleteConnectors],
  },
  'connect/change-mirror': {
    ...ON_MIRROR,
    open: ['Pause'],
    sends: APPLY,
    isSlow: true,
    changes: '+ connector $-source PAUSED',
  },
  'connect/resume-mirror': {
    ...ON_MIRROR,
    prepare: ['Pause', 'Pause'],
    // The dialog opens only after a failure.
    open: [
      async ({ proxy }) => {
        proxy.mocks = { 'mirror.resume': () => new AppError('timeout', 'The worker does not respond.') }
      },
      'Resume',
      async ({ page, proxy }) => {
        await page.getByText('The mirror has not resumed.').waitFor()
        proxy.mocks = {}
      },
    ],
    sends: 'mirror.resume',
    isSlow: true,
    changes: '+ connector $-source ON',
  },
  // A drill is a stream, which the page of the mirror shows and stops.
  'connect/stop-the-source-in-a-drill': {
    ...ON_MIRROR,
    open: ['Mirror menu > Run a drill that stops'],
    sends: 'mirror.drill',
    isStop: true,
    mocks: { 'mirror.drill': () => null },
  },
}

export const CLUSTER_RECIPES: Recipes = {
  'local-cluster/connect-a-client': { route: PAGE, open: ['Client settings'] },
  'local-cluster/remove-the-demo-shop': {
    route: PAGE,
    open: ['Cluster actions > Remove the demo shop'],
    sends: 'localCluster.removeDemo',
  },
  'local-cluster/the-demo-shop-is-removed': {
    route: PAGE,
    open: ['Cluster actions > Remove the demo shop', 'Remove'],
    mocks: { 'localCluster.removeDemo': () => ({ kept: ['orders'] }) },
  },
  'local-cluster/save-snapshot': onCluster('Cluster actions > Save snapshot', 'saveSnapshot', {
    values: { Name: 'Monday' },
  }),
  'local-cluster/restore-snapshot': onCluster('Restore Monday', 'restoreSnapshot', {
    setUp: [snapshot, topic()],
    prepare: ['tab:Snapshots'],
    changes: '- topic $',
  }),
  'local-cluster/delete-snapshot': onCluster('Delete Monday', 'removeSnapshot', {
    setUp: [snapshot],
    prepare: ['tab:Snapshots'],
  }),
  'local-cluster/tiered-storage': onCluster('Cluster actions > Tiered storage', 'setRemoteTier', {
    open: ['Cluster actions > Tiered storage', 'radio:Another folder'],
    values: { Folder: '~/$' },
  }),
  'local-cluster/container': onCluster('switch:Reachable from containers', 'allowContainers'),
  'local-cluster/reset': onCluster('Cluster actions > Delete all data', 'reset', {
    setUp: [topic()],
    changes: '- topic $',
  }),
  'local-cluster/add-a-broker': onCluster('Cluster actions > Add a broker', 'addBroker'),
  'local-cluster/elect-leaders': {
    route: PAGE,
    open: ['Cluster actions > Elect preferred leaders'],
    sends: 'brokers.electPreferred',
  },
  'brokers/stop-check': { route: 'brokers', open: [inRowMenu('127.0.0.1', 'Is it safe to stop?')] },
  'brokers/balancer': BALANCER,
  'brokers/assignment': {
    ...BALANCER,
    prepare: ['radio:By hand'],
    open: ['Add a partition'],
    values: { Topic: '$', Brokers: '1, 2' },
    tearDown: ['Clear'],
  },
  'brokers/reassign': {
    ...BALANCER,
    prepare: ['radio:By hand', 'Add a partition', fill('Topic', '$'), fill('Brokers', '1, 2'), 'Add'],
    open: ['Review and start'],
    sends: APPLY,
    isSlow: true,
    tearDown: [waitForJobs, ({ stock, name }) => stock.deleteTopic(name)],
  },
  'local-cluster/slow-disk': onCluster('Broker 2 actions > Slow disk', 'slowDisk', {
    setUp: [secondBroker],
    tearDown: [({ client }) => client.localCluster.slowDisk({ nodeId: 2, latencyMs: 0 })],
  }),
  'local-cluster/cut-off': onCluster('Broker 2 actions > Cut off', 'cutOff', {
    setUp: [secondBroker],
    tearDown: [({ client }) => client.localCluster.cutOff({ groups: [] }), reconnect],
  }),
  'local-cluster/node-action': onCluster('Broker 2 actions > Freeze', 'freeze', {
    setUp: [secondBroker],
    values: { Seconds: '600' },
    tearDown: [({ client }) => client.localCluster.node({ nodeId: 2, action: 'unfreeze' }), reconnect],
  }),
  'local-cluster/restart-the-brokers-one-by-one': onCluster(
    'Cluster actions > Rolling restart',
    'rollingRestart',
    { tearDown: [({ client }) => client.localCluster.cancelRollingRestart({}), reconnect] },
  ),
  'local-cluster/racks-and-delay': onCluster(
    'Cluster actions > Racks and delay',
    'setRacks localCluster.delayRacks',
    { values: { Racks: 'east, west' } },
  ),
  'local-cluster/lose-rack': onCluster('Lose rack west', 'rack', {
    setUp: [
      secondBroker,
      async ({ client }) =>
        (await client.localCluster.status({})).settings.racks.length > 0 ||
        client.localCluster.setRacks({ racks: ['east', 'west'] }),
      reconnect,
    ],
    tearDown: [({ client }) => client.localCluster.rack({ rack: 'west', action: 'restore' }), reconnect],
  }),
  'local-cluster/remove-broker': onCluster('Broker 2 actions > Move replicas and remove', 'removeBroker', {
    setUp: [secondBroker],
  }),
  'shell/diagnosis': {
    route: async (bench) =>
      `/c/${await saveConnection(bench, { bootstrapServers: await findClosedAddress() })}/topics`,
    open: ['Diagnose'],
    tearDown: [removeConnections],
  },
  'local-cluster/security-switch': onCluster('switch:Secure this cluster', 'secure'),
}

/** Returns the address of a server that has just stopped. */
async function findClosedAddress(): Promise<string> {
  const server = net.createServer()
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  const address = server.address()
  await new Promise((resolve) => server.close(resolve))
  return `127.0.0.1:${typeof address === 'object' ? address?.port : ''}`
}
