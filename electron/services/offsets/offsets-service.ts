/** The `offsets` service: previews offset resets, carries out the change `groupOffsets`, and manages offset snapshots. */

import { type Clock, partitionKey } from '#broker/base'
import type { KafkaClient } from '#broker/client'
import { int64FromJson } from '#broker/protocol'
import type { AppServices } from '#contract'
import { AppError } from '#contract/errors'
import type { ClusterChange } from '#contract/kafka/changes'
import { offsets as offsetsArea, type PlannedOffset } from '#contract/kafka/offsets'
import type { ConnectionId } from '#contract/values'
import {
  APPLIED,
  type ChangeContext,
  type ChangeOutcome,
  type ChangeRunners,
  checkWriteProtection,
  notSent,
  type Profiles,
  readIdentities,
  requireApplied,
  runCheckedRequest,
  sentOnce,
} from '../../engines/change/index.ts'
import {
  assertGroupIsEmpty,
  assertNoNewCommits,
  type ClusterAccess,
  checkOffsetsChange,
  checkSnapshot,
  formatKafkaCommand,
  type GroupState,
  type OffsetChange,
  readPositions,
  toSavedOffsets,
  withAppErrors,
} from '../../engines/cluster/index.ts'
import type { JobRunner } from '../../runtime/job-runner.ts'
import { findFirstRecord, findTargets, readCopiedOffsets, type TargetLookupContext } from './find-targets.ts'
import { OffsetChangeRunner, type PermittedChange } from './offset-change-runner.ts'
import { PlanCounter } from './plan-counter.ts'
import { planOffset } from './plan-offset.ts'
import { buildResetCommand, groupToolName, OFFSETS_FILE, type ResetCommand } from './reset-command.ts'
import { SilentCommits } from './silent-commits.ts'
import type { SnapshotStore } from './snapshot-store.ts'
import { readTimelines } from './timelines.ts'
import { WaitingResetManager } from './waiting-resets.ts'

type Service = AppServices['offsets']
type InputOf<Method extends keyof Service> = Parameters<Service[Method]>[0]
type PlanInput = InputOf<'plan'>

export interface OffsetsServiceDependencies {
  readonly clock: Clock
  /** Scans records, for example to find the first record that matches a filter. */
  readonly scan: AppServices['messages']['scan']
  readonly readFormats: TargetLookupContext['readFormats']
  readonly jobs: JobRunner
  readonly snapshots: SnapshotStore
  readonly beforeWrite?: (change: PermittedChange) => void
}

interface Context extends OffsetsServiceDependencies {
  readonly access: ClusterAccess & Profiles
  readonly changeRunner: OffsetChangeRunner
  readonly waitingResets: WaitingResetManager
}

interface Plan extends ResetCommand {
  readonly groupState: GroupState
  readonly partitions: readonly PlannedOffset[]
}

