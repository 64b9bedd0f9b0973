/** The `mirror` service. It talks to Connect; a thread, which starts at the first use, reads the clusters. */

import { z } from 'zod'
import { type Clock, delay, describeError, partitionKey } from '#broker/base'
import { plural } from '#broker/data'
import { toSiblingConfig } from '#broker/ecosystem/connect/index'
import { MIRROR_GAP_PHRASES } from '#broker/model'
import type { AppServices } from '#contract'
import type { ConnectionProfile } from '#contract/app/connections'
import { advice, incomplete, mergeCaveats } from '#contract/caveat'
import type { CallContext } from '#contract/define'
import { AppError } from '#contract/errors'
import { type ClusterChange, getConfirmationText } from '#contract/kafka/changes'
import type { ServerFinding } from '#contract/kafka/connect'
import {
  type Drill,
  type MirrorAddress,
  type MirrorSide,
  type MirrorSpec,
  mirror as methods,
} from '#contract/kafka/mirror'
import { type ConnectionId, isLocalId } from '#contract/values'
import { requireAllDone } from '#logic/changes/change-results'
import { maskSecrets } from '#logic/connect/connector-secrets'
import {
  checkWriteProtection,
  isCancellation,
  runLoggedChange,
  withGracePeriod,
} from '../../engines/change/index.ts'
import type { ClusterAndConnectAccess } from '../../engines/cluster/index.ts'
import { openRegistry } from '../../engines/decode/index.ts'
import type { ServiceThread } from '../../runtime/service-thread.ts'
import { copySchemas } from './copy-schemas.ts'
import { withStep } from './drill-steps.ts'
import { type FoundMirror, findMirrors } from './find-mirrors.ts'
import { draftMirror, findConflicts, readNames } from './plan-mirror.ts'
import type { MirrorCall, SideAddress, TargetNote, workerContract } from './worker-contract.ts'

const JAVA_LAG = advice(
  'The Java connector reports its position only periodically, so the actual lag may be lower.',
  'differs',
)
const MAX_FINDINGS = 50
const LEVELS = ['error', 'warning', 'ok']

const StoredOffset = z.object({
  partition: z.object({ cluster: z.string(), topic: z.string(), partition: z.number() }),
  offset: z.object({
    offset: z.number(),
    topicId: z.string().nullish(),
    remoteTopicId: z.string().nullish(),
  }),
})

type Worker = Pick<MirrorAddress, 'connectionId' | 'connectUrl'>

export interface MirrorDependencies {
  readonly access: ClusterAndConnectAccess & {
    profiles(): ConnectionProfile[]
    profileOf(connectionId: ConnectionId): ConnectionProfile
  }
  readonly thread: ServiceThread<typeof workerContract>
  readonly clock: Clock
  readonly services: () => Pick<AppServices, 'connect' | 'changes' | 'localCluster'>
  /** Leaves out a built-in runtime that does not run. */
  readonly listConnectUrls: (connectionId: ConnectionId) => readonly (string | undefined)[]
}

