/** The everyday jobs and the jobs on a sick cluster, on the versions of Apache Kafka that most companies run. */
import path from 'node:path'
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest'
import type { Network } from '#broker/base/runtime/network'
import { DAY_MS } from '#broker/base/units'
import { KafkaClient } from '#broker/client'
import { throwFirstError } from '#broker/client/failures'
import { systemRuntime } from '#broker/system'
import { skipUnless } from '#broker/testing/requirements'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { scaleTimeout } from '#broker/testing/time-limits'
import { ClusterView } from '../../electron/engines/cluster/view/cluster-view.ts'
import { Link } from '../../electron/engines/cluster/view/link.ts'
import { callTool, runJob } from '../../electron/testing/everyday/count-requests.ts'
import { fillCluster } from '../../electron/testing/everyday/fill-cluster.ts'
import { listJobs, prepareJobs, toArguments, writeJobFiles } from '../../electron/testing/everyday/jobs.ts'
import { withLocalCluster } from '../../electron/testing/everyday/with-local-cluster.ts'
import { runInProcess } from '../../electron/testing/run-in-process.ts'
import { JOBS, type Situation } from '../../electron/testing/sick/sick-jobs.ts'
import { GROUP_IDS, SickTopic, TOPIC } from '../../electron/testing/sick/sick-topic.ts'
import { type OlderCluster, startOlderCluster } from '../interop/older-cluster.ts'
import { askInRemovedVersions } from '../interop/removed-versions.ts'

const JARS = process.env['LOUPE_OLDER_KAFKA']
const SIZE = { topicCount: 20, recordCount: 400, schemaIdCount: 10, recordAgeMs: 2 * DAY_MS }
const WAIT = { timeout: scaleTimeout(60_000), interval: 250 }
const { clock, random } = systemRuntime

