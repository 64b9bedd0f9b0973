/** Reads connectors with their states, failures, rates and lags. */

import { z } from 'zod'
import { quoteForeign, quoteJavaTrace } from '#broker/data'
import { checkConfig, JAVA_DIFFERENCES } from '#broker/ecosystem/connect/index'
import { SNAPSHOT_ADVICE } from '#broker/model'
import { nullIfNotFound } from '#broker/system'
import { approximate, type Caveat, mergeCaveats } from '#contract/caveat'
import {
  type Connector,
  type ConnectorFailure,
  ConnectorHistory,
  type ConnectWorker,
} from '#contract/kafka/connect'
import { type ConnectClient, connectorPath, InfoReply } from '../../engines/cluster/index.ts'
import type { ConnectCall } from './connect-call.ts'
import { explainFailure } from './explain-failure.ts'
import { summarizeJava, withSummary } from './java-summary.ts'
import { readSinkLags } from './read-sink-lags.ts'

const UNKNOWN_LAG = approximate(
  'unknown',
  'The offsets of the sink could not be read, so it is not known whether it keeps up.',
)

const LoupeTasks = z.array(
  z.object({
    connector: z.string(),
    id: z.number(),
    writtenCount: z.number().optional(),
    skippedCount: z.number().optional(),
    changedCount: z.number().optional(),
    unflushedCount: z.number().optional(),
    recordsPerSec: z.number(),
    restartCount: z.number(),
    isJava: z.boolean().optional(),
    warnings: z.array(z.string()).optional(),
    failure: z
      .object({
        record: z.object({ topic: z.string(), partition: z.number(), offset: z.number() }).nullable(),
      })
      .nullable(),
    log: z.array(z.object({ timeMs: z.number(), text: z.string() })),
  }),
)

/** Reads all connectors, or the one with this name together with its logs. */
export async function readConnectors(
  call: ConnectCall,
  name: string | null,
): Promise<{ worker: ConnectWorker; connectors: Connector[] }> {
  const { rest } = call
  const readOne = async (connector: string) => ({
    [connector]: {
      info: await rest.request(InfoReply, { path: connectorPath(connector) }),
      status: (await rest.readStatus(connector)) ?? undefined,
    },
  })
  const [worker, entries] = await Promise.all([
    rest.describeWorker(),
    name === null ? rest.readAll() : readOne(name),
  ])
  const [extras] = await Promise.all([
    worker.isLoupe ? rest.request(LoupeTasks, { path: 'loupe/tasks' }) : null,
    call.connect.loadTypes(
      rest,
      Object.values(entries).map(({ info }) => info?.config),
    ),
  ])
  const connectors = Object.entries(entries)
    .map(([each, entry]) =>
      toConnector(call, {
        ...entry,
        name: each,
        extras:
          extras
            ?.filter(({ connector }) => connector === each)
            .map((task) => (name === null ? { ...task, log: [] } : task)) ?? null,
      }),
    )
    .sort((a, b) => a.name.localeCompare(b.name))
  // The states matter most when the brokers have a problem, so the lag is then unknown.
  const lags = await readSinkLags(call.client, connectors, call.signal).catch(() => null)
  return {
    worker,
    connectors: connectors.map((each) => {
      const lag = lags?.get(each.name) ?? null
      const unknown = each.groupId !== null && lag === null ? [UNKNOWN_LAG] : []
      return { ...each, lag, caveats: [...each.caveats, ...unknown] }
    }),
  }
}

/** Returns the warnings of a connector on Loupe's worker. They are not masked. */
export async function readWarnings({ rest }: ConnectCall, name: string | undefined): Promise<string[]> {
  const tasks = await rest.request(LoupeTasks, { path: 'loupe/tasks' })
  return tasks.flatMap(({ connector, warnings = [] }) => (connector === name ? warnings : []))
}

export async function readHistory(
  { rest, connect, address }: ConnectCall,
  name: string,
): Promise<ConnectorHistory | null> {
  if (!(await rest.describeWorker()).isLoupe) return null
  const history = await nullIfNotFound(
    rest.request(ConnectorHistory, { path: `loupe/history/${encodeURIComponent(name)}` }),
  )
  const config = (await rest.readConfig(name)) ?? {}
  await connect.loadTypes(rest, [config])
  const hide = (text: string) => connect.hide(address.masking ? quoteJavaTrace(text) : text, config)
  return history && { ...history, log: history.log.map((entry) => ({ ...entry, text: hide(entry.text) })) }
}

