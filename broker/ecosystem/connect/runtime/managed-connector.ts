/** What the worker needs of a connector, whether it is built in or runs in Java. */
import { type Config } from '../settings.ts'
import { type Note } from '../tasks/task-messages.ts'
import { type TaskRunner } from './task-runner.ts'
import { type WorkerParts } from './worker-parts.ts'
import { type Status, type TargetState } from './worker-topics.ts'

/** What `/loupe/tasks` says about a task. Java reports no counts and no rate. */
export type TaskReport = Pick<
  TaskRunner,
  'counts' | 'recordsPerSec' | 'restartCount' | 'failure' | 'log' | 'warnings'
> & { readonly isJava?: boolean }

interface Statuses {
  readonly connector: Status
  readonly tasks: ReadonlyMap<number, Status>
}

/** One connector with one config and target state. */
export interface ManagedConnector {
  readonly config: Config
  readonly targetState: TargetState
  readonly tasks: ReadonlyMap<number, TaskReport>
  /** True if the connector itself has failed, and not only a task. */
  readonly hasFailed: boolean
  start(): void
  restartTask(taskId: number): Promise<void>
  /** Tells the running tasks about a note that is already stored. */
  note?(note: Note): void
  /** Restarts the connector without its tasks, if it has a state of its own. */
  restartInstance?(): Promise<void>
  /** If `targetState` still differs afterwards, the worker replaces this object. */
  changeState?(targetState: TargetState): void
  /** Resolves when the offsets are stored. */
  stop(): Promise<void>
  status(): Statuses
  /** Writes the status topic for other tools. `replacement` overrides the states; null deletes them. */
  publishStatus(replacement?: 'UNASSIGNED' | null): Promise<void>
}

/** Also deletes the statuses of tasks that no longer exist. */
export async function publishStatus(
  { topics }: WorkerParts,
  {
    name,
    connector,
    tasks,
    replacement,
  }: Statuses & { name: string; replacement: 'UNASSIGNED' | null | undefined },
): Promise<void> {
  const toJson = (status: Status | undefined) =>
    replacement === null || status === undefined
      ? null
      : JSON.stringify({ ...status, state: replacement ?? status.state, generation: 0 })
  const taskIds = new Set([...tasks.keys(), ...topics.readStatuses(name).tasks.keys()])
  await topics.statuses
    .write([
      [`status-connector-${name}`, toJson(connector)],
      ...[...taskIds].map((id) => [`status-task-${name}-${id}`, toJson(tasks.get(id))] as const),
    ])
    .catch(() => null) // the REST API answers from memory, and the next change writes all statuses again
}

/** Adds a topic to those that a connector has used (KIP-558). */
export function publishTopic(
  { topics, clock }: WorkerParts,
  use: { name: string; connector: string; task: number },
): void {
  const value = JSON.stringify({ topic: { ...use, discoverTimestamp: clock.nowMs() } })
  topics.statuses.write([[`status-topic-${use.name}:connector-${use.connector}`, value]]).catch(() => null) // the list is only informative
}
