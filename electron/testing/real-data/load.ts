/** Loads the topics of the fixture into the empty local cluster of a running app. The argument is its data directory. */
import { execFileSync } from 'node:child_process'
import path from 'node:path'
import { KafkaClient } from '#broker/client'
import { systemRuntime } from '#broker/system'
import { loadRealData } from './real-data.ts'

const runLoupe = (...args: string[]) =>
  execFileSync(
    process.execPath,
    [
      path.join(import.meta.dirname, '../../../dist/main/loupe.js'),
      ...args,
      '--format=json',
      `--data-dir=${process.argv[2]}`,
    ],
    { encoding: 'utf8' },
  )

// This command waits for the cluster.
if (JSON.parse(runLoupe('topics', 'list')).length === 0) {
  const [{ bootstrapServers, schemaRegistry }] = JSON.parse(runLoupe('local-clusters', 'list'))
  const client = new KafkaClient({
    bootstrapServers: bootstrapServers.split(','),
    clientId: 'real-data',
    runtime: systemRuntime,
  })
  await loadRealData(client, schemaRegistry).finally(() => client.close())
}
