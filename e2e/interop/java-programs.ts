/** Test programs for the Java client, Kafka Streams, Kafka Connect and MirrorMaker. */
import fs from 'node:fs'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { CheckFailure, expectEqual, expectText } from './checks.ts'
import type { StartedCommand } from './commands.ts'
import { createTopicWithValues, numberStrings, runTool, sendValues, toolCommand } from './kafka-tools/tool.ts'
import type { Program, RunContext } from './program.ts'
import { javaCommand } from './toolchains.ts'

const POLL_INTERVAL_MS = 200

/**
 * Returns a function that runs a class in `java/` with the bootstrap servers as its argument. The test passes if the
 * program exits with code 0.
 */
function createJavaRunner(mainClass: string): Program['run'] {
  return async ({ bootstrap, commands }) => {
    await commands.run(javaCommand(mainClass, [bootstrap]))
  }
}

const WORDS = ['order', 'payment', 'click', 'customer', 'refund']
const LINE_COUNT = 3_000

export const javaPrograms: readonly Program[] = [
  {
    name: 'Java client',
    intendedFindings: [],
    toolchain: 'java',
    package: 'kafka',
    checksDescription:
      'every codec, headers, null keys and values, both group protocols, copying records in transactions',
    run: createJavaRunner('JavaClient'),
  },
  {
    name: 'Java client: many transactions',
    intendedFindings: [],
    toolchain: 'java',
    package: 'kafka',
    checksDescription:
      'small batches, several requests in flight, transactions that grow from one partition to six',
    timeoutMs: 120_000,
    run: createJavaRunner('ManyTransactions'),
  },
  {
    name: 'Java client: subscription by pattern',
    intendedFindings: [],
    toolchain: 'java',
    package: 'kafka',
    checksDescription:
      'a consumer that uses the KIP-848 protocol reads topics that match a regular expression',
    run: createJavaRunner('PatternSubscription'),
  },
  {
    name: 'Kafka Streams',
    intendedFindings: [],
    toolchain: 'java',
    package: 'kafka',
    checksDescription:
      'word count with RocksDB and exactly_once_v2: every word is counted once, even after the application is killed',
    timeoutMs: 180_000,
    run: countWords,
  },
  {
    name: 'Kafka Connect',
    toolchain: 'java',
    package: 'kafka',
    checksDescription: 'a standalone worker copies a file to a topic, and the topic to another file',
    timeoutMs: 120_000,
    run: copyFileWithConnect,
  },
  {
    name: 'MirrorMaker 2',
    toolchain: 'java',
    package: 'kafka',
    checksDescription: 'copies records, configs and group offsets to another cluster',
    timeoutMs: 180_000,
    run: runMirrorMaker,
  },
]

/**
 * Runs the Kafka Streams word count application, and kills it once. For each word, the application must emit the counts
 * 1, 2, 3 and so on, without gaps or duplicates.
 */
async function countWords(run: RunContext): Promise<void> {
  const lines = numberStrings(LINE_COUNT).map((line) =>
    WORDS.slice(0, 1 + (Number(line) % WORDS.length)).join(' '),
  )
  const [firstHalf, secondHalf] = [lines.slice(0, LINE_COUNT / 2), lines.slice(LINE_COUNT / 2)]
  const wordCount = lines.join(' ').split(' ').length
  await createTopicWithValues(run, { topic: 'counts', partitionCount: 2, values: [] })
  await createTopicWithValues(run, { topic: 'lines', partitionCount: 2, values: firstHalf })
  const applicationCommand = javaCommand('WordCount', [run.bootstrap, path.join(run.folder, 'state')])
  const firstInstance = run.commands.start(applicationCommand)
  const options = '--isolation-level read_committed --from-beginning --formatter-property print.key=true'
  const consumer = run.commands.start(toolCommand(run, 'kafka-console-consumer', `--topic counts ${options}`))
  await consumer.waitForOutput(
    'some words were counted',
    (stdout) => splitLines(stdout).length > wordCount / 10,
  )
  firstInstance.signal('SIGKILL')
  await firstInstance.whenExited
  run.commands.start(applicationCommand)
  await sendValues(run, { topic: 'lines', partitionCount: 2, values: secondHalf })
  await consumer.waitForOutput('all words were counted', (stdout) => splitLines(stdout).length >= wordCount)
  for (const word of WORDS) {
    const counts = splitLines(consumer.stdout()).filter((line) => line.startsWith(`${word}\t`))
    const expected = lines.filter((line) => line.includes(word)).map((_, index) => `${word}\t${index + 1}`)
    expectEqual(`counts of "${word}"`, counts, expected)
  }
}

/** With these configs, a Connect worker commits offsets often, and does not scan every jar for connectors. */
const FAST_WORKER_CONFIGS = { 'offset.flush.interval.ms': '500', 'plugin.discovery': 'service_load' }

