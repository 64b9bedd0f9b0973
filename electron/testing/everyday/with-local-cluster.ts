import path from 'node:path'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { createLocalAddressWriter } from '../../platform/local-address.ts'

/** Runs a task while the commands of a folder find an empty local cluster, as if `loupe cluster` ran there. */
export async function withLocalCluster<Result>(
  folder: string,
  task: (registryUrl: string) => Promise<Result>,
): Promise<Result> {
  const cluster = await startTestCluster({ brokers: 1, schemaRegistry: true })
  const writeAddress = createLocalAddressWriter(path.join(folder, 'data'))
  try {
    writeAddress({ bootstrapServers: cluster.bootstrap, schemaRegistry: cluster.schemaRegistry ?? null })
    return await task(cluster.schemaRegistry ?? '')
  } finally {
    writeAddress(null)
    await cluster.stop()
  }
}
