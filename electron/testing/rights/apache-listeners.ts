/** Starts one Apache Kafka broker with Kafka's own authorizer, from the jars in LOUPE_KAFKA_CLASSPATH. */

import { execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import fs from 'node:fs'
import net from 'node:net'
import os from 'node:os'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { promisify } from 'node:util'
import { KafkaClient } from '#broker/client'
import { systemRuntime } from '#broker/system'
import { skipUnless } from '#broker/testing/requirements'
import { AppError } from '#contract/errors'
import type { Listeners } from './shared-cluster.ts'

const CLASSPATH = process.env['LOUPE_KAFKA_CLASSPATH'] ?? ''
const JAVA = ['-Xmx512m', '-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC', '-cp', CLASSPATH]

export const REQUIRES_APACHE_KAFKA = skipUnless(CLASSPATH !== '', 'LOUPE_KAFKA_CLASSPATH is not set')

export async function startApacheListeners(
  otherConfigs: Readonly<Record<string, string | number>> = {},
): Promise<Listeners> {
  const [open = '', secured = '', controller = ''] = await findFreeAddresses(3)
  const configs = {
    'node.id': 1,
    'process.roles': 'broker,controller',
    'controller.quorum.voters': `1@${controller}`,
    'controller.listener.names': 'CONTROLLER',
    listeners: `PLAINTEXT://${open},SASL_PLAINTEXT://${secured},CONTROLLER://${controller}`,
    'listener.security.protocol.map':
      'PLAINTEXT:PLAINTEXT,SASL_PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT',
    'sasl.enabled.mechanisms': 'SCRAM-SHA-256',
    'listener.name.sasl_plaintext.scram-sha-256.sasl.jaas.config':
      'org.apache.kafka.common.security.scram.ScramLoginModule required;',
    'authorizer.class.name': 'org.apache.kafka.metadata.authorizer.StandardAuthorizer',
    'super.users': 'User:ANONYMOUS',
    'offsets.topic.replication.factor': 1,
    'offsets.topic.num.partitions': 2,
    'transaction.state.log.replication.factor': 1,
    'transaction.state.log.num.partitions': 2,
    'transaction.state.log.min.isr': 1,
    ...otherConfigs,
  }
  const stop = await startApacheBroker(configs, open)
  return { open, secured, stop }
}

/** Resolves when the broker answers at `open`. Returns a function that stops it and deletes its data. */
export async function startApacheBroker(configs: Readonly<Record<string, string | number>>, open: string) {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'loupe-kafka-'))
  const file = path.join(folder, 'server.properties')
  fs.writeFileSync(
    file,
    Object.entries({ ...configs, 'log.dirs': path.join(folder, 'data').replaceAll('\\', '/') })
      .map((entry) => `${entry.join('=')}\n`)
      .join(''),
  )
  await promisify(execFile)('java', [
    ...JAVA,
    'kafka.tools.StorageTool',
    'format',
    '-t',
    'bG91cGUtaW50ZXJvcC0wMQ',
    '-c',
    file,
  ])
  const broker = spawn('java', [...JAVA, 'kafka.Kafka', file], { cwd: folder, stdio: 'ignore' })
  const whenExited = once(broker, 'exit')
  const stop = async () => {
    broker.kill('SIGKILL')
    await whenExited
    fs.rmSync(folder, { recursive: true, force: true })
  }
  const client = new KafkaClient({ bootstrapServers: [open], clientId: 'starter', runtime: systemRuntime })
  const isUp = () =>
    client.admin.describeCluster().then(
      ({ brokers }) => brokers.length > 0,
      () => false,
    )
  while (broker.exitCode === null && !(await isUp())) await sleep(300)
  await client.close()
  if (broker.exitCode !== null) {
    await stop()
    throw new AppError('internal', `Apache Kafka has exited with the code ${broker.exitCode}`)
  }
  return stop
}

export async function findFreeAddresses(count: number): Promise<string[]> {
  const servers = Array.from({ length: count }, () => net.createServer().listen(0, '127.0.0.1'))
  await Promise.all(servers.map((server) => once(server, 'listening')))
  // The cast is safe, because each server listens on a port.
  const addresses = servers.map((server) => `127.0.0.1:${(server.address() as net.AddressInfo).port}`)
  await Promise.all(servers.map((server) => once(server.close(), 'close')))
  return addresses
}
