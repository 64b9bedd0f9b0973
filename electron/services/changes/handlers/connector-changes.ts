/** Creates, changes, pauses, restarts and deletes connectors, changes their offsets, and requests snapshots. */

import { createHash, createHmac, randomBytes } from 'node:crypto'
import { describeError, waitUntil } from '#broker/base'
import { parseJsonNode } from '#broker/data'
import { findServiceError, ServiceError } from '#broker/system'
import { AppError } from '#contract/errors'
import type { ClusterChange } from '#contract/kafka/changes'
import { type ConnectorConfig, type ConnectorOffset, UNCHANGED_CONFIG } from '#contract/kafka/connect'
import { PASSWORDS_KEY_PREFIX } from '#logic/changes/change-batches'
import { CONNECTOR_MASK, listChangedSettings } from '#logic/connect/connector-secrets'
import { formatShellCommand } from '#logic/shell/shell-command'
import {
  APPLIED,
  type ChangeContext,
  type ChangeDescription,
  type ChangeHandler,
  combineReadings,
  compareValue,
  notApplied,
  type ObjectState,
  type Outcome,
  type Reading,
  toOutcome,
  toPropertyState,
} from '../../../engines/change/index.ts'
import { type ConnectClient, connectorPath, readHasOldOffsets } from '../../../engines/cluster/index.ts'
import { listEarlierChanges } from '../earlier-changes.ts'
import { resultOrErrorMessage } from '../result-or-error-message.ts'

type ConnectorChange = Extract<ClusterChange, { connector: string }>
type ChangeOf<Type> = Extract<ConnectorChange, { type: Type }>
type Request = Parameters<ConnectClient['send']>[0]

/** A Java worker accepts a change first and makes it later. Loupe waits this long, so that the next change can rely on it. */
const STATE_WAIT = { timeoutMs: 15_000, intervalMs: 250 }
const DIGEST_LENGTH = 12
/** Never leaves the process, so that nobody can guess a password from its digest. */
const PASSWORD_DIGEST_KEY = randomBytes(32)

const STATES = {
  RUNNING: {
    action: 'Resume connector',
    path: '/resume',
    consequence: 'The tasks resume from their offsets.',
  },
  PAUSED: { action: 'Pause connector', path: '/pause', consequence: 'The tasks stop transferring records.' },
  STOPPED: {
    action: 'Stop connector',
    path: '/stop',
    consequence: 'The tasks shut down. Their offsets are kept.',
  },
} as const

interface Definition<Change> {
  /** What is known without the worker. */
  readonly outline: (
    change: Change,
  ) => Pick<ChangeDescription, 'action' | 'property' | 'after' | 'consequence'>
  readonly request: (change: Change, worker: Worker) => Request
  /** `config` is null only for a connector that does not exist. @throws AppError with the problem. */
  readonly read: (change: Change, worker: Worker) => Promise<Partial<ChangeDescription>>
  /** Default: sends `request`. */
  readonly apply?: (change: Change, worker: Worker) => Promise<Outcome>
  /** Without it, the worker shows no trace of the change. `config` is null if the connector does not exist. */
  readonly readBack?: (change: Change, worker: Worker, before: ObjectState['before']) => Promise<Reading>
}

interface Worker extends ChangeContext {
  readonly rest: ConnectClient
  readonly config: ConnectorConfig | null
  /** The config before the earlier changes of the plan. */
  readonly liveConfig: ConnectorConfig | null
  /** Only while a change is described: the state in which earlier changes of the plan leave the connector. */
  readonly plannedState?: keyof typeof STATES
}

