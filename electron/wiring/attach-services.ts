import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import type { RunningCluster } from '#broker/launch'
import type { LocalCluster } from '#broker/server'
import { startOwnServices } from '../cli/connection/own-services.ts'
import { toLocalSettings } from '../cli/connection/select-connection.ts'

export type ServiceUrls = Partial<Pick<RunningCluster, 'schemaRegistry' | 'connect' | 'ksql'>>

/** Starts the app's services for a cluster of this process, in a folder of their own, so that a test leaves nothing behind. */
export async function attachServices(cluster: LocalCluster, urls: ServiceUrls) {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'loupe-services-'))
  const removeFolder = () => fs.rmSync(folder, { recursive: true, force: true })
  process.once('exit', removeFolder)
  const backend = await startOwnServices(folder, 'read')
  const close = async () => {
    await backend.close()
    process.off('exit', removeFolder)
    removeFolder()
  }
  try {
    const connection = await backend.client.connections.attach(
      toLocalSettings({
        ...urls,
        schemaRegistry: urls.schemaRegistry ?? null,
        bootstrapServers: cluster.bootstrapServers,
        propertiesFile: cluster.options.client?.propertiesFile,
      }),
    )
    return { client: backend.client, connection, connectionId: connection.id, close }
  } catch (error) {
    await close()
    throw error
  }
}