export function createMirrorService(dependencies: MirrorDependencies): AppServices['mirror'] {
  const { access, thread, services } = dependencies
  return {
    list: async (input, context) =>
      (await listMirrors(dependencies, input, context)).mirrors.map(({ mirror }) => mirror),
    describe: async (input, context) => (await findMirror(dependencies, input, context)).mirror,
    plan: async ({ spec, ...worker }, context) => {
      const plan = await planMirror(dependencies, { ...worker, ...spec }, context)
      return { ...plan, configs: plan.configs.map(maskSecrets) }
    },
    create: async (input, context) => {
      const { connectUrl, sourceId, targetId } = input
      checkWriteProtection(access, methods.create, { ...input, connectionId: targetId })
      const { configs, findings, plainSecrets, writesToSource } = await planMirror(
        dependencies,
        input,
        context,
      )
      if (writesToSource) checkWriteProtection(access, methods.create, { ...input, connectionId: sourceId })
      const problem = findings.find(({ level }) => level === 'error')
      if (problem !== undefined)
        throw new AppError('invalid-input', `${problem.text} ${problem.fix ?? ''}`.trim())
      if (plainSecrets.length > 0 && !input.acceptsPlainSecrets)
        throw new AppError(
          'invalid-input',
          `The worker would store ${plainSecrets.join(', ')} as plain text. Accept this, or replace them with references in the further settings.`,
        )
      const undoChanges: ClusterChange[] = []
      try {
        for (const config of configs) {
          const connector = { connector: config['name'] ?? '', connectUrl }
          await apply(dependencies, { ...input, ...context }, [
            { type: 'saveConnector', ...connector, config, createAs: 'RUNNING' },
          ])
          undoChanges.push({ type: 'deleteConnector', ...connector })
        }
      } catch (error) {
        if (undoChanges.length === 0) throw error
        // Half a mirror is of no use, and would go on copying.
        await withGracePeriod({ ...context, clock: dependencies.clock, isUndo: true }, (signal) =>
          apply(dependencies, { ...input, signal }, undoChanges),
        ).catch((cause: unknown) => {
          const message = `Applied only in part. ${describeError(error)} A part of the mirror may remain: ${describeError(cause)}`
          const isUnknown = [error, cause].some(
            (each) => each instanceof AppError && each.code === 'outcome-unknown',
          )
          throw new AppError(isUnknown ? 'outcome-unknown' : 'broker-error', message, { cause })
        })
        if (!isCancellation(error)) throw error
        throw new AppError(
          'broker-error',
          'The mirror had already started, and was deleted again. What it has copied remains in the target.',
        )
      }
      return { connector: configs[0]?.['name'] ?? '' }
    },
    resume: async (input, context) => {
      const mirror = await findWritableMirror(dependencies, { ...input, method: methods.resume }, context)
      const changes = mirror.connectors.flatMap(({ name, state }): ClusterChange[] => {
        const connector = { connector: name, connectUrl: input.connectUrl }
        const resume = { type: 'connectorState', ...connector, state: 'RUNNING' } as const
        return state === 'FAILED'
          ? [resume, { type: 'restartConnector', ...connector, tasks: 'failed' }]
          : [resume]
      })
      await apply(dependencies, { ...input, ...context }, changes)
      return {}
    },
    complete: async (input, context) => {
      const { connectionId, connectUrl } = input
      const mirror = await findWritableMirror(dependencies, { ...input, method: methods.complete }, context)
      const connect = access.connect(connectionId)
      const stored = await connect.open(connectUrl, context.signal).readConfig(mirror.connector)
      if (stored === null) throw new AppError('not-found', `The mirror ${input.connector} does not exist.`)
      // A reference to a stored password is valid for only one connector, so the change stores the password again.
      const template = connect.resolve({ ...stored, name: mirror.connector })
      const state = mirror.connectors[0]?.state
      const createAs = state === 'PAUSED' || state === 'STOPPED' ? state : 'RUNNING'
      const changes = mirror.missingRoles.map((role): ClusterChange => {
        const config = toSiblingConfig(template, role)
        return { type: 'saveConnector', connector: config['name'] ?? '', connectUrl, config, createAs }
      })
      if (changes.length > 0) await apply(dependencies, { ...input, ...context }, changes)
      return {}
    },
    copySchemas: async ({ connectionId, sourceId, ids }, { signal }) => {
      const open = (id: ConnectionId) => {
        const endpoint = access.address(id).schemaRegistry
        if (!endpoint)
          throw new AppError('invalid-input', `${access.profileOf(id).name} has no schema registry.`)
        return openRegistry(endpoint)
      }
      const log = {
        action: 'Copy schemas',
        outcome: ({ versionCount }: { versionCount: number }) => ({ after: plural(versionCount, 'version') }),
      }
      const run = () =>
        copySchemas(
          ids,
          { source: open(sourceId), target: open(connectionId) },
          { clock: dependencies.clock, signal },
        )
      return runLoggedChange(access, { connectionId, objectName: `ids ${ids.join(', ')}`, log }, run)
    },
    status: async (input, context) => {
      const { mirror, call, isLoupe, findings: ofConnectors } = await openMirror(dependencies, input, context)
      const [status, details] = await Promise.all([
        thread.client().then(({ mirrors }) => mirrors.status(call, context)),
        isLoupe ? services().connect.describe({ ...input, connector: mirror.connector }, context) : null,
      ])
      const gaps = (details?.tasks ?? []).flatMap(({ log }) =>
        log.filter(({ text }) => Object.values(MIRROR_GAP_PHRASES).some((phrase) => text.includes(phrase))),
      )
      const findings = [
        ...status.findings,
        ...ofConnectors,
        ...gaps.map(({ text }) => ({ level: 'warning', text }) as const),
      ]
      const caveats = [...status.caveats, ...(isLoupe ? [] : [JAVA_LAG])]
      return { ...status, caveats, findings: limitFindings(findings) }
    },
    verify: async function* (input, context) {
      const { call } = await openMirror(dependencies, input, context)
      for await (const report of thread.stream(context, ({ mirrors }) => mirrors.verify(call, context)))
        yield limitReport(report)
    },
    drill: async function* (input, context) {
      for await (const report of runDrill(dependencies, input, context)) yield limitReport(report)
    },
  }
}

