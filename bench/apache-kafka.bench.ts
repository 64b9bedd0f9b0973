/**
 * Compares one Loupe broker with one Apache Kafka broker in the same run: start, memory, produce and consume. Each
 * server is one process that is also the controller, and gets the same load from kcat. Reads `/proc`, so it needs Linux.
 */
import { type ChildProcess, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import fs from 'node:fs'
import net from 'node:net'
import os from 'node:os'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { KafkaClient, systemRuntime } from '#broker'
import { findFreePort, formatKafkaNode } from '../e2e/interop/apache-kafka.ts'
import { type Command, CommandRunner } from '../e2e/interop/commands.ts'
import { CACHE_FOLDER, fetchAndBuild, findUnavailableReason, javaCommand } from '../e2e/interop/toolchains.ts'
import { KCAT_PRODUCE_ARGS, type RecordFile, runProcess, writeRecordFile } from './kcat-load.ts'
import { type Metric, median, readResidentMemoryMb } from './metric.ts'

const MB = 1_000_000
const LOAD_BYTES = 200 * MB
const RECORD_SIZES = [100, 1_024] as const
/** The first run of each load only warms up the compilers. */
const RUNS = ['warm-up', 'a', 'b', 'c'] as const
const IDLE_MS = 3_000
const POLL_INTERVAL_MS = 20
const START_TIMEOUT_MS = 120_000
/** The unit of the CPU times in `/proc/PID/stat`. */
const CLOCK_TICK_MS = 10
/** The heap and the collector that `kafka-server-start.sh` selects. */
const KAFKA_JVM_OPTIONS = ['-Xms1G', '-Xmx1G', '-XX:+UseG1GC', '-XX:MaxGCPauseMillis=20']

/** Returns null if kcat, Java or Maven is not installed. */
export async function run(): Promise<readonly Metric[] | null> {
  const hasKcat = spawnSync('kcat', ['-V']).status === 0
  if (process.platform !== 'linux' || !hasKcat || findUnavailableReason('java') !== null) return null
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'loupe-bench-'))
  const commands = new CommandRunner(path.join(folder, 'commands.txt'))
  try {
    fs.mkdirSync(path.join(CACHE_FOLDER, 'java'), { recursive: true })
    await fetchAndBuild('java', commands, () => {})
    const files = RECORD_SIZES.map((size) => writeRecordFile(folder, size, Math.floor(LOAD_BYTES / size)))
    const [port, controllerPort] = [await findFreePort(), await findFreePort()]
    const configPath = await formatKafkaNode(
      { folder, commands, brokerCount: 1 },
      { id: 1, port, controllerPort },
    )
    const kafka = await measureServer(
      javaCommand('kafka.Kafka', [configPath], KAFKA_JVM_OPTIONS),
      port,
      files,
    )
    const loupePort = await findFreePort()
    const script = path.resolve(import.meta.dirname, '../dist/main/cluster.js')
    const flags = [
      '--brokers',
      '1',
      '--combined',
      '--port',
      String(loupePort),
      '--data-dir',
      path.join(folder, 'loupe'),
    ]
    const loupe = await measureServer({ file: process.execPath, args: [script, ...flags] }, loupePort, files)
    return loupe.flatMap(({ metric, unit, value }, index): Metric[] => {
      const kafkaValue = kafka[index]?.value ?? Number.NaN
      return [
        { metric: `${metric}, Loupe`, unit, value },
        { metric: `${metric}, Apache Kafka`, unit, value: kafkaValue },
        { metric: `${metric}, Loupe relative to Apache Kafka`, unit: '×', value: value / kafkaValue },
      ]
    })
  } finally {
    await commands.close()
    fs.rmSync(folder, { recursive: true, force: true })
  }
}

async function measureServer(
  { file, args }: Pick<Command, 'file' | 'args'>,
  port: number,
  files: readonly RecordFile[],
): Promise<readonly Metric[]> {
  const bootstrap = `127.0.0.1:${port}`
  const client = new KafkaClient({ bootstrapServers: [bootstrap], clientId: 'bench', runtime: systemRuntime })
  const startedAtMs = performance.now()
  const server = spawn(file, args, { stdio: 'ignore' })
  const whenExited = once(server, 'exit')
  const memory = (metric: string): Metric => ({
    metric,
    unit: 'MB',
    value: readResidentMemoryMb(server.pid) ?? Number.NaN,
  })
  try {
    while (!(await isServing(port))) {
      if (performance.now() - startedAtMs > START_TIMEOUT_MS) throw new TypeError(`${file} did not start`)
      await sleep(POLL_INTERVAL_MS)
    }
    const metrics: Metric[] = [{ metric: 'start', unit: 'ms', value: performance.now() - startedAtMs }]
    await sleep(IDLE_MS)
    metrics.push(memory('resident memory, idle'))
    for (const { file: recordFile, recordSizeBytes: size } of files) {
      const names = RUNS.map((name) => `load-${size}-${name}`)
      await client.admin.createTopics(
        names.map((name) => ({ name, partitionCount: 1, replicationFactor: 1 })),
      )
      const kcat = (topic: string, kcatArgs: readonly string[], input: string | null) =>
        runProcess('kcat', [...kcatArgs, '-b', bootstrap, '-t', topic], input)
      const produce = (topic: string) => kcat(topic, ['-P', '-X', 'acks=1', ...KCAT_PRODUCE_ARGS], recordFile)
      const consume = (topic: string) => kcat(topic, CONSUME_ARGS, null)
      metrics.push(...(await measureLoad(`produce ${size} B`, { server, names }, produce)))
      metrics.push(...(await measureLoad(`consume ${size} B`, { server, names }, consume)))
    }
    return [...metrics, memory('resident memory after the load')]
  } finally {
    await client.close()
    server.kill('SIGKILL')
    await whenExited
  }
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

async function measureLoad(
  metric: string,
  { server, names }: { readonly server: ChildProcess; readonly names: readonly string[] },
  load: (topic: string) => Promise<void>,
): Promise<readonly Metric[]> {
  const runs: { seconds: number; cpuMs: number }[] = []
  for (const topic of names) {
    const [startedAtMs, cpuBeforeMs] = [performance.now(), readCpuMs(server)]
    await load(topic)
    runs.push({ seconds: (performance.now() - startedAtMs) / 1_000, cpuMs: readCpuMs(server) - cpuBeforeMs })
  }
  const megabytes = LOAD_BYTES / MB
  const measuredRuns = runs.slice(1)
  return [
    { metric, unit: 'MB/s', value: median(measuredRuns.map(({ seconds }) => megabytes / seconds)) },
    {
      metric: `${metric}, server CPU`,
      unit: 'CPU-ms/MB',
      value: median(measuredRuns.map(({ cpuMs }) => cpuMs / megabytes)),
    },
  ]
}

function readCpuMs({ pid }: ChildProcess): number {
  // After the process name, the 12th and 13th fields are the user time and the system time.
  const fields = fs.readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ').at(-1)?.split(' ') ?? []
  return (Number(fields[11]) + Number(fields[12])) * CLOCK_TICK_MS
}
