/** What Loupe says of a consumer group and of its partitions. `electron/services/history/verdict/` decides it. */
import { z } from 'zod'
import { Figure } from '../figure.ts'
import { PartitionIndex } from '../values.ts'

/** From the worst to the best. */
export const VerdictKind = z.enum(['stuck', 'stopped', 'slow', 'unknown', 'keepsUp'])
export type VerdictKind = z.infer<typeof VerdictKind>

/** The evidence for a verdict. `electron/services/history/verdict/verdict-text.ts` has a sentence for each. */
export const VerdictCause = z.enum([
  'passedOver',
  'noProgress',
  'restarts',
  'transaction',
  'noMembers',
  'unassigned',
  'notCommitted',
  'leftOver',
  'newPartition',
  'rebalancing',
  'backlog',
  'watching',
  'withinStep',
  'checkpoints',
  'noCommit',
  'beyondEnd',
  'noDelay',
  'none',
])
export type VerdictCause = z.infer<typeof VerdictCause>

const VerdictFields = {
  kind: VerdictKind,
  cause: VerdictCause,
  /** A clause without a capital letter or a full stop, such as `has no members`. Empty if there is nothing to add. */
  reason: z.string(),
}

/** The delay and the verdict of one partition of a group. */
export const PartitionVerdict = z.object({
  ...VerdictFields,
  topic: z.string(),
  partition: PartitionIndex,
  /** The committed offset at the time of the sample. Null if there is none, or if it is unknown. */
  offset: z.number().nullable(),
  /** The first offset that can hold an unread record. Null if no record is known to wait. */
  nextOffset: z.number().nullable(),
  delay: Figure,
  /** For how many seconds the commit has not moved, if a record waits. It is a lower bound unless Loupe saw the last move. */
  standstill: Figure.optional(),
})
export type PartitionVerdict = z.infer<typeof PartitionVerdict>

/** The verdict of a group is that of its worst partition. Left-over offsets do not count. */
export const GroupVerdict = z.object({
  ...VerdictFields,
  /** The offset that a stuck group has not advanced past for the longest time. The cause can be a later record, or none. */
  stuckAt: z.object({ topic: z.string(), partition: PartitionIndex, offset: z.number() }).optional(),
  /** True if the group is stuck, or a minute behind and not given up. Null while its delay is too unsure to tell. */
  needsAttention: z.boolean().nullable(),
})
export type GroupVerdict = z.infer<typeof GroupVerdict>

/** The words for a verdict. */
export const VERDICT_LABELS = {
  stuck: 'Stuck',
  stopped: 'Stopped',
  slow: 'Slow',
  unknown: 'Unknown',
  keepsUp: 'Keeps up',
} as const satisfies Record<VerdictKind, string>
