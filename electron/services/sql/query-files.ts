/**
 * Lists, reads and writes saved queries, and lists data files. Both kinds are ordinary files, so other tools can change
 * them.
 */
import { existsSync } from 'node:fs'
import fs from 'node:fs/promises'
import path from 'node:path'
import { describeError } from '#broker/base'
import { rename, replaceFile } from '#broker/system'
import { AppError } from '#contract/errors'
import { decodeTextFile } from '#logic/files/text-file'
import { DATA_FILE_PATTERN } from '../../engines/sql/index.ts'
import { inParallel } from '../../runtime/in-parallel.ts'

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
  try {
    return decodeTextFile(name, bytes)
  } catch (error) {
    return `-- ${describeError(error).replace(/\s+/g, ' ')}\n${bytes.toString()}`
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
  await replaceFile(file, text)
}

const PART_SUFFIX = '.part'

/** Removes the chunks of a file whose last chunk will not come. */
export function discardFileChunks(folder: string, name: string): Promise<void> {
  return fs.rm(path.join(folder, name + PART_SUFFIX), { force: true })
}

/** Appends a chunk to a temporary file, which gets its name with the last chunk. @throws AppError `invalid-input`. */
export async function writeFileChunk(
  folder: string,
  {
    name,
    offset,
    base64,
    isLast,
  }: { readonly name: string; readonly offset: number; readonly base64: string; readonly isLast: boolean },
): Promise<void> {
  const file = path.join(folder, name)
  if (!DATA_FILE_PATTERN.test(name))
    throw new AppError('invalid-input', `${name} is not a Parquet, CSV or JSON file.`)
  if (existsSync(file))
    throw new AppError('invalid-input', `${name} already exists in ${folder}. Rename one of the two files.`)
  const partFile = file + PART_SUFFIX
  await fs.mkdir(folder, { recursive: true, mode: 0o700 })
  if (offset > 0 && (await fs.stat(partFile)).size !== offset)
    throw new AppError('invalid-input', `A part of ${name} is missing. Add the file again.`)
  try {
    await fs.writeFile(partFile, Buffer.from(base64, 'base64'), { flag: offset === 0 ? 'w' : 'a' })
    if (isLast) await rename(partFile, file)
  } catch (error) {
    await fs.rm(partFile, { force: true })
    throw error
  }
}
