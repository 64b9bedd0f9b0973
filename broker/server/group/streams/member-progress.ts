/**
 * Moves a member towards its target. It first revokes tasks, and then gets those that are free. So a task is active on at
 * most one member, and a process has it at most once, because its threads share one state directory.
 */
import type { StreamsGroupCurrentMemberAssignmentValue as StoredProgress } from '../../../protocol/generated/streams-group-current-member-assignment-value.ts'
import {
  areSameTasks,
  countCommonTasks,
  countTasks,
  filterTasks,
  fromLists,
  NO_TASKS,
  type TaskId,
  type TaskList,
  type Tasks,
  toLists,
  toTaskId,
} from './tasks.ts'

/** The stored states of a member. */
export const MEMBER_STATE = { stable: 1, unrevoked: 2, unreleased: 3 } as const

/** The epoch and the current tasks of a member. */
export interface MemberProgress {
  readonly memberEpoch: number
  readonly previousMemberEpoch: number
  readonly state: number
  readonly assigned: Tasks
  readonly revoking: Tasks
  /** The member epoch at which it got each active task. A commit with an older epoch comes from a zombie. */
  readonly assignmentEpochs: ReadonlyMap<TaskId, number>
}

/** The progress of a member that joins. */
export const NO_PROGRESS: MemberProgress = {
  memberEpoch: 0,
  previousMemberEpoch: 0,
  state: MEMBER_STATE.stable,
  assigned: NO_TASKS,
  revoking: NO_TASKS,
  assignmentEpochs: new Map(),
}

interface Step {
  readonly target: Tasks
  readonly targetEpoch: number
  /** The tasks that the member says it has, or null if they have not changed. */
  readonly reported: Tasks | null
  readonly isFree: (task: TaskId, role: keyof Tasks) => boolean
}

/** Returns the progress after the next step, or the same object if no step is possible. */
export function advance(
  member: MemberProgress,
  { target, targetEpoch, reported, isFree }: Step,
): MemberProgress {
  const stillHasAny = (tasks: Tasks) => countCommonTasks(tasks, reported ?? tasks) > 0
  const isAtTargetEpoch = member.memberEpoch === targetEpoch
  if ((member.state === MEMBER_STATE.stable && isAtTargetEpoch) || stillHasAny(member.revoking)) return member
  const kept = filterTasks(member.assigned, (task, role) => target[role].has(task))
  const revoking = filterTasks(member.assigned, (task, role) => !target[role].has(task))
  if (stillHasAny(revoking)) return { ...member, state: MEMBER_STATE.unrevoked, assigned: kept, revoking }
  const assigned = filterTasks(target, (task, role) => kept[role].has(task) || isFree(task, role))
  const state = countTasks(assigned) === countTasks(target) ? MEMBER_STATE.stable : MEMBER_STATE.unreleased
  if (isAtTargetEpoch && state === member.state && areSameTasks(assigned, member.assigned)) return member
  const epochOf = (task: TaskId) =>
    (kept.active.has(task) ? member.assignmentEpochs.get(task) : null) ?? targetEpoch
  return {
    memberEpoch: targetEpoch,
    previousMemberEpoch: isAtTargetEpoch ? member.previousMemberEpoch : member.memberEpoch,
    state,
    assigned,
    revoking: NO_TASKS,
    assignmentEpochs: new Map([...assigned.active].map((task) => [task, epochOf(task)])),
  }
}

/** Returns the value of the member's record. */
export function toStoredProgress({
  assigned,
  revoking,
  assignmentEpochs,
  ...epochs
}: MemberProgress): StoredProgress {
  const withEpochs = (list: TaskList) => ({
    ...list,
    assignmentEpochs: list.partitions.map(
      (partition) => assignmentEpochs.get(toTaskId(list.subtopologyId, partition)) ?? epochs.memberEpoch,
    ),
  })
  const withoutEpochs = (list: TaskList) => ({ ...list, assignmentEpochs: null })
  const [assignedLists, revokingLists] = [toLists(assigned), toLists(revoking)]
  return {
    ...epochs,
    activeTasks: assignedLists.activeTasks.map(withEpochs),
    standbyTasks: assignedLists.standbyTasks.map(withoutEpochs),
    warmupTasks: [],
    activeTasksPendingRevocation: revokingLists.activeTasks.map(withEpochs),
    standbyTasksPendingRevocation: revokingLists.standbyTasks.map(withoutEpochs),
    warmupTasksPendingRevocation: [],
  }
}

/** The inverse of `toStoredProgress`. */
export function fromStoredProgress(value: StoredProgress): MemberProgress {
  const { memberEpoch, previousMemberEpoch, state, activeTasks, activeTasksPendingRevocation } = value
  return {
    memberEpoch,
    previousMemberEpoch,
    state,
    assigned: fromLists(value),
    revoking: fromLists({
      activeTasks: activeTasksPendingRevocation,
      standbyTasks: value.standbyTasksPendingRevocation,
    }),
    assignmentEpochs: new Map(
      [...activeTasks, ...activeTasksPendingRevocation].flatMap(
        ({ subtopologyId, partitions, assignmentEpochs }) =>
          partitions.map(
            (partition, index) =>
              [toTaskId(subtopologyId, partition), assignmentEpochs?.[index] ?? memberEpoch] as const,
          ),
      ),
    ),
  }
}
