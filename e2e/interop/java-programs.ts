/** Test programs for the Java client, Kafka Streams, Kafka Connect and MirrorMaker. */
import fs from 'node:fs'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { CheckFailure, expectEqual, expectText } from './checks.ts'
import type { StartedCommand } from './commands.ts'
import { createTopicWithValues, numbers, runTool, sendValues, toolCommand } from './kafka-tools/tool.ts'
import type { Program, Run } from './program.ts'
import { javaCommand } from './toolchains.ts'

const POLL_INTERVAL_MS = 200

/** Runs a class in `java/` with the cluster's bootstrap servers. It passes if it exits with code 0. */
function javaProgram(mainClass: string): Program['run'] {
  return async ({ bootstrap, commands }) => void (await commands.run(javaCommand(mainClass, [bootstrap])))
}

const WORDS = ['order', 'payment', 'click', 'customer', 'refund']
const LINES = 3_000

export const javaPrograms: readonly Program[] = [
  {
    name: 'Java client',
    toolchain: 'java',
    package: 'kafka',
    checks:
      'every codec, headers, null keys and values, both group protocols, copying records in transactions',
    run: javaProgram('JavaClient'),
  },
  {
    name: 'Java client: many transactions',
    toolchain: 'java',
    package: 'kafka',
    checks: 'small batches, several requests in flight, transactions that grow from one partition to six',
    limitMs: 120_000,
    run: javaProgram('ManyTransactions'),
  },
  {
    name: 'Java client: subscription by pattern',
    toolchain: 'java',
    package: 'kafka',
    checks: 'a consumer of the KIP-848 protocol reads topics that match a regular expression',
    run: javaProgram('PatternSubscription'),
  },
  {
    name: 'Kafka Streams',
    toolchain: 'java',
    package: 'kafka',
    checks: 'word count with RocksDB and exactly_once_v2: every word is counted once, even after a kill',
    limitMs: 180_000,
    run: countWords,
  },
  {
    name: 'Kafka Connect',
    toolchain: 'java',
    package: 'kafka',
    checks: 'a standalone worker copies a file to a topic, and the topic to another file',
    limitMs: 120_000,
    run: copyFile,
  },
  {
    name: 'MirrorMaker 2',
    toolchain: 'java',
    package: 'kafka',
    checks: 'copies records, configs and group offsets to another cluster',
    limitMs: 180_000,
    run: mirror,
  },
]

/** Counts words, and kills the application once. The counts of each word must be 1, 2, 3 and so on. */
async function countWords(run: Run): Promise<void> {
  const lines = numbers(LINES).map((line) => WORDS.slice(0, 1 + (Number(line) % WORDS.length)).join(' '))
  const [firstHalf, secondHalf] = [lines.slice(0, LINES / 2), lines.slice(LINES / 2)]
  const wordCount = lines.join(' ').split(' ').length
  await createTopicWithValues(run, { topic: 'counts', partitions: 2, values: [] })
  await createTopicWithValues(run, { topic: 'lines', partitions: 2, values: firstHalf })
  const application = javaCommand('WordCount', [run.bootstrap, path.join(run.folder, 'state')])
  const first = run.commands.start(application)
  const options = '--isolation-level read_committed --from-beginning --formatter-property print.key=true'
  const reader = run.commands.start(toolCommand(run, 'kafka-console-consumer', `--topic counts ${options}`))
  await reader.waitForOutput('some words were counted', (stdout) => linesIn(stdout).length > wordCount / 10)
  first.signal('SIGKILL')
  await first.whenEnded
  run.commands.start(application)
  await sendValues(run, { topic: 'lines', partitions: 2, values: secondHalf })
  await reader.waitForOutput('all words were counted', (stdout) => linesIn(stdout).length >= wordCount)
  for (const word of WORDS) {
    const counts = linesIn(reader.stdout()).filter((line) => line.startsWith(`${word}\t`))
    const expected = lines.filter((line) => line.includes(word)).map((_, index) => `${word}\t${index + 1}`)
    expectEqual(`counts of "${word}"`, counts, expected)
  }
}

/** These configs commit offsets often, and do not search every jar for connectors. */
const FAST_WORKER_CONFIGS = { 'offset.flush.interval.ms': '500', 'plugin.discovery': 'service_load' }

