/** A change handler describes and applies one type of change. The `changes` service lists the handlers. */

import type { KafkaClient } from '#broker'
import type { Clock } from '#broker/base/clock'
import type { Reassignment } from '#contract/balancer'
import type { ClusterChange } from '#contract/changes'
import type { OffsetsResult } from '#contract/offsets'
import type { ConnectionId } from '#contract/values'
import type { ConnectAccess } from '../connect/connect-access.ts'
import type { createKsqlRequests } from '../ksql-requests.ts'
import type { ClusterAddress, NewActivityEntry } from './cluster-access.ts'

/** The parts of other services that carry out changes. They neither check the write protection nor log. */
export interface ChangeRunners {
  readonly balancer: {
    /** @throws AppError if the moves cannot start. */
    check(plan: Reassignment, context: ChangeContext): Promise<object>
    start(plan: Reassignment, context: ChangeContext): Promise<void>
  }
  readonly ksql: ReturnType<typeof createKsqlRequests>
  readonly offsets: {
    setOffsets(
      change: Extract<ClusterChange, { type: 'groupOffsets' }>,
      context: ChangeContext,
    ): Promise<ChangeOutcome>
  }
}

/** The result of a change that can succeed in part. */
export interface ChangeOutcome {
  readonly error: string | null
  /** Replaces the entry that is derived from the description. */
  readonly activity?: NewActivityEntry
  readonly offsets?: OffsetsResult
}

export interface ChangeContext {
  readonly connectionId: ConnectionId
  readonly runner: <Name extends keyof ChangeRunners>(name: Name) => ChangeRunners[Name]
  readonly client: KafkaClient
  readonly address: ClusterAddress
  readonly connect: ConnectAccess
  /** All changes that are previewed or applied together, in the order in which they are applied. */
  readonly changes: readonly ClusterChange[]
  readonly clock: Clock
  readonly signal: AbortSignal
}

export interface ChangeDescription {
  /** For example `Change config`. */
  readonly action: string
  readonly objectName: string
  /** The changed property, such as the name of a config. */
  readonly property: string
  readonly before: string | null
  readonly after: string | null
  readonly consequence: string
  readonly isPermanent: boolean
  /** The equivalent command for a POSIX shell. */
  readonly command: string
  /** The change that restores `before`, or null if the change cannot be undone. */
  readonly undo: ClusterChange | null
  /** The reason why the change would fail, or null. */
  readonly problem: string | null
}

export interface ChangeHandler<Change extends ClusterChange> {
  /**
   * Returns a key that identifies what the change modifies, such as one config of one topic. Only one change per key
   * can be staged.
   */
  readonly targetOf: (change: Change) => string
  /** Reads the current values from the cluster. Returns one description for each change, in order. */
  readonly describe: (
    changes: readonly Change[],
    context: ChangeContext,
  ) => Promise<readonly ChangeDescription[]>
  /** Applies the change. Rejects with the error of the broker or registry. */
  readonly apply: (change: Change, context: ChangeContext) => Promise<ChangeOutcome | void>
  /**
   * Returns the change that undoes this change. Called after `apply` has succeeded. If a handler has no `findUndo`, the
   * `undo` from `describe` is used.
   */
  readonly findUndo?: (change: Change, context: ChangeContext) => Promise<ClusterChange | null>
}
