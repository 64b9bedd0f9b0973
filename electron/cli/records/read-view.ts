/** Finds a saved view for `loupe consume --view`, and adds it to a scan. */

import fs from 'node:fs'
import { MIB } from '#broker/base'
import { isSameViewName, type SavedView } from '#contract/app/views'
import { AppError } from '#contract/errors'
import type { ScanInput } from '#contract/kafka/messages'
import { decodeTextFile } from '#logic/files/text-file'
import { withLogEnd } from '#logic/records/range'
import { buildScanRequest } from '#logic/records/scan-request'
import { formatViewFile, parseViewFile } from '#logic/records/view-file'
import type { ClusterCall } from '../call.ts'
import { type FormatFlags, listFormatFlags } from './format-flags.ts'

const MAX_FILE_BYTES = 4 * MIB
/** A view names at most 10,000 characters of partitions, and the scan reports one that does not exist. */
const MAX_PARTITION_COUNT = 10_000

type ViewCall = Pick<ClusterCall<Record<never, never>>, 'client' | 'connectionId' | 'options' | 'terminal'>
type Part = 'key' | 'value'
type OverridingFlags = FormatFlags &
  Readonly<Record<'from' | 'to', string | undefined> & Record<'read-to-end', boolean>>

/**
 * Looks for the name among the views of the connection, then for a file, and then among the views of other
 * connections. @throws AppError.
 */
export async function findView(call: ViewCall, topic: string, nameOrFile: string): Promise<SavedView> {
  const entries = await call.client.views.ofTopic({ topic }, call.options)
  const namesakes = entries.filter(({ view }) => isSameViewName(view.name, nameOrFile))
  const ownView = namesakes.find(({ connectionId }) => connectionId === call.connectionId)?.view
  if (ownView !== undefined) return ownView
  const file = fs.statSync(nameOrFile, { throwIfNoEntry: false })
  if (file?.isFile()) {
    if (file.size > MAX_FILE_BYTES)
      throw new AppError('invalid-input', `${nameOrFile} is too large to be a view.`)
    const view = parseViewFile(decodeTextFile(nameOrFile, fs.readFileSync(nameOrFile)))
    if (view.topic !== topic) call.terminal.note(`The view was created for the topic ${view.topic}.`)
    return view
  }
  if (new Set(namesakes.map(({ view }) => formatViewFile(view))).size > 1)
    throw new AppError(
      'invalid-input',
      `Several connections have the view "${nameOrFile}". Choose one with --connection.`,
    )
  if (namesakes[0] !== undefined) return namesakes[0].view
  const names = [...new Set(entries.map(({ view }) => `"${view.name}"`))].join(', ')
  const hint = names === '' ? "You can save a view on the topic's Messages tab." : `It has ${names}.`
  throw new AppError(
    'invalid-input',
    `${topic} has no view "${nameOrFile}", and there is no such file. ${hint}`,
  )
}

/** The conditions of the flags and of the view must all match. Any other flag replaces that part of the view. */
export async function applyView(
  call: ViewCall & { readonly flags: OverridingFlags },
  scan: ScanInput,
  { name, search, formats }: SavedView,
): Promise<ScanInput> {
  const { flags } = call
  const request = buildScanRequest(
    { ...search, isLive: false },
    {
      connectionId: scan.connectionId,
      topics: [{ topic: scan.topic }],
      partitionCount: MAX_PARTITION_COUNT,
      rowLimit: 1,
      timeZone: await readTimeZone(call),
      nowMs: Date.now(),
      formats,
    },
  )
  if (!request.isReady)
    throw new AppError('invalid-input', `The view "${name}" cannot be used. ${request.problem}`)
  const { input } = request
  const formatOf = (part: Part) =>
    listFormatFlags(flags, part).length === 0 ? formats[part] : (scan.formats?.[part] ?? 'auto')
  if (scan.predicate !== '' && input.predicate !== '')
    throw new AppError(
      'invalid-input',
      `The view "${name}" already has a JavaScript condition, so it cannot be combined with --where.`,
    )
  return {
    ...scan,
    from: flags.from === undefined ? input.from : scan.from,
    to: flags.to === undefined ? withLogEnd(input.to, flags['read-to-end']) : scan.to,
    partitions: scan.partitions.length === 0 ? input.partitions : scan.partitions,
    filters: [...input.filters, ...scan.filters],
    predicate: scan.predicate || input.predicate,
    isolation: search.hasUncommitted ? 'readUncommitted' : scan.isolation,
    formats: { key: formatOf('key'), value: formatOf('value') },
  }
}

/** "Today" in a view begins when it does in the app. */
async function readTimeZone({ client, options }: ViewCall): Promise<string> {
  for await (const { timeZone } of client.settings.watch({}, options)) return timeZone
  return 'local'
}