export const saveConnector = toHandler<ChangeOf<'saveConnector'>>({
  outline: () => ({ action: 'Save connector', property: 'config', after: 'new config', consequence: '' }),
  request: (change, { connect }) => toSaveRequest(change, connect.mask(change.config)),
  read: async ({ type, connector, connectUrl, ...change }, worker) => {
    const { connect, config: current } = worker
    if (current !== null && (change.createAs !== undefined || change.startsOver))
      throw new AppError('already-exists', `The connector ${connector} already exists.`)
    if (change.startsOver || (change.createAs ?? 'RUNNING') !== 'RUNNING')
      await worker.rest.require('initialState')
    const config = connect.unmask({ ...change.config, name: connector }, current)
    const names = listChangedSettings(connect.resolve(current ?? {}), connect.resolve(config))
    const format = (values: ConnectorConfig) =>
      names.map((name) => `${name}=${connect.mask(values)[name] ?? '(not set)'}`).join(', ') ||
      UNCHANGED_CONFIG
    const [before, after] = [connect.mask(current ?? {}), connect.mask(config)]
    const lines = names.map((name) => ({
      property: name,
      before: before[name] ?? null,
      after: after[name] ?? null,
    }))
    const state = { object: `connector/${connector}`, before: current ?? {}, after: config }
    if (current === null)
      return {
        state,
        action: 'Create connector',
        after: format(config),
        lines: change.startsOver
          ? [...lines, { property: 'offsets', before: 'of the deleted connector', after: 'discarded' }]
          : lines,
        consequence: change.startsOver
          ? 'The offsets of the deleted connector with this name are discarded, and an undo does not restore them.'
          : await describeOldOffsets(worker, config),
        undo: { type: 'deleteConnector', connector, connectUrl },
      }
    // `before` is masked, so it does not tell whether a password that the change overwrites is still the same.
    const passwords = names
      .filter((name) => connect.mask(current)[name] !== current[name])
      .map((name) => current[name])
    const digest = createHmac('sha256', PASSWORD_DIGEST_KEY).update(JSON.stringify(passwords)).digest('hex')
    return {
      state,
      ...(passwords.length > 0 && {
        identity: { [`${PASSWORDS_KEY_PREFIX}${connector}`]: digest.slice(0, DIGEST_LENGTH) },
      }),
      action: 'Change connector',
      before: format(current),
      after: format(config),
      ...(lines.length > 0 && { lines }),
      consequence: 'The tasks restart with the new config.',
      undo: { type, connector, connectUrl, config: current },
    }
  },
  apply: async (change, worker) => {
    const { connect, rest } = worker
    const config = await connect.prepare(
      rest,
      connect.unmask({ ...change.config, name: change.connector }, worker.config),
    )
    await rest.send(toSaveRequest(change, config)).catch((error: unknown) => {
      if (worker.signal.aborted && error === worker.signal.reason) throw error // no refusal: the worker may have the config
      const message = connect.hide(describeError(error), config)
      // The cause keeps only the kind of the failure, because its text can quote a password.
      const call = findServiceError(error)
      throw new AppError('invalid-input', message, {
        cause: call && new ServiceError(call.failure, message, { status: call.status }),
      })
    })
    await waitForState(change, worker, (state) => state !== undefined)
    return change.startsOver ? startOver(change, worker) : APPLIED
  },
  readBack: async ({ connector, config, startsOver }, worker, before) => {
    // A masked value was sent as the connector had it.
    const settings = Object.entries({ ...config, name: connector }).map(([name, value]) => [
      name,
      value.includes(CONNECTOR_MASK) ? (before[name] ?? value) : value,
    ])
    if (hasConfig(worker, Object.fromEntries(settings))) return startsOver ? 'unclear' : 'applied'
    return hasConfig(worker, before) ? 'unchanged' : 'unclear'
  },
})

export const connectorState = toHandler<ChangeOf<'connectorState'>>({
  outline: ({ state }) => {
    const { action, consequence } = STATES[state]
    return { action, consequence, property: 'state', after: state }
  },
  request: toStateRequest,
  read: async (change, worker) => {
    if (change.state === 'STOPPED') await worker.rest.require('stop')
    const before = await readTargetState(change, worker)
    const state = toPropertyState(`connectorState/${change.connector}`, 'state', {
      before,
      after: change.state,
    })
    return { before, state, undo: before === change.state ? null : { ...change, state: before } }
  },
  apply: async (change, worker) => {
    await worker.rest.send(toStateRequest(change))
    await waitForState(change, worker, (state) => state === change.state || state === 'FAILED')
    return APPLIED
  },
  readBack: async (change, worker, before) =>
    worker.config === null
      ? 'unclear'
      : compareValue(await readTargetState(change, worker), { before: before['state'], after: change.state }),
})

