/** Tests of Kafka's command-line tools that produce and consume records. */
import fs from 'node:fs'
import path from 'node:path'
import { expectEqual, expectText } from '../checks.ts'
import type { Program, RunContext } from '../program.ts'
import { createTopicWithValues, numberStrings, sendValues, toolCommand, toolProgram } from './tool.ts'

const PRINT_ALL_FIELDS_ARGS = 'print.key=true print.headers=true print.partition=true print.offset=true'
  .split(' ')
  .map((property) => `--formatter-property ${property}`)
  .join(' ')

export const recordTools: readonly Program[] = [
  toolProgram(
    'kafka-console-producer',
    'produces keys, headers and null values with every codec',
    async (run, tool) => {
      await createTopicWithValues(run, { topic: 'orders', values: [] })
      const properties = [
        'parse.key=true',
        'parse.headers=true',
        'null.marker=NULL',
        'key.separator=,',
        'headers.delimiter=;',
      ]
      const readerArgs = properties.map((property) => `--reader-property ${property}`).join(' ')
      const codecs = ['none', 'gzip', 'snappy', 'lz4', 'zstd']
      for (const codec of codecs) {
        const input = `codec:${codec};${codec},value\na:1,b:2;NULL,no key\nNULL;gone,NULL\n`
        await tool('kafka-console-producer', `--topic orders --compression-codec ${codec} ${readerArgs}`, {
          input,
        })
      }
      const output = await tool(
        'kafka-console-consumer',
        `--topic orders --from-beginning --max-messages 15 ${PRINT_ALL_FIELDS_ARGS}`,
      )
      const expected = codecs.flatMap((codec, index) => [
        `Partition:0\tOffset:${index * 3}\tcodec:${codec}\t${codec}\tvalue`,
        `Partition:0\tOffset:${index * 3 + 1}\ta:1,b:2\tnull\tno key`,
        `Partition:0\tOffset:${index * 3 + 2}\tNO_HEADERS\tgone\tnull`,
      ])
      expectEqual('records', output.trim().split('\n'), expected)
    },
  ),
  toolProgram(
    'kafka-console-consumer',
    'consumes from a given offset, with both group protocols, and by topic pattern',
    async (run, tool) => {
      await createTopicWithValues(run, { topic: 'orders-1', values: numberStrings(10) })
      const consumeLines = async (text: string) =>
        (await tool('kafka-console-consumer', text)).trim().split('\n')
      expectEqual(
        'from offset 7',
        await consumeLines('--topic orders-1 --partition 0 --offset 7 --max-messages 3'),
        ['7', '8', '9'],
      )
      for (const protocol of ['classic', 'consumer']) {
        const groupArgs = `--group ${protocol} --command-property group.protocol=${protocol} --from-beginning`
        expectEqual(
          `first half, ${protocol}`,
          await consumeLines(`--topic orders-1 ${groupArgs} --max-messages 5`),
          numberStrings(5),
        )
        expectEqual(
          `second half, ${protocol}`,
          await consumeLines(`--topic orders-1 ${groupArgs} --max-messages 5`),
          numberStrings(10).slice(5),
        )
      }
      expectEqual(
        'by pattern',
        await consumeLines('--include orders-.* --from-beginning --max-messages 10'),
        numberStrings(10),
      )
    },
  ),
  toolProgram('kafka-verifiable-producer', 'sends 1,000 values with acks=all', async (run, tool) => {
    await createTopicWithValues(run, { topic: 'orders', partitionCount: 3, values: [] })
    const output = await tool('kafka-verifiable-producer', '--topic orders --max-messages 1000 --acks -1')
    expectEqual('acknowledged', parseEvents(output, 'producer_send_success').length, 1_000)
  }),
  toolProgram(
    'kafka-verifiable-consumer',
    'two members of a group together consume 1,000 records',
    async (run) => {
      await createTopicWithValues(run, { topic: 'orders', partitionCount: 4, values: numberStrings(1_000) })
      const command = toolCommand(run, 'kafka-verifiable-consumer', '--topic orders --group-id readers')
      const members = [run.commands.start(command), run.commands.start(command)]
      const consumedEvents = () => members.flatMap(({ stdout }) => parseEvents(stdout(), 'records_consumed'))
      const countConsumedRecords = () =>
        consumedEvents().reduce((sum, event) => sum + Number(event['count']), 0)
      await Promise.race(
        members.map((member) =>
          member.waitForOutput('all records were read', () => countConsumedRecords() >= 1_000),
        ),
      )
      expectEqual('records', countConsumedRecords(), 1_000)
      for (const member of members) member.signal('SIGTERM')
      await Promise.all(members.map(({ whenExited }) => whenExited))
      for (const { stdout } of members) expectText(stdout(), 'shutdown_complete')
    },
  ),
  toolProgram(
    'kafka-producer-perf-test',
    'sends 50,000 records, first without and then with transactions',
    async (run, tool) => {
      await createTopicWithValues(run, { topic: 'orders', partitionCount: 3, values: [] })
      const loadArgs = '--topic orders --num-records 50000 --record-size 100 --throughput -1'
      expectText(await tool('kafka-producer-perf-test', loadArgs), /^50000 records sent, /m)
      const transactionalArgs = `${loadArgs} --transactional-id load --transaction-duration-ms 100`
      expectText(await tool('kafka-producer-perf-test', transactionalArgs), /^50000 records sent, /m)
    },
  ),
  toolProgram('kafka-consumer-perf-test', 'reads 50,000 records', async (run, tool) => {
    await createTopicWithValues(run, { topic: 'orders', partitionCount: 3, values: numberStrings(50_000) })
    const output = await tool('kafka-consumer-perf-test', '--topic orders --num-records 50000 --hide-header')
    expectEqual('records', output.trim().split('\n').at(-1)?.split(', ')[4], '50000')
  }),
  toolProgram(
    'kafka-dump-log',
    'reads segments, indexes, __consumer_offsets and the metadata log',
    async (run, tool) => {
      await createTopicWithValues(run, { topic: 'orders', values: numberStrings(1_000) })
      // The index gets its first entry only after index.interval.bytes, so write more records.
      await sendValues(run, { topic: 'orders', values: numberStrings(1_000) })
      await tool(
        'kafka-console-consumer',
        '--topic orders --group readers --from-beginning --max-messages 2000',
      )
      await run.cluster.supervisor.stop()
      const files = firstSegmentFiles(run, 'orders-0')
      const dump = await tool('kafka-dump-log', `--print-data-log --files ${files.log}`)
      expectText(dump, /offset: 1999 .*payload: 999/)
      expectEqual('invalid batches', /isvalid: false|invalid bytes/i.test(dump), false)
      const indexes = await tool(
        'kafka-dump-log',
        `--index-sanity-check --files ${files.index},${files.timeindex}`,
      )
      expectText(indexes, `${files.index} passed sanity check.`)
      expectText(indexes, `${files.timeindex} passed sanity check.`)
      const offsets = await dumpOffsets(run, (file) =>
        tool('kafka-dump-log', `--offsets-decoder --files ${file}`),
      )
      expectText(offsets, /"group":"readers","topic":"orders","partition":0/)
      const metadata = firstSegmentFiles(run, '__cluster_metadata-0', 101)
      const records = await tool('kafka-dump-log', `--cluster-metadata-decoder --files ${metadata.log}`)
      expectText(records, '"type":"TOPIC_RECORD"')
    },
  ),
]

