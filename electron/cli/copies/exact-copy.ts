/** `loupe local-copy --exact`, and the forms of that command that open a `.loupe` file or return a cluster to it. */

import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { countOf } from '#broker/base'
import { formatBytes } from '#broker/data'
import { findPortRange } from '#broker/system'
import type { ConnectionProfile } from '#contract/app/connections'
import { advice } from '#contract/caveat'
import { AppError } from '#contract/errors'
import {
  type CopySummary,
  DEFAULT_RANGE,
  type ExactCopyPlan,
  MAX_RANGE_COUNT,
  type MaskingChoices,
  type MaskingReport,
} from '#contract/kafka/exact-copy'
import type { LocalClusterStatus } from '#contract/kafka/local-cluster'
import { describeCopy, describeMasking, splitField } from '#logic/copies/describe-copy'
import { formatShellCommand } from '#logic/shell/shell-command'
import { UsageError } from '../../flags/options.ts'
import { LONG_RUNNING_NODE_FLAGS, runProgram } from '../../launcher/run-program.mjs'
import type { BackendCall } from '../call.ts'
import { confirmPlan } from '../changes/confirm-plan.ts'
import {
  type CHANGE_FLAGS,
  type FORMAT_FLAGS,
  integerFlag,
  listFlag,
  switchFlag,
  textFlag,
} from '../flags.ts'
import { parseTimeText } from '../records/read-records.ts'
import { formatTable, listJsonFields, printObject, printRows } from '../terminal/output.ts'

const FIRST_PORT = 9_092

export const EXACT_FLAGS = {
  exact: switchFlag('keep the offsets, schema ids and group position, in a new local cluster'),
  'to-file': textFlag(
    'FILE',
    'with --exact: write a .loupe file instead, for "loupe cluster --from" and tests',
  ),
  overwrite: switchFlag('replace that file if it exists'),
  group: textFlag('ID', "with --exact: copy this group's offsets, and its topics around its position"),
  record: textFlag('TOPIC-PARTITION@OFFSET', 'with --exact: around this record'),
  since: textFlag(
    'TIME',
    'with --exact: copy the period that starts at this time, such as 14:30, 2h or 2026-03-01T09:15Z',
  ),
  until: textFlag('TIME', 'the end of that period (default: now)'),
  'skip-late': switchFlag('do not search the rest of the log for late records of that period'),
  before: integerFlag(
    `the number of offsets before the position, per partition (default: ${DEFAULT_RANGE.beforeCount})`,
    {
      min: 0,
      max: MAX_RANGE_COUNT,
    },
  ),
  after: integerFlag(
    `the number of offsets from the position onward, per partition (default: ${DEFAULT_RANGE.afterCount})`,
    {
      min: 1,
      max: MAX_RANGE_COUNT,
    },
  ),
  topic: listFlag('NAME', 'an additional topic; a compacted topic is copied in full'),
  whole: listFlag('NAME', 'a topic to copy whole'),
  partial: listFlag('NAME', 'a compacted topic to copy only in the selected range'),
  'internal-topics': switchFlag('also copy the internal topics of a Kafka Streams application'),
  rewind: switchFlag('start the group at the selected record or period, instead of at its committed offsets'),
  'mask-all': switchFlag('mask every value, except the fields named by --except; the safe choice for a file'),
  except: listFlag('FIELD', 'with --mask-all: a field to keep, such as order.id, key or header:NAME'),
  'mask-names': switchFlag(
    'with --mask-all: also mask the names of fields and headers that no schema defines',
  ),
  'keep-undecodable': switchFlag('keep bytes that cannot be decoded, without masking them'),
  'no-masking': switchFlag('copy all bytes unchanged; not allowed while masking is on'),
  'schema-registry': textFlag(
    'URL',
    'with --exact: the schema registry of a source that is specified as HOST:PORT',
  ),
  port: integerFlag(
    'run the cluster in this command on this port, even if the app is running; 0 picks a free port',
    { min: 0, max: 65_535 },
  ),
  'start-again': switchFlag('reset <source>, a local cluster in the app, to its exact copy'),
}

