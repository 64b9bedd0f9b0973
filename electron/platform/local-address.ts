/** The app writes the address of its local cluster to the data directory, so that `npm run sql` can find it. */
import fs from 'node:fs'
import path from 'node:path'
import { z } from 'zod'

const FILE = 'local-address.json'
const LocalAddress = z.object({ bootstrapServers: z.string().min(1), schemaRegistry: z.string().nullable() })
type LocalAddress = z.infer<typeof LocalAddress>

/** The default ports of the app and of `npm run cluster`. */
const DEFAULT_ADDRESS = { bootstrapServers: '127.0.0.1:9092', schemaRegistry: 'http://127.0.0.1:8081' }

/** Returns a function that writes the address if it has changed. */
export function localAddressWriter(dataDirectory: string, cluster: Readonly<LocalAddress>): () => void {
  let written = ''
  return () => {
    const text = JSON.stringify({
      bootstrapServers: cluster.bootstrapServers,
      schemaRegistry: cluster.schemaRegistry,
    })
    try {
      if (text !== written) fs.writeFileSync(path.join(dataDirectory, FILE), text)
      written = text
    } catch {
      // The app works without the file. The command then needs --bootstrap.
    }
  }
}

export function readLocalAddress(dataDirectory: string): LocalAddress {
  try {
    return LocalAddress.parse(JSON.parse(fs.readFileSync(path.join(dataDirectory, FILE), 'utf8')))
  } catch {
    return DEFAULT_ADDRESS // the cluster of the app is not running
  }
}