/** Parses the output of a verifiable producer or consumer, and returns the events with the given name. */
function parseEvents(output: string, name: string): Record<string, unknown>[] {
  return output
    .slice(0, output.lastIndexOf('\n') + 1)
    .split('\n')
    .filter((line) => line.includes(`"name":"${name}"`))
    .map((line) => JSON.parse(line) as Record<string, unknown>)
}

/** The files of the first segment of a partition. */
function firstSegmentFiles(
  { cluster }: RunContext,
  partitionDirectoryName: string,
  nodeId = 1,
): Record<'log' | 'index' | 'timeindex', string> {
  const folder = path.join(cluster.supervisor.directory.nodeDirectory(nodeId), partitionDirectoryName)
  const file = (extension: string) => path.join(folder, `00000000000000000000.${extension}`)
  return { log: file('log'), index: file('index'), timeindex: file('timeindex') }
}

/**
 * Calls `dump` with the log files of `__consumer_offsets`, and returns its output. Empty partitions are skipped,
 * because they have no segment yet.
 */
async function dumpOffsets(run: RunContext, dump: (file: string) => Promise<string>): Promise<string> {
  const partitions = fs
    .readdirSync(run.cluster.supervisor.directory.nodeDirectory(1))
    .filter((name) => name.startsWith('__consumer_offsets-'))
  const logs = partitions
    .map((name) => firstSegmentFiles(run, name).log)
    .filter((file) => fs.existsSync(file))
  return dump(logs.join(','))
}