type ExactCall = BackendCall<typeof EXACT_FLAGS & typeof FORMAT_FLAGS & typeof CHANGE_FLAGS>

/** Returns the flags of `EXACT_FLAGS` that the command has. */
export function listExactFlags({ flags }: ExactCall): string[] {
  return Object.entries(flags)
    .filter(([name, value]) => name in EXACT_FLAGS && value !== undefined && value !== false)
    .flatMap(([name, value]) => (Array.isArray(value) && value.length === 0 ? [] : `--${name}`))
}

export async function copyExactly(call: ExactCall, source: ConnectionProfile): Promise<number> {
  const { client, flags, terminal, options } = call
  const toFile = flags['to-file'] === undefined ? undefined : path.resolve(flags['to-file'])
  if (toFile !== undefined && flags.port !== undefined)
    throw new UsageError('--to-file does not start a cluster, so it cannot be combined with --port.')
  if (toFile !== undefined && fs.existsSync(toFile) && !flags.overwrite && !flags['dry-run'])
    throw new AppError('already-exists', `${toFile} exists. Pass --overwrite to replace it.`)
  const choices = readChoices(call)
  const plan = await client.exactCopy.plan({ sourceId: source.id, ...readSpec(call) }, options)
  const ofPlan = { ...choices, sourceId: source.id, planId: plan.id }
  const asks = terminal.canAsk && !flags.yes && !flags['dry-run']
  const needsPreview = (asks || flags['dry-run']) && !flags['no-masking']
  const preview = needsPreview ? await client.exactCopy.preview(ofPlan, options) : null
  await showPlan(call, plan, { sourceName: source.name, preview })
  let { keepsUndecodable } = choices
  if (preview !== null) {
    for (const line of describeMasking(preview)) terminal.note(line)
    terminal.report(preview.caveats)
    if (!preview.isComplete)
      terminal.note(
        'The range contains more records, which may have other fields. The copy checks all records and lists their fields.',
      )
    if (asks && preview.undecodableCount > 0 && !keepsUndecodable)
      keepsUndecodable = isYes(
        await terminal.ask('Keep the bytes that cannot be decoded? They are not masked. [y/N] '),
      )
  }
  if (flags['dry-run']) {
    terminal.note('This is a dry run. Nothing was copied.')
    return 0
  }
  if (asks && !isYes(await terminal.ask('Make the copy? [y/N] ')))
    throw new AppError('confirmation-required', 'Nothing was copied. You did not confirm.')
  const folder =
    toFile === undefined && runsHere(call) ? fs.mkdtempSync(path.join(os.tmpdir(), 'loupe-copy-')) : undefined
  if (folder !== undefined) process.once('exit', () => fs.rmSync(folder, { recursive: true, force: true }))
  const target = toFile ?? (folder && path.join(folder, 'copy.loupe'))
  const { jobId } = await client.exactCopy.start({
    ...ofPlan,
    file: target === undefined ? null : { path: target, overwrites: flags.overwrite },
    isMasked: !flags['no-masking'],
    keepsUndecodable,
  })
  await followJob(call, jobId)
  const { summary, cluster } = await client.exactCopy.result({ jobId })
  terminal.report(describeCopy(summary).map((line) => advice(line)))
  if (summary.masking?.undecodableCount && !keepsUndecodable)
    terminal.note('To keep those bytes, pass --keep-undecodable.')
  if (toFile !== undefined && summary.masking?.unmaskedFields.length && !flags['mask-all'])
    terminal.note('To mask everything but the fields that you name, pass --mask-all --except FIELD.')
  if (cluster !== null) return printCluster(call, cluster)
  if (toFile === undefined) return runCluster(call, summary.path)
  terminal.note(
    `To start it: ${formatShellCommand(['loupe', 'cluster', '--from', flags['to-file'] ?? toFile])}`,
  )
  return printSummary(call, summary)
}

/** Starts a cluster from a file. A dry run only says what the file contains. */
export async function openCopy(call: ExactCall, name: string): Promise<number> {
  const { client, terminal, options } = call
  const file = { path: path.resolve(name) }
  const summary = await client.exactCopy.describe(file, options)
  if (runsHere(call) && !call.flags['dry-run']) return runCluster(call, file.path)
  for (const line of describeCopy(summary)) terminal.note(line)
  return call.flags['dry-run']
    ? printSummary(call, summary)
    : printCluster(call, await client.exactCopy.open(file))
}

