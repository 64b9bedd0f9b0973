/** Tests of Kafka's command-line tools for topics, configs and replicas. */
import fs from 'node:fs'
import path from 'node:path'
import { expectEqual, expectText } from '../checks.ts'
import type { Program, RunContext } from '../program.ts'
import { createTopicWithValues, numberStrings, toolProgram } from './tool.ts'

export const topicTools: readonly Program[] = [
  toolProgram(
    'kafka-topics',
    'creates, describes, lists and deletes topics, adds partitions',
    async (run, tool) => {
      await tool('kafka-topics', '--create --topic orders --partitions 3 --config retention.ms=3600000')
      const description = await tool('kafka-topics', '--describe --topic orders')
      expectText(description, 'PartitionCount: 3')
      expectText(description, /Configs: .*retention\.ms=3600000/)
      expectText(description, /Partition: 2\s+Leader: \d/)
      await tool('kafka-topics', '--alter --topic orders --partitions 5')
      expectText(await tool('kafka-topics', '--describe --topic orders'), 'PartitionCount: 5')
      expectEqual('unavailable', await tool('kafka-topics', '--describe --unavailable-partitions'), '')
      const errorOutput = await tool('kafka-topics', '--create --topic orders', { exitCodes: [1] })
      expectText(errorOutput, "Topic 'orders' already exists.")
      await tool('kafka-topics', '--delete --topic orders')
      expectEqual('topics at the end', (await tool('kafka-topics', '--list')).trim(), '')
      const invalidArgs = `--create --topic wide --replication-factor ${run.brokerCount + 1}`
      expectText(await tool('kafka-topics', invalidArgs, { exitCodes: [1] }), /replication factor/i)
    },
  ),
  toolProgram(
    'kafka-configs',
    'sets, describes and deletes configs of topics, brokers and groups',
    async (run, tool) => {
      await createTopicWithValues(run, { topic: 'orders', values: [] })
      await tool(
        'kafka-configs',
        '--alter --topic orders --add-config cleanup.policy=[compact,delete],segment.ms=60000',
      )
      expectText(
        await tool('kafka-configs', '--describe --topic orders'),
        /cleanup\.policy=compact,delete.*DYNAMIC_TOPIC_CONFIG/,
      )
      await tool('kafka-configs', '--alter --topic orders --delete-config cleanup.policy')
      const remainingConfigs = await tool('kafka-configs', '--describe --entity-type topics')
      expectText(remainingConfigs, 'segment.ms=60000')
      expectEqual('deleted config', remainingConfigs.includes('cleanup.policy'), false)
      await tool('kafka-configs', '--alter --broker-defaults --add-config log.retention.ms=7200000')
      expectText(await tool('kafka-configs', '--describe --broker-defaults'), 'log.retention.ms=7200000')
      expectText(
        await tool('kafka-configs', '--describe --broker 1 --all'),
        /log\.retention\.ms=7200000.*DYNAMIC_DEFAULT_BROKER_CONFIG/,
      )
      await tool('kafka-configs', '--alter --group readers --add-config consumer.session.timeout.ms=50000')
      expectText(
        await tool('kafka-configs', '--describe --group readers'),
        'consumer.session.timeout.ms=50000',
      )
      const invalidArgs = '--alter --topic orders --add-config retention.ms=soon'
      expectText(await tool('kafka-configs', invalidArgs, { exitCodes: [1] }), /retention\.ms/)
    },
  ),
  toolProgram('kafka-delete-records', 'deletes the records before an offset', async (run, tool) => {
    await createTopicWithValues(run, { topic: 'orders', values: numberStrings(10) })
    const file = writeJson(run, { partitions: [{ topic: 'orders', partition: 0, offset: 4 }], version: 1 })
    expectText(
      await tool('kafka-delete-records', `--offset-json-file ${file}`),
      /orders-0\s+low_watermark: 4/,
    )
    expectEqual(
      'earliest',
      (await tool('kafka-get-offsets', '--topic orders --time earliest')).trim(),
      'orders:0:4',
    )
  }),
  toolProgram(
    'kafka-get-offsets',
    'returns the earliest and latest offset, and offsets by timestamp',
    async (run, tool) => {
      await createTopicWithValues(run, { topic: 'orders', partitionCount: 2, values: numberStrings(9) })
      const getOffsets = async (time: string) =>
        (await tool('kafka-get-offsets', `--topic orders --time ${time}`)).trim()
      expectEqual('earliest', await getOffsets('earliest'), 'orders:0:0\norders:1:0')
      expectEqual('latest', await getOffsets('latest'), 'orders:0:5\norders:1:4')
      expectEqual('after 1970', await getOffsets('1'), 'orders:0:0\norders:1:0')
      expectText(await getOffsets('max-timestamp'), /^orders:0:[0-4]\norders:1:[0-3]$/)
    },
  ),
  toolProgram(
    'kafka-reassign-partitions',
    'generates, executes, verifies and lists reassignments, with a throttle',
    async (run, tool) => {
      await createTopicWithValues(run, { topic: 'orders', partitionCount: 3, values: numberStrings(30) })
      const topicsFile = writeJson(run, { topics: [{ topic: 'orders' }], version: 1 })
      const brokers = run.brokerCount === 1 ? '1' : '2,3'
      const generateArgs = `--generate --topics-to-move-json-file ${topicsFile} --broker-list ${brokers}`
      // `--generate` cannot place three replicas on two brokers. So test `--generate` only on the single-broker
      // cluster, and pass a hand-written plan to `--execute`.
      if (run.brokerCount === 1)
        expectText(await tool('kafka-reassign-partitions', generateArgs), '"replicas":[1]')
      const replicas = run.brokerCount === 1 ? [1] : [3, 2]
      const partitions = [0, 1, 2].map((partition) => ({ topic: 'orders', partition, replicas }))
      const planFile = writeJson(run, { partitions, version: 1 })
      const executeArgs = `--execute --reassignment-json-file ${planFile} --throttle 50000000`
      expectText(
        await tool('kafka-reassign-partitions', executeArgs),
        'Successfully started partition reassignments',
      )
      let verification = ''
      do
        verification = await tool(
          'kafka-reassign-partitions',
          `--verify --reassignment-json-file ${planFile}`,
        )
      while (verification.includes('still in progress'))
      expectText(verification, 'Reassignment of partition orders-2 is completed.')
      expectText(verification, 'Clearing topic-level throttles')
      const description = await tool('kafka-topics', '--describe --topic orders')
      expectText(description, new RegExp(`Partition: 1\\s+Leader: \\d\\s+Replicas: ${replicas.join(',')}\\s`))
      expectText(await tool('kafka-reassign-partitions', '--list'), 'No partition reassignments found.')
    },
  ),
  toolProgram(
    'kafka-leader-election',
    'elects preferred leaders after a broker was restarted',
    async (run, tool) => {
      await createTopicWithValues(run, { topic: 'orders', partitionCount: 3, values: numberStrings(3) })
      if (run.brokerCount > 1) {
        await run.cluster.supervisor.act(2, 'stop')
        await run.cluster.supervisor.act(2, 'start')
      }
      const electionArgs = '--election-type PREFERRED --all-topic-partitions'
      const electionOutput = await tool('kafka-leader-election', electionArgs)
      if (run.brokerCount > 1)
        expectText(electionOutput, /Successfully completed leader election \(PREFERRED\).*orders-/)
      const invalidElectionArgs = '--election-type UNCLEAN --topic orders --partition 9'
      expectText(await tool('kafka-leader-election', invalidElectionArgs, { exitCodes: [1] }), /orders-9/)
    },
  ),
  toolProgram('kafka-log-dirs', 'returns the size of the replicas on every broker', async (run, tool) => {
    await createTopicWithValues(run, { topic: 'orders', values: numberStrings(10) })
    const output = await tool('kafka-log-dirs', '--describe --topic-list orders')
    const json = output.split('\n').find((line) => line.startsWith('{')) ?? '{}'
    const { brokers } = JSON.parse(json) as {
      brokers: { logDirs: { partitions: { partition: string; size: number }[] }[] }[]
    }
    const replicaInfos = brokers.flatMap(({ logDirs }) => logDirs.flatMap(({ partitions }) => partitions))
    expectEqual(
      'replicas',
      replicaInfos.map(({ partition, size }) => [partition, size > 0]),
      Array(run.brokerCount).fill(['orders-0', true]),
    )
  }),
]

/** Writes a JSON file for a tool, and returns its path. */
function writeJson(run: RunContext, value: unknown): string {
  const file = path.join(run.folder, `${fs.readdirSync(run.folder).length}.json`)
  fs.writeFileSync(file, JSON.stringify(value))
  return file
}