export const restartConnector = toHandler<ChangeOf<'restartConnector'>>({
  outline: ({ tasks, dismissesWarnings }) => ({
    action: dismissesWarnings ? 'Dismiss warnings and restart' : 'Restart connector',
    property: 'restart',
    after: typeof tasks === 'number' ? `task ${tasks}` : `${tasks} tasks`,
    consequence: 'The tasks resume from their committed offsets.',
  }),
  request: toRestartRequest,
  read: async (change, { rest }) => {
    const { connector, tasks } = change
    if (await restartsOneByOne(change, rest)) {
      const requests = await listSingleRestarts(change, rest)
      return { command: requests.map((request) => formatCurlCommand(rest, request)).join('\n') }
    }
    const status = typeof tasks === 'number' ? await rest.readStatus(connector) : null
    if (status === null || status.tasks.some(({ id }) => id === tasks)) return {}
    throw new AppError('not-found', `The connector ${connector} has no task ${tasks}.`)
  },
  apply: async (change, { rest }) => {
    let sentCount = 0
    if (!(await restartsOneByOne(change, rest))) {
      const reply = await rest.send(toRestartRequest(change))
      // A worker that has ignored the parameters sends no states. Its version can have an unknown form.
      if (reply.trim() !== '' || !concernsSeveralTasks(change)) return APPLIED
      sentCount = 1
    }
    const requests = await listSingleRestarts(change, rest, { skipsConnector: sentCount > 0 })
    for (const request of requests) {
      const outcome = await rest.send(request).then(() => APPLIED, toOutcome)
      if (outcome.state === 'not-applied' && sentCount > 0)
        return { ...outcome, isPartial: true, reason: `Only some tasks were restarted. ${outcome.reason}` }
      if (outcome.state !== 'applied') return outcome
      sentCount += 1
    }
    return APPLIED
  },
})

export const connectorSnapshot = toHandler<ChangeOf<'connectorSnapshot'>>({
  outline: ({ tables }) => ({
    action: tables === null ? 'Cancel snapshots' : 'Snapshot tables',
    property: 'snapshot',
    after: tables?.join(', ') ?? 'none',
    consequence:
      tables === null
        ? 'No events are written for rows that have not been read yet.'
        : 'An event is written for each row, while streaming continues.',
  }),
  request: ({ connector, tables }) => {
    const path = connectorPath(connector, '/snapshots')
    return tables === null ? { method: 'DELETE', path } : { method: 'POST', path, body: { tables } }
  },
  read: async (_, { rest }) => {
    if ((await rest.describeWorker()).isLoupe) return {}
    throw new AppError(
      'unsupported',
      'A Java worker does not support this request. Send the execute-snapshot signal to Debezium.',
    )
  },
})

export const deleteConnector = toHandler<ChangeOf<'deleteConnector'>>({
  outline: ({ dropsSlot }) => ({
    action: dropsSlot ? 'Delete connector and slot' : 'Delete connector',
    property: 'connector',
    after: null,
    consequence: dropsSlot
      ? 'The database discards the changes that the connector has not read.'
      : 'Its topics and offsets are kept.',
  }),
  request: toDeleteRequest,
  read: async (change, worker) => {
    const { connector, connectUrl, dropsSlot = false } = change
    const config = worker.config ?? {}
    if (dropsSlot && !(await worker.rest.describeWorker()).isLoupe)
      throw new AppError('unsupported', 'A Java worker cannot drop the slot. Use pg_drop_replication_slot.')
    const createAs = await readTargetState(change, worker)
    // An undo that creates a paused connector as a running one would move records.
    const hasUndo =
      !dropsSlot && (createAs === 'RUNNING' || (await worker.rest.findLack('initialState')) === null)
    return {
      before: config['connector.class'] ?? connector,
      isPermanent: !hasUndo,
      state: { object: `connector/${connector}`, before: config, after: {} },
      undo: hasUndo ? { type: 'saveConnector', connector, connectUrl, config, createAs } : null,
    }
  },
  readBack: async ({ dropsSlot }, worker, before) => {
    if (worker.config !== null) return hasConfig(worker, before) ? 'unchanged' : 'unclear'
    return dropsSlot ? 'unclear' : 'applied'
  },
  apply: async (change, { rest, config }) => {
    await rest.send(toDeleteRequest(change))
    if (!change.dropsSlot) return APPLIED
    const outcome = await rest
      .send({ method: 'POST', path: 'loupe/release', body: { config } })
      .then(() => APPLIED, toOutcome)
    if (outcome.state === 'applied') return outcome
    return outcome.state === 'unknown'
      ? { ...outcome, reason: `The connector is deleted, but its slot may remain. ${outcome.reason}` }
      : {
          state: 'not-applied',
          isPartial: true,
          reason: `The connector is deleted, but its slot is not. ${outcome.reason}`,
        }
  },
})

