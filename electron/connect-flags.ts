/** The options of Kafka Connect that the app, `loupe cluster` and `loupe connect` share. */
import fs from 'node:fs'
import path from 'node:path'
import type { ConnectOptions } from '#broker'
import { UsageError } from './options.ts'

interface ConnectFlags {
  readonly folders?: readonly string[] | undefined
  readonly pluginFolder?: string | undefined
  /** The names of the environment variables that configs may use. */
  readonly variables?: readonly string[] | undefined
}

/** A data directory adds its folders `connect/files` and `connect/plugins`. @throws UsageError for a missing folder. */
export function toConnectOptions(
  { folders = [], pluginFolder, variables = [] }: ConnectFlags,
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
    environment: Object.fromEntries(
      variables.flatMap((name) => (process.env[name] === undefined ? [] : [[name, process.env[name]]])),
    ),
    ...(plugins === undefined ? {} : { pluginFolder: plugins }),
  }
}
