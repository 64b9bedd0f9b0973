/** Compares one Loupe broker with one Apache Kafka broker: start, memory, produce, consume and latency. */
import { spawnSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { findFreePort, formatKafkaNode } from '../../e2e/interop/apache-kafka.ts'
import { CommandRunner } from '../../e2e/interop/commands.ts'
import {
  CACHE_FOLDER,
  fetchAndBuild,
  findUnavailableReason,
  javaCommand,
} from '../../e2e/interop/toolchains.ts'
import { withBuild } from '../loupe-process.ts'
import type { Metric } from '../metric.ts'
import { compareServers, toLoupeServer } from './compare-servers.ts'

/** The heap and the collector that `kafka-server-start.sh` selects. */
const KAFKA_JVM_OPTIONS = ['-Xms1G', '-Xmx1G', '-XX:+UseG1GC', '-XX:MaxGCPauseMillis=20']

/** Returns null if kcat, Java or Maven is not installed. */
export async function run(): Promise<readonly Metric[] | null> {
  if (spawnSync('kcat', ['-V']).status !== 0 || findUnavailableReason('java') !== null) return null
  return withBuild(async ({ checkout, folder }) => {
    const commands = new CommandRunner(path.join(folder, 'commands.txt'))
    try {
      fs.mkdirSync(path.join(CACHE_FOLDER, 'java'), { recursive: true })
      await fetchAndBuild('java', commands, () => {})
      const [port, controllerPort] = [await findFreePort(), await findFreePort()]
      const configPath = await formatKafkaNode(
        { folder, commands, brokerCount: 1 },
        { id: 1, port, controllerPort },
      )
      const kafka = { ...javaCommand('kafka.Kafka', [configPath], KAFKA_JVM_OPTIONS), port }
      const loupe = await toLoupeServer({ checkout, folder: path.join(folder, 'loupe') })
      return await compareServers([loupe, kafka], { folder, compressionBudget: 1 })
    } finally {
      await commands.close()
    }
  })
}
