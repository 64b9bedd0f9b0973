/**
 * Lists, reads and writes saved queries, and lists data files. Both kinds are ordinary files, so other tools can change
 * them.
 */
import fs from 'node:fs/promises'
import path from 'node:path'
import { describeError } from '#broker/base/logger'
import { decodeTextFile } from '#contract/logic/text-file'
import { inParallel } from '../shared/runtime/in-parallel.ts'

const MAX_FILES = 1_000
const MAX_QUERY_BYTES = 400_000
const PARALLEL_READS = 8

/**
 * Returns the sorted relative paths of the files that match `pattern`, with `/` as the separator. Creates a missing
 * folder, so that the user can put files in it.
 */
export async function listFiles(folder: string, pattern: RegExp): Promise<string[]> {
  await fs.mkdir(folder, { recursive: true, mode: 0o700 })
  const names = await fs.readdir(folder, { recursive: true })
  return names
    .filter((name) => pattern.test(name))
    .map((name) => name.replaceAll(path.sep, '/'))
    .sort()
    .slice(0, MAX_FILES)
}

export async function readQueries(folder: string): Promise<{ name: string; text: string }[]> {
  const queries = await inParallel(await listFiles(folder, /\.sql$/), PARALLEL_READS, async (name) => {
    const file = path.join(folder, name)
    const stats = await fs.stat(file).catch(() => null) // the file was deleted, or it is a broken link
    if (!stats?.isFile() || stats.size > MAX_QUERY_BYTES) return []
    return [{ name: name.replace(/\.sql$/, ''), text: decodeQuery(name, await fs.readFile(file)) }]
  })
  return queries.flat()
}

/** A problem with the encoding becomes a comment in the query, so that one file does not hide the other queries. */
function decodeQuery(name: string, bytes: Buffer): string {
  const toComment = (message: string) => `-- ${message.replace(/\s+/g, ' ')}\n`
  try {
    const { text, note } = decodeTextFile(name, bytes)
    return note === null ? text : toComment(note) + text
  } catch (error) {
    return toComment(describeError(error)) + bytes.toString()
  }
}

/** Saves a query, or deletes it if `text` is null. */
export async function writeQuery(
  folder: string,
  { name, text }: { readonly name: string; readonly text: string | null },
): Promise<void> {
  const file = path.join(folder, `${name}.sql`)
  if (text === null) return fs.rm(file, { force: true })
  await fs.mkdir(path.dirname(file), { recursive: true })
  await fs.writeFile(`${file}.tmp`, text)
  await fs.rename(`${file}.tmp`, file)
}
