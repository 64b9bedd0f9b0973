/**
 * Measures the CPU time of one broker in three setups: without security, with SASL and ACLs, and with SASL, ACLs and
 * TLS.
 */
import { spawnSync } from 'node:child_process'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { createClientRuntime, KafkaClient } from '#broker/client'
import { type RunningCluster, startCluster } from '#broker/launch'
import { toAllowAcl } from '#broker/testing/access-table'
import type { Metric } from '../metric.ts'
import { KCAT_PRODUCE_ARGS, measureMedianRun, runProcess, writeRecordFile } from './kcat-load.ts'

const RECORD_BYTES = 1_000
const LOAD_MB = 100
const USER = { user: 'bench', password: 'bench-secret', mechanism: 'SCRAM-SHA-512' } as const

/** Returns null if kcat is not installed. */
export async function run(): Promise<readonly Metric[] | null> {
  if (spawnSync('kcat', ['-V']).status !== 0) return null
  const tempFolder = fs.mkdtempSync(path.join(os.tmpdir(), 'loupe-bench-'))
  const { file } = writeRecordFile(tempFolder, RECORD_BYTES, (LOAD_MB * 1_000_000) / RECORD_BYTES)
  const metrics: Metric[] = []
  for (const security of ['plaintext', 'sasl_plaintext', 'sasl_ssl'] as const) {
    const cluster = await startCluster({ brokers: 1, ...(security === 'plaintext' ? {} : { security }) })
    const { client, kcatArgs } = await setUpTopicsAndUser(cluster, security)
    const measurements = {
      produce: await measureMedianRun((index) =>
        runProcess('kcat', [...kcatArgs, '-P', ...KCAT_PRODUCE_ARGS, '-t', `load-${index}`], file),
      ),
      consume: await measureMedianRun((index) =>
        runProcess('kcat', [...kcatArgs, '-C', '-q', '-e', '-t', `load-${index}`], null),
      ),
    }
    for (const [name, { cpuMs }] of Object.entries(measurements))
      metrics.push({ metric: `${name}, ${security}, broker`, unit: 'CPU-ms/MB', value: cpuMs / LOAD_MB })
    await client.close()
    await cluster.stop()
  }
  fs.rmSync(tempFolder, { recursive: true, force: true })
  return metrics
}

/**
 * Creates the topics. On a secured cluster, also creates a user that is not a super user, so that the broker checks
 * ACLs. Returns an admin client, and the arguments that make kcat authenticate as that user.
 */
async function setUpTopicsAndUser({ bootstrap, client: admin }: RunningCluster, protocol: string) {
  const runtime = createClientRuntime(
    admin === undefined
      ? null
      : {
          sasl: { ...admin, mechanism: 'PLAIN' },
          tls: protocol === 'sasl_ssl' ? { trustedCertificates: admin.authority } : null,
        },
  )
  const client = new KafkaClient({ bootstrapServers: [bootstrap], clientId: 'bench', runtime })
  const kcatArgs = ['-b', bootstrap]
  if (admin !== undefined) {
    await client.admin.setScramPassword(USER)
    await client.admin.createAcls(
      (['READ', 'WRITE'] as const).map((operation) =>
        toAllowAcl(`User:${USER.user}`, [operation, 'TOPIC', '*']),
      ),
    )
    kcatArgs.push(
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
  return { client, kcatArgs }
}