export const connectorOffsets = toHandler<ChangeOf<'connectorOffsets'>>({
  outline: ({ offsets }) => ({
    action: offsets === null ? 'Reset connector offsets' : 'Change connector offsets',
    property: 'offsets',
    after: offsets === null ? 'none' : formatOffsets(offsets),
    consequence: 'After you resume it, the connector repeats or skips records.',
  }),
  request: ({ connector, offsets }) => {
    const path = connectorPath(connector, '/offsets')
    const items = offsets?.map(({ partition, offset }) => `{"partition":${partition},"offset":${offset}}`)
    return items === undefined
      ? { method: 'DELETE', path }
      : { method: 'PATCH', path, body: `{"offsets":[${items.join(',')}]}` }
  },
  read: async (change, worker) => {
    await worker.rest.require('alterOffsets')
    for (const { offset } of change.offsets ?? []) if (offset !== null) toObjectId(offset)
    if ((await readTargetState(change, worker)) !== 'STOPPED')
      throw new AppError('invalid-input', `Stop ${change.connector} before you change its offsets.`)
    const current = await worker.rest.readOffsets(change.connector)
    const byPartition = new Map(current.map(({ partition, offset }) => [toObjectId(partition), offset]))
    const offsets =
      change.offsets?.map(({ partition }) => ({
        partition,
        offset: byPartition.get(toObjectId(partition)) ?? null,
      })) ?? current
    const state = {
      object: `connectorOffsets/${change.connector}`,
      before: toOffsetProperties(offsets),
      after: toOffsetProperties(change.offsets ?? []),
    }
    return {
      state,
      before: formatOffsets(offsets),
      undo: offsets.length === 0 ? null : { ...change, offsets },
    }
  },
  readBack: async ({ connector, offsets }, { rest }, before) => {
    const current = toOffsetProperties(await rest.readOffsets(connector))
    const after = toOffsetProperties(offsets ?? [])
    return combineReadings(
      Object.keys({ ...before, ...after })
        .filter((partition) => before[partition] !== after[partition])
        .map((partition) =>
          compareValue(current[partition], { before: before[partition], after: after[partition] }),
        ),
    )
  },
})

function toHandler<Change extends ConnectorChange>(definition: Definition<Change>): ChangeHandler<Change> {
  const openWorker = async (change: Change, context: ChangeContext): Promise<Worker> => {
    const rest = context.connect.open(change.connectUrl, context.signal)
    const config = await rest.readConfig(change.connector)
    await context.connect.loadTypes(rest, [config, change.type === 'saveConnector' ? change.config : null])
    return { ...context, rest, config, liveConfig: config }
  }
  const findConnector = async (
    change: Change,
    context: ChangeContext,
    earlierChanges: ClusterChange[] = [],
  ) => {
    const worker = earlierChanges.reduce(afterChange, await openWorker(change, context))
    if (worker.config === null && change.type !== 'saveConnector')
      throw new AppError('not-found', `The connector ${change.connector} does not exist.`)
    return worker
  }
  const read = async (change: Change, context: ChangeContext) => {
    const earlierChanges = listEarlierChanges(change, context.changes)
    const worker = await findConnector(change, context, earlierChanges)
    const command = formatCurlCommand(worker.rest, definition.request(change, worker))
    const { identity, ...fields } = await definition.read(change, worker)
    // A plan can be split into several calls. A change that builds on a saved config may then meet that config.
    const isBound = rewritesConfig(change) || !earlierChanges.some(rewritesConfig)
    const digest = isBound && worker.liveConfig !== null && toDigest(worker.connect.mask(worker.liveConfig))
    const values = {
      command,
      ...fields,
      identity: { ...(digest && { [`config of ${change.connector}`]: digest }), ...identity },
    }
    const nullNames =
      rewritesConfig(change) && !earlierChanges.some(rewritesConfig) && worker.config !== null
        ? await worker.rest.listNullSettings(change.connector)
        : []
    if (nullNames.length === 0) return values
    const caveat = `Loupe cannot write null, so these settings lose their null value, even in an undo: ${nullNames.join(', ')}.`
    return { ...values, caveat }
  }
  const describe = async (change: Change, context: ChangeContext): Promise<ChangeDescription> => {
    const values = await resultOrErrorMessage('Reading the connector', read(change, context), context.signal)
    return {
      ...definition.outline(change),
      objectName: change.connector,
      before: null,
      isPermanent: false,
      command: '',
      undo: null,
      problem: null,
      ...(typeof values === 'string' ? { problem: values } : values),
    }
  }
  return {
    targetOf: ({ type, connectUrl = '', connector }) => `${type}/${connectUrl}/${connector}`,
    describe: (changes, context) => Promise.all(changes.map((change) => describe(change, context))),
    apply: async (change, context) => {
      const worker = await resultOrErrorMessage('The change', findConnector(change, context), context.signal)
      if (typeof worker === 'string') return notApplied(worker)
      if (definition.apply !== undefined) return definition.apply(change, worker)
      await worker.rest.send(definition.request(change, worker))
      return APPLIED
    },
    readBack: async (change, context, before) =>
      definition.readBack?.(change, await openWorker(change, context), before) ?? 'unclear',
  }
}