async function listMirrors(
  { access, services }: MirrorDependencies,
  input: Omit<MirrorAddress, 'connector'>,
  context: CallContext,
) {
  const { worker, connectors } = await services().connect.list(input, context)
  return { worker, connectors, mirrors: findMirrors(connectors, access.profiles(), input) }
}

async function findMirror(dependencies: MirrorDependencies, input: MirrorAddress, context: CallContext) {
  const { worker, mirrors } = await listMirrors(dependencies, input, context)
  // The page of a mirror stays open when its source connector is deleted or created again.
  const toName = (connector: string) => connector.replace(/-(source|checkpoint)$/, '')
  const found =
    mirrors.find(({ mirror }) => mirror.connector === input.connector) ??
    mirrors.find(({ mirror }) => toName(mirror.connector) === toName(input.connector))
  if (found === undefined) throw new AppError('not-found', `The mirror ${input.connector} does not exist.`)
  return { ...found, isLoupe: worker.isLoupe }
}

/** Checks the write protection of each cluster to which the mirror writes. */
async function findWritableMirror(
  dependencies: MirrorDependencies,
  { method, ...input }: MirrorAddress & { readonly method: typeof methods.resume },
  context: CallContext,
) {
  const { mirror } = await findMirror(dependencies, input, context)
  for (const { connectionId } of mirror.readsSourceOnly ? [mirror.target] : [mirror.target, mirror.source])
    if (connectionId !== null) checkWriteProtection(dependencies.access, method, { ...input, connectionId })
  return mirror
}

async function openMirror(dependencies: MirrorDependencies, input: MirrorAddress, context: CallContext) {
  const { mirror, config, isLoupe, findings } = await findMirror(dependencies, input, context)
  const { sourceAlias } = readNames(config)
  // Without the ability `readOffsets` of the worker, the offset syncs have to do.
  const offsets = await dependencies
    .services()
    .connect.offsets({ ...input, connector: mirror.connector }, context)
    .catch(() => [])
  const positions = offsets.flatMap(({ partition, offset }) => {
    const { data } = StoredOffset.safeParse({
      partition: JSON.parse(partition),
      offset: JSON.parse(offset ?? 'null'),
    })
    if (data?.partition.cluster !== sourceAlias) return []
    const { topicId: source = null, remoteTopicId: target = null } = data.offset
    return [
      [
        partitionKey(data.partition),
        { offset: data.offset.offset + 1, topicIds: { source, target } },
      ] as const,
    ]
  })
  const call: MirrorCall = {
    source: toSideAddress(dependencies, mirror.source),
    target: toSideAddress(dependencies, mirror.target),
    config,
    storedPositions: Object.fromEntries(positions),
    syncsGroupOffsets: mirror.syncsGroupOffsets,
  }
  return { mirror, call, isLoupe, findings }
}

