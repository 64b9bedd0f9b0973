/** Runs the streams library on Apache Kafka. */
import { runKillScenario } from '../../pipelines/streams-kills.ts'
import { startKafkaNodes } from '../apache-kafka.ts'
import type { Program } from '../program.ts'

const TIMEOUT_MS = 420_000

export const streamsOnKafkaProgram: Program = {
  name: 'Streams library on Apache Kafka',
  toolchain: 'java',
  package: 'kafka',
  checksDescription:
    '60,000 orders through two joins and a windowed sum give exact totals, while workers join, leave and are killed, and the broker is killed',
  timeoutMs: TIMEOUT_MS,
  isSingleBroker: true,
  run: async (run) => {
    const { bootstrap, killAndRestartLastNode } = await startKafkaNodes(run)
    await runKillScenario({
      bootstrap,
      replicationFactor: 1,
      folder: run.folder,
      orderCount: 60_000,
      restartBroker: killAndRestartLastNode,
      signal: AbortSignal.timeout(TIMEOUT_MS - 60_000),
    })
  },
}
