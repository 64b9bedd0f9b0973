/** Fills a source with all that makes a log hard to copy, and reads two clusters with kcat to compare them. */
import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import type { Random } from '#broker/base/random'
import type { KafkaClient } from '#broker/client'
import { throwFirstError } from '#broker/client/failures'
import { COMPRESSION_NAMES } from '#broker/protocol/compression/codec'
import { withSchemaFrame } from '#broker/protocol/schema-frame'

/** Ten years before this was written, so that every retention would delete the records. */
export const FIRST_TIME_MS = 1_450_000_000_000
const PARTITION_COUNT = 2
const KCAT = process.env['LOUPE_KCAT'] ?? 'kcat'
const RECORD_END = '<end of record>'

interface TopicRanges {
  readonly name: string
  readonly partitions: readonly { readonly startOffset: number; readonly endOffset: number }[]
}

interface Source {
  readonly kafka: KafkaClient
  readonly random: Random
  /** Also the id of the group. */
  readonly prefix: string
  /** The values use each in turn. */
  readonly schemaIds: readonly number[]
  readonly compact: (topic: string) => Promise<unknown>
}

/** Fills the topics `plain`, `transactions` and `compacted`, and commits random offsets. A transaction stays open. */
export async function fillSource({ kafka, random, prefix, schemaIds, compact }: Source) {
  const topics = {
    plain: `${prefix}.plain`,
    transactions: `${prefix}.transactions`,
    compacted: `${prefix}.compacted`,
  }
  const configs = {
    [topics.plain]: { 'retention.ms': '-1', 'max.message.bytes': '2000000' },
    [topics.transactions]: {
      'retention.ms': '-1',
      'message.timestamp.type': random.below(3) === 0 ? 'LogAppendTime' : 'CreateTime',
    },
    [topics.compacted]: {
      'cleanup.policy': 'compact',
      'segment.ms': '100000',
      'min.cleanable.dirty.ratio': '0.01',
    },
  }
  throwFirstError(
    await kafka.admin.createTopics(
      Object.entries(configs).map(([name, each]) => ({
        name,
        partitionCount: PARTITION_COUNT,
        replicationFactor: 1,
        configs: new Map(Object.entries(each)),
      })),
    ),
  )
  let count = 0
  const createRecords = (hasKeys: boolean) => {
    const partition = random.below(PARTITION_COUNT)
    return Array.from({ length: 1 + random.below(12) }, () => {
      count += 1
      const bytes = Buffer.from(random.bytes(random.below(40)))
      const id = schemaIds[count % (schemaIds.length + 1)]
      return {
        partition,
        key: hasKeys || random.below(3) > 0 ? Buffer.from(`key-${random.below(25)}`) : null,
        value: random.below(10) === 0 ? null : id === undefined ? bytes : withSchemaFrame(id, bytes),
        headers: Array.from({ length: random.below(3) }, (_, index) => ({
          key: 'h',
          value: index === 0 ? bytes : null,
        })),
        timestampMs: FIRST_TIME_MS + 1_000 * count + random.below(3_000),
      }
    })
  }
  const producers = COMPRESSION_NAMES.map((compression, index) =>
    kafka.producer({ compression, lingerMs: 0, isIdempotent: index % 2 === 0 }),
  )
  const write = async (topic: string, rounds: number) => {
    for (let round = 0; round < rounds; round += 1)
      for (const producer of producers)
        await producer.sendBatch(topic, createRecords(topic === topics.compacted))
  }
  await write(topics.plain, 8)
  await kafka.admin.deleteRecords(topics.plain, [{ partition: 0, offset: 1 + random.below(30) }])
  await write(topics.compacted, 8)
  await compact(topics.compacted)
  await write(topics.compacted, 1)
  const writers = COMPRESSION_NAMES.slice(-3).map((compression) => ({
    isOpen: false,
    producer: kafka.transactionalProducer({
      transactionalId: `${prefix}-${compression}`,
      compression,
      lingerMs: 0,
      transactionTimeoutMs: 900_000,
    }),
  }))
  for (const { producer } of writers) await producer.init()
  // From this step on, the first producer ends no transaction.
  const hangingStep = 20 + random.below(60)
  for (let step = 0; step < 70; step += 1) {
    const writer = writers[random.below(writers.length)]
    if (writer === undefined) continue
    if (!writer.isOpen) await writer.producer.begin()
    await writer.producer.sendBatch(topics.transactions, createRecords(false))
    if (step % 9 === 0) await producers[0]?.sendBatch(topics.transactions, createRecords(false))
    writer.isOpen = random.below(3) > 0 || (writer === writers[0] && step >= hangingStep)
    if (!writer.isOpen) await (random.below(2) === 0 ? writer.producer.commit() : writer.producer.abort())
  }
  for (const producer of producers) await producer.close()
  const partitions = Object.values(topics).flatMap((topic) =>
    Array.from({ length: PARTITION_COUNT }, (_, partition) => ({ topic, partition, timestampMs: -1 })),
  )
  const offsets = throwFirstError(await kafka.admin.listOffsets(partitions)).map(
    ({ topic, partition, offset }) => ({
      topic,
      partition,
      offset: random.below(offset + 1),
      metadata: `note ${partition}`,
    }),
  )
  throwFirstError(await kafka.admin.alterGroupOffsets(prefix, offsets))
  return { topics, recordCount: count }
}