function toSideAddress(
  { access }: MirrorDependencies,
  { alias, bootstrapServers, connectionId }: MirrorSide,
): SideAddress {
  if (connectionId === null)
    return { name: alias, address: `No connection has the address of ${alias}, ${bootstrapServers}.` }
  const { name } = access.profileOf(connectionId)
  try {
    return { name, address: access.address(connectionId) }
  } catch (error) {
    return { name, address: describeError(error) }
  }
}

async function planMirror(
  dependencies: MirrorDependencies,
  input: Worker & MirrorSpec,
  context: CallContext,
) {
  const { access, thread } = dependencies
  const { connectionId, connectUrl, sourceId, targetId } = input
  const toSide = (id: ConnectionId) => ({ name: access.profileOf(id).name, address: access.address(id) })
  const sides = { source: toSide(sourceId), target: toSide(targetId) }
  const worker = access.connect(connectionId).open(connectUrl, context.signal).endpoint
  const { configs, config, names, findings, plainSecrets } = draftMirror(input, {
    workerId: connectionId,
    clusterIds: worker.isBuiltIn === true ? await readClusterIds(dependencies, input, context) : {},
    worker,
    ...sides,
  })
  const call = {
    ...sides,
    config: maskSecrets(config),
    storedPositions: {},
    syncsGroupOffsets: input.syncsGroupOffsets,
  }
  const [inspection, own, others] = await Promise.all([
    thread.client().then(({ mirrors }) => mirrors.inspect(call, context)),
    listMirrors(dependencies, { connectionId, connectUrl }, context),
    listOtherMirrors(dependencies, input, context),
  ])
  const writesToSource = names.offsetSyncsSide === 'source'
  const refuse = (text: string, fix: string) => findings.push({ level: 'error', text, fix })
  for (const { name } of own.connectors.filter((each) =>
    configs.some((other) => other['name'] === each.name),
  ))
    refuse(`The connector ${name} already exists.`, 'Choose another name.')
  if (access.profileOf(targetId).guard === 'readOnly')
    refuse(`${sides.target.name} is read-only.`, 'Edit the “Changes” setting of the connection.')
  if (writesToSource && access.profileOf(sourceId).guard === 'readOnly')
    refuse(
      `${sides.source.name} is read-only, so it cannot keep the offset syncs.`,
      'Choose “Only read from the source”.',
    )
  findings.push(
    ...inspection.findings,
    ...findConflicts({ ...input, config }, inspection, [...own.mirrors, ...others]),
  )
  return {
    topics: inspection.topics,
    configs,
    findings: limitFindings(findings),
    plainSecrets,
    writesToSource,
  }
}

/** The cluster of the worker needs no id. The inspection reports a side that does not answer. */
async function readClusterIds(
  { access }: MirrorDependencies,
  input: Worker & MirrorSpec,
  { signal }: CallContext,
) {
  const entries = (['source', 'target'] as const).map(async (side) => {
    const id = input[`${side}Id`]
    if (id === input.connectionId) return []
    const metadata = await access
      .client(id)
      .metadata({ topics: [], fresh: true, signal })
      .catch(() => null)
    return metadata?.clusterId ? [[`${side}.cluster.id`, metadata.clusterId] as const] : []
  })
  return Object.fromEntries((await Promise.all(entries)).flat())
}

/** The mirrors on the workers of both sides. One that does not answer must not prevent a fail-back. */
async function listOtherMirrors(
  dependencies: MirrorDependencies,
  spec: MirrorSpec,
  context: CallContext,
): Promise<FoundMirror[]> {
  const lists = [spec.sourceId, spec.targetId].flatMap((connectionId) =>
    dependencies.listConnectUrls(connectionId).map((connectUrl) =>
      listMirrors(dependencies, { connectionId, connectUrl }, context).then(
        ({ mirrors }) => mirrors,
        () => [],
      ),
    ),
  )
  return (await Promise.all(lists)).flat()
}

