/**
 * The folder `terminals` of the data directory. While `loupe cluster` runs the cluster of a project, it keeps the file
 * `ID.json` there, so that the app and commands can reach that cluster. Only its owner can read the file.
 */
import fs from 'node:fs'
import path from 'node:path'
import { z } from 'zod'
import { isObject } from '#broker/base'
import type { ConnectionId } from '#contract/values'
import type { LocalConnection } from '../../../engines/cluster/index.ts'
import { createAddressWriter, readAddressFile } from '../../../platform/local-address.ts'
import type { ClusterHost } from '../cluster-host.ts'

/** What other services read about a cluster, whichever process runs it. */
export type HostFacts = LocalConnection['host'] &
  Pick<ClusterHost, 'nodes' | 'latestStall' | 'metricsNodes' | 'openPorts' | 'runningServices'>

const TerminalAddress = z.object({
  version: z.literal(1).default(1),
  /** Serves `terminalContract`. */
  endpoint: z.object({ port: z.int(), token: z.string(), version: z.string() }),
  facts: z.custom<HostFacts>(isObject),
  /** Identifies the flags of the command. */
  flagsHash: z.string(),
  /** The JSON line of the latest start. */
  line: z.string().optional(),
})
export type TerminalAddress = z.output<typeof TerminalAddress> & { readonly pid: number }

export class TerminalFiles {
  readonly #folder: string

  constructor(dataDirectory: string) {
    this.#folder = path.join(dataDirectory, 'terminals')
  }

  /** Returns null unless another process runs the cluster. */
  read(id: ConnectionId): TerminalAddress | null {
    const address = readAddressFile(this.#fileOf(id), TerminalAddress)
    return address?.pid === process.pid ? null : address
  }

  createWriter(id: ConnectionId): (address: z.input<typeof TerminalAddress> | null) => void {
    fs.mkdirSync(this.#folder, { recursive: true, mode: 0o700 })
    return createAddressWriter(this.#fileOf(id))
  }

  /** Returns a function that stops watching. */
  watch(listener: () => void, onError: (error: unknown) => void): () => void {
    try {
      fs.mkdirSync(this.#folder, { recursive: true, mode: 0o700 })
      const watcher = fs.watch(this.#folder, { persistent: false }, listener).on('error', onError)
      return () => watcher.close()
    } catch (error) {
      onError(error)
      return () => {}
    }
  }

  #fileOf(id: ConnectionId): string {
    return path.join(this.#folder, `${id}.json`)
  }
}

/** `appToken` lets the app and commands change the connectors that use stored passwords. */
export function readHostFacts(host: ClusterHost, appToken: string): HostFacts {
  const { bootstrapServers, kafkaVersion, restoreId, securityFolder, adminAccess } = host
  const { registryEndpoint, ksqlEndpoint, nodes, latestStall, metricsNodes, openPorts, runningServices } =
    host
  return {
    bootstrapServers,
    kafkaVersion,
    restoreId,
    securityFolder,
    adminAccess,
    registryEndpoint,
    ksqlEndpoint,
    nodes,
    latestStall,
    metricsNodes,
    openPorts,
    runningServices,
    connectEndpoint: host.connectEndpoint && { ...host.connectEndpoint, appToken },
  }
}
