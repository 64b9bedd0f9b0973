/** Compares two brokers under the same load from kcat. Each is one process that is also the controller. */
import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import net from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import { KafkaClient } from '#broker/client'
import { systemRuntime } from '#broker/system'
import { findFreePort } from '../../e2e/interop/apache-kafka.ts'
import { type Cost, compareCosts, compareOnce, compareRounds, runInTurns } from '../in-turns.ts'
import { type Build, nodeArguments, nodeEnvironment, readCpuMs, readThreadCpuMs } from '../loupe-process.ts'
import { type Metric, readResidentMemoryMb } from '../metric.ts'
import { KCAT_PRODUCE_ARGS, runProcess, writeRecordFile, writeTextRecordFile } from './kcat-load.ts'

/** Many short rounds give a much narrower range than a few long ones (`resolution.bench.ts`). */
export const LOAD_MB = 40
export const LOAD_ROUNDS = { roundCount: 35, warmUpCount: 5 }
const RECORD_SIZES = [100, 1_024] as const
/** The broker must decompress a batch to check its records. */
const CODECS = ['none', 'lz4', 'zstd'] as const
const ROUND_COUNT = 5
const IDLE_MS = 3_000
const POLL_INTERVAL_MS = 10
const START_TIMEOUT_MS = 120_000
const LATENCY_SAMPLE_COUNT = 1_000

/** With its default queue size and waits, kcat would spend most of a run asleep, whatever the server. */
const CONSUME_ARGS = [
  '-C',
  '-q',
  '-e',
  '-o',
  'beginning',
  '-X',
  'fetch.wait.max.ms=10',
  '-X',
  'queued.min.messages=10000000',
  '-X',
  'queued.max.messages.kbytes=1000000',
]

export interface ServerCommand {
  readonly file: string
  readonly args: readonly string[]
  readonly port: number
  readonly env?: NodeJS.ProcessEnv
}

type Server = Awaited<ReturnType<typeof startServer>>

export async function toLoupeServer({ checkout, folder }: Build): Promise<ServerCommand> {
  const port = await findFreePort()
  const flags = `--brokers 1 --combined --port ${port} --data-dir`.split(' ')
  return {
    file: process.execPath,
    args: [...(await nodeArguments(checkout, 'cluster')), ...flags, folder],
    env: await nodeEnvironment(checkout),
    port,
  }
}

/** `compressionBudget` is the goal for the CPU time of storing compressed batches. */
export async function compareServers(
  commands: readonly [ServerCommand, ServerCommand],
  { folder, compressionBudget }: { readonly folder: string; readonly compressionBudget?: number },
): Promise<Metric[]> {
  const starts = await runInTurns(commands, { roundCount: ROUND_COUNT }, async (command) => {
    const server = await startServer(command)
    await server.stop('SIGTERM')
    return server.startCost
  })
  const own = await startServer(commands[0])
  const peer = await startServer(commands[1]).catch(async (error: unknown) => {
    await own.stop('SIGKILL')
    throw error
  })
  const readMemoryMb = ({ pid }: Server) => readResidentMemoryMb(pid) ?? Number.NaN
  const compareMemory = (metric: string) =>
    compareOnce([readMemoryMb(own), readMemoryMb(peer)], { metric, unit: 'MB' })
  try {
    await sleep(IDLE_MS)
    const metrics = [...compareCosts(starts, 'start'), compareMemory('resident memory, idle')]
    for (const sizeBytes of RECORD_SIZES)
      for (const codec of CODECS) {
        const budget = codec === 'none' ? undefined : compressionBudget
        metrics.push(...(await compareLoad([own, peer], { folder, sizeBytes, codec, budget })))
      }
    const latencies = await runInTurns([own, peer], { roundCount: ROUND_COUNT }, measureLatency)
    for (const percentile of [50, 99]) {
      const read = (sortedMs: readonly number[]) =>
        sortedMs[(LATENCY_SAMPLE_COUNT * percentile) / 100] ?? Number.NaN
      metrics.push(
        compareRounds(latencies, read, { metric: `end-to-end latency, p${percentile}`, unit: 'ms' }),
      )
    }
    return [...metrics, compareMemory('resident memory after the load')]
  } finally {
    await Promise.all([own.stop('SIGKILL'), peer.stop('SIGKILL')])
  }
}

interface Load {
  readonly folder: string
  readonly sizeBytes: number
  readonly codec: (typeof CODECS)[number]
  readonly budget: number | undefined
}

