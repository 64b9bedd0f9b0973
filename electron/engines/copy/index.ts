/**
 * Copies records between topics and files (ADR 32), and makes exact copies of a cluster's logs (`exact/`).
 *
 * The plan of a copy decides which places repeat a hidden value (`plan/plan-hidden-copies.ts`), because a tombstone has
 * no value that shows what its key contains.
 */

export { checkpointPath, createFirstCheckpoint, openCheckpoints } from './checkpoint.ts'
export { exactContract, MAX_PLANS, type RunCall } from './exact/exact-copy-contract.ts'
export { type Plan, planExactCopy } from './exact/plan-exact-copy.ts'
export { previewMasking, runExactCopy } from './exact/run-exact-copy.ts'
export { countOffsets } from './exact/search-period.ts'
export type { Reading } from './exact/source-log.ts'
export { chooseFileFormat } from './files/choose-file-format.ts'
export { findOriginal, listSchemaIds } from './files/original.ts'
export { Clients } from './open-source.ts'
export { planCopy } from './plan/plan-copy.ts'
export { CopyRun } from './run-copy.ts'
export { Decisions, type PlanCall, ResolvedSpec, workerContract } from './worker-contract.ts'
