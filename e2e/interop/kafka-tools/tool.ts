/** Runs Kafka's command-line tools from the published jars. */
import { KafkaClient } from '#broker/client'
import { systemRuntime } from '#broker/system'
import type { Command } from '../commands.ts'
import type { Program, RunContext } from '../program.ts'
import { javaCommand } from '../toolchains.ts'

const MAIN_CLASSES = {
  'kafka-acls': 'org.apache.kafka.tools.AclCommand',
  'kafka-broker-api-versions': 'org.apache.kafka.tools.BrokerApiVersionsCommand',
  'kafka-client-metrics': 'org.apache.kafka.tools.ClientMetricsCommand',
  'kafka-cluster': 'org.apache.kafka.tools.ClusterTool',
  'kafka-configs': 'kafka.admin.ConfigCommand',
  'kafka-console-consumer': 'org.apache.kafka.tools.consumer.ConsoleConsumer',
  'kafka-console-producer': 'org.apache.kafka.tools.ConsoleProducer',
  'kafka-console-share-consumer': 'org.apache.kafka.tools.consumer.ConsoleShareConsumer',
  'kafka-consumer-groups': 'org.apache.kafka.tools.consumer.group.ConsumerGroupCommand',
  'kafka-consumer-perf-test': 'org.apache.kafka.tools.ConsumerPerformance',
  'kafka-delegation-tokens': 'org.apache.kafka.tools.DelegationTokenCommand',
  'kafka-delete-records': 'org.apache.kafka.tools.DeleteRecordsCommand',
  'kafka-dump-log': 'org.apache.kafka.tools.DumpLogSegments',
  'kafka-features': 'org.apache.kafka.tools.FeatureCommand',
  'kafka-get-offsets': 'org.apache.kafka.tools.GetOffsetShell',
  'kafka-groups': 'org.apache.kafka.tools.GroupsCommand',
  'kafka-leader-election': 'org.apache.kafka.tools.LeaderElectionCommand',
  'kafka-log-dirs': 'org.apache.kafka.tools.LogDirsCommand',
  'kafka-metadata-quorum': 'org.apache.kafka.tools.MetadataQuorumCommand',
  'kafka-producer-perf-test': 'org.apache.kafka.tools.ProducerPerformance',
  'kafka-reassign-partitions': 'org.apache.kafka.tools.reassign.ReassignPartitionsCommand',
  'kafka-share-groups': 'org.apache.kafka.tools.consumer.group.ShareGroupCommand',
  'kafka-streams-groups': 'org.apache.kafka.tools.streams.StreamsGroupCommand',
  'kafka-topics': 'org.apache.kafka.tools.TopicCommand',
  'kafka-transactions': 'org.apache.kafka.tools.TransactionsCommand',
  'kafka-verifiable-consumer': 'org.apache.kafka.tools.VerifiableConsumer',
  'kafka-verifiable-producer': 'org.apache.kafka.tools.VerifiableProducer',
} as const

export type ToolName = keyof typeof MAIN_CLASSES

/**
 * Maximum time for all commands of one tool. Each command starts a Java process, which takes seconds on a busy machine.
 */
const TOOL_TIMEOUT_MS = 300_000

/**
 * Runs a tool. `argsText` contains the arguments, separated by spaces. `options` overrides fields of the command, such
 * as `input` or `exitCodes`.
 */
export type RunTool = (name: ToolName, argsText: string, options?: Partial<Command>) => Promise<string>

/** Creates the interop test for one tool. */
export function toolProgram(
  name: ToolName,
  description: string,
  check: (run: RunContext, tool: RunTool) => Promise<void>,
): Program {
  const run = (context: RunContext) => check(context, (...args) => runTool(context, ...args))
  return {
    name,
    toolchain: 'java',
    package: 'kafka',
    checksDescription: description,
    timeoutMs: TOOL_TIMEOUT_MS,
    run,
  }
}

/** Builds the command line for a tool, including `--bootstrap-server`. */
export function toolCommand(
  { bootstrap, java = javaCommand }: RunContext,
  name: ToolName,
  argsText: string,
): Command {
  const args = argsText.split(' ').filter((arg) => arg !== '')
  const bootstrapArgs = ['--bootstrap-server', bootstrap]
  // kafka-dump-log reads files, so it takes no `--bootstrap-server`. For kafka-cluster, the action must be the first
  // argument.
  if (name === 'kafka-dump-log') return java(MAIN_CLASSES[name], args)
  return java(
    MAIN_CLASSES[name],
    name === 'kafka-cluster' ? [...args, ...bootstrapArgs] : [...bootstrapArgs, ...args],
  )
}

/** Runs a tool, waits for it to exit, and returns its output. */
export function runTool(
  run: RunContext,
  name: ToolName,
  argsText: string,
  options: Partial<Command> = {},
): Promise<string> {
  return run.commands.run({ ...toolCommand(run, name, argsText), ...options })
}

/** Calls `use` with Loupe's Kafka client, for example to create topics for a tool. */
export async function withLoupeClient(
  { bootstrap }: Pick<RunContext, 'bootstrap'>,
  use: (client: KafkaClient) => Promise<void>,
): Promise<void> {
  const client = new KafkaClient({
    bootstrapServers: bootstrap.split(','),
    clientId: 'interop',
    runtime: systemRuntime,
  })
  try {
    await use(client)
  } finally {
    await client.close()
  }
}

export interface TopicValues {
  readonly topic: string
  /** Number of partitions of the topic. Default: 1. */
  readonly partitionCount?: number
  /** The record values. The records have no keys and are distributed round-robin over the partitions. */
  readonly values: readonly string[]
}

/** Creates a topic with one replica per broker, and sends records to it. */
export async function createTopicWithValues(run: RunContext, topicValues: TopicValues): Promise<void> {
  await withLoupeClient(run, async ({ admin }) => {
    const { topic: name, partitionCount = 1 } = topicValues
    await admin.createTopics([{ name, partitionCount, replicationFactor: run.brokerCount }])
  })
  await sendValues(run, topicValues)
}

/** Sends records to an existing topic. */
export function sendValues(
  run: RunContext,
  { topic, partitionCount = 1, values }: TopicValues,
): Promise<void> {
  return withLoupeClient(run, async (client) => {
    const producer = client.producer()
    const sends = values.map((value, index) =>
      producer.send({ topic, partition: index % partitionCount, key: null, value: Buffer.from(value) }),
    )
    await Promise.all(sends)
    await producer.close()
  })
}

/** Returns `count` values: `0`, `1`, … */
export function numberStrings(count: number): readonly string[] {
  return Array.from({ length: count }, (_, value) => String(value))
}