async function compareLoad(
  servers: readonly [Server, Server],
  { folder, sizeBytes, codec, budget }: Load,
): Promise<Metric[]> {
  const recordCount = Math.floor((LOAD_MB * 1_000_000) / sizeBytes)
  const { file } = (codec === 'none' ? writeRecordFile : writeTextRecordFile)(folder, sizeBytes, recordCount)
  const compare = async (action: 'produce' | 'consume') => {
    const rounds = await runInTurns(servers, LOAD_ROUNDS, async (server, round) => {
      const topic = `load-${sizeBytes}-${codec}-${round}`
      if (action === 'consume') return runKcat(server, [...CONSUME_ARGS, '-t', topic], null)
      await server.client.admin.createTopics([{ name: topic, partitionCount: 1, replicationFactor: 1 }])
      return runKcat(server, ['-P', '-z', codec, '-X', 'acks=1', ...KCAT_PRODUCE_ARGS, '-t', topic], file)
    })
    const metric = `${action} ${sizeBytes} B${codec === 'none' ? '' : `, ${codec}`}`
    return [
      compareRounds(rounds, ({ elapsedMs }) => (1_000 * LOAD_MB) / elapsedMs, { metric, unit: 'MB/s' }),
      compareRounds(rounds, ({ cpuMs }) => cpuMs / LOAD_MB, {
        metric: `${metric}, CPU time of the broker`,
        unit: 'CPU-ms/MB',
        ...(budget && { budget }),
      }),
    ]
  }
  return [...(await compare('produce')), ...(codec === 'none' ? await compare('consume') : [])]
}

/** The CPU time is that of the server. */
export async function runKcat(
  server: Pick<Server, 'pid' | 'bootstrap'>,
  args: readonly string[],
  inputFile: string | null,
): Promise<Cost> {
  const [startedAtMs, cpuBeforeMs] = [performance.now(), readThreadCpuMs(server)]
  await runProcess('kcat', [...args, '-b', server.bootstrap], inputFile)
  return { elapsedMs: performance.now() - startedAtMs, cpuMs: readThreadCpuMs(server) - cpuBeforeMs }
}

async function startServer({ file, args, port, env }: ServerCommand) {
  const startedAtMs = performance.now()
  const child = spawn(file, args, { env, stdio: 'ignore' })
  const whenExited = once(child, 'exit')
  const bootstrap = `127.0.0.1:${port}`
  const client = new KafkaClient({ bootstrapServers: [bootstrap], clientId: 'bench', runtime: systemRuntime })
  const stop = async (signal: NodeJS.Signals) => {
    await client.close()
    child.kill(signal)
    await whenExited
  }
  while (!(await isServing(port))) {
    if (child.exitCode !== null || performance.now() - startedAtMs > START_TIMEOUT_MS) {
      await stop('SIGKILL')
      throw new TypeError(`${file} did not start`)
    }
    await sleep(POLL_INTERVAL_MS)
  }
  const startCost: Cost = { elapsedMs: performance.now() - startedAtMs, cpuMs: readCpuMs(child) }
  return { pid: child.pid, bootstrap, client, startCost, stop }
}

/** Returns the sorted times from sending a record until a waiting consumer has it. */
async function measureLatency({ client }: Server, round: number): Promise<number[]> {
  const topic = `latency-${round}`
  await client.admin.createTopics([{ name: topic, partitionCount: 1, replicationFactor: 1 }])
  const producer = client.producer({ lingerMs: 0 })
  const send = () => producer.send({ topic, key: null, value: Buffer.alloc(100) })
  const consumer = client.consumer()
  consumer.assign([{ topic, partition: 0, offset: (await send()).offset + 1 }])
  const timesMs: number[] = []
  while (timesMs.length < LATENCY_SAMPLE_COUNT) {
    const startedAtMs = performance.now()
    const [records] = await Promise.all([consumer.poll({ maxWaitMs: 10_000 }), send()])
    if (records.length !== 1) throw new TypeError('The consumer did not receive the record')
    timesMs.push(performance.now() - startedAtMs)
  }
  await Promise.all([consumer.close(), producer.close()])
  return timesMs.sort((left, right) => left - right)
}

/** Asks kcat only when the port is open, because after a refused connection kcat waits for a whole second. */
async function isServing(port: number): Promise<boolean> {
  const socket = net.connect(port, '127.0.0.1')
  const isOpen = await once(socket, 'connect').then(
    () => true,
    () => false,
  )
  socket.destroy()
  return isOpen && spawnSync('kcat', ['-L', '-b', `127.0.0.1:${port}`], { stdio: 'ignore' }).status === 0
}
