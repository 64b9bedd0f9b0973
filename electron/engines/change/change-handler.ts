/** A change handler describes and applies one type of change. The `changes` service lists the handlers. */

import type { Clock } from '#broker/base'
import { type Caveat } from '#contract/caveat'
import { type ImplementsArea } from '#contract/define'
import type { Reassignment } from '#contract/kafka/balancer'
import type { ChangePreview, ClusterChange } from '#contract/kafka/changes'
import type { OffsetsResult } from '#contract/kafka/offsets'
import { type schemas } from '#contract/kafka/schemas'
import type { ConnectionId } from '#contract/values'
import type {
  ClusterAddress,
  ClusterView,
  ConnectAccess,
  createKsqlRequests,
  NewActivityEntry,
  OwnerFacts,
} from '../cluster/index.ts'
import type { Reading } from './carry-out.ts'
import type { Outcome } from './outcome.ts'

/** The parts of other services that carry out changes. They neither check the write protection nor log. */
export interface ChangeRunners {
  readonly balancer: {
    /** @throws AppError if the moves cannot start. */
    check(plan: Reassignment, context: ChangeContext): Promise<object>
    start(plan: Reassignment, context: ChangeContext): Promise<void>
  }
  readonly ksql: ReturnType<typeof createKsqlRequests>
  readonly checkSchema: ImplementsArea<typeof schemas>['check']
  readonly offsets: {
    setOffsets(
      change: Extract<ClusterChange, { type: 'groupOffsets' }>,
      context: ChangeContext,
    ): Promise<ChangeOutcome>
  }
}

/** The outcome of a change, with what only its handler knows. */
export type ChangeOutcome = Outcome & {
  /** Replaces the fields of the entry that are derived from the description. */
  readonly activity?: NewActivityEntry
  readonly offsets?: OffsetsResult
  /** The properties of the object that only the reply to the change tells. */
  readonly leftAs?: ObjectState['after']
}

export interface ChangeContext {
  readonly connectionId: ConnectionId
  readonly runner: <Name extends keyof ChangeRunners>(name: Name) => ChangeRunners[Name]
  readonly client: ClusterView
  readonly address: ClusterAddress
  readonly connect: ConnectAccess
  readonly readOwners?:
    | ((
        id: ConnectionId,
        signal: AbortSignal,
      ) => Promise<OwnerFacts & { readonly caveats: readonly Caveat[] }>)
    | undefined
  /** All changes that are previewed or applied together, in the order in which they are applied. */
  readonly changes: readonly ClusterChange[]
  /** False while the changes are applied. Nobody reads the consequences then, so they need no estimates. */
  readonly isPreview: boolean
  /** True while the user types. The change is then neither validated nor estimated, because a broker logs each refused request. */
  readonly isDraft?: boolean
  readonly clock: Clock
  readonly signal: AbortSignal
}

/** The properties that a change overwrites. An undo compares its `before` with the `after` of the undone change. */
export interface ObjectState {
  /** For example `topic/orders`. */
  readonly object: string
  readonly before: Readonly<Record<string, string>>
  readonly after: Readonly<Record<string, string>>
}

/** Returns the state for a change of one property. */
export function toPropertyState(
  object: string,
  property: string,
  values: Record<'before' | 'after', string | number | null | undefined>,
): ObjectState {
  const toProperties = (value: typeof values.before) =>
    value === null || value === undefined ? {} : { [property]: String(value) }
  return { object, before: toProperties(values.before), after: toProperties(values.after) }
}

export interface ChangeDescription
  extends Pick<
    ChangePreview,
    'destroysData' | 'affects' | 'conflict' | 'use' | 'caveat' | 'identity' | 'lines'
  > {
  readonly state?: ObjectState
  /** The harm that the handler has found while it read the object. The preview has it among its caveats. */
  readonly risk?: string | null | undefined
  /** What is applied instead: the change that overrides `conflict`, or one with the state that a retry needs. */
  readonly forcedChange?: ClusterChange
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

/**
 * Both ways to apply send each request once (`sentOnce`), and may reject with the error of the broker or service. They
 * never reject after the cluster has accepted the change. The `boundTo` of their changes has the objects that
 * `describe` has just seen.
 */
export type ChangeHandler<Change extends ClusterChange> = ChangeReader<Change> &
  (
    | { readonly apply: (change: Change, context: ChangeContext) => Promise<ChangeOutcome> }
    | {
        /** Gets all changes of its type, or the configs of one resource. Returns one outcome for each. */
        readonly applyTogether: (
          changes: readonly Change[],
          context: ChangeContext,
        ) => Promise<ChangeOutcome[]>
      }
  )

interface ChangeReader<Change extends ClusterChange> {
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
  /**
   * Reads the object after a request without an answer. `before` is that of the described `state`. Rejects if the
   * object cannot be read: a failed read must not pass for a missing object.
   */
  readonly readBack: (
    change: Change,
    context: ChangeContext,
    before: ObjectState['before'],
  ) => Promise<Reading>
  /** True if a change takes several requests, so that a refusal does not prove that nothing has changed. */
  readonly isStepwise?: boolean
  /** Adds to the `undo` from `describe` what is known only after the change was applied. */
  readonly completeUndo?: (
    change: Change,
    context: ChangeContext,
    undo: ClusterChange,
  ) => Promise<ClusterChange>
}