export function createOffsetsService(
  access: ClusterAccess & Profiles,
  dependencies: OffsetsServiceDependencies,
): Service & ChangeRunners['offsets'] {
  const { clock, scan, readFormats, snapshots } = dependencies
  const waitingResets = new WaitingResetManager(dependencies)
  const counter = new PlanCounter(clock)
  const silentCommits = new SilentCommits(clock)
  const context = {
    ...dependencies,
    access,
    waitingResets,
    changeRunner: new OffsetChangeRunner(access, dependencies),
  }
  return {
    plan: (input, { signal }) =>
      withAppErrors(`Previewing the offset reset for ${input.groupId}`, async () => {
        const { connectionId, isPoll = false, isDragging = false } = input
        const client = access.client(connectionId)
        const findHidden = () => client.findHidden(['topics'], signal)
        // The check takes more round trips than the plan, so each step starts as early as it can. Its last call reports a failure.
        if (client.link !== null) client.rights.readClusterOperations(signal).catch(() => {})
        const { groupState, partitions, command, file } = await createPlan(
          { ...context, onOffsetsRead: () => void findHidden().catch(() => {}) },
          input,
          signal,
        )
        const members = groupState.members.map(({ clientId, clientHost }) => ({ clientId, host: clientHost }))
        const identityOf = await readIdentities(
          client,
          partitions.map(({ topic }) => topic),
          signal,
        )
        // The offsets of a running group move, so each poll of a remote cluster would read its records again.
        const isMoving = isDragging || (isPoll && members.length > 0 && client.link !== null)
        const counted = isMoving
          ? partitions
          : await counter.count(client, partitions, { connectionId, isPoll, signal })
        // Only a page plans again and again, and a command should not open the database for this.
        const saved = input.isPoll === undefined ? null : (await snapshots.list(input)).snapshots
        const hiddenCaveats = (await findHidden()).map((caveat) => ({
          ...caveat,
          message: `${caveat.message} ${input.strategy.type === 'group' ? 'The offsets in the other topics are not copied' : 'The group keeps its offsets in the other topics'}.`,
        }))
        const caveats = [...hiddenCaveats, ...silentCommits.check(input, groupState, saved)]
        return { partitions: [...counted], members, command, file, caveats, identity: identityOf() }
      }),
    timelines: (input, { signal }) =>
      withAppErrors('Reading offsets by time', () =>
        readTimelines(access.client(input.connectionId), input, { clock, signal }),
      ),
    firstRecords: ({ connectionId, positions }, { signal }) =>
      withAppErrors('Reading the first records', () => {
        const source = { connectionId, scan, readFormats, signal }
        return Promise.all(
          positions.map(({ offset, ...partition }) =>
            findFirstRecord(source, partition, {
              from: { type: 'offset', offset },
              filters: [],
              predicate: '',
            }).then(({ record }) => record),
          ),
        )
      }),
    setOffsets: (change, changeContext) => setOffsets(context, change, changeContext),
    applyWhenEmpty: (input, { signal }) => applyWhenEmpty(context, input, signal),
    waiting: (input, { signal }) => waitingResets.watch(input, signal),
    stopWaiting: async (input) => ({ isTooLate: await waitingResets.stop(input) }),
    snapshots: (input) => snapshots.list(input),
    saveSnapshot: (input, { signal }) =>
      withAppErrors(`Reading the offsets of ${input.groupId}`, () => saveSnapshot(context, input, signal)),
    restore: (input, { signal }) =>
      withAppErrors('Restoring offsets', () => restoreSnapshot(context, input, signal)),
    deleteTopicOffsets: (input, { signal }) =>
      withAppErrors('Deleting offsets', () => deleteTopicOffsets(context, input, signal)),
    removeMember: (input, { signal }) =>
      withAppErrors('Removing the member', () => removeMember(context, input, signal)),
  }
}

async function createPlan(
  {
    access,
    clock,
    scan,
    readFormats,
    snapshots,
    onOffsetsRead,
  }: Context & { readonly onOffsetsRead?: () => void },
  input: PlanInput,
  signal: AbortSignal,
): Promise<Plan> {
  const { connectionId, groupId, strategy, topics, selected, moved: manualOffsets } = input
  const client = access.client(connectionId)
  const lookupContext = {
    client,
    connectionId,
    scan,
    readFormats,
    clock,
    signal,
    loadSnapshotOffsets: async (id: string) => (await snapshots.load({ connectionId, groupId }, id)).offsets,
  }
  const copiedOffsets = await readCopiedOffsets(lookupContext, strategy)
  const additionalPartitions = [...(selected ?? []), ...manualOffsets, ...copiedOffsets]
  const groupState = await readPositions(
    client,
    { groupId, topics, additionalPartitions, onOffsetsRead },
    signal,
  )
  const selectedKeys = selected === null ? null : new Set(selected.map(partitionKey))
  const selectedPositions = groupState.positions.filter(
    (position) => selectedKeys === null || selectedKeys.has(partitionKey(position)),
  )
  const manualOffsetByPartition = new Map(
    manualOffsets.map((row) => [partitionKey(row), int64FromJson(row.offset)]),
  )
  const targets = new Map(await findTargets({ ...lookupContext, copiedOffsets }, strategy, selectedPositions))
  for (const position of selectedPositions) {
    const offset = manualOffsetByPartition.get(partitionKey(position))
    if (offset !== undefined) targets.set(partitionKey(position), { type: 'offset', offset })
  }
  const ownTopics = new Set(
    [
      ...groupState.positions.filter(({ committedOffset }) => committedOffset !== null),
      ...groupState.members.flatMap(({ assignment }) => assignment),
    ].map(({ topic }) => topic),
  )
  const partitions = groupState.positions.map((position) =>
    planOffset(
      { ...position, isInGroup: ownTopics.has(position.topic) },
      targets.get(partitionKey(position)),
      clock.nowMs(),
    ),
  )
  const { isShareGroup, isStreamsGroup = false } = groupState
  const hasManualOffsets = manualOffsets.length > 0 || partitions.some(({ note }) => note === 'no-timestamps')
  const command = buildResetCommand(
    { groupId, isShareGroup, isStreamsGroup, strategy, partitions, hasManualOffsets, nowMs: clock.nowMs() },
    access.address(connectionId),
  )
  return { groupState, partitions, ...command }
}

