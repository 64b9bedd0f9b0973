/**
 * What the activity log keeps of a request whose outcome is unknown, so that a later process can read the cluster back.
 * It is stored: add a version of `StoredDoubt` if a field changes.
 */
import { z } from 'zod'
import { ClusterChange } from '#contract/kafka/changes'
import { Identity, Int64 } from '#contract/values'

const OfPartition = { topic: z.string(), partition: z.number().int() }

/** Each kind has the identity of its objects, because another cluster or topic says nothing about the request. */
export const SentRequest = z.intersection(
  z.object({ identity: Identity }),
  z.discriminatedUnion('kind', [
    z.object({
      kind: z.literal('change'),
      change: ClusterChange,
      /** `ObjectState.before`, with references instead of passwords. */
      before: z.record(z.string(), z.string()),
    }),
    z.object({ kind: z.literal('deleteGroup'), groupId: z.string(), offsets: z.string() }),
    z.object({ kind: z.literal('electLeaders') }),
    z.object({ kind: z.literal('removeMember'), groupId: z.string(), memberId: z.string() }),
    z.object({
      kind: z.literal('deleteRecords'),
      topic: z.string(),
      partitions: z.array(
        z.object({ partition: z.number(), startOffset: z.number(), beforeOffset: z.number() }),
      ),
    }),
    z.object({
      kind: z.literal('abortTransaction'),
      ...OfPartition,
      producerId: Int64,
      startOffset: z.number(),
    }),
  ]),
)
export type SentRequest = z.infer<typeof SentRequest>

export const StoredDoubt = z.object({
  version: z.literal(1),
  /** Null if no reading can tell the outcome. */
  request: SentRequest.nullable(),
  /** What happened instead of an answer. */
  reason: z.string(),
  /** True if the request can still be under way. */
  isLate: z.boolean(),
  /** For the entry, if the change turns out to be applied. */
  change: ClusterChange.optional(),
  isUndo: z.boolean().optional(),
})
export type StoredDoubt = z.infer<typeof StoredDoubt>
