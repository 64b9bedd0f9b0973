/** Tests of Kafka's command-line tools for groups, transactions and cluster administration. */
import { expectEqual, expectText } from '../checks.ts'
import type { Program } from '../program.ts'
import { createTopicWithValues, numberStrings, toolProgram, withLoupeClient } from './tool.ts'

export const clusterTools: readonly Program[] = [
  toolProgram(
    'kafka-consumer-groups',
    'describes lag, resets and deletes offsets, deletes a group',
    async (run, tool) => {
      await createTopicWithValues(run, { topic: 'orders', values: numberStrings(10) })
      await tool('kafka-console-consumer', '--topic orders --group readers --from-beginning --max-messages 6')
      const describeGroup = () => tool('kafka-consumer-groups', '--describe --group readers')
      expectText(await describeGroup(), /readers\s+orders\s+0\s+6\s+10\s+4\s/)
      expectText(await tool('kafka-consumer-groups', '--list --state'), /readers\s+Empty/)
      const resetArgs = '--reset-offsets --group readers --topic orders'
      expectText(
        await tool('kafka-consumer-groups', `${resetArgs} --to-earliest --dry-run`),
        /readers\s+orders\s+0\s+0/,
      )
      expectText(await describeGroup(), /readers\s+orders\s+0\s+6\s/)
      await tool('kafka-consumer-groups', `${resetArgs} --to-earliest --execute`)
      expectText(await describeGroup(), /readers\s+orders\s+0\s+0\s+10\s+10\s/)
      await tool('kafka-consumer-groups', `${resetArgs} --shift-by 3 --execute`)
      expectText(await describeGroup(), /readers\s+orders\s+0\s+3\s+10\s+7\s/)
      expectText(
        await tool('kafka-consumer-groups', '--delete-offsets --group readers --topic orders'),
        'Successful',
      )
      await tool('kafka-consumer-groups', `${resetArgs} --to-latest --execute`)
      expectText(await tool('kafka-consumer-groups', '--delete --group readers'), 'was successful')
      expectEqual('groups at the end', (await tool('kafka-consumer-groups', '--list')).trim(), '')
    },
  ),
  toolProgram('kafka-groups', 'lists groups of every type', async (run, tool) => {
    await createTopicWithValues(run, { topic: 'orders', values: numberStrings(2) })
    for (const protocol of ['classic', 'consumer']) {
      const groupArgs = `--group ${protocol}-readers --command-property group.protocol=${protocol}`
      await tool('kafka-console-consumer', `--topic orders --from-beginning --max-messages 2 ${groupArgs}`)
    }
    const listing = await tool('kafka-groups', '--list')
    expectText(listing, /classic-readers\s+Classic\s+consumer/)
    expectText(listing, /consumer-readers\s+Consumer\s+consumer/)
  }),
  toolProgram(
    'kafka-share-groups',
    'describes, resets and deletes a group after a console share consumer has read records',
    async (run, tool) => {
      await createTopicWithValues(run, { topic: 'orders', values: numberStrings(10) })
      await tool('kafka-configs', '--alter --group workers --add-config share.auto.offset.reset=earliest')
      const output = await tool(
        'kafka-console-share-consumer',
        '--topic orders --group workers --max-messages 10',
      )
      expectEqual('records', output.trim().split('\n'), numberStrings(10))
      expectText(await tool('kafka-share-groups', '--list'), 'workers')
      expectText(
        await tool('kafka-share-groups', '--describe --group workers'),
        /workers\s+orders\s+0\s+\d+\s+0\s/,
      )
      await tool(
        'kafka-share-groups',
        '--reset-offsets --group workers --topic orders --to-earliest --execute',
      )
      expectText(await tool('kafka-share-groups', '--describe --group workers'), /workers\s+orders\s+0\s+0\s/)
      expectText(await tool('kafka-share-groups', '--delete --group workers'), 'successful')
    },
  ),
  toolProgram('kafka-transactions', 'lists, describes and aborts an open transaction', async (run, tool) => {
    await createTopicWithValues(run, { topic: 'orders', values: [] })
    await withLoupeClient(run, async (client) => {
      const producer = client.transactionalProducer({ transactionalId: 'open' })
      await producer.begin()
      await producer.send({ topic: 'orders', partition: 0, key: null, value: Buffer.from('x') })
      expectText(await tool('kafka-transactions', 'list'), /open\s+\d+\s+\d+\s+Ongoing/)
      expectText(await tool('kafka-transactions', 'describe --transactional-id open'), /Ongoing.*orders-0/)
      const describeProducersArgs = 'describe-producers --topic orders --partition 0'
      expectText(await tool('kafka-transactions', describeProducersArgs), /ProducerId[^\n]*\n\d+\s/)
      await tool('kafka-transactions', 'forceTerminateTransaction --transactionalId open')
      expectText(await tool('kafka-transactions', 'list'), /open\s+\d+\s+\d+\s+Empty/)
    })
  }),
  toolProgram('kafka-features', 'describes, downgrades and upgrades features', async (_run, tool) => {
    expectText(
      await tool('kafka-features', 'describe'),
      /Feature: transaction\.version\s.*FinalizedVersionLevel: 2/,
    )
    await tool('kafka-features', 'downgrade --feature transaction.version=1')
    expectText(await tool('kafka-features', 'describe'), /transaction\.version\s.*FinalizedVersionLevel: 1/)
    await tool('kafka-features', 'upgrade --feature transaction.version=2')
    expectText(await tool('kafka-features', 'describe'), /transaction\.version\s.*FinalizedVersionLevel: 2/)
  }),
  toolProgram('kafka-metadata-quorum', 'describes the status and the replication', async (run, tool) => {
    expectText(await tool('kafka-metadata-quorum', 'describe --status'), /LeaderId:\s+101/)
    const replication = await tool('kafka-metadata-quorum', 'describe --replication')
    expectText(replication, /^101\s.*Leader/m)
    expectEqual('observers', replication.match(/Observer/g)?.length, run.brokerCount)
  }),
  toolProgram(
    'kafka-broker-api-versions',
    'every broker returns API versions that the tool supports',
    async (run, tool) => {
      const output = await tool('kafka-broker-api-versions', '')
      expectEqual(
        'brokers',
        output.match(/^127\.0\.0\.1:\d+ \(id: \d+ rack: .*\) -> \($/gm)?.length,
        run.brokerCount,
      )
      expectEqual('errors', /ERROR/.test(output), false)
      expectText(output, /Produce\(0\): 0 to \d+ \[usable: \d+\]/)
    },
  ),
  toolProgram('kafka-cluster', 'returns the cluster id and the endpoints', async (run, tool) => {
    expectText(await tool('kafka-cluster', 'cluster-id'), run.cluster.clusterId)
    const endpoints = await tool('kafka-cluster', 'list-endpoints')
    expectEqual('brokers', endpoints.match(/127\.0\.0\.1/g)?.length, run.brokerCount)
  }),
  toolProgram('kafka-client-metrics', 'creates, describes and deletes subscriptions', async (_run, tool) => {
    await tool('kafka-client-metrics', '--alter --name all --metrics org.apache.kafka. --interval 60000')
    expectText(await tool('kafka-client-metrics', '--describe --name all'), 'interval.ms=60000')
    await tool('kafka-client-metrics', '--delete --name all')
    expectEqual('subscriptions at the end', (await tool('kafka-client-metrics', '--list')).trim(), '')
  }),
]