/**
 * Returns the topics for a plan that selects all partitions. Call this before waiting for the group to become empty. An
 * empty group with no committed offsets has no known topics. The plan also covers partitions that are added to these
 * topics later.
 */
function resolveTopics(
  access: ClusterAccess,
  { connectionId, groupId, topics }: PlanInput,
  signal: AbortSignal,
) {
  return withAppErrors(`Reading ${groupId}`, async () => {
    const { positions } = await readPositions(
      access.client(connectionId),
      { groupId, topics, additionalPartitions: [] },
      signal,
    )
    return [...new Set([...topics, ...positions.map(({ topic }) => topic)])]
  })
}

async function setOffsets(
  { access, changeRunner }: Context,
  change: Extract<ClusterChange, { type: 'groupOffsets' }>,
  { connectionId, client, signal }: ChangeContext,
): Promise<ChangeOutcome> {
  const { groupId, reason = 'Set offsets' } = change
  const isReset = change.reason !== undefined
  const result = await changeRunner
    .attempt({ connectionId, groupId, signal }, async () => {
      const groupState = await readPositions(
        client,
        { groupId, additionalPartitions: change.offsets },
        signal,
      )
      const command = resetFromFileCommand(access, { connectionId, groupId, groupState })
      return {
        ...checkOffsetsChange(groupState, change),
        reason,
        groupState,
        command,
        boundTo: change.boundTo,
      }
    })
    .catch((error: unknown) => (signal.aborted ? null : Promise.reject(error)))
  if (result === null) return notSent(signal)
  const { activity, offsets, ...outcome } = result
  return isReset ? { ...outcome, activity, ...(offsets && { offsets }) } : outcome
}

async function applyWhenEmpty(context: Context, input: InputOf<'applyWhenEmpty'>, signal: AbortSignal) {
  const { access, changeRunner, waitingResets } = context
  const { connectionId, groupId, reason } = input
  const plan =
    input.selected === null ? { ...input, topics: await resolveTopics(access, input, signal) } : input
  const topics = input.selected?.map(({ topic }) => topic) ?? plan.topics
  const identityOf = await withAppErrors(`Reading ${groupId}`, () =>
    readIdentities(access.client(connectionId), topics, signal),
  )
  const boundTo = { ...identityOf(), ...input.boundTo }
  signal.throwIfAborted()
  waitingResets.start({
    connectionId,
    groupId,
    // While the reset waits, the connection can get another client, address or write protection.
    countMembers: (signal) => {
      checkWriteProtection(access, offsetsArea.applyWhenEmpty, input)
      return countMembers(access.client(connectionId), groupId, signal)
    },
    apply: (signal) =>
      withAppErrors('Changing offsets', () =>
        changeRunner.run({ ...input, signal }, async () => {
          const { groupState, partitions, command } = await createPlan(context, plan, signal)
          assertGroupIsEmpty(groupState, groupId)
          // A leader can fail during the wait. Resetting only the other partitions would leave the group at two times.
          const unread = partitions.find(({ isSelected, error }) => isSelected && error !== null)
          if (unread !== undefined)
            throw new AppError(
              'broker-error',
              `${unread.topic}-${unread.partition}: ${unread.error} Nothing was changed.`,
            )
          return {
            reason,
            changes: toOffsetChanges(partitions),
            rejectedChanges: [],
            groupState,
            command,
            boundTo,
          }
        }),
      ),
  })
  return {}
}

async function saveSnapshot(
  { access, snapshots }: Context,
  { connectionId, groupId, reason }: InputOf<'saveSnapshot'>,
  signal: AbortSignal,
) {
  const groupState = await readPositions(
    access.client(connectionId),
    { groupId, additionalPartitions: [] },
    signal,
  )
  const offsets = toSavedOffsets(groupState, groupState.positions)
  if (offsets.every(({ offset }) => offset === null))
    throw new AppError('not-found', `Group ${groupId} has no committed offsets.`)
  const identityOf = await readIdentities(
    access.client(connectionId),
    offsets.map(({ topic }) => topic),
    signal,
  )
  return snapshots.save({ connectionId, groupId }, { reason, offsets, boundTo: identityOf() })
}

