/** All programs that `npm run interop` runs, in the order of the result table. */

import { aclPrograms } from './applications/prove-acls.ts'
import { survivalPrograms } from './applications/prove-survival.ts'
import { balanceKafkaProgram } from './balance-kafka.ts'
import type { Command } from './commands.ts'
import { comparisonProgram } from './comparison/comparison-program.ts'
import { configureKafkaProgram } from './configure-kafka.ts'
import { debeziumPrograms } from './connect/compare-debezium.ts'
import { transformsProgram } from './connect/compare-transforms.ts'
import { manageJavaMirrorProgram } from './connect/manage-java-mirror.ts'
import { manageJavaWorkerProgram } from './connect/manage-java-worker.ts'
import { mirrorPrograms } from './connect/mirroring.ts'
import { takeoverProgram } from './connect/takeover.ts'
import { findingPrograms } from './findings/prove-findings.ts'
import { flinkProgram } from './flink/compare-flink.ts'
import { javaPrograms } from './java-programs.ts'
import { clusterTools } from './kafka-tools/cluster.ts'
import { recordTools } from './kafka-tools/records.ts'
import { topicTools } from './kafka-tools/topics.ts'
import { killedCopyProgram } from './killed-copy.ts'
import { kitPrograms } from './kits/kit-programs.ts'
import { metricsPrograms } from './metrics.ts'
import { metricsAgentPrograms } from './metrics-agents.ts'
import { mixedGroupPrograms } from './mixed-group.ts'
import { newKafkaPrograms } from './new-kafka/new-kafka-programs.ts'
import { offsetResetProgram } from './offset-resets.ts'
import { oldKafkaProgram } from './old-kafka.ts'
import { outcomesOnKafkaProgram } from './outcomes-on-kafka.ts'
import { plansOnKafkaProgram } from './plans-on-kafka.ts'
import type { Program, RunContext } from './program.ts'
import { reproduceKafkaProgram } from './reproduce-kafka.ts'
import { sameValuesProgram } from './same-values.ts'
import { oauthProgram } from './security/compare-oauth.ts'
import { securedKafkaPrograms } from './security/secured-kafka.ts'
import { securityToolsProgram } from './security/security-tools.ts'
import { streamsOnKafkaProgram } from './streams/apache-kafka-streams.ts'
import { compareStreamsProgram } from './streams/compare-streams.ts'
import { goCommand, goTestCommand, pythonCommand, rustCommand } from './toolchains.ts'

/**
 * Returns a function that runs a test program from this folder, with the bootstrap servers as its argument. The test
 * passes if the program exits with code 0.
 */
function runWithBootstrap(buildCommand: (args: readonly string[]) => Command): Program['run'] {
  return async ({ bootstrap, commands }: RunContext) => {
    await commands.run(buildCommand([bootstrap]))
  }
}

const FRANZ_GO_MODULE = 'github.com/twmb/franz-go'

/** Returns a program that runs franz-go's own tests against the cluster. */
function createFranzGoProgram(
  title: string,
  testSelectionArgs: readonly string[],
  checksDescription: string,
): Program {
  return {
    name: `franz-go’s own tests: ${title}`,
    toolchain: 'go',
    package: FRANZ_GO_MODULE,
    checksDescription,
    timeoutMs: 420_000,
    run: async ({ bootstrap, brokerCount, commands }) => {
      const command = goTestCommand(`${FRANZ_GO_MODULE}/pkg/kgo`, [
        '-v',
        '-vet=off',
        '-timeout=400s',
        ...testSelectionArgs,
      ])
      const env = {
        KGO_SEEDS: bootstrap,
        KGO_TEST_RF: String(brokerCount),
        KGO_TEST_RECORDS: '50000',
        // As in Apache Kafka, a transaction can start before the previous one is complete.
        KGO_TEST_UNSAFE: 'true',
        KGO_LOG_LEVEL: 'none',
      }
      await commands.run({ ...command, env: { ...command.env, ...env } })
    },
  }
}

