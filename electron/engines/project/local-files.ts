/** Reads the files that describe a deployment, and those that they name. */
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { describeError, MIB } from '#broker/base'
import { AppError, type ErrorDetail } from '#contract/errors'
import { decodeTextFile } from '#logic/files/text-file'

const MAX_FILE_BYTES = 2 * MIB

/** Returns the text with `\n` as line end. @throws AppError with code `invalid-input`. */
export function readText(file: string): string {
  let bytes: Buffer
  try {
    const stats = fs.statSync(file, { throwIfNoEntry: false })
    if (stats === undefined) refuse('It does not exist.')
    if (!stats.isFile()) refuse('It is not a file.')
    if (stats.size > MAX_FILE_BYTES) refuse(`It is larger than ${MAX_FILE_BYTES / MIB} MiB.`)
    bytes = fs.readFileSync(file)
  } catch (error) {
    return refuse(`${file} cannot be read. ${describeError(error)}`)
  }
  return decodeTextFile(file, bytes).replaceAll(/\r\n?/g, '\n')
}

export function isFile(file: string): boolean {
  try {
    return fs.statSync(file).isFile()
  } catch {
    return false // the caller reports the file as missing
  }
}

/** Returns null if it is no folder that can be read. */
export function listFolder(folder: string): string[] | null {
  try {
    return fs.readdirSync(folder)
  } catch {
    return null // the caller treats its content as unknown
  }
}

export function resolvePath(folder: string, name: string): string {
  return path.resolve(
    folder,
    name.replace(/^~(?=$|[/\\])/, () => os.homedir()),
  )
}

/** Returns the names that the hosts file gives to this machine. No name of a file is sent to a DNS server. */
export function readLoopbackNames(): ReadonlySet<string> {
  const file =
    process.platform === 'win32'
      ? path.join(process.env['SystemRoot'] ?? 'C:\\Windows', 'System32', 'drivers', 'etc', 'hosts')
      : '/etc/hosts'
  const names = ['localhost', '127.0.0.1']
  try {
    for (const [, list = ''] of readText(file).matchAll(/^[ \t]*127\.0\.0\.1[ \t]+([^#\n]*)/gm))
      names.push(...list.trim().toLowerCase().split(/\s+/))
  } catch {
    // Other names are then advertised as localhost, and the report says so.
  }
  return new Set(names.filter((name) => name !== '' && name !== '0.0.0.0'))
}

export function refuse(message: string, detail: ErrorDetail = {}): never {
  throw new AppError('invalid-input', message, { detail })
}