async function copyFileWithConnect(run: RunContext): Promise<void> {
  const pathInRunFolder = (name: string) => path.join(run.folder, name)
  const [sourceFile, targetFile] = [pathInRunFolder('source.txt'), pathInRunFolder('target.txt')]
  const writeConfig = (name: string, config: Readonly<Record<string, string>>) =>
    fs.writeFileSync(pathInRunFolder(name), formatProperties(config))
  const converter = 'org.apache.kafka.connect.storage.StringConverter'
  writeConfig('worker.properties', {
    'bootstrap.servers': run.bootstrap,
    'key.converter': converter,
    'value.converter': converter,
    'offset.storage.file.filename': pathInRunFolder('offsets'),
    ...FAST_WORKER_CONFIGS,
    listeners: 'http://127.0.0.1:0',
  })
  const connectorConfig = (kind: string) => ({
    name: kind,
    'connector.class': `FileStream${kind}`,
    'tasks.max': '1',
  })
  writeConfig('source.properties', { ...connectorConfig('Source'), file: sourceFile, topic: 'lines' })
  writeConfig('sink.properties', { ...connectorConfig('Sink'), file: targetFile, topics: 'lines' })
  fs.writeFileSync(sourceFile, joinLines(numberStrings(500)))
  const configPaths = ['worker.properties', 'source.properties', 'sink.properties'].map(pathInRunFolder)
  const worker = run.commands.start(
    javaCommand('org.apache.kafka.connect.cli.ConnectStandalone', configPaths),
  )
  const readCopiedText = () => (fs.existsSync(targetFile) ? fs.readFileSync(targetFile, 'utf8') : '')
  await waitWhileRunning(worker, () => readCopiedText() === joinLines(numberStrings(500)))
  fs.appendFileSync(sourceFile, 'appended\n')
  await waitWhileRunning(worker, () => readCopiedText().endsWith('appended\n'))
  expectEqual('lines copied', splitLines(readCopiedText()).length, 501)
  worker.signal('SIGTERM')
  await worker.whenExited
}

async function runMirrorMaker(run: RunContext): Promise<void> {
  const targetRun = { ...run, bootstrap: (await run.startCluster()).bootstrap }
  await createTopicWithValues(run, { topic: 'orders', values: numberStrings(10) })
  await runTool(run, 'kafka-configs', '--alter --topic orders --add-config retention.ms=3600000')
  await runTool(
    run,
    'kafka-console-consumer',
    '--topic orders --group readers --from-beginning --max-messages 10',
  )
  const configPath = path.join(run.folder, 'mirror.properties')
  const mirrorConfigs = {
    clusters: 'a, b',
    'a.bootstrap.servers': run.bootstrap,
    'b.bootstrap.servers': targetRun.bootstrap,
    'a->b.enabled': 'true',
    'a->b.topics': 'orders',
    'b->a.enabled': 'false',
    'a->b.sync.group.offsets.enabled': 'true',
    'replication.factor': String(run.brokerCount),
    'offset-syncs.topic.replication.factor': String(run.brokerCount),
    'checkpoints.topic.replication.factor': String(run.brokerCount),
    'heartbeats.topic.replication.factor': String(run.brokerCount),
    'config.storage.replication.factor': String(run.brokerCount),
    'offset.storage.replication.factor': String(run.brokerCount),
    'status.storage.replication.factor': String(run.brokerCount),
    ...FAST_WORKER_CONFIGS,
    'offset.lag.max': '0',
    'emit.checkpoints.interval.seconds': '1',
    'sync.group.offsets.interval.seconds': '1',
    'refresh.topics.interval.seconds': '5',
    'refresh.groups.interval.seconds': '5',
  }
  fs.writeFileSync(configPath, formatProperties(mirrorConfigs))
  const worker = run.commands.start(javaCommand('org.apache.kafka.connect.mirror.MirrorMaker', [configPath]))
  const consumerArgs = `--topic a.orders --from-beginning --max-messages 10`
  expectEqual(
    'records',
    splitLines(await runTool(targetRun, 'kafka-console-consumer', consumerArgs)),
    numberStrings(10),
  )
  expectText(await runTool(targetRun, 'kafka-configs', '--describe --topic a.orders'), 'retention.ms=3600000')
  await waitWhileRunning(worker, async () => {
    const groups = await runTool(targetRun, 'kafka-consumer-groups', '--describe --all-groups')
    return /readers\s+a\.orders\s+0\s+10\s+10\s+0\s/.test(groups)
  })
}

/** Waits until `isDone` returns true. Fails if `command` exits first. The timeout of the test program applies. */
async function waitWhileRunning(
  command: StartedCommand,
  isDone: () => boolean | Promise<boolean>,
): Promise<void> {
  let hasExited = false
  void command.whenExited.then(() => (hasExited = true))
  while (!(await isDone())) {
    if (hasExited)
      throw new CheckFailure(splitLines(command.stderr()).at(-1) ?? 'the worker exited unexpectedly')
    await sleep(POLL_INTERVAL_MS)
  }
}

function formatProperties(config: Readonly<Record<string, string>>): string {
  return joinLines(Object.entries(config).map(([name, value]) => `${name}=${value}`))
}

function joinLines(lines: readonly string[]): string {
  return `${lines.join('\n')}\n`
}

/** Splits text into lines. Drops the last line if it has no line break. */
function splitLines(text: string): readonly string[] {
  return text.split('\n').slice(0, -1)
}
