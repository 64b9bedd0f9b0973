/** The tasks of Streams groups. A task processes one partition number of all inputs of a subtopology. */

/** `SUBTOPOLOGY_PARTITION`, as Kafka Streams writes it. */
export type TaskId = string

/** The tasks of one subtopology, as requests and records contain them. */
export interface TaskList {
  readonly subtopologyId: string
  readonly partitions: readonly number[]
  readonly assignmentEpochs?: readonly number[] | null
}

/** The tasks of a member. The coordinator assigns no warm-up tasks. */
export interface Tasks {
  readonly active: ReadonlySet<TaskId>
  readonly standby: ReadonlySet<TaskId>
}

/** An empty assignment. */
export const NO_TASKS: Tasks = { active: new Set(), standby: new Set() }

/** The inverse of `parseTaskId`. */
export function toTaskId(subtopologyId: string, partition: number): TaskId {
  return `${subtopologyId}_${partition}`
}

/** A subtopology id can contain underscores. */
export function parseTaskId(task: TaskId): { subtopologyId: string; partition: number } {
  const index = task.lastIndexOf('_')
  return { subtopologyId: task.slice(0, index), partition: Number(task.slice(index + 1)) }
}

/** Reads the lists of a request or record. */
export function fromLists({
  activeTasks,
  standbyTasks,
}: Record<'activeTasks' | 'standbyTasks', readonly TaskList[] | null>): Tasks {
  const toSet = (lists: readonly TaskList[] | null) =>
    new Set(
      lists?.flatMap(({ subtopologyId, partitions }) =>
        partitions.map((partition) => toTaskId(subtopologyId, partition)),
      ),
    )
  return { active: toSet(activeTasks), standby: toSet(standbyTasks) }
}

/** Returns the sorted lists for a response or record. */
export function toLists({ active, standby }: Tasks) {
  return { activeTasks: toList(active), standbyTasks: toList(standby), warmupTasks: [] }
}

/** Keeps the tasks for which `predicate` returns true. */
export function filterTasks(tasks: Tasks, predicate: (task: TaskId, role: keyof Tasks) => boolean): Tasks {
  const filter = (role: keyof Tasks) => new Set([...tasks[role]].filter((task) => predicate(task, role)))
  return { active: filter('active'), standby: filter('standby') }
}

/** The number of tasks in both roles. */
export function countTasks({ active, standby }: Tasks): number {
  return active.size + standby.size
}

/** The number of tasks that have the same role in both. */
export function countCommonTasks(left: Tasks, right: Tasks): number {
  return countTasks(filterTasks(left, (task, role) => right[role].has(task)))
}

/** True if both have the same tasks in the same roles. */
export function areSameTasks(left: Tasks, right: Tasks): boolean {
  return left === right || countCommonTasks(left, right) === Math.max(countTasks(left), countTasks(right))
}

function toList(tasks: ReadonlySet<TaskId>): TaskList[] {
  const partitionsById = new Map<string, number[]>()
  for (const { subtopologyId, partition } of [...tasks].sort().map(parseTaskId)) {
    const partitions = partitionsById.get(subtopologyId) ?? []
    partitions.push(partition)
    partitionsById.set(subtopologyId, partitions)
  }
  return [...partitionsById].map(([subtopologyId, partitions]) => ({
    subtopologyId,
    partitions: partitions.sort((a, b) => a - b),
  }))
}