/** The caller has checked the write protection. It cannot be cancelled, because half a mirror would remain. */
async function apply(
  { access, services }: MirrorDependencies,
  { connectionId, signal = new AbortController().signal }: Worker & Partial<CallContext>,
  changes: readonly ClusterChange[],
) {
  const confirmation = getConfirmationText(changes, access.profileOf(connectionId).name)
  const input = { connectionId, confirmation, changes: changes.map((change) => ({ change })) }
  const results = await services().changes.apply(input, { signal })
  const failure = results.find(({ state }) => state === 'failed')
  if (
    failure &&
    results.some(({ state }) => state === 'done') &&
    !results.some(({ state }) => state === 'unknown')
  )
    throw new AppError('broker-error', `Applied only in part. ${failure.error}`)
  requireAllDone(results)
}

async function* runDrill(
  dependencies: MirrorDependencies,
  { stopSeconds, ...input }: MirrorAddress & { readonly stopSeconds?: number | undefined },
  context: CallContext,
): AsyncGenerator<Drill> {
  const { thread, clock, services } = dependencies
  const { mirror, call } = await openMirror(dependencies, input, context)
  let report: Drill = {
    startMs: Math.floor(clock.nowMs()),
    isDone: false,
    hasStoppedSource: stopSeconds !== undefined,
    progressRatio: 0,
    steps: [],
    topics: [],
    groups: [],
    findings: [],
    caveats: [],
  }
  let note: TargetNote | null = null
  let stoppedAtMs: number | null = null
  let groupIds: string[] = []
  if (stopSeconds !== undefined) {
    const { connectionId } = mirror.source
    if (connectionId === null || !isLocalId(connectionId) || !isLocalId(mirror.target.connectionId ?? ''))
      throw new AppError('invalid-input', 'A drill can stop the source only if both clusters are local.')
    for (const { address } of [call.source, call.target])
      if (typeof address === 'string') throw new AppError('not-connected', address)
    const { groups } = await (await thread.client()).mirrors.status(call, context)
    groupIds = groups.map(({ groupId }) => groupId)
    const lasting = { signal: new AbortController().signal }
    yield (report = withStep(report, `Stop ${call.source.name} for ${stopSeconds} s`))
    try {
      await services().localCluster.stop({ connectionId }, lasting)
      stoppedAtMs = Math.floor(clock.nowMs())
      await delay(clock, stopSeconds * 1_000, context.signal)
      note = await (await thread.client()).mirrors.noteTarget(call, context)
      yield (report = withStep(report, `Start ${call.source.name} again`))
    } finally {
      await services().localCluster.start({ connectionId }, lasting)
    }
  }
  const drill = {
    ...call,
    source: toSideAddress(dependencies, mirror.source),
    note,
    stoppedAtMs,
    groupIds,
    report,
  }
  yield* thread.stream(context, ({ mirrors }) => mirrors.drill(drill, context))
}

/** Sorts the worst first. */
function limitFindings(all: readonly ServerFinding[]): ServerFinding[] {
  const findings = [...new Map(all.map((finding) => [finding.text, finding])).values()]
  findings.sort((a, b) => LEVELS.indexOf(a.level) - LEVELS.indexOf(b.level))
  const restCount = findings.splice(MAX_FINDINGS).length
  return restCount === 0
    ? findings
    : [...findings, { level: 'warning', text: `There are ${restCount} more findings.` }]
}

function limitReport<Report extends Pick<Drill, 'findings' | 'caveats'>>(report: Report): Report {
  const caveats = mergeCaveats(report.caveats)
  const restCount = caveats.splice(MAX_FINDINGS).length
  if (restCount > 0) caveats.push(incomplete('limited', `There are ${restCount} more notes.`))
  return { ...report, findings: limitFindings(report.findings), caveats }
}
