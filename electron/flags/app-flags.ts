/** The command-line flags of `npm start`. They are the same with and without an Electron window. */

import { defaultDataDirectory } from '../platform/data-directory.ts'
import { parseDataDirectoryOption, parseIntegerOption, parseOptions } from './options.ts'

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
  readonly shouldPrintHelp: boolean
  readonly shouldPrintVersion: boolean
}

export const APP_HELP = `loupe app [options]      (in a checkout: npm start -- [options])

  --headless            open neither a window nor a browser; serve the app on 127.0.0.1 and print its address
  --port PORT           port on which the app is served (default: a free port)
  --data-dir DIR        directory for settings, connections and the local cluster
  --brokers N           number of brokers in the local cluster, 1 to 9 (default: as in the settings, initially 3)
  --cluster-port PORT   port of the local cluster's first broker; 0 picks free ports (default: 9092)
  --no-demo             no demo data
  --sample-seconds N    time between two samples of history and metrics, 1 to 10 (default: 10)
  --version             print the version and exit
  --help                print this help and exit
`

const MAX_BROKERS = 9

/** The buckets of the charts are sized for the default interval. With a longer interval, some buckets would be empty. */
const MAX_SAMPLE_SECONDS = 10

const FLAGS = {
  headless: { type: 'boolean', default: false },
  port: { type: 'string', default: '0' },
  'data-dir': { type: 'string' },
  brokers: { type: 'string' },
  'cluster-port': { type: 'string' },
  'no-demo': { type: 'boolean', default: false },
  'sample-seconds': { type: 'string' },
  notice: { type: 'string' },
  version: { type: 'boolean', default: false },
  help: { type: 'boolean', default: false },
} as const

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
    const [, name = '', value] = /^--([a-z-]+)(=.*)?$/.exec(argv[index] ?? '') ?? []
    const flag = Object.entries(FLAGS).find(([flagName]) => flagName === name)
    if (flag === undefined) continue
    const hasSeparateValue = flag[1].type === 'string' && value === undefined
    loupeArguments.push(...argv.slice(index, index + (hasSeparateValue ? 2 : 1)))
    if (hasSeparateValue) index += 1
  }
  return loupeArguments
}

/** @throws UsageError for an unknown flag or an invalid value. */
export function parseAppFlags(argv: readonly string[]): AppFlags {
  const values = parseOptions(argv, FLAGS)
  const parseOptionalInteger = (
    name: 'brokers' | 'cluster-port' | 'sample-seconds',
    min: number,
    max: number,
  ) => (values[name] === undefined ? undefined : parseIntegerOption(values[name], { name, min, max }))
  const sampleSeconds = parseOptionalInteger('sample-seconds', 1, MAX_SAMPLE_SECONDS)
  return {
    port: parseIntegerOption(values.port, { name: 'port', min: 0, max: 65_535 }),
    dataDirectory: parseDataDirectoryOption(values['data-dir'], defaultDataDirectory),
    brokerCount: parseOptionalInteger('brokers', 1, MAX_BROKERS),
    clusterPort: parseOptionalInteger('cluster-port', 0, 65_536 - MAX_BROKERS),
    isDemoAllowed: !values['no-demo'],
    sampleIntervalMs: sampleSeconds === undefined ? undefined : sampleSeconds * 1_000,
    isHeadless: values.headless,
    notice: values.notice ?? null,
    shouldPrintHelp: values.help,
    shouldPrintVersion: values.version,
  }
}
