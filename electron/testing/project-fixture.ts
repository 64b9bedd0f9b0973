/** A project with a Compose file, in which tests run the `loupe` command as a developer does. */
import fs from 'node:fs'
import path from 'node:path'
import kafkajs from 'kafkajs'
import { expect, onTestFinished } from 'vitest'
import { WAIT_TIMEOUT_MS } from '#broker/testing/time-limits'
import { createCommandFixture } from './command-fixture.ts'

const POLL = { timeout: WAIT_TIMEOUT_MS, interval: 25 }

/** `initLines` are the arguments of Kafka's tools, which an init service runs. */
export function formatComposeFile(port: number, initLines: readonly string[] = []): string {
  const script = initLines.map((line) => `/opt/kafka/bin/${line} --bootstrap-server kafka:${port}`).join('\n')
  const kafka = {
    image: 'apache/kafka:3.9.0',
    ports: [`${port}:${port}`],
    volumes: ['data:/var/lib/kafka/data'],
    environment: {
      KAFKA_LISTENERS: `PLAINTEXT://:${port}`,
      KAFKA_ADVERTISED_LISTENERS: `PLAINTEXT://localhost:${port}`,
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1,
      KAFKA_OFFSETS_TOPIC_NUM_PARTITIONS: 1,
      KAFKA_GROUP_INITIAL_REBALANCE_DELAY_MS: 0,
    },
  }
  const init = { image: 'apache/kafka:3.9.0', entrypoint: ['bash', '-c'], command: [script] }
  return JSON.stringify({ services: { kafka, ...(script && { init }) }, volumes: { data: null } })
}

export function createProjectFixture() {
  const loupe = createCommandFixture()
  const running: ReturnType<typeof loupe.start>[] = []
  const start = (args: readonly string[], cwd: string) => {
    const command = loupe.start(args, cwd)
    running.push(command)
    return command
  }
  onTestFinished(async () => {
    // A cluster in the background has no parent here.
    for (const file of fs.globSync('terminals/*.json', { cwd: loupe.dataDirectory }))
      await start(['local-clusters', 'stop', path.basename(file, '.json'), '--yes'], loupe.dataDirectory)
        .result
    for (const { child } of running) child.kill('SIGINT')
    await Promise.all(running.map(({ result }) => result))
    loupe.remove()
  })
  return {
    ...loupe,
    /** Returns the folder of the file. */
    write(file: string, text: string): string {
      const fullPath = path.join(fs.realpathSync.native(loupe.dataDirectory), 'work', file)
      fs.mkdirSync(path.dirname(fullPath), { recursive: true })
      fs.writeFileSync(fullPath, text)
      return path.dirname(fullPath)
    },
    runIn(cwd: string, args: readonly string[], input = '') {
      const { child, result } = start(args, cwd)
      child.stdin.end(input)
      return result
    },
    /** Resolves when `loupe cluster` has printed its line. */
    async startCluster(cwd: string, flags: readonly string[] = []) {
      const { child, output, result } = start(['cluster', ...flags], cwd)
      await expect.poll(() => output.stdout.endsWith('\n') || child.exitCode !== null, POLL).toBe(true)
      expect(output.stdout, output.stderr).toContain('"bootstrap"')
      const stop = () => {
        child.kill('SIGINT')
        return result
      }
      return { output, result, stop, line: JSON.parse(output.stdout) }
    },
  }
}

export function connectKafkaJs(port: number): kafkajs.Kafka {
  return new kafkajs.Kafka({ brokers: [`localhost:${port}`], logLevel: kafkajs.logLevel.NOTHING })
}

export async function withAdmin<Result>(
  port: number,
  use: (admin: kafkajs.Admin) => Promise<Result>,
): Promise<Result> {
  const admin = connectKafkaJs(port).admin()
  await admin.connect()
  return use(admin).finally(() => admin.disconnect())
}