export async function startAgain(call: ExactCall, connection: ConnectionProfile): Promise<number> {
  if (!call.backend.isApp)
    throw new AppError(
      'not-connected',
      'Only the app runs its local clusters. Open it first, or restart "loupe cluster --from".',
    )
  const confirmation = await confirmPlan(
    { ...call, connection },
    {
      rows: [{ action: 'Start again' }],
      notes: ['This deletes everything that was written after the copy.'],
      objectName: connection.name,
    },
  )
  if (confirmation === null) return 0
  return printCluster(
    call,
    await call.client.exactCopy.startAgain({ connectionId: connection.id, confirmation }),
  )
}

function readChoices({ flags }: ExactCall): MaskingChoices {
  if (!flags['mask-all'] && (flags.except.length > 0 || flags['mask-names']))
    throw new UsageError('--except and --mask-names need --mask-all.')
  if (flags['mask-all'] && flags['no-masking'])
    throw new UsageError('Pass either --mask-all or --no-masking.')
  const names = flags.except.flatMap((text) => text.split(',')).map((name) => name.trim())
  return {
    keepsUndecodable: flags['keep-undecodable'],
    exceptFields: flags['mask-all'] ? names.filter((name) => name !== '') : null,
    masksNames: flags['mask-names'],
  }
}

/** Returns the lists of a report for JSON. They are null if nothing is masked. */
function toFieldLists(report: MaskingReport | null, topic?: string) {
  const select = (fields: readonly string[] | undefined) =>
    fields?.filter((field) => topic === undefined || splitField(field).topic === topic) ?? null
  return {
    maskedFields: select(report?.maskedFields),
    unmaskedFields: select(report?.unmaskedFields),
    partlyMaskedFields: select(report?.partlyMaskedFields),
    keptNames: select(report?.keptNames),
  }
}

function readSpec({ flags }: ExactCall) {
  const [, topic, partition, offset] =
    /^([\w.-]+)[-:/](\d{1,9})[@:](\d{1,15})$/.exec(flags.record?.replaceAll(' ', '') ?? '') ?? []
  if (flags.record !== undefined && topic === undefined)
    throw new UsageError(
      `--record must be TOPIC-PARTITION@OFFSET, such as orders-2@1284412, not "${flags.record}".`,
    )
  if (flags.until !== undefined && flags.since === undefined) throw new UsageError('--until needs --since.')
  if (flags.since !== undefined && (flags.record ?? flags.before ?? flags.after) !== undefined)
    throw new UsageError('Pass either --since, or --record, --before and --after.')
  if (flags.rewind && (flags.group === undefined || (flags.record ?? flags.since) === undefined))
    throw new UsageError('--rewind needs --group, and --record or --since.')
  if ((flags.group ?? flags.record ?? flags.topic[0] ?? flags.whole[0]) === undefined)
    throw new UsageError('--exact needs --group, --record or --topic.')
  const toMs = (text: string, startText?: string) => Number(parseTimeText(text, startText))
  return {
    groupId: flags.group ?? null,
    record: topic === undefined ? null : { topic, partition: Number(partition), offset: Number(offset) },
    period:
      flags.since === undefined
        ? null
        : {
            fromMs: toMs(flags.since),
            toMs: flags.until === undefined ? null : toMs(flags.until, flags.since),
          },
    skipsLate: flags['skip-late'],
    beforeCount: flags.before ?? DEFAULT_RANGE.beforeCount,
    afterCount: flags.after ?? DEFAULT_RANGE.afterCount,
    topics: [...flags.topic],
    wholeTopics: [...flags.whole],
    partialTopics: [...flags.partial],
    hasInternalTopics: flags['internal-topics'],
    rewindsGroup: flags.rewind,
  }
}