async function describeOldOffsets(worker: Worker, config: ConnectorConfig): Promise<string> {
  const hasOffsets = await readHasOldOffsets(worker, config).catch((error: unknown) => {
    if (!(error instanceof AppError) || worker.signal.aborted) throw error
    return null // a gateway can pass on only the routes of connectors, and the change does not depend on the response
  })
  if (hasOffsets === null)
    return 'The worker does not report whether a deleted connector had this name. If so, this connector resumes from the old offsets.'
  return hasOffsets ? 'The connector resumes from the offsets of the deleted connector with this name.' : ''
}

/** Connect resets only the offsets of a connector that exists and is stopped, so the connector was created in that state. */
async function startOver(
  { connector, createAs: state = 'RUNNING' }: ChangeOf<'saveConnector'>,
  worker: Worker,
): Promise<Outcome> {
  const { rest } = worker
  const change = { type: 'connectorState', connector, state } as const
  const outcome = await rest
    .send({ method: 'DELETE', path: connectorPath(connector, '/offsets') })
    .then(() => rest.send(toStateRequest(change)))
    .then(() => APPLIED, toOutcome)
  if (outcome.state === 'applied') {
    await waitForState(change, worker, (reached) => reached === state || reached === 'FAILED')
    return outcome
  }
  const reason = `The connector was created, but may still be stopped at the old offsets. Reset its offsets, and resume it. ${outcome.reason}`
  return outcome.state === 'unknown'
    ? { ...outcome, reason }
    : { state: 'not-applied', isPartial: true, reason }
}

function rewritesConfig({ type }: ClusterChange): boolean {
  return type === 'saveConnector' || type === 'deleteConnector'
}

/** Returns the connector as a change leaves it. */
function afterChange(worker: Worker, change: ClusterChange): Worker {
  if (change.type === 'connectorState') return { ...worker, plannedState: change.state }
  if (change.type === 'deleteConnector') return { ...worker, config: null }
  if (change.type !== 'saveConnector') return worker
  const { connect, config: current } = worker
  const config = connect.resolve(connect.unmask({ ...change.config, name: change.connector }, current))
  return { ...worker, config, ...(current === null && { plannedState: change.createAs ?? 'RUNNING' }) }
}

function hasConfig({ connect, config }: Worker, expected: ConnectorConfig): boolean {
  return listChangedSettings(connect.resolve(config ?? {}), connect.resolve(expected)).length === 0
}

/** A connector has no id, so its config stands for it. */
function toDigest(config: ConnectorConfig): string {
  const settings = Object.entries(config)
    .map((setting) => JSON.stringify(setting))
    .sort()
  return createHash('sha256').update(settings.join()).digest('hex').slice(0, DIGEST_LENGTH)
}

function toSaveRequest(
  { connector: name, startsOver, ...change }: ChangeOf<'saveConnector'>,
  values: ConnectorConfig,
): Request {
  const createAs = startsOver ? 'STOPPED' : change.createAs
  const config = { ...values, name }
  if (createAs === undefined) return { method: 'PUT', path: connectorPath(name, '/config'), body: config }
  // Only a worker with the ability `initialState` accepts the field.
  const state = createAs === 'RUNNING' ? {} : { initial_state: createAs }
  return { method: 'POST', path: 'connectors', body: { name, config, ...state } }
}

