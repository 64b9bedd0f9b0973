/**
 * The file that a user attaches to a bug report: versions and the log. Any text in the fields of a log line can quote a record or a
 * password, so the file takes only what is known to be harmless, and marks the rest as left out.
 */
import fs from 'node:fs/promises'
import os from 'node:os'
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import { getSystemErrorMap } from 'node:util'
import { z } from 'zod'
import { fieldsOf, tryParseJson } from '#broker/base'
import { APP_ROOT } from '../../platform/app-root.ts'
import type { Platform } from '../../platform/platform.ts'

const MAX_LINES = 5_000
const LEFT_OUT = '(left out)'

/** Loupe writes these fields from its own words. */
const HARMLESS_FIELDS: Readonly<Record<string, readonly string[]>> = {
  'call failed': ['call', 'correlationId'],
  'the page has crashed': ['cause'],
}

const LogLine = z.object({
  timeMs: z.number().min(0).max(8e15),
  level: z.enum(['debug', 'info', 'warn', 'error']),
  source: z.string(),
  message: z.string(),
  fields: z.record(z.string(), z.unknown()),
})

export type SupportSource = Pick<Platform, 'dataDirectory' | 'version'>

export async function createSupportFile({ dataDirectory, version }: SupportSource) {
  const logs = await Promise.all(['loupe.log.1', 'loupe.log'].map((name) => readLog(dataDirectory, name)))
  const lines = logs.flatMap((log) => log.lines)
  const newestLines = lines.slice(-MAX_LINES)
  const systemCodes = new Set(['ENOTFOUND', ...[...getSystemErrorMap().values()].map(([code]) => code)])
  const versions = Object.entries(process.versions).filter(([name]) =>
    ['node', 'electron', 'chrome'].includes(name),
  )
  const text = [
    `Loupe ${version}`,
    versions.map((entry) => entry.join(' ')).join(', '),
    `${process.platform} ${os.release()} ${process.arch}, ${os.availableParallelism()} cores`,
    `Memory in bytes: ${process.memoryUsage().rss} used by Loupe, ${os.totalmem()} in the machine`,
    '',
    ...logs.flatMap((log) => log.problem ?? []),
    `The newest ${newestLines.length} of ${lines.length} log lines. Names, addresses and the texts of errors are left out.`,
    ...newestLines.map((line) => formatLine(line, systemCodes)),
    '',
  ].join('\n')
  return { name: `loupe-${version}-support.txt`, text }
}

async function readLog(dataDirectory: string, name: string): Promise<{ lines: string[]; problem?: string }> {
  try {
    const text = await fs.readFile(path.join(dataDirectory, 'logs', name), 'utf8')
    return { lines: text.split('\n').filter((line) => line !== '') }
  } catch (error) {
    const { code } = fieldsOf(error)
    return code === 'ENOENT'
      ? { lines: [] }
      : { lines: [], problem: `${name} cannot be read: ${String(code)}` }
  }
}

function formatLine(text: string, systemCodes: ReadonlySet<string>): string {
  const line = parseLine(text)
  if (line === null) return '(a damaged line)'
  const { timeMs, level, source, message, fields } = line
  const formatField = ([name, value]: [string, unknown]) => {
    if (typeof value === 'number' || typeof value === 'boolean' || value === null) return `${name}=${value}`
    const fieldText = typeof value === 'string' ? value : ''
    if (Object.hasOwn(HARMLESS_FIELDS, message) && HARMLESS_FIELDS[message]?.includes(name))
      return `${name}=${fieldText}`
    const facts =
      name === 'stack'
        ? listOwnFrames(fieldText.replace(String(fields['error']), ''))
        : (fieldText.match(/\bE[A-Z_]+\b/g) ?? []).filter((code) => systemCodes.has(code))
    return [`${name}=${LEFT_OUT}`, ...facts].join(' ')
  }
  // Messages are constants. Only version 0.3.0 and older wrote the text of an error as the message, without fields.
  const isConstant = level !== 'error' || Object.keys(fields).length > 0
  const start = [new Date(timeMs).toISOString(), level, source, isConstant ? message : LEFT_OUT]
  return [...start, ...Object.entries(fields).map(formatField)].join(' ')
}

function parseLine(text: string): z.infer<typeof LogLine> | null {
  return LogLine.safeParse(tryParseJson(text)).data ?? null // a crash or a full disk can cut a line
}

/** Returns the places in Loupe's code, without the folder of the installation, which can contain the user's name. */
function listOwnFrames(stack: string): string[] {
  const root = `${pathToFileURL(APP_ROOT).href.replace(/\/$/, '')}/`
  return stack.split('\n').flatMap((frame) => /^[\w./-]+:\d+:\d+/.exec(frame.split(root)[1] ?? '') ?? [])
}