async function showPlan(
  call: ExactCall,
  plan: ExactCopyPlan,
  { sourceName, preview }: { readonly sourceName: string; readonly preview: MaskingReport | null },
): Promise<void> {
  const { flags, terminal } = call
  const rows = plan.topics.flatMap(({ name, partitions }) =>
    partitions.map(({ partition, startOffset, endOffset, position }) => ({
      topic: name,
      partition,
      firstOffset: startOffset < endOffset ? startOffset : null,
      lastOffset: startOffset < endOffset ? endOffset - 1 : null,
      position,
      ...toFieldLists(preview, name),
    })),
  )
  const fields = ['topic', 'partition', 'firstOffset', 'lastOffset', 'position'] as const
  const lists = listJsonFields(call, 'maskedFields', 'unmaskedFields', 'partlyMaskedFields', 'keptNames')
  if (flags['dry-run']) await printRows(call, [...fields, ...lists], rows)
  else terminal.printToStderr(await formatTable(fields, rows))
  terminal.note(
    `The copy contains about ${countOf(plan.recordCount, 'record')}, ${formatBytes(plan.sizeBytes)}. Loupe only reads from ${sourceName}.`,
  )
  const offered = plan.internalTopics.filter((name) => plan.topics.every((topic) => topic.name !== name))
  if (offered.length > 0)
    terminal.note(
      `${flags.group} is a Kafka Streams application. To copy its state, pass --internal-topics: ${offered.join(', ')}.`,
    )
  terminal.report(plan.caveats)
}

async function followJob({ client, terminal }: ExactCall, id: string): Promise<void> {
  // The stream reports a lost app.
  terminal.signal.addEventListener('abort', () => void client.jobs.cancel({ id }).catch(() => {}), {
    once: true,
  })
  for await (const jobs of client.jobs.watch({})) {
    const { state, progress, result } = jobs.find((each) => each.id === id) ?? {
      state: 'failed',
      progress: null,
      result: null,
    }
    if (state === 'done') return
    if (state !== 'running')
      throw new AppError(state === 'stopped' ? 'cancelled' : 'broker-error', result ?? 'The job was removed.')
    if (progress !== null)
      terminal.progress(progress.text ?? `${progress.done} of ${progress.total} ${progress.unit}`)
  }
}

async function printSummary(call: ExactCall, summary: CopySummary): Promise<number> {
  const { path: file, fileBytes, recordCount, schemaCount, topics, groupId: group, masking } = summary
  const facts = {
    file,
    fileBytes,
    topics,
    group,
    recordCount,
    schemaCount,
    maskedCount: masking?.maskedCount ?? null,
  }
  const lists = call.flags.format === 'json' ? toFieldLists(masking) : {}
  await printObject(call, { ...facts, undecodableCount: masking?.undecodableCount ?? null, ...lists }, {})
  return 0
}

async function printCluster(
  call: ExactCall,
  { settings, bootstrapServers, schemaRegistry }: LocalClusterStatus,
): Promise<number> {
  await printObject(call, { connection: settings.name, bootstrap: bootstrapServers, schemaRegistry }, {})
  return 0
}

/** Without the app, no other process would keep the cluster running. */
function runsHere({ backend, flags }: ExactCall): boolean {
  return !backend.isApp || flags.port !== undefined
}

/** Runs `loupe cluster --from` until it is stopped. The source can be at the usual port. */
async function runCluster({ terminal, flags: given }: ExactCall, file: string): Promise<number> {
  const command = fs.realpathSync(process.argv[1] ?? '')
  const script = path.join(path.dirname(command), `cluster${path.extname(command)}`)
  const port = given.port ?? (await findPortRange('127.0.0.1', { firstPort: FIRST_PORT, count: 1 }))
  terminal.note('The cluster runs until you press Ctrl-C, and is then deleted.')
  terminal.allowSlowStop()
  const flags = ['--from', file, `--port=${port}`, '--control-port=0']
  return new Promise((resolve, reject) =>
    runProgram(process.execPath, [...LONG_RUNNING_NODE_FLAGS, script, ...flags], {
      cwd: process.cwd(),
      onError: reject,
      onExit: resolve,
    }),
  )
}

function isYes(answer: string): boolean {
  return /^y(es)?$/i.test(answer)
}