function toConnector(
  { connect, address }: ConnectCall,
  entry: Awaited<ReturnType<ConnectClient['readAll']>>[string] & {
    name: string
    extras: z.output<typeof LoupeTasks> | null
  },
): Connector {
  const { name, info, status, extras } = entry
  const config = info?.config ?? {}
  const type = info?.type ?? 'unknown'
  const hide = (text: string) => connect.hide(text, config)
  const isJava = extras?.some((task) => task.isJava) ?? true
  const isAboutJava = (warning: string) =>
    Object.values(JAVA_DIFFERENCES).some(({ text }) => warning.endsWith(text)) ||
    checkConfig(config).some((remark) => remark.isAboutJava && remark.message === warning)
  const toFailure = (source: string | null | undefined, record: ConnectorFailure['record']) => {
    // The cause is cut out of the trace, so it needs the marks too.
    const trace = hide(address.masking && source ? quoteTrace(source, isJava) : (source ?? ''))
    const { cause, advice } = explainFailure(trace, { config, type })
    return trace === '' ? null : { cause, advice, trace, record }
  }
  // The default converters change only the fixes of the summary.
  const hasWarnings = extras?.some(({ warnings = [] }) => warnings.length > 0)
  const summary = hasWarnings && !isJava ? summarizeJava(config, {}) : null
  const tasks = (status?.tasks ?? []).map(({ id, state, worker_id, trace }) => {
    const extra = extras?.find((task) => task.id === id)
    return {
      id,
      state,
      worker: worker_id ?? null,
      failure: toFailure(trace, extra?.failure?.record ?? null),
      writtenCount: extra?.writtenCount ?? null,
      skippedCount: extra?.skippedCount ?? null,
      changedCount: extra?.changedCount ?? null,
      unflushedCount: extra?.unflushedCount ?? null,
      restartCount: extra?.restartCount ?? null,
      caveats: withSummary(
        (extra?.warnings ?? []).map((text) => toCaveat(hide(text), isAboutJava(text))),
        summary,
      ),
      log: (extra?.log ?? []).map(({ timeMs, text }) => ({ timeMs, text: hide(text) })),
    }
  })
  const connectorState = status?.connector.state ?? 'UNASSIGNED'
  const states = [connectorState, ...tasks.map(({ state }) => state)]
  const runningTasks = extras?.filter(({ id }) =>
    tasks.some((task) => task.id === id && task.state === 'RUNNING'),
  )
  return {
    name,
    type,
    connectorState,
    state: ['FAILED', 'RESTARTING', 'UNASSIGNED'].find((state) => states.includes(state)) ?? connectorState,
    config: connect.mask(config),
    tasks,
    failure:
      toFailure(status?.connector.trace, null) ?? tasks.find(({ failure }) => failure)?.failure ?? null,
    recordsPerSec: extras?.some(({ isJava }) => isJava)
      ? null
      : (runningTasks?.reduce((sum, task) => sum + task.recordsPerSec, 0) ?? null),
    groupId: type === 'sink' ? (config['consumer.override.group.id'] ?? `connect-${name}`) : null,
    lag: null,
    caveats: mergeCaveats([
      ...tasks.flatMap(({ caveats }) => caveats),
      // A Java worker warns of nothing, and there an ignored setting can publish what it should hide.
      ...(extras === null ? checkConfig(config) : []).flatMap((remark) =>
        remark.level === 'warning' ? toCaveat(hide(remark.message), remark.isAboutJava) : [],
      ),
      ...(connectorState === 'RUNNING' &&
      extras === null &&
      config['errors.tolerance']?.trim().toLowerCase() === 'all'
        ? [
            approximate(
              'unknown',
              'The connector may skip records, and a Java worker does not report how many.',
            ),
          ]
        : []),
      // A mirror has no task until it finds a topic or a group.
      ...(connectorState === 'RUNNING' && tasks.length === 0 && !config['connector.class']?.includes('Mirror')
        ? [
            approximate(
              'unknown',
              'The worker reports no task, so the connector may not be transferring records.',
            ),
          ]
        : []),
    ]),
  }
}

/** A worker stores its warnings as text. */
function toCaveat(text: string, isAboutJava: boolean): Caveat {
  const snapshotTable = text.split(SNAPSHOT_ADVICE)[1]?.slice(0, -1)
  return {
    ...approximate(isAboutJava ? 'differs' : 'reported', text),
    ...(snapshotTable && { data: { snapshotTable } }),
  }
}

/** A Java worker can also report a bare message. */
function quoteTrace(trace: string, isJava: boolean): string {
  const quoted = quoteJavaTrace(trace)
  return isJava && quoted === trace && !trace.includes('\n\tat ') ? quoteForeign(trace) : quoted
}
