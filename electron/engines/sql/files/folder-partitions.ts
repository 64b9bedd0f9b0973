/**
 * DuckDB turns each folder such as `city=Lima` in a path into a column, which replaces a column of the file. Loupe passes
 * absolute paths, so they can contain such a folder that the statement does not name.
 */

import fs from 'node:fs/promises'
import path from 'node:path'
import { approximate, type Caveat } from '#contract/caveat'
import { NO_PARTITIONS } from './reader-options.ts'

const PARTITION_FOLDER = /^[^=]+=[^=]*$/
/** Matches a path or a pattern that can lead through such a folder. */
const PARTITIONED_PATH = /[=*?[][^=*?[]*[/\\]|\*\*/

/** Returns the options for the reader of `names`. If the reader may need other partitions, returns a warning instead. */
export async function avoidOuterPartitions(
  names: readonly string[],
  { filesFolder, statement }: { readonly filesFolder: string; readonly statement: { readonly text: string } },
): Promise<{ options: string; caveats: Caveat[] }> {
  const folder = filesFolder.split(path.sep).findLast((part) => PARTITION_FOLDER.test(part))
  if (
    folder === undefined ||
    names.every((name) => path.isAbsolute(name)) ||
    /\bhive_(partitioning|types)/i.test(statement.text)
  )
    return { options: '', caveats: [] }
  for (const name of names) {
    const stats = await fs.stat(path.resolve(filesFolder, name)).catch(() => null) // a pattern is no file
    if (!PARTITIONED_PATH.test(name) && !stats?.isDirectory()) continue
    const note = `${name}: DuckDB takes a column from the folder name ${folder}, in place of any such column of the files. To avoid this, pass hive_partitioning = false to the reader.`
    return { options: '', caveats: [approximate('assumed', note)] }
  }
  return { options: NO_PARTITIONS, caveats: [] }
}
