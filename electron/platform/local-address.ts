/** The app and `npm run cluster` write their addresses to the data directory, so that `npm run sql` can find them. */
import fs from 'node:fs'
import path from 'node:path'
import { z } from 'zod'

const FILE = 'local-address.json'
const LocalAddress = z.object({
  /** Empty while the cluster of the app is stopped. */
  bootstrapServers: z.string(),
  schemaRegistry: z.string().nullable(),
  /** The `client.properties` of `npm run cluster -- --security`. */
  propertiesFile: z.string().optional(),
  /** The port on which the app runs queries. */
  sqlPort: z.object({ port: z.number(), token: z.string() }).optional(),
})
export type LocalAddress = z.infer<typeof LocalAddress>

/** Returns a function that writes the address if it has changed. Null deletes it. Only the owner can read the file. */
export function localAddressWriter(dataDirectory: string): (address: LocalAddress | null) => void {
  const file = path.join(dataDirectory, FILE)
  let lastWrittenText = ''
  return (address) => {
    const text = JSON.stringify({ ...address, pid: process.pid })
    if (text === lastWrittenText) return
    try {
      if (address === null) fs.rmSync(file, { force: true })
      else {
        fs.writeFileSync(`${file}.tmp`, text, { mode: 0o600 })
        fs.renameSync(`${file}.tmp`, file)
      }
      lastWrittenText = text
    } catch {
      // The app works without the file. The command then needs --bootstrap.
    }
  }
}

/** Returns null if no process uses the data directory. */
export function readLocalAddress(dataDirectory: string): LocalAddress | null {
  try {
    const { pid, ...address } = LocalAddress.extend({ pid: z.int().positive() }).parse(
      JSON.parse(fs.readFileSync(path.join(dataDirectory, FILE), 'utf8')),
    )
    process.kill(pid, 0) // sends no signal, and throws if the process has ended
    return address
  } catch {
    return null // the file is missing, or remains from a crash
  }
}
