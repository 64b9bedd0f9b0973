/**
 * Computes the target assignment of a Streams group. The members' numbers of active tasks differ by at most one. Within
 * that rule, a task stays with its member, or moves to a process that has its state. No process gets a task twice.
 */
import { assert } from '../../../base/index.ts'
import { parseTaskId, type TaskId, type Tasks } from './tasks.ts'

/** A member, with its previous target. */
export interface Assignee {
  readonly memberId: string
  readonly processId: string
  readonly previous: Tasks
}

type Slot = Assignee & Record<keyof Tasks, Set<TaskId>>

/** `standbyCounts` contains every task. A task gets fewer standbys if there are too few processes. */
export function assignTasks(
  members: readonly Assignee[],
  standbyCounts: ReadonlyMap<TaskId, number>,
): Map<string, Tasks> {
  assert(members.length > 0, 'a group that gets an assignment has a member')
  const slots = members.map((member): Slot => ({ ...member, active: new Set(), standby: new Set() }))
  const owners = assignActiveTasks(slots, new Set(standbyCounts.keys()))
  assert(owners.size === standbyCounts.size, 'every task is active on one member')
  const standbyQuota = [...standbyCounts.values()].reduce((sum, count) => sum + count, 0) / slots.length
  for (const [task, owner] of owners) {
    let candidates = slots
    let holder: Slot | undefined = owner
    for (let count = standbyCounts.get(task) ?? 0; count > 0; count -= 1) {
      const processId = holder?.processId
      candidates = candidates.filter((slot) => slot.processId !== processId)
      holder =
        candidates.find((slot) => hasState(slot, task) && slot.standby.size < standbyQuota) ??
        findLeastLoaded(candidates)
      holder?.standby.add(task)
    }
  }
  return new Map(slots.map(({ memberId, active, standby }) => [memberId, { active, standby }]))
}

function assignActiveTasks(slots: readonly Slot[], freeTasks: Set<TaskId>): Map<TaskId, Slot> {
  const owners = new Map<TaskId, Slot>()
  const quota = Math.floor(freeTasks.size / slots.length)
  let extraCount = freeTasks.size % slots.length
  const hasRoom = ({ active }: Slot) => active.size < quota + Math.min(1, extraCount)
  const give = (task: TaskId, slot: Slot | undefined) => {
    if (slot === undefined || !hasRoom(slot) || !freeTasks.delete(task)) return
    if (slot.active.size === quota) extraCount -= 1
    slot.active.add(task)
    owners.set(task, slot)
  }
  // In this order, a member that loses tasks keeps a part of each subtopology.
  const byPartition = (a: TaskId, b: TaskId) => parseTaskId(a).partition - parseTaskId(b).partition
  for (const slot of slots) for (const task of [...slot.previous.active].sort(byPartition)) give(task, slot)
  for (const task of freeTasks) {
    const processIds = new Set(slots.filter((slot) => hasState(slot, task)).map(({ processId }) => processId))
    give(task, findLeastLoaded(slots.filter(({ processId }) => processIds.has(processId))))
  }
  for (const task of freeTasks) give(task, findLeastLoaded(slots))
  return owners
}

function hasState({ previous }: Slot, task: TaskId): boolean {
  return previous.active.has(task) || previous.standby.has(task)
}

function findLeastLoaded(slots: readonly Slot[]): Slot | undefined {
  const loadOf = ({ active, standby }: Slot) => active.size + standby.size
  return slots.reduce<Slot | undefined>(
    (best, slot) => (best && loadOf(best) <= loadOf(slot) ? best : slot),
    undefined,
  )
}