function toStateRequest({ connector, state }: ChangeOf<'connectorState'>): Request {
  return { method: 'PUT', path: connectorPath(connector, STATES[state].path) }
}

function toRestartRequest({ connector, tasks, dismissesWarnings }: ChangeOf<'restartConnector'>): Request {
  if (dismissesWarnings) return { method: 'DELETE', path: connectorPath(connector, '/warnings') }
  const suffix =
    typeof tasks === 'number'
      ? `/tasks/${tasks}/restart`
      : `/restart?includeTasks=true&onlyFailed=${tasks === 'failed'}`
  return { method: 'POST', path: connectorPath(connector, suffix) }
}

function concernsSeveralTasks({ tasks, dismissesWarnings }: ChangeOf<'restartConnector'>): boolean {
  return !dismissesWarnings && typeof tasks !== 'number'
}

async function restartsOneByOne(change: ChangeOf<'restartConnector'>, rest: ConnectClient): Promise<boolean> {
  return concernsSeveralTasks(change) && (await rest.findLack('restartTasks')) !== null
}

/** Returns the requests with which every version of Connect restarts the connector and its tasks, or those that have failed. */
async function listSingleRestarts(
  change: ChangeOf<'restartConnector'>,
  rest: ConnectClient,
  { skipsConnector = false } = {},
): Promise<Request[]> {
  const status = await rest.readStatus(change.connector)
  if (status === null)
    throw new AppError('not-found', `The connector ${change.connector} has not started yet.`)
  const isChosen = ({ state }: { readonly state: string }) => change.tasks !== 'failed' || state === 'FAILED'
  const ofTasks = status.tasks.filter(isChosen).map(({ id }) => toRestartRequest({ ...change, tasks: id }))
  if (skipsConnector || !isChosen(status.connector)) return ofTasks
  return [{ method: 'POST', path: connectorPath(change.connector, '/restart') }, ...ofTasks]
}

function toDeleteRequest({ connector }: ConnectorChange): Request {
  return { method: 'DELETE', path: connectorPath(connector) }
}

async function readTargetState({ connector }: ConnectorChange, { rest, plannedState }: Worker) {
  const state = plannedState ?? (await rest.readStatus(connector))?.connector.state
  return state === 'PAUSED' || state === 'STOPPED' ? state : 'RUNNING'
}

/** Gives up without an error, because the worker has accepted the change. */
async function waitForState(
  { connector }: ConnectorChange,
  { rest, clock, signal }: Worker,
  isReached: (state: string | undefined) => boolean,
): Promise<void> {
  const isOver = async () => {
    const state = await rest.readStatus(connector).then(
      (status) => status?.connector.state,
      () => null,
    )
    return state === null || isReached(state)
  }
  await waitUntil(isOver, { clock, signal, ...STATE_WAIT })
}

function toOffsetProperties(offsets: readonly ConnectorOffset[]): Record<string, string> {
  return Object.fromEntries(
    offsets.flatMap(({ partition, offset }) =>
      offset === null ? [] : [[toObjectId(partition), toObjectId(offset)]],
    ),
  )
}

function formatOffsets(offsets: readonly ConnectorOffset[]): string {
  return offsets.map(({ partition, offset }) => `${partition}: ${offset ?? 'none'}`).join(', ') || 'none'
}

/** Returns the same text for the same fields in any order. @throws AppError if the text is not a JSON object. */
function toObjectId(text: string): string {
  let node: ReturnType<typeof parseJsonNode>
  try {
    node = parseJsonNode(text)
  } catch (cause) {
    throw new AppError('invalid-input', `${text} is not valid JSON. ${describeError(cause)}`, { cause })
  }
  if (node.kind !== 'object') throw new AppError('invalid-input', `${text} is not a JSON object.`)
  const fields = node.entries.map(({ key, value }) =>
    JSON.stringify([key, value.kind === 'string' ? value.value : text.slice(value.start, value.end)]),
  )
  return fields.sort().join()
}

function formatCurlCommand({ endpoint }: ConnectClient, { method = 'GET', path, body }: Request): string {
  const data = typeof body === 'object' ? JSON.stringify(body) : body
  return formatShellCommand([
    'curl',
    '-X',
    method,
    `${endpoint.url.replace(/\/$/, '')}/${path}`,
    ...(data === undefined ? [] : ['-H', 'Content-Type: application/json', '-d', data]),
  ])
}
