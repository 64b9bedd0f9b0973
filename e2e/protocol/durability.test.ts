/**
 * Tests durability: records from librdkafka survive a restart, and acknowledged records survive a SIGKILL.
 */
import { type ChildProcessByStdio, spawn } from 'node:child_process'
import { createHash } from 'node:crypto'
import fs from 'node:fs'
import path from 'node:path'
import type { Readable } from 'node:stream'
import { Kafka, logLevel } from 'kafkajs'
import { afterAll, describe, expect, it } from 'vitest'
import { KafkaClient } from '#broker/client'
import { systemRuntime } from '#broker/system'
import { caseCount } from '#broker/testing/case-counts'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { KCAT, REQUIRES_KCAT } from '../clients/kcat.ts'

const repositoryRoot = path.resolve(import.meta.dirname, '../..')
const temporaryFolder = createTemporaryFolder()
// The path contains a space and non-ASCII letters, which brokers must support.
const dataDirectory = path.join(temporaryFolder, 'Daten Zürich')

type ClusterProcess = ChildProcessByStdio<null, Readable, null>
let cluster: ClusterProcess | null = null

afterAll(() => {
  cluster?.kill('SIGKILL')
})

/** Starts the built cluster script in a child process, like `npm run cluster`. Returns the bootstrap servers. */
function startClusterProcess(): Promise<string> {
  const child = spawn(
    process.execPath,
    [path.join(repositoryRoot, 'dist/main/cluster.js'), '--port', '0', '--data-dir', dataDirectory],
    { stdio: ['ignore', 'pipe', 'inherit'] },
  )
  cluster = child
  return new Promise((resolve, reject) => {
    child.stdout.once('data', (chunk) => {
      const line: unknown = JSON.parse(String(chunk))
      if (typeof line === 'object' && line !== null && 'bootstrap' in line) resolve(String(line.bootstrap))
    })
    child.once('exit', (code) => reject(new TypeError(`the cluster ended with code ${code}`)))
  })
}

async function stopClusterProcess(signal: NodeJS.Signals): Promise<void> {
  const child = cluster
  cluster = null
  if (child === null) return
  child.removeAllListeners('exit')
  const whenExited = new Promise((resolve) => child.once('exit', resolve))
  child.kill(signal)
  await whenExited
}

async function createTopic(bootstrap: string, name: string, partitionCount: number): Promise<void> {
  const client = new KafkaClient({
    bootstrapServers: bootstrap.split(','),
    clientId: 'durability',
    runtime: systemRuntime,
  })
  const [createResult] = await client.admin.createTopics([{ name, partitionCount, replicationFactor: -1 }])
  await client.close()
  expect(createResult?.error).toBeNull()
}

function runKcatWithInput(args: readonly string[], inputFile: string): Promise<number | null> {
  const input = fs.openSync(inputFile, 'r')
  const child = spawn(KCAT, [...args], { stdio: [input, 'ignore', 'inherit'] })
  return new Promise((resolve) =>
    child.on('close', (code) => {
      fs.closeSync(input)
      resolve(code)
    }),
  )
}

function digestOfConsumedRecords(args: readonly string[]): Promise<string> {
  const hash = createHash('sha256')
  const child = spawn(KCAT, [...args], { stdio: ['ignore', 'pipe', 'inherit'] })
  child.stdout.on('data', (chunk: Buffer) => hash.update(chunk))
  return new Promise((resolve) => child.on('close', () => resolve(hash.digest('hex'))))
}

/**
 * Writes a file of numbered lines, each with `lineBytes` bytes before the newline. Returns the SHA-256 digest of the
 * file.
 */
function writeLines(file: string, count: number, lineBytes: number): string {
  const hash = createHash('sha256')
  const fileDescriptor = fs.openSync(file, 'w')
  const filler = 'abcdefghijklmnopqrstuvwxyz0123456789'.repeat(Math.ceil(lineBytes / 36))
  let chunk = ''
  for (let index = 0; index < count; index += 1) {
    const prefix = `${index} `
    chunk += `${prefix}${filler.slice(0, lineBytes - prefix.length)}\n`
    if (chunk.length > 4_000_000 || index === count - 1) {
      hash.update(chunk)
      fs.writeSync(fileDescriptor, chunk)
      chunk = ''
    }
  }
  fs.closeSync(fileDescriptor)
  return hash.digest('hex')
}

