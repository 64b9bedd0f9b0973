/**
 * The methods of the thread that copies records. The caller and the thread come from the same build, so the inputs and
 * outputs are not validated.
 */

import { z } from 'zod'
import { COMPRESSION_NAMES } from '#broker/protocol'
import type { MaskingRules } from '#contract/app/settings'
import { Caveats } from '#contract/caveat'
import { query, stream } from '#contract/define'
import {
  type CopyPlan,
  CopyProgress,
  CopySpec,
  type CopySpeed,
  FileLayout,
  FileSource,
  TopicSource,
} from '#contract/kafka/copy'
import { WritePlan } from '#contract/types/write-plan'
import type { ClusterAddress } from '../cluster/index.ts'
import { RulePlan } from './plan/rule-plan.ts'
import type { RuleSettings } from './transform/compile-rule.ts'

/** A copy whose SQL result has become a file, and whose file target has its name. */
export const ResolvedSpec = CopySpec.extend({
  source: z.discriminatedUnion('type', [TopicSource, FileSource]),
})
export type ResolvedSpec = z.infer<typeof ResolvedSpec>

/** What a plan decides, and all runs of a copy keep to. */
export const Decisions = z.object({
  partitions: CopyProgress.shape.partitions,
  /** What the ranges in `partitions` can lack. */
  caveats: Caveats.default([]),
  /** The id of the source topic, or the fingerprint of the file. */
  sourceId: z.string().nullable(),
  /** Another cluster can take over an address. Absent for a file. */
  sourceClusterId: z.string().optional(),
  targetClusterId: z.string().optional(),
  /**
   * A copy must continue with the rows that it has counted. In version 1, each table has a header, and neither the
   * exports of other tools nor columns in plain text are detected. Before version 3, the arrays in the lines of
   * NDJSON are split into their objects. Before version 4, `{"Records": […]}` is one row. Before version 5,
   * a row of units is data, and numbers with thousands separators are text. Before version 6, the apostrophe
   * before a formula is removed from each cell, and stays in the name of a column.
   */
  layoutVersion: z.number().int().default(1),
  /** Only for display. */
  fileLayout: FileLayout.optional(),
  compression: z.enum(COMPRESSION_NAMES),
  partitioning: z.enum(['same', 'key']),
  hasTransactions: z.boolean(),
  newTopic: z
    .object({
      partitionCount: z.number().int(),
      /** True if the rest of a file can name higher partitions than the sample. */
      isCountOpen: z.boolean(),
      configs: z.record(z.string(), z.string()),
    })
    .nullable(),
  /** The schemas of the values, oldest first, if the plan has seen all, or if a file starts with a newer one. They are registered in this order. */
  valueSchemaIds: z.array(z.number().int()),
  /** Within one registry: the schemas for the subjects that the target lacks. See `target-subjects.ts`. */
  newSubjects: z
    .array(z.object({ part: z.enum(['key', 'value']), id: z.number().or(z.string()) }))
    .optional(),
  /** The parts that had no subject in the target. Their text stays text, also after the import has registered the file's schemas. */
  plainParts: z.array(z.enum(['key', 'value'])).optional(),
  /** Absent for a file, and for most copies that 0.9.0 or an earlier release has started. */
  writePlan: WritePlan.optional(),
  rulePlan: RulePlan.optional(),
  /** True if the source deletes records at least as soon as the target does. */
  expiresInSource: z.boolean().optional(),
  /** The end of each partition of a compacted target before the copy. Absent if no record can replace a newer one. */
  targetBefore: z.object({ atMs: z.number(), endOffsets: z.record(z.string(), z.number()) }).optional(),
})
export type Decisions = z.infer<typeof Decisions>

export interface PlanCall extends RuleSettings {
  readonly spec: ResolvedSpec
  /** Null for a file. */
  readonly sourceAddress: ClusterAddress | null
  readonly targetAddress: ClusterAddress | null
  /** If true, a plan does not ask for coordinators, because that can create their topics. */
  readonly isTargetReadOnly: boolean
  /** The rules that mask the preview and an export. Undefined while masking is off. */
  readonly screenMasking: MaskingRules | undefined
  /** If true, a plan lists the readable fields also if nothing masks them. */
  readonly leavesProduction?: boolean
  /** The plan that the user has seen. */
  readonly writePlan?: WritePlan | undefined
}

export interface RunCall extends PlanCall {
  readonly id: string
  readonly decisions: Decisions
  readonly checkpointFile: string
  /** If true, the run only completes the target of a cancelled copy. */
  readonly isCancelled: boolean
}

export interface RunEvent {
  readonly progress: CopyProgress
  readonly isComplete: boolean
}

export const workerContract = {
  copier: {
    plan: query({
      doc: 'Runs a copy on a sample.',
      input: z.custom<PlanCall>(),
      output: z.custom<{ plan: CopyPlan; decisions: Decisions; copyId: string | undefined }>(),
    }),
    run: stream({
      doc: 'Continues a copy from its checkpoint, and sends the progress after each commit.',
      input: z.custom<RunCall>(),
      item: z.custom<RunEvent>(),
    }),
    steer: query({
      doc: 'Changes the speed of a run. Without a speed, it makes the run commit and end.',
      input: z.custom<{ id: string; speed: CopySpeed | null }>(),
      output: z.null(),
    }),
  },
} as const
