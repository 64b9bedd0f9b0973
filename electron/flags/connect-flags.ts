/** The options of Kafka Connect that the app, `loupe cluster` and `loupe connect` share. */
import fs from 'node:fs'
import path from 'node:path'
import type { ConnectOptions } from '#broker/ecosystem/connect/index'
import type { ConnectionId } from '#contract/values'
import type { SecretStore } from '../store/secret-store.ts'
import { UsageError } from './options.ts'

export interface ConnectFlags {
  readonly javaPlugins?: readonly string[] | undefined
  readonly kafkaHome?: string | undefined
  readonly folders?: readonly string[] | undefined
  readonly pluginFolder?: string | undefined
  /** The names of the environment variables that configs may use. */
  readonly variables?: readonly string[] | undefined
}

/** A data directory adds its folders `connect/files` and `connect/plugins`. @throws UsageError for a missing folder. */
export function toConnectOptions(
  { folders = [], pluginFolder, variables = [], javaPlugins, kafkaHome }: ConnectFlags,
  dataDirectory: string | null,
): ConnectOptions {
  for (const folder of [...folders, ...(pluginFolder === undefined ? [] : [pluginFolder])])
    if (fs.statSync(folder, { throwIfNoEntry: false })?.isDirectory() !== true)
      throw new UsageError(`"${folder}" is not a folder.`)
  const ownFolder = (name: string) =>
    dataDirectory === null ? [] : [path.join(dataDirectory, 'connect', name)]
  const [plugins] = pluginFolder === undefined ? ownFolder('plugins') : [path.resolve(pluginFolder)]
  return {
    allowedFolders: [...folders.map((folder) => path.resolve(folder)), ...ownFolder('files')],
    ownFolders: [...ownFolder('files'), ...ownFolder('plugins')],
    java: {
      folder: dataDirectory === null ? undefined : javaFolderOf(dataDirectory),
      plugins: javaPlugins,
      kafkaHome,
    },
    environment: Object.fromEntries(
      variables.flatMap((name) => (process.env[name] === undefined ? [] : [[name, process.env[name]]])),
    ),
    ...(plugins === undefined ? {} : { pluginFolder: plugins }),
  }
}

/** The Java plugins of a data directory serve all its clusters and connections. */
export function javaFolderOf(dataDirectory: string): string {
  return path.join(dataDirectory, 'connect', 'java')
}

/** The options of a worker in the app, with the passwords of one connection. */
export function toAppConnectOptions(dataDirectory: string, secrets: SecretStore, id: ConnectionId) {
  return {
    ...toConnectOptions({}, dataDirectory),
    appToken: secrets.connectToken,
    // Read at each start of the runtime.
    get secrets() {
      return Object.fromEntries(secrets.connectorSecrets(id))
    },
  }
}
