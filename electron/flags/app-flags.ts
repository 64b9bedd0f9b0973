/** The command-line flags of `npm start`. They are the same with and without an Electron window. */

import path from 'node:path'
import { fileURLToPath } from 'node:url'
import type { OpenRequest } from '#contract/app/system'
import { isLink, MAX_LINK_CHARACTERS } from '#logic/app-links'
import { integerFlag, switchFlag, textFlag } from '../cli/flags.ts'
import { defaultDataDirectory } from '../platform/data-directory.ts'
import { parseDataDirectoryOption, UsageError } from './options.ts'
import { parseFlags } from './parse-flags.ts'

export interface AppFlags {
  /** The port of the app's HTTP server; 0 selects a free port. */
  readonly port: number
  readonly dataDirectory: string
  /** If undefined, the broker count from the app's settings is used. */
  readonly brokerCount: number | undefined
  /** The port of the local cluster's first broker; 0 selects free ports. */
  readonly clusterPort: number | undefined
  readonly isDemoAllowed: boolean
  /** The time between two samples of history and metrics. */
  readonly sampleIntervalMs: number | undefined
  /** If true, the app opens neither a window nor a browser. */
  readonly isHeadless: boolean
  /** Why the app runs in a browser instead of an Electron window. The UI shows this text. */
  readonly notice: string | null
  /** A link, or the absolute path of a `.loupe` file, that the window shows. */
  readonly target: string | null
}

const MAX_BROKERS = 9

/** The buckets of the charts are sized for the default interval. With a longer interval, some buckets would be empty. */
const MAX_SAMPLE_SECONDS = 10

const FLAGS = {
  headless: switchFlag(
    'open neither a window nor a browser; serve the app on 127.0.0.1 and print its address',
  ),
  port: integerFlag('port on which the app is served (default: a free port)', {
    min: 0,
    max: 65_535,
    placeholder: 'PORT',
  }),
  'data-dir': textFlag('DIR', 'directory for settings, connections and the local cluster'),
  brokers: integerFlag(
    'number of brokers in the local cluster, 1 to 9 (default: as in the settings, initially 3)',
    { min: 1, max: MAX_BROKERS },
  ),
  'cluster-port': integerFlag(
    `port of the local cluster's first broker; 0 picks free ports (default: 9092)`,
    { min: 0, max: 65_536 - MAX_BROKERS, placeholder: 'PORT' },
  ),
  'no-demo': switchFlag('no demo data'),
  'sample-seconds': integerFlag('time between two samples of history and metrics, 1 to 10 (default: 10)', {
    min: 1,
    max: MAX_SAMPLE_SECONDS,
  }),
  notice: textFlag('TEXT', ''),
}

const APP_PROGRAM = {
  name: 'loupe app',
  usage: '[options] [LINK | FILE]',
  description:
    'Opens the app, and shows a loupe:// link or a .loupe file. In a checkout: npm start -- [options]',
  flags: FLAGS,
}

/**
 * Extracts Loupe's flags from Electron's command line. Everything after `--` belongs to Loupe. The packaged app also
 * accepts flags without the `--` separator. In that case, unknown flags are skipped, because they belong to Electron or
 * Chromium.
 */
export function extractLoupeArguments(argv: readonly string[], isPackaged: boolean): readonly string[] {
  const separatorIndex = argv.indexOf('--')
  if (separatorIndex >= 0) return argv.slice(separatorIndex + 1)
  if (!isPackaged) return []
  const loupeArguments: string[] = []
  for (let index = 1; index < argv.length; index += 1) {
    const argument = argv[index] ?? ''
    if (isTarget(argument)) return [...loupeArguments, ...argv.slice(index)]
    if (![...Object.keys(FLAGS), 'help', 'version'].some((name) => argument.split('=')[0] === `--${name}`))
      continue
    const hasSeparateValue = takesValue(argument)
    loupeArguments.push(...argv.slice(index, index + (hasSeparateValue ? 2 : 1)))
    if (hasSeparateValue) index += 1
  }
  return loupeArguments
}

/** Returns the text to print for `--help` and `--version`. @throws UsageError for an unknown flag or an invalid value. */
export function parseAppFlags(argv: readonly string[]): AppFlags | string {
  const { flags, target } = splitTarget(argv)
  const parsed = parseFlags(flags, APP_PROGRAM)
  if (typeof parsed === 'string') return parsed
  const { values } = parsed
  const sampleSeconds = values['sample-seconds']
  return {
    port: values.port ?? 0,
    dataDirectory: parseDataDirectoryOption(values['data-dir'], defaultDataDirectory),
    brokerCount: values.brokers,
    clusterPort: values['cluster-port'],
    isDemoAllowed: !values['no-demo'],
    sampleIntervalMs: sampleSeconds === undefined ? undefined : sampleSeconds * 1_000,
    isHeadless: values.headless,
    notice: values.notice ?? null,
    target,
  }
}

/** Converts the `target` of the flags. */
export function toOpenRequest(target: string): OpenRequest {
  return { type: isLink(target) ? 'link' : 'file', text: target }
}

/** True for a link or a `.loupe` file. */
export function isTarget(argument: string): boolean {
  return isLink(argument) || /^[^-].*[.]loupe$|^file:[/]/i.test(argument)
}

function takesValue(argument = ''): boolean {
  return Object.entries(FLAGS).some(
    ([name, { placeholder }]) => placeholder !== null && argument === `--${name}`,
  )
}

function splitTarget(argv: readonly string[]): { flags: readonly string[]; target: string | null } {
  const index = argv.findIndex((argument, position) => isTarget(argument) && !takesValue(argv[position - 1]))
  const target = argv[index]
  if (target === undefined) return { flags: argv, target: null }
  // On Windows, a link with a quote can become several arguments. Its author must not be able to set flags.
  if (index < argv.length - 1)
    throw new UsageError('Loupe opens one link or file at a time, and it must be the last argument.')
  return {
    flags: argv.slice(0, index),
    target: isLink(target) ? target.slice(0, MAX_LINK_CHARACTERS + 1) : toAbsolutePath(target),
  }
}

/** Linux desktops can pass a file as a URL. */
function toAbsolutePath(file: string): string {
  try {
    return path.resolve(/^file:[/]/i.test(file) ? fileURLToPath(file) : file)
  } catch {
    throw new UsageError(`${file} is not a file on this machine.`)
  }
}
