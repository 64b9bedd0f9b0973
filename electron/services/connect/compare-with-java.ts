/** Tells what a config does on a Java worker, and writes the config that means the same there. */
import { z } from 'zod'
import {
  type ConfigRemark,
  checkConfig,
  JAVA_DIFFERENCES,
  toPortableConfig,
} from '#broker/ecosystem/connect/index'
import { advice, approximate, type Caveat } from '#contract/caveat'
import { AppError } from '#contract/errors'
import type { ConfigFix, Connector, ConnectorConfig, ConnectorSetting } from '#contract/kafka/connect'
import { CONNECTOR_MASK, STORED_SECRET } from '#logic/connect/connector-secrets'
import type { ConnectCall } from './connect-call.ts'
import { summarizeJava } from './java-summary.ts'
import { readWarnings } from './read-connectors.ts'

const MAX_LABEL_VALUE_CHARACTERS = 25

const WorkerReply = z.object({ converters: z.record(z.string(), z.string()) })

/** Returns the default converters of Loupe's worker, or null for a Java worker. */
export async function readWorkerConverters({ rest }: ConnectCall): Promise<ConnectorConfig | null> {
  if (!(await rest.describeWorker()).isLoupe) return null
  return (await rest.request(WorkerReply, { path: 'loupe/worker' })).converters
}

/** On a Java worker, only a setting that it does not declare matters, because an older one still reads the former names. */
export function listRemarks(
  config: ConnectorConfig,
  converters: ConnectorConfig | null,
  settings: readonly Pick<ConnectorSetting, 'name' | 'doc'>[] = [],
): ConfigRemark[] {
  const remarks = checkConfig(config, converters ?? {})
  if (converters !== null && config['loupe.runtime'] !== 'java') return remarks
  const isDeclared = (setting: string) => settings.some(({ name, doc }) => name === setting && doc !== '')
  return remarks
    .map((remark): ConfigRemark => (remark.isLossy ? { ...remark, level: 'warning' } : remark))
    .filter(
      ({ level, setting, isAboutJava, fix, isLossy }) =>
        isLossy ||
        level === 'draft' ||
        (level === 'warning' && fix !== undefined && !(isAboutJava && isDeclared(setting))),
    )
}

export function toCaveat({ level, message, isAboutJava }: ConfigRemark): Caveat {
  if (level === 'warning' || level === 'draft')
    return approximate(isAboutJava ? 'differs' : 'ignored', message)
  return advice(message, 'differs')
}

export function toFix({ fix, message }: ConfigRemark): ConfigFix | null {
  if (fix === undefined) return null
  const [name, value = ''] = Object.entries(fix).find(([, each]) => each !== '') ?? []
  const label =
    name === undefined
      ? 'Remove it'
      : `Set ${name}${value.length > MAX_LABEL_VALUE_CHARACTERS ? '' : `=${value}`}`
  return { label, reason: message, settings: fix }
}

/** Returns the fixes for the warnings of a running connector. */
export async function listFixes(call: ConnectCall, { config, caveats }: Connector): Promise<ConfigFix[]> {
  const converters = await readWorkerConverters(call)
  return [
    ...checkConfig(config, converters ?? {}).flatMap((remark) => toFix(remark) ?? []),
    ...(summarizeJava(config, converters)?.fixes ?? []),
  ].filter(({ reason }) => caveats.some(({ message }) => message === reason))
}

/** Returns the config for a file. That of a Java worker stays as it is, because it already runs there. */
export async function exportConfig(call: ConnectCall, draft: ConnectorConfig) {
  const converters = await readWorkerConverters(call).catch((error: unknown) => {
    if (!(error instanceof AppError) || call.signal.aborted) throw error
    return undefined
  })
  const runsOnJava = draft['loupe.runtime'] === 'java'
  const { config, fixed, remaining } =
    converters === null || converters === undefined
      ? { config: draft, fixed: [], remaining: [] }
      : toPortableConfig(draft, converters, ({ level }) => !runsOnJava || level === 'export')
  const changes = new Map(fixed.flatMap(({ fix = {} }) => Object.entries(fix)))
  const added = [...changes].flatMap(([name, value]) => (value === '' ? [] : `${name}=${value}`))
  const removed = [...changes.keys()].filter((name) => changes.get(name) === '')
  const variables = new Set<string>()
  // Only this app has its secret store, and only the worker has a masked password.
  const entries = Object.entries(config).map(([setting, value]) => {
    const text = value.replace(STORED_SECRET, CONNECTOR_MASK)
    const suffix = text === CONNECTOR_MASK ? '' : '_PASSWORD'
    const name = `${config['name'] ?? 'connector'}_${setting}${suffix}`.replaceAll(/\W/g, '_').toUpperCase()
    const toVariable = () => {
      const variable = variables.has(name) ? `${name}_${variables.size + 1}` : name
      variables.add(variable)
      return `\${env:${variable}}`
    }
    return [setting, text.replaceAll(CONNECTOR_MASK, toVariable)]
  })
  const caveats = [
    // The file does not work without this, so it comes first.
    variables.size > 0 &&
      approximate(
        'differs',
        `Give the worker ${[...variables].join(' and ')}, and an EnvVarConfigProvider named env.`,
      ),
    converters === undefined &&
      approximate('unknown', 'The worker did not answer, so the file was not adapted to Java.'),
    ...(converters ? await readTaskDifferences(call, draft) : []),
    ...[...fixed.filter(({ isLossy }) => isLossy), ...remaining].map((remark) =>
      toCaveat(remark.level === 'export' ? { ...remark, level: 'warning' } : remark),
    ),
    added.length > 0 &&
      advice(`To behave the same on Java, the file includes ${added.join(', ')}.`, 'differs'),
    removed.length > 0 && advice(`The file leaves out ${removed.join(', ')}, which Java ignores.`, 'differs'),
  ]
  return { config: Object.fromEntries(entries), caveats: caveats.filter((caveat) => caveat !== false) }
}

/** Some differences show only in the records, so the tasks of the saved connector know them. A draft has no tasks. */
async function readTaskDifferences(call: ConnectCall, config: ConnectorConfig): Promise<Caveat[]> {
  const warnings = await readWarnings(call, config['name'])
  return Object.values(JAVA_DIFFERENCES)
    .filter(({ level, text }) => level === 'data' && warnings.some((each) => each.endsWith(text)))
    .map(({ text }) => approximate('differs', text))
}