describe.each([
  { name: '2.8 with ZooKeeper', release: '2.8', hasZooKeeper: true },
  { name: '3.9 with ZooKeeper', release: '3.9', hasZooKeeper: true },
  { name: '3.9 with KRaft', release: '3.9', hasZooKeeper: false },
])(
  'Kafka $name',
  skipUnless(JARS !== undefined, 'LOUPE_OLDER_KAFKA is not set'),
  ({ release, hasZooKeeper }) => {
    const resources = new AsyncDisposableStack()
    const folder = createTemporaryFolder()
    let cluster: OlderCluster
    let topic: SickTopic
    /** Like a new process, a run knows only what the data directory contains. */
    const loupe = (...words: string[]) => runInProcess(toArguments(words, folder))
    const readPartitions = async () =>
      (await topic.operator.metadata({ topics: [TOPIC], fresh: true })).topics.get(TOPIC)?.partitions ?? []
    const countInSync = async () =>
      (await readPartitions()).map(({ inSyncReplicas }) => inSyncReplicas.length)

    beforeAll(async () => {
      cluster = await startOlderCluster(resources, {
        jars: path.join(JARS ?? '', release),
        folder,
        hasZooKeeper,
      })
      const services = await startTestCluster({ brokers: 1, schemaRegistry: true, connect: true })
      resources.defer(() => services.stop())
      const client = new KafkaClient({
        bootstrapServers: cluster.bootstrap.split(','),
        clientId: 'owner',
        runtime: systemRuntime,
      })
      resources.defer(() => client.close())
      const urls = { registryUrl: services.schemaRegistry ?? '', connectUrl: services.connect ?? '' }
      await fillCluster({ client, ...urls }, SIZE)
      await prepareJobs(folder, { ...urls, bootstrap: cluster.bootstrap, addresses: cluster.addresses })
      writeJobFiles(folder, SIZE)
      topic = new SickTopic(client, 3)
      const assignments = topic.partitions.map((partition) => ({
        partition,
        brokerIds: [0, 1, 2].map((index) => ((partition + index) % 3) + 1),
      }))
      throwFirstError(
        await client.admin.createTopics([
          { name: TOPIC, partitionCount: -1, replicationFactor: -1, assignments },
        ]),
      )
      await vi.waitFor(async () => expect(await countInSync()).toEqual([3, 3, 3]), WAIT)
      await topic.fill(() => false)
    }, scaleTimeout(240_000))
    afterAll(() => resources.disposeAsync())

    // With ZooKeeper, only the controller creates topics.
    if (!hasZooKeeper)
      it('answers the removed request versions as the local cluster of that release does', async () => {
        const local = await startTestCluster({ brokers: 1, kafkaVersion: release })
        resources.defer(() => local.stop())
        expect(await askInRemovedVersions([local.bootstrap])).toEqual(
          await askInRemovedVersions(cluster.bootstrap.split(',')),
        )
      })

    /** Runs the jobs of the simulation in one Loupe, which reaches the brokers through their proxies. */
    async function runSickJobs(situation: Partial<Situation>, signal: AbortSignal): Promise<void> {
      const network: Network = {
        listen: (options) => systemRuntime.network.listen(options),
        connect: (options) => {
          const port = Number(cluster.addresses[`${options.host}:${options.port}`]?.split(':')[1])
          return systemRuntime.network.connect({ ...options, port })
        },
      }
      const link = new Link(clock, () => {})
      const options = { bootstrapServers: cluster.bootstrap.split(','), clientId: 'loupe' }
      await using clients = new AsyncDisposableStack()
      const runtime = { clock, random, network: link.attach(network) }
      const reader = clients.adopt(
        new KafkaClient({
          ...options,
          runtime,
          linkPace: link,
          brokerStates: link.brokers,
          followerUse: 'any',
        }),
        (each) => each.close(),
      )
      const process = Object.assign(Object.create(clock), { dice: { fork: () => random } })
      const healthy = { silentIds: [], bypassedPartitions: [], lostPartitions: [], lacksController: false }
      const truth = await topic.readTruth()
      for (const [name, job] of Object.entries(JOBS)) {
        // A view remembers its use of followers, which the jobs check.
        const view = clients.adopt(
          new ClusterView({ ...options, runtime: { clock, random, network }, link }),
          (each) => each.close(),
        )
        await expect
          .soft(
            job({ process, view, reader }, { ...healthy, truth, isCertain: true, ...situation }, signal),
            name,
          )
          .resolves.toBeUndefined()
      }
    }

    it('does the everyday jobs', async () => {
      for (const job of listJobs(SIZE)) {
        const run = () => runJob(job, folder)
        await expect
          .soft(job.needsLocalCluster ? withLocalCluster(folder, run) : run(), job.name)
          .resolves.toBeUndefined()
      }
    })

    it('reads from followers, and the groups from the log, while a broker is silent to Loupe', async ({
      signal,
      onTestFinished,
    }) => {
      const [groupId = ''] = GROUP_IDS
      const silentId = (await topic.readTruth()).coordinatorIds.get(groupId) ?? -1
      const led = (await readPartitions()).filter(({ leaderId }) => leaderId === silentId)
      cluster.silentIds.add(silentId)
      onTestFinished(() => cluster.silentIds.clear())
      await runSickJobs(
        { silentIds: [silentId], bypassedPartitions: led.map(({ partition }) => partition) },
        signal,
      )
      expect((await loupe('groups', 'list')).stdout).toContain(groupId)
      expect((await loupe('groups', 'describe', groupId)).stdout).toContain(TOPIC)
      expect(await loupe('health')).toMatchObject({
        exitCode: 1,
        stdout: expect.stringContaining(`Broker ${silentId} has not answered`),
      })
    })

    if (hasZooKeeper)
      it('reports a frozen ZooKeeper in every run of health, and holds one thread', async ({
        onTestFinished,
      }) => {
        const thaw = () => cluster.zooKeeper?.signal('SIGCONT')
        onTestFinished(thaw)
        cluster.zooKeeper?.signal('SIGSTOP')
        for (let count = 0; count < 9; count += 1)
          expect(await loupe('health')).toMatchObject({
            exitCode: 1,
            stdout: expect.stringContaining('ZooKeeper does not answer'),
          })
        expect((await loupe('health')).stdout).not.toContain('No controller')
        expect((await loupe('brokers', 'configs', '1')).stdout).toContain('zookeeper.connect')
        expect((await cluster.countHeldThreads()).toSorted((a, b) => a - b)).toEqual([0, 0, 1])
        expect((await loupe('consume', TOPIC)).stdout).toContain('order-1')
        thaw()
        await expect.poll(cluster.countHeldThreads, WAIT).toEqual([0, 0, 0])
        expect((await loupe('topics', 'describe', TOPIC)).stdout).toMatch(/CLEANUP-POLICY +delete/)
        expect((await loupe('health')).stdout).not.toContain('ZooKeeper')
      })

    it('shows a stopped broker as down, without an address', async ({ signal }) => {
      const { process } = cluster.brokers[2] ?? expect.unreachable()
      process.signal('SIGTERM')
      await process.whenExited
      await expect.poll(countInSync, WAIT).toEqual([2, 2, 2])
      await expect
        .poll(async () => (await topic.operator.admin.describeCluster()).brokers, WAIT)
        .toHaveLength(2)
      expect(await loupe('health')).toMatchObject({
        exitCode: 1,
        stdout: expect.stringContaining('Broker 3 is down'),
      })
      expect((await loupe('brokers', 'list')).stdout).toMatch(/^ *3 +- +- +- +true/m)
      const sql = 'SELECT id, host, port FROM kafka.brokers WHERE is_fenced'
      expect((await loupe('sql', sql, '--format', 'csv')).stdout.trim()).toMatch(/\n3,,$/)
      const { stdout } = await callTool({ tool: 'describe_cluster', input: {} }, folder)
      expect(stdout.replaceAll('\\', '')).toMatch(/"id":3,[^}]*"isFenced":true/)
      await runSickJobs({}, signal)
    })
  },
)