describe('a cluster in a separate process', () => {
  it.each([
    [caseCount(1_000_000), 100],
    [caseCount(100_000), 1_024],
  ])(
    'stores %i records of %i bytes from librdkafka and returns them in order',
    REQUIRES_KCAT,
    async (count, recordBytes) => {
      const bootstrap = await startClusterProcess()
      const topic = `volume-${recordBytes}`
      await createTopic(bootstrap, topic, 1)
      const file = path.join(temporaryFolder, `${topic}.txt`)
      const digest = writeLines(file, count, recordBytes)
      const exitCode = await runKcatWithInput(
        [
          '-b',
          bootstrap,
          '-P',
          '-t',
          topic,
          '-p',
          '0',
          '-X',
          'acks=all',
          '-X',
          'enable.idempotence=true',
          '-X',
          'queue.buffering.max.messages=1000000',
        ],
        file,
      )
      expect(exitCode).toBe(0)
      await expect(
        digestOfConsumedRecords(['-b', bootstrap, '-C', '-t', topic, '-p', '0', '-e', '-q']),
      ).resolves.toBe(digest)
      await stopClusterProcess('SIGTERM')
      const newBootstrap = await startClusterProcess()
      await expect(
        digestOfConsumedRecords(['-b', newBootstrap, '-C', '-t', topic, '-p', '0', '-e', '-q']),
      ).resolves.toBe(digest)
      await stopClusterProcess('SIGTERM')
    },
  )

  it('keeps every acknowledged record if the process is killed while a producer is sending', async () => {
    const bootstrap = await startClusterProcess()
    const topic = 'killed'
    const partitionCount = 6
    await createTopic(bootstrap, topic, partitionCount)
    const acknowledgedRecords: { partition: number; offset: number; value: string }[] = []
    const producer = new Kafka({
      clientId: 'durability',
      brokers: bootstrap.split(','),
      logLevel: logLevel.NOTHING,
      retry: { retries: 0 },
    }).producer()
    await producer.connect()
    let isKilled = false
    const produceUntilKilled = async (partition: number) => {
      for (let round = 0; ; round += 1) {
        const values = Array.from(
          { length: 20 },
          (_, index) => `${partition}/${round}/${index}/${'x'.repeat(200)}`,
        )
        try {
          const [recordMetadata] = await producer.send({
            topic,
            acks: -1,
            messages: values.map((value) => ({ partition, value })),
          })
          const baseOffset = Number(recordMetadata?.baseOffset ?? -1)
          values.forEach((value, index) =>
            acknowledgedRecords.push({ partition, offset: baseOffset + index, value }),
          )
        } catch (error) {
          if (!isKilled) throw error
          return // the cluster was killed, so this batch was not acknowledged
        }
      }
    }
    const whenProducersStopped = Promise.all(
      Array.from({ length: partitionCount }, (_, partition) => produceUntilKilled(partition)),
    )
    while (acknowledgedRecords.length < 20_000)
      await Promise.race([whenProducersStopped, new Promise((resolve) => setTimeout(resolve, 10))])
    isKilled = true
    await stopClusterProcess('SIGKILL')
    await whenProducersStopped
    await producer.disconnect().catch(() => {})
    const newBootstrap = await startClusterProcess()
    const storedValues = await readValuesByOffset(newBootstrap, topic, partitionCount)
    const lostRecords = acknowledgedRecords.filter(
      ({ partition, offset, value }) => storedValues.get(`${partition}@${offset}`) !== value,
    )
    await stopClusterProcess('SIGTERM')
    expect(acknowledgedRecords.length).toBeGreaterThanOrEqual(20_000)
    expect(lostRecords).toEqual([])
  })
})

async function readValuesByOffset(
  bootstrap: string,
  topic: string,
  partitionCount: number,
): Promise<Map<string, string>> {
  const client = new KafkaClient({
    bootstrapServers: bootstrap.split(','),
    clientId: 'durability',
    runtime: systemRuntime,
  })
  const endOffsetQueries = Array.from({ length: partitionCount }, (_, partition) => ({
    topic,
    partition,
    timestampMs: -1,
  }))
  const endOffsets = await client.admin.listOffsets(endOffsetQueries)
  const totalCount = endOffsets.reduce((sum, { offset }) => sum + offset, 0)
  const consumer = client.consumer({ maxPollRecords: 10_000 })
  consumer.assign(
    endOffsetQueries.map(({ partition }) => ({ topic, partition, offset: 'earliest' as const })),
  )
  const valueByPartitionAndOffset = new Map<string, string>()
  while (valueByPartitionAndOffset.size < totalCount) {
    for (const record of await consumer.poll({ maxWaitMs: 200 })) {
      valueByPartitionAndOffset.set(`${record.partition}@${record.offset}`, String(record.value))
    }
  }
  await consumer.close()
  await client.close()
  return valueByPartitionAndOffset
}
