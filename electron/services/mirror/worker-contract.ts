/** The methods of the thread that reads both sides of mirrors. It comes from the same build, so nothing is validated. */

import { z } from 'zod'
import { type Caveat } from '#contract/caveat'
import { query, stream } from '#contract/define'
import type { ConnectorConfig } from '#contract/kafka/connect'
import type { Drill, MirrorPlan, MirrorStatus, Verification } from '#contract/kafka/mirror'
import type { ClusterAddress } from '../../engines/cluster/index.ts'

export interface SideAddress {
  /** The name of the connection. */
  readonly name: string
  /** A text says why the cluster cannot be reached. */
  readonly address: ClusterAddress | string
}

/** What the worker has stored about a partition. */
interface StoredPosition {
  /** The next offset to copy. */
  readonly offset: number
  /** The topics for which the offset is valid. Java stores no ids. */
  readonly topicIds: Readonly<Record<'source' | 'target', string | null>>
}

export interface MirrorCall {
  readonly source: SideAddress
  readonly target: SideAddress
  /** The config of the source connector, with the groups of the checkpoint connector. */
  readonly config: ConnectorConfig
  /** By `partitionKey`. */
  readonly storedPositions: Readonly<Record<string, StoredPosition>>
  readonly syncsGroupOffsets: boolean
}

/** The offsets of groups, by group id and `partitionKey`. The topics have their names on the source. */
export type GroupOffsets = readonly (readonly [string, Readonly<Record<string, number>>])[]

/** A consumer of committed records can read from `start` to before `end`. */
export interface Bounds {
  readonly start: number
  readonly end: number
  /** Beyond `end` while a transaction is open. Other producers can have committed records there. */
  readonly highWatermark: number
}

/** What a fail-over would find on the target. */
export interface TargetNote {
  /** By the `partitionKey` of the source. Null stands for a partition that does not answer. */
  readonly bounds: Readonly<Record<string, Bounds | null>>
  readonly committed: GroupOffsets
  readonly checkpoints: GroupOffsets
  readonly activeGroupIds: readonly string[]
  readonly mayHideTopics: boolean
  readonly caveats: readonly Caveat[]
}

export interface DrillCall extends MirrorCall {
  /** Null notes the target now. */
  readonly note: TargetNote | null
  /** When the drill had stopped the source, or null if it has not stopped it. */
  readonly stoppedAtMs: number | null
  /** The groups that the source had before it was stopped. */
  readonly groupIds: readonly string[]
  readonly report: Drill
}

const Call = z.custom<MirrorCall>()

export interface Inspection extends Pick<MirrorPlan, 'findings' | 'topics'> {
  /** The copies that already exist on the target. */
  readonly existingCopies: readonly { readonly remoteTopic: string; readonly isCompacted: boolean }[]
}

export const workerContract = {
  mirrors: {
    inspect: query({
      doc: 'Checks both clusters for a new mirror.',
      input: Call,
      output: z.custom<Inspection>(),
    }),
    status: query({
      doc: 'Reads the lag and the groups.',
      input: Call,
      output: z.custom<MirrorStatus>(),
    }),
    noteTarget: query({
      doc: 'Reads only the target.',
      input: Call,
      output: z.custom<TargetNote>(),
    }),
    verify: stream({ doc: 'Compares the records.', input: Call, item: z.custom<Verification>() }),
    drill: stream({
      doc: 'Runs a drill.',
      input: z.custom<DrillCall>(),
      item: z.custom<Drill>(),
    }),
  },
} as const
