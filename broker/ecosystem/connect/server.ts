/** What `launch/` needs to run Connect. */

export { readMirrorFile } from './connectors/mirror/mirror-file.ts'
export { withAllowances } from './connectors/mirror/mirror-problem.ts'
export { type FlowHost, runFlows } from './connectors/mirror/run-flows.ts'
export { openConnect } from './open-connect.ts'
export type { OpenClient } from './tasks/kafka-clients.ts'
export { applyNote, runJob, toFailure } from './tasks/run-job.ts'
export type { Job, JobMessage, LaunchJob, Note } from './tasks/task-messages.ts'
export type { WorkerOptions } from './worker-options.ts'
