/** Drives one side of the benchmark, and measures it from the outside. */
import { type ChildProcessByStdio, spawn } from 'node:child_process'
import { once } from 'node:events'
import fs from 'node:fs'
import readline from 'node:readline'
import type { Readable, Writable } from 'node:stream'
import { setTimeout as sleep } from 'node:timers/promises'
import { crc32 } from 'node:zlib'
import type { KafkaClient } from '#broker/client'
import { PARTITION_COUNT } from './events.ts'
import { LIVE_PREFIX, type LiveQueryName, QUERIES, type QueryName } from './queries.ts'

const CHECK_INTERVAL_MS = 25
const ROUND_TIMEOUT_MS = 300_000
const LIVE_INTERVAL_MS = 100
/** As many records come before these, to warm up. */
const LIVE_RECORD_COUNT = 100
/** The unit of the CPU times in `/proc`. */
const TICK_MS = 10

export interface Round {
  readonly inputCount: number
  /** From the request to the state `running`, and from there to the last commit. */
  readonly startMs: number
  readonly durationMs: number
  readonly cpuMs: number
  /** From the start of the process to the first committed result. */
  readonly firstResultMs: number
  readonly stateBytes: number
}

export class QueryProcess {
  readonly #client: KafkaClient
  readonly #child: ChildProcessByStdio<Writable, Readable, null>
  readonly #lines: AsyncIterator<string>
  readonly #spawnedAtMs = performance.now()

  constructor(
    client: KafkaClient,
    { file, args }: { readonly file: string; readonly args: readonly string[] },
  ) {
    this.#client = client
    this.#child = spawn(file, args, { stdio: ['pipe', 'pipe', 'ignore'] })
    this.#lines = readline.createInterface({ input: this.#child.stdout })[Symbol.asyncIterator]()
  }

  get peakMb(): number {
    return (
      (Number(/VmHWM:\s+(\d+)/.exec(fs.readFileSync(`/proc/${this.#child.pid}/status`, 'utf8'))?.[1]) *
        1_024) /
      1_000_000
    )
  }

