/** The options of streaming SQL that the app, `loupe cluster` and `loupe ksql` share. */
import fs from 'node:fs'
import path from 'node:path'
import type { KsqlOptions } from '#broker/ecosystem/ksql/index'
import { UsageError } from './options.ts'

/** Without a folder, functions are read from `ksql/functions` in the data directory. @throws UsageError for a missing folder. */
export function toKsqlOptions(folder: string | undefined, dataDirectory: string | null): KsqlOptions {
  if (folder === undefined)
    return dataDirectory === null ? {} : { functionFolder: path.join(dataDirectory, 'ksql', 'functions') }
  if (fs.statSync(folder, { throwIfNoEntry: false })?.isDirectory() !== true)
    throw new UsageError(`"${folder}" is not a folder.`)
  return { functionFolder: path.resolve(folder) }
}
