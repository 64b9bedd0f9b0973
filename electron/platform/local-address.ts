/** The app and `loupe cluster` write their addresses to the data directory, so that commands can find them. */
import fs from 'node:fs'
import path from 'node:path'
import { z } from 'zod'
import { replaceFileSync } from '#broker/system'
import { AppError } from '#contract/errors'
import { PortOwner } from '#contract/kafka/local-cluster'

const ADDRESS_FILE_NAME = 'local-address.json'
const LocalAddress = z.object({
  /** Empty while the app's local cluster is stopped. */
  bootstrapServers: z.string(),
  schemaRegistry: z.string().nullable(),
  /** The URL of Kafka Connect. Set only by `loupe cluster`. */
  connect: z.string().optional(),
  /** The URL of streaming SQL. Set only by `loupe cluster`. */
  ksql: z.string().optional(),
  /** The path of `client.properties`. Set only if the cluster was started with `npm run cluster -- --security`. */
  propertiesFile: z.string().optional(),
  /** The endpoint at which `loupe cluster` serves clients and faults. */
  lab: z.object({ port: z.number(), token: z.string() }).optional(),
  /** The endpoint at which the running app serves commands. */
  app: z.object({ port: z.number(), token: z.string(), version: z.string() }).optional(),
  /** The open ports. Set only by `loupe cluster`. */
  ports: z.array(z.int()).optional(),
  /** The running clusters of the app. */
  owners: z.array(PortOwner).optional(),
})
export type LocalAddress = z.infer<typeof LocalAddress>

/** Returns a function that writes the address file of a data directory. */
export function createLocalAddressWriter(dataDirectory: string): (address: LocalAddress | null) => void {
  return createAddressWriter(path.join(dataDirectory, ADDRESS_FILE_NAME))
}

/**
 * Returns a function that writes the file, with the id of this process, if the address has changed. Passing null deletes
 * the file. Only the owner of the file can read it.
 */
export function createAddressWriter(file: string): (address: object | null) => void {
  let lastWrittenText = ''
  return (address) => {
    const text = JSON.stringify({ version: 1, ...address, pid: process.pid })
    if (text === lastWrittenText) return
    try {
      if (address === null) fs.rmSync(file, { force: true })
      else replaceFileSync(file, text, { mode: 0o600 })
      lastWrittenText = text
    } catch {
      // Ignore the error. The app works without the file, but commands then need `--bootstrap`.
    }
  }
}

interface RunCluster {
  readonly name: string
  readonly address: LocalAddress
  /** `LOUPE_HOME`, if it was set inside the run. One from before the run does not choose another cluster. */
  readonly ownHome: string | undefined
}

/** Returns the cluster of the `loupe run` in which this process runs, or null. @throws AppError for a damaged variable. */
export function readRunCluster(): RunCluster | null {
  const text = process.env['LOUPE_RUN_CLUSTER']
  if (!text) return null
  try {
    const { outerHome, ...address } = LocalAddress.extend({
      version: z.literal(1),
      outerHome: z.string().optional(),
    }).parse(JSON.parse(text))
    const home = process.env['LOUPE_HOME'] ?? ''
    return {
      name: 'the cluster of loupe run',
      address,
      ownHome: home && home !== (outerHome ?? home) ? home : undefined,
    }
  } catch (cause) {
    const message =
      'LOUPE_RUN_CLUSTER does not contain a value set by loupe run. Unset it, or pass --bootstrap.'
    throw new AppError('invalid-input', message, { cause })
  }
}

/** Reads the address file. Returns null if the file is missing, or if the process that wrote it has exited. */
export function readLocalAddress(dataDirectory: string): (LocalAddress & { readonly pid: number }) | null {
  return readAddressFile(path.join(dataDirectory, ADDRESS_FILE_NAME), LocalAddress)
}

/** The running clusters of the app, or the one that `loupe cluster` runs on the data directory itself. */
export function listOutsideOwners(dataDirectory: string): PortOwner[] {
  const { owners = [], ports } = readLocalAddress(dataDirectory) ?? {}
  return ports === undefined ? owners : [{ connectionId: null, name: 'Local cluster', ports }]
}

/** Reads a file of `createAddressWriter`. Returns null if the file is missing, or if its process has exited. */
export function readAddressFile<Address>(
  file: string,
  schema: z.ZodType<Address>,
): (Address & { readonly pid: number }) | null {
  try {
    const content: unknown = JSON.parse(fs.readFileSync(file, 'utf8'))
    const { pid } = z.object({ pid: z.int().positive() }).parse(content)
    process.kill(pid, 0) // sends no signal, and throws if the process has ended
    return { ...schema.parse(content), pid }
  } catch {
    return null // the file is missing, or the process that wrote it has crashed
  }
}