  /** Runs a query until it has committed all of its input. `id` names the application and its output topic. */
  async runRound(name: QueryName, id: string, prefix: string): Promise<Round> {
    await this.#client.admin.createTopics([
      { name: id, partitionCount: PARTITION_COUNT, replicationFactor: 1 },
    ])
    const sources = QUERIES[name].topics.map((topic) => prefix + topic)
    const requestedAtMs = performance.now()
    this.#child.stdin.write(`${name} ${id} ${prefix}\n`)
    await this.#readLine('running')
    const [runningAtMs, cpuBeforeMs] = [performance.now(), this.#cpuMs()]
    const { topics } = await this.#client.metadata({ fresh: true })
    const repartitionTopics = [...topics.keys()].filter(
      (topic) => topic.startsWith(`${id}-`) && topic.endsWith('-repartition'),
    )
    await this.#waitUntil(async () =>
      (await this.#endOffsets([id], 'readCommitted')).some(({ offset }) => offset > 0),
    )
    const firstResultMs = performance.now() - this.#spawnedAtMs
    await this.#waitUntil(() => this.#hasCommitted(id, sources, 0))
    // A repartition topic can end with the marker of a transaction.
    await this.#waitUntil(() => this.#hasCommitted(id, repartitionTopics, 1))
    const [durationMs, cpuMs] = [performance.now() - runningAtMs, this.#cpuMs() - cpuBeforeMs]
    this.#child.stdin.write('stop\n')
    const stateBytes = Number((await this.#readLine('stopped')).split(' ')[1])
    const inputCount = (await this.#endOffsets(sources)).reduce((sum, { offset }) => sum + offset, 0)
    return { inputCount, startMs: runningAtMs - requestedAtMs, durationMs, cpuMs, firstResultMs, stateBytes }
  }

  /** Returns the times from sending a bid to reading its committed result. The first partition gets no bids. */
  async measureLatency(name: LiveQueryName, id: string): Promise<number[]> {
    const client = this.#client
    const prefix = `${LIVE_PREFIX}${id}-`
    await client.admin.createTopics(
      [id, `${prefix}bids`].map((topic) => ({
        name: topic,
        partitionCount: PARTITION_COUNT,
        replicationFactor: 1,
      })),
    )
    this.#child.stdin.write(`${name} ${id} ${prefix}\n`)
    await this.#readLine('running')
    const producer = client.producer({ lingerMs: 0 })
    const consumer = client.consumer({ isolation: 'readCommitted' })
    consumer.assign(
      Array.from({ length: PARTITION_COUNT }, (_, partition) => ({
        topic: id,
        partition,
        offset: 'earliest',
      })),
    )
    const send = async () => {
      for (let count = 0; count < 2 * LIVE_RECORD_COUNT; count += 1) {
        const value = Buffer.from(JSON.stringify({ bidder: count, price: 1, url: '', extra: '' }))
        const partition = 1 + (count % (PARTITION_COUNT - 1))
        const record = {
          topic: `${prefix}bids`,
          partition,
          key: Buffer.alloc(8),
          value,
          timestampMs: Date.now(),
        }
        await Promise.all([producer.send(record), sleep(LIVE_INTERVAL_MS)])
      }
    }
    const sending = send()
    const latenciesMs: number[] = []
    // Each bidder bids once, so a result has the timestamp of its bid.
    for (const signal = AbortSignal.timeout(ROUND_TIMEOUT_MS); latenciesMs.length < 2 * LIVE_RECORD_COUNT;)
      for (const { timestampMs } of await consumer.poll({ signal }))
        latenciesMs.push(Date.now() - Number(timestampMs))
    await sending
    await Promise.all([producer.close(), consumer.close()])
    this.#child.stdin.write('stop\n')
    await this.#readLine('stopped')
    return latenciesMs.slice(LIVE_RECORD_COUNT)
  }

  async close(): Promise<void> {
    if (this.#child.kill('SIGKILL')) await once(this.#child, 'exit')
  }

  async #hasCommitted(groupId: string, topics: readonly string[], slack: number): Promise<boolean> {
    if (topics.length === 0) return true
    const committed = (await this.#client.admin.listGroupOffsets([groupId])).flatMap(
      ({ partitions }) => partitions,
    )
    return (await this.#endOffsets(topics)).every(
      (end) =>
        Number(
          committed.find(({ topic, partition }) => topic === end.topic && partition === end.partition)
            ?.offset ?? 0,
        ) >=
        end.offset - slack,
    )
  }

  #endOffsets(topics: readonly string[], isolation: 'readCommitted' | 'readUncommitted' = 'readUncommitted') {
    const queries = topics.flatMap((topic) =>
      Array.from({ length: PARTITION_COUNT }, (_, partition) => ({ topic, partition, timestampMs: -1 })),
    )
    return this.#client.admin.listOffsets(queries, { isolation })
  }

  async #waitUntil(isDone: () => Promise<boolean>): Promise<void> {
    const signal = AbortSignal.timeout(ROUND_TIMEOUT_MS)
    while (!(await isDone())) {
      if (this.#child.exitCode !== null) throw new TypeError(`${this.#child.spawnfile} has failed`)
      await sleep(CHECK_INTERVAL_MS, null, { signal })
    }
  }

  async #readLine(start: string): Promise<string> {
    const timer = setTimeout(() => this.#child.kill('SIGKILL'), ROUND_TIMEOUT_MS)
    try {
      for (let line = await this.#lines.next(); !line.done; line = await this.#lines.next())
        if (line.value.startsWith(start)) return line.value
    } finally {
      clearTimeout(timer)
    }
    throw new TypeError(`${this.#child.spawnfile} ended or timed out before it printed "${start}"`)
  }

  #cpuMs(): number {
    const fields = fs.readFileSync(`/proc/${this.#child.pid}/stat`, 'utf8').replace(/.*\) /, '').split(' ')
    return (Number(fields[11]) + Number(fields[12])) * TICK_MS
  }
}

/** Returns the count and a checksum of all records of a stream, or of the last records of a table. */
export async function summarizeResult(
  client: KafkaClient,
  topic: string,
  kind: 'STREAM' | 'TABLE',
): Promise<string> {
  const checksums = new Map<string | number, number>()
  const reader = client.compactedTopicReader({
    topic,
    isFollowing: false,
    onRecord: ({ key, value }) => {
      const id = kind === 'TABLE' ? Buffer.from(key ?? []).toString('hex') : checksums.size
      if (value === null) checksums.delete(id)
      else checksums.set(id, crc32(value, crc32(key ?? '')))
    },
  })
  await reader.catchUp({ timeoutMs: ROUND_TIMEOUT_MS, waitsForTransactions: true })
  await reader.close()
  return `${checksums.size} rows, checksum ${checksums.values().reduce((sum, checksum) => sum + checksum, 0)}`
}