const goPrograms: readonly Program[] = [
  createFranzGoProgram(
    'transactions',
    ['-run=^TestTxnEtl$'],
    'a pipeline of consumer groups copies records in transactions while members join and leave',
  ),
  createFranzGoProgram(
    'groups',
    ['-run=^TestGroupETL$'],
    'a pipeline of consumer groups copies records without transactions, with every assignor and both protocols',
  ),
  createFranzGoProgram(
    'share groups',
    ['-run=^TestShareGroup'],
    'share groups: pipelines, acknowledgement, offsets',
  ),
  createFranzGoProgram(
    'all others',
    ['-skip=^(TestTxnEtl$|TestGroupETL$|TestShareGroup)'],
    'consuming by name and pattern, hooks, producing, pooling',
  ),
  {
    name: 'franz-go: transaction speed',
    toolchain: 'go',
    package: FRANZ_GO_MODULE,
    checksDescription: 'transactions of two producers over four partitions take at most two seconds',
    timeoutMs: 120_000,
    run: runWithBootstrap((args) => goCommand('transaction-speed', args)),
  },
  {
    name: 'franz-go: transaction edge cases',
    toolchain: 'go',
    package: FRANZ_GO_MODULE,
    checksDescription:
      'abort immediately after a commit, sequence numbers of an unknown producer, empty transactions',
    run: runWithBootstrap((args) => goCommand('transaction-edges', args)),
  },
  {
    name: 'Sarama',
    toolchain: 'go',
    package: 'github.com/IBM/sarama',
    checksDescription:
      'every codec, headers, null keys and values, a consumer group, admin calls, transactions',
    run: runWithBootstrap((args) => goCommand('sarama', args)),
  },
  {
    name: 'kafka-go',
    toolchain: 'go',
    package: 'github.com/segmentio/kafka-go',
    checksDescription: 'every codec, headers, null keys and values, a consumer group, admin calls',
    run: runWithBootstrap((args) => goCommand('kafka-go', args)),
  },
]

const otherPrograms: readonly Program[] = [
  {
    name: 'aiokafka',
    intendedFindings: [],
    toolchain: 'python',
    package: 'aiokafka',
    checksDescription:
      'every codec, headers, null keys and values, a consumer group, admin calls, transactions',
    run: runWithBootstrap((args) => pythonCommand('aiokafka_client.py', args)),
  },
  {
    name: 'confluent-kafka',
    intendedFindings: [],
    toolchain: 'python',
    package: 'confluent-kafka',
    checksDescription:
      'every codec, headers, null keys and values, both group protocols, admin calls, transactions',
    run: runWithBootstrap((args) => pythonCommand('confluent_client.py', args)),
  },
  sameValuesProgram,
  {
    name: 'rskafka',
    toolchain: 'rust',
    package: 'rskafka',
    checksDescription: 'every codec, headers, null keys and values, offsets, admin calls',
    run: runWithBootstrap((args) => rustCommand('rskafka-client', args)),
  },
]

export const programs: readonly Program[] = [
  ...topicTools,
  ...recordTools,
  ...clusterTools,
  ...javaPrograms,
  ...newKafkaPrograms,
  comparisonProgram,
  oauthProgram,
  ...findingPrograms,
  ...survivalPrograms,
  ...aclPrograms,
  manageJavaWorkerProgram,
  takeoverProgram,
  ...debeziumPrograms,
  ...mirrorPrograms,
  manageJavaMirrorProgram,
  transformsProgram,
  compareStreamsProgram,
  streamsOnKafkaProgram,
  flinkProgram,
  ...mixedGroupPrograms,
  killedCopyProgram,
  balanceKafkaProgram,
  configureKafkaProgram,
  reproduceKafkaProgram,
  plansOnKafkaProgram,
  outcomesOnKafkaProgram,
  oldKafkaProgram,
  ...metricsPrograms,
  ...metricsAgentPrograms,
  offsetResetProgram,
  ...securedKafkaPrograms,
  securityToolsProgram,
  ...kitPrograms,
  ...goPrograms,
  ...otherPrograms,
]