async function copyFile(run: Run): Promise<void> {
  const inFolder = (name: string) => path.join(run.folder, name)
  const [source, target] = [inFolder('source.txt'), inFolder('target.txt')]
  const writeConfig = (name: string, config: Readonly<Record<string, string>>) =>
    fs.writeFileSync(inFolder(name), propertiesOf(config))
  const converter = 'org.apache.kafka.connect.storage.StringConverter'
  writeConfig('worker.properties', {
    'bootstrap.servers': run.bootstrap,
    'key.converter': converter,
    'value.converter': converter,
    'offset.storage.file.filename': inFolder('offsets'),
    ...FAST_WORKER_CONFIGS,
    listeners: 'http://127.0.0.1:0',
  })
  const connector = (kind: string) => ({
    name: kind,
    'connector.class': `FileStream${kind}`,
    'tasks.max': '1',
  })
  writeConfig('source.properties', { ...connector('Source'), file: source, topic: 'lines' })
  writeConfig('sink.properties', { ...connector('Sink'), file: target, topics: 'lines' })
  fs.writeFileSync(source, linesOf(numbers(500)))
  const configs = ['worker.properties', 'source.properties', 'sink.properties'].map(inFolder)
  const worker = run.commands.start(javaCommand('org.apache.kafka.connect.cli.ConnectStandalone', configs))
  const copiedText = () => (fs.existsSync(target) ? fs.readFileSync(target, 'utf8') : '')
  await waitWhileRunning(worker, () => copiedText() === linesOf(numbers(500)))
  fs.appendFileSync(source, 'appended\n')
  await waitWhileRunning(worker, () => copiedText().endsWith('appended\n'))
  expectEqual('lines copied', linesIn(copiedText()).length, 501)
  worker.signal('SIGTERM')
  await worker.whenEnded
}

async function mirror(run: Run): Promise<void> {
  const target = { ...run, bootstrap: (await run.startCluster()).bootstrap }
  await createTopicWithValues(run, { topic: 'orders', values: numbers(10) })
  await runTool(run, 'kafka-configs', '--alter --topic orders --add-config retention.ms=3600000')
  await runTool(
    run,
    'kafka-console-consumer',
    '--topic orders --group readers --from-beginning --max-messages 10',
  )
  const config = path.join(run.folder, 'mirror.properties')
  const mirrorConfigs = {
    clusters: 'a, b',
    'a.bootstrap.servers': run.bootstrap,
    'b.bootstrap.servers': target.bootstrap,
    'a->b.enabled': 'true',
    'a->b.topics': 'orders',
    'b->a.enabled': 'false',
    'a->b.sync.group.offsets.enabled': 'true',
    'replication.factor': String(run.brokers),
    'offset-syncs.topic.replication.factor': String(run.brokers),
    'checkpoints.topic.replication.factor': String(run.brokers),
    'heartbeats.topic.replication.factor': String(run.brokers),
    'config.storage.replication.factor': String(run.brokers),
    'offset.storage.replication.factor': String(run.brokers),
    'status.storage.replication.factor': String(run.brokers),
    ...FAST_WORKER_CONFIGS,
    'offset.lag.max': '0',
    'emit.checkpoints.interval.seconds': '1',
    'sync.group.offsets.interval.seconds': '1',
    'refresh.topics.interval.seconds': '5',
    'refresh.groups.interval.seconds': '5',
  }
  fs.writeFileSync(config, propertiesOf(mirrorConfigs))
  const worker = run.commands.start(javaCommand('org.apache.kafka.connect.mirror.MirrorMaker', [config]))
  const records = `--topic a.orders --from-beginning --max-messages 10`
  expectEqual('records', linesIn(await runTool(target, 'kafka-console-consumer', records)), numbers(10))
  expectText(await runTool(target, 'kafka-configs', '--describe --topic a.orders'), 'retention.ms=3600000')
  await waitWhileRunning(worker, async () => {
    const groups = await runTool(target, 'kafka-consumer-groups', '--describe --all-groups')
    return /readers\s+a\.orders\s+0\s+10\s+10\s+0\s/.test(groups)
  })
}

/** Waits until `isDone` returns true, or until the test program times out. */
async function waitWhileRunning(
  command: StartedCommand,
  isDone: () => boolean | Promise<boolean>,
): Promise<void> {
  let hasEnded = false
  void command.whenEnded.then(() => (hasEnded = true))
  while (!(await isDone())) {
    if (hasEnded) throw new CheckFailure(linesIn(command.stderr()).at(-1) ?? 'the worker ended early')
    await sleep(POLL_INTERVAL_MS)
  }
}

function propertiesOf(config: Readonly<Record<string, string>>): string {
  return linesOf(Object.entries(config).map(([name, value]) => `${name}=${value}`))
}

function linesOf(lines: readonly string[]): string {
  return `${lines.join('\n')}\n`
}

/** Returns the complete lines, without an incomplete last line. */
function linesIn(text: string): readonly string[] {
  return text.split('\n').slice(0, -1)
}
