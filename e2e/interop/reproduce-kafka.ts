/** Makes exact copies of Apache Kafka, and compares what librdkafka and Java's consumer get from both. */
import { setTimeout as sleep } from 'node:timers/promises'
import { SeededRandom } from '#broker/base/random'
import type { KafkaClient } from '#broker/client'
import { createCommandFixture } from '../../electron/testing/command-fixture.ts'
import { FIRST_TIME_MS, fillSource, readBothSides } from '../../electron/testing/exact-copy-fixture.ts'
import { startApacheKafka } from './apache-kafka.ts'
import { CheckFailure, expectEqual } from './checks.ts'
import { withLoupeClient } from './kafka-tools/tool.ts'
import type { Program } from './program.ts'
import { javaCommand } from './toolchains.ts'

const SEEDS = [1, 2, 3]
const POISON_OFFSET = 4_321
const MAX_COMPACTION_CHECKS = 200

export const reproduceKafkaProgram: Program = {
  name: 'Exact copy of Apache Kafka',
  toolchain: 'java',
  package: 'kafka',
  checksDescription:
    'kcat gets the same generated records from the copy; a Java consumer fails at the same poison record',
  timeoutMs: 420_000,
  isSingleBroker: true,
  run: async (context) => {
    const source = await startApacheKafka(context, (config) => ({
      ...config,
      'log.cleaner.backoff.ms': 200,
      'offsets.topic.num.partitions': 1,
      'transaction.state.log.num.partitions': 1,
    }))
    const loupe = createCommandFixture()
    /** Runs `use` with the address of the cluster that the command starts. */
    const withCopy = async (flags: string, use: (bootstrap: string) => Promise<void>) => {
      const copy = loupe.start(['local-copy', source, '--exact', '--port=0', ...flags.split(' ')])
      try {
        await Promise.race([copy.result, new Promise((resolve) => copy.child.stdout.once('data', resolve))])
        if (copy.output.stdout === '') throw new CheckFailure(`The copy has failed: ${copy.output.stderr}`)
        await use(JSON.parse(copy.output.stdout).bootstrap)
      } finally {
        copy.child.kill()
        await copy.result
      }
    }
    let lineCount = 0
    await withLoupeClient({ ...context, bootstrap: source }, async (kafka) => {
      for (const seed of SEEDS) {
        const prefix = `seed${seed}`
        const random = new SeededRandom(seed)
        const { topics } = await fillSource({
          kafka,
          random,
          prefix,
          schemaIds: [],
          compact: (topic) => waitForCompaction(kafka, topic),
        })
        // The cleaner must not change the source between the copy and the comparison.
        await kafka.admin.alterConfigs({ type: 'topic', name: topics.compacted }, [
          { name: 'min.cleanable.dirty.ratio', value: '1', operation: 'set' },
        ])
        const flags = `--group ${prefix} --before ${random.below(40)} --after ${1 + random.below(120)} --no-masking`
        const dryRun = await loupe.run([
          'local-copy',
          source,
          '--exact',
          '--dry-run',
          '--format=json',
          ...flags.split(' '),
        ])
        const rows: { topic: string; firstOffset: number | null; lastOffset: number | null }[] = JSON.parse(
          dryRun.stdout,
        )
        const ranges = Object.values(topics).map((name) => ({
          name,
          partitions: rows
            .filter(({ topic }) => topic === name)
            .map(({ firstOffset, lastOffset }) => ({
              startOffset: firstOffset ?? 0,
              endOffset: (lastOffset ?? -1) + 1,
            })),
        }))
        await withCopy(flags, async (copy) => {
          const timesMs = [100_000, 300_000].map((ms) => FIRST_TIME_MS + ms)
          const sides = await readBothSides({ source, copy }, { ranges, timesMs })
          expectEqual(`the records of seed ${seed}`, sides.copy, sides.source)
          lineCount += sides.copy.length
        })
      }
      await writePoison(kafka)
    }).catch((error: unknown) => {
      loupe.remove()
      throw error
    })
    const read = async (bootstrap: string) =>
      (await context.commands.run(javaCommand('ReadUntilPoison', [bootstrap])))
        .split('\n')
        .filter((line) => /^(read|failed)/.test(line))
    await withCopy('--group billing --keep-undecodable', async (copy) => {
      const expected = await read(source)
      expectEqual('the failure in the source', expected.at(-1), `failed at amounts-0@${POISON_OFFSET}`)
      expectEqual('what Java reads from the copy', await read(copy), expected)
    }).finally(loupe.remove)
    return `${lineCount} records and seeks`
  },
}

async function waitForCompaction(kafka: KafkaClient, topic: string): Promise<void> {
  for (let check = 0; check < MAX_COMPACTION_CHECKS; check += 1) {
    const firsts = await kafka.admin.listOffsets(
      [0, 1].map((partition) => ({ topic, partition, timestampMs: 0 })),
    )
    if (firsts.some(({ offset }) => offset > 0)) return
    await sleep(200)
  }
  throw new CheckFailure(`Apache Kafka has not compacted ${topic}`)
}

async function writePoison(kafka: KafkaClient): Promise<void> {
  await kafka.admin.createTopics([{ name: 'amounts', partitionCount: 1, replicationFactor: 1 }])
  const records = Array.from({ length: 6_000 }, (_, offset) => ({
    key: null,
    value: Buffer.alloc(offset === POISON_OFFSET ? 3 : 8, offset % 7),
  }))
  const producer = kafka.producer({ compression: 'lz4' })
  await producer.sendBatch('amounts', records).finally(() => producer.close())
  await kafka.admin.alterGroupOffsets('billing', [
    { topic: 'amounts', partition: 0, offset: POISON_OFFSET - 20 },
  ])
}