async function restoreSnapshot(
  { access, changeRunner, snapshots }: Context,
  input: InputOf<'restore'>,
  signal: AbortSignal,
) {
  const { connectionId, groupId, snapshotId } = input
  return changeRunner.run({ ...input, signal }, async () => {
    const { offsets: snapshotOffsets, boundTo } = await snapshots.load({ connectionId, groupId }, snapshotId)
    const client = access.client(connectionId)
    const groupState = await readPositions(client, { groupId, additionalPartitions: snapshotOffsets }, signal)
    assertGroupIsEmpty(groupState, groupId)
    assertNoNewCommits(groupState, { savedOffsets: snapshotOffsets, expectedOffsets: input.expected ?? [] })
    const command = resetFromFileCommand(access, { connectionId, groupId, groupState })
    return {
      ...checkSnapshot(groupState, snapshotOffsets),
      action: 'Restore offsets',
      isUndo: true,
      boundTo,
      reason: 'Restore snapshot',
      groupState,
      command,
    }
  })
}

async function deleteTopicOffsets(
  { access, changeRunner }: Context,
  input: InputOf<'deleteTopicOffsets'>,
  signal: AbortSignal,
) {
  const { connectionId, groupId, topic } = input
  return changeRunner.run({ ...input, signal }, async () => {
    const groupState = await readPositions(
      access.client(connectionId),
      { groupId, additionalPartitions: [] },
      signal,
    )
    const changes = toSavedOffsets(
      groupState,
      groupState.positions.filter(
        (position) => position.topic === topic && position.committedOffset !== null,
      ),
    ).map((saved) => ({ ...saved, offset: null, metadata: '' }))
    if (changes.length === 0) throw new AppError('not-found', `Group ${groupId} has no offsets for ${topic}.`)
    const tool = groupToolName(groupState)
    const options = ['--group', groupId, '--delete-offsets', '--topic', topic]
    const command = formatKafkaCommand(access.address(connectionId), [tool, ...options])
    return {
      action: 'Delete offsets',
      reason: `Delete offsets of ${topic}`,
      changes,
      rejectedChanges: [],
      groupState,
      command,
    }
  })
}

async function removeMember({ access, clock }: Context, input: InputOf<'removeMember'>, signal: AbortSignal) {
  const { connectionId, groupId, memberId, instanceId } = input
  const client = access.client(connectionId)
  const identityOf = await readIdentities(client, [], signal)
  const before = instanceId ?? memberId
  const outcome = await runCheckedRequest(access, {
    clock,
    signal,
    entry: { connectionId, action: 'Remove member', objectName: groupId, before, after: null, command: null },
    request: { kind: 'removeMember', identity: identityOf(), groupId, memberId },
    send: () =>
      client.admin.removeGroupMember(groupId, { memberId, instanceId }, sentOnce(signal)).then(() => APPLIED),
  })
  requireApplied(outcome)
  return {}
}

/**
 * Returns a change for each partition whose committed offset differs from its planned offset. If no offset differs,
 * includes all planned partitions, so that the result still lists their offsets.
 */
function toOffsetChanges(partitions: readonly PlannedOffset[]): readonly OffsetChange[] {
  const plannedPartitions = partitions.filter(({ newOffset }) => newOffset !== null)
  const changedPartitions = plannedPartitions.filter(
    ({ newOffset, committedOffset }) => newOffset !== committedOffset,
  )
  return (changedPartitions.length === 0 ? plannedPartitions : changedPartitions).map(
    ({ topic, partition, newOffset }) => ({
      topic,
      partition,
      offset: newOffset,
      metadata: '',
    }),
  )
}

/** Returns the number of group members, or null if the group cannot be described. */
async function countMembers(
  client: KafkaClient,
  groupId: string,
  signal: AbortSignal,
): Promise<number | null> {
  // After a failure, the count is unknown, which is null.
  const [group] = await client.admin.describeGroups([groupId], { signal }).catch(() => [])
  signal.throwIfAborted()
  if (group === undefined) return null
  return group.error === null || group.error.errorName === 'GROUP_ID_NOT_FOUND' ? group.members.length : null
}

/**
 * Returns the CLI command that sets the offsets from a file. Returns null for share groups, because
 * kafka-share-groups.sh has no `--from-file` option.
 */
function resetFromFileCommand(
  access: ClusterAccess,
  group: {
    readonly connectionId: ConnectionId
    readonly groupId: string
    readonly groupState: GroupState
  },
): string | null {
  if (group.groupState.isShareGroup) return null
  const options = ['--reset-offsets', '--from-file', OFFSETS_FILE, '--execute']
  const { connectionId, groupId, groupState } = group
  return formatKafkaCommand(access.address(connectionId), [
    groupToolName(groupState),
    '--group',
    groupId,
    ...options,
  ])
}
