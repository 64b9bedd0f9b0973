/** The command-line flags of `npm start`. They are the same with and without an Electron window. */
import { parseDataDirectoryOption, parseIntegerOption, parseOptions } from './options.ts'
import { defaultDataDirectory } from './platform/data-directory.ts'

export interface AppFlags {
  /** The port of the app's HTTP server; 0 selects a free port. */
  readonly port: number
  readonly dataDirectory: string
  /** If undefined, the broker count from the app's settings is used. */
  readonly brokerCount: number | undefined
  readonly isDemoAllowed: boolean
  /** If true, the app opens neither a window nor a browser. */
  readonly isHeadless: boolean
  /** Why the app runs in a browser instead of an Electron window. The UI shows this text. */
  readonly notice: string | null
  readonly shouldPrintHelp: boolean
  readonly shouldPrintVersion: boolean
}

export const APP_HELP = `npm start -- [options]

  --headless       open neither a window nor a browser; serve the app on 127.0.0.1 and print its address
  --port PORT      port on which the app is served (default: a free port)
  --data-dir DIR   directory for settings, connections and the local cluster
  --brokers N      number of brokers in the local cluster, 1 to 9 (default: as in the settings, initially 3)
  --no-demo        no demo data
  --version        print the version and exit
  --help           print this help and exit
`

const FLAGS = {
  headless: { type: 'boolean', default: false },
  port: { type: 'string', default: '0' },
  'data-dir': { type: 'string' },
  brokers: { type: 'string' },
  'no-demo': { type: 'boolean', default: false },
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
  return {
    port: parseIntegerOption(values.port, { name: 'port', min: 0, max: 65_535 }),
    dataDirectory: parseDataDirectoryOption(values['data-dir'], defaultDataDirectory),
    brokerCount:
      values.brokers === undefined
        ? undefined
        : parseIntegerOption(values.brokers, { name: 'brokers', min: 1, max: 9 }),
    isDemoAllowed: !values['no-demo'],
    isHeadless: values.headless,
    notice: values.notice ?? null,
    shouldPrintHelp: values.help,
    shouldPrintVersion: values.version,
  }
}