/** Returns what librdkafka gets from both clusters in the ranges: at both isolation levels, and by time. */
export async function readBothSides(
  bootstraps: Readonly<Record<'source' | 'copy', string>>,
  { ranges, timesMs }: { readonly ranges: readonly TopicRanges[]; readonly timesMs: readonly number[] },
) {
  const sides: Record<'source' | 'copy', string[]> = { source: [], copy: [] }
  for (const { name, partitions } of ranges) {
    const isInRange = (partition: number, offset: number) =>
      offset >= (partitions[partition]?.startOffset ?? 0) && offset < (partitions[partition]?.endOffset ?? 0)
    for (const isolation of ['read_committed', 'read_uncommitted']) {
      const [source, copy] = await Promise.all([
        consume(bootstraps.source, name, isolation),
        consume(bootstraps.copy, name, isolation),
      ])
      const toLine = ({ text }: (typeof source)[number]) => `${name} ${isolation} ${text}`
      sides.source.push(...source.filter(({ partition, offset }) => isInRange(partition, offset)).map(toLine))
      sides.copy.push(...copy.map(toLine))
    }
    for (const timeMs of timesMs) {
      const query = partitions.flatMap((_, partition) => ['-t', `${name}:${partition}:${timeMs}`])
      const seek = async (bootstrap: string) =>
        (await runKcat(['-Q', '-b', bootstrap, '-X', 'isolation.level=read_uncommitted', ...query]))
          .trim()
          .split('\n')
          .sort()
      const [source, copy] = await Promise.all([seek(bootstraps.source), seek(bootstraps.copy)])
      for (const [partition, line] of source.entries()) {
        if (!isInRange(partition, Number(line.split(' ').at(-1)))) continue
        sides.source.push(`at ${timeMs}: ${line}`)
        sides.copy.push(`at ${timeMs}: ${copy[partition]}`)
      }
    }
  }
  return sides
}

async function consume(bootstrap: string, topic: string, isolation: string) {
  const settings = [`isolation.level=${isolation}`, 'check.crcs=true', 'fetch.wait.max.ms=10'].flatMap(
    (each) => ['-X', each],
  )
  const output = await runKcat([
    '-C',
    '-b',
    bootstrap,
    '-t',
    topic,
    '-o',
    'beginning',
    '-eq',
    ...settings,
    '-f',
    `%p %o %T %K %S %k %s %h${RECORD_END}`,
  ])
  return output
    .split(RECORD_END)
    .slice(0, -1)
    .map((text) => {
      const [partition = 0, offset = 0] = text.split(' ', 2).map(Number)
      return { partition, offset, text }
    })
    .sort((a, b) => a.partition - b.partition)
}

async function runKcat(args: readonly string[]): Promise<string> {
  return (await promisify(execFile)(KCAT, args, { encoding: 'latin1', maxBuffer: 2 ** 26, timeout: 60_000 }))
    .stdout
}
