/** Measures the CPU time of one broker without security, with SASL and ACLs, and also with TLS. */
import { spawnSync } from 'node:child_process'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { KafkaClient, type RunningCluster, runtimeWith, startCluster } from '#broker'
import { aclOf } from '#broker/testing/access-table'
import { measureMedianRun, PRODUCE_SETTINGS, runProcess, writeRecordFile } from './kcat-load.ts'
import type { Metric } from './metric.ts'

const RECORD_BYTES = 1_000
const LOAD_MB = 100
const USER = { user: 'bench', password: 'bench-secret', mechanism: 'SCRAM-SHA-512' } as const

/** Returns null if kcat is not installed. */
export async function run(): Promise<readonly Metric[] | null> {
  if (spawnSync('kcat', ['-V']).status !== 0) return null
  const scratch = fs.mkdtempSync(path.join(os.tmpdir(), 'loupe-bench-'))
  const { file } = writeRecordFile(scratch, RECORD_BYTES, (LOAD_MB * 1_000_000) / RECORD_BYTES)
  const metrics: Metric[] = []
  for (const security of ['plaintext', 'sasl_plaintext', 'sasl_ssl'] as const) {
    const cluster = await startCluster({ brokers: 1, ...(security === 'plaintext' ? {} : { security }) })
    const { client, settings } = await prepare(cluster, security)
    const runs = {
      produce: await measureMedianRun((index) =>
        runProcess('kcat', [...settings, '-P', ...PRODUCE_SETTINGS, '-t', `load-${index}`], file),
      ),
      consume: await measureMedianRun((index) =>
        runProcess('kcat', [...settings, '-C', '-q', '-e', '-t', `load-${index}`], null),
      ),
    }
    for (const [name, { cpuMs }] of Object.entries(runs))
      metrics.push({ metric: `${name}, ${security}, broker`, unit: 'CPU-ms/MB', value: cpuMs / LOAD_MB })
    await client.close()
    await cluster.stop()
  }
  fs.rmSync(scratch, { recursive: true, force: true })
  return metrics
}

/**
 * Creates the topics, and a user that is not a super user. Returns an admin client, and the kcat arguments that log in
 * as this user.
 */
async function prepare({ bootstrap, client: admin }: RunningCluster, protocol: string) {
  const runtime = runtimeWith(
    admin === undefined
      ? null
      : {
          sasl: { ...admin, mechanism: 'PLAIN' },
          tls: protocol === 'sasl_ssl' ? { trusted: admin.authority } : null,
        },
  )
  const client = new KafkaClient({ bootstrapServers: [bootstrap], clientId: 'bench', runtime })
  const settings = ['-b', bootstrap]
  if (admin !== undefined) {
    await client.admin.setScramPassword(USER)
    await client.admin.createAcls(
      (['READ', 'WRITE'] as const).map((operation) => aclOf(`User:${USER.user}`, [operation, 'TOPIC', '*'])),
    )
    settings.push(
      `-Xsecurity.protocol=${protocol}`,
      `-Xsasl.mechanism=${USER.mechanism}`,
      `-Xsasl.username=${USER.user}`,
      `-Xsasl.password=${USER.password}`,
      `-Xssl.ca.location=${path.dirname(admin.propertiesFile)}/ca.pem`,
    )
  }
  await client.admin.createTopics(
    [0, 1, 2].map((index) => ({ name: `load-${index}`, partitionCount: 1, replicationFactor: 1 })),
  )
  return { client, settings }
}
