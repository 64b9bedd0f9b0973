/** Builds the input of `changes.apply`, and reads its result, for callers that apply one change. */

import { AppError } from '#contract/errors'
import type { ChangeResult, ClusterChange } from '#contract/kafka/changes'
import type { OffsetsResult } from '#contract/kafka/offsets'
import type { ConnectionId, Identity } from '#contract/values'

type OffsetsChange = Extract<ClusterChange, { type: 'groupOffsets' }>

/** A planned reset of the offsets of a group. */
export interface OffsetReset {
  readonly connectionId: ConnectionId
  readonly groupId: string
  readonly offsets: readonly Omit<OffsetsChange['offsets'][number], 'metadata'>[]
  readonly reason: string
  /** The `identity` of the plan. */
  readonly identity?: Identity | undefined
  readonly confirmation?: string | undefined
}

/** Returns the input of `changes.apply` for a reset. */
export function toResetInput({
  connectionId,
  groupId,
  offsets,
  reason,
  identity,
  confirmation,
}: OffsetReset) {
  const change: OffsetsChange = {
    type: 'groupOffsets',
    groupId,
    offsets: offsets.map((row) => ({ ...row, metadata: '' })),
    reason,
    ...(identity && { boundTo: identity }),
  }
  return { connectionId, changes: [{ change }], confirmation }
}

/** Returns the result for each partition of a reset. @throws AppError with code `broker-error` if nothing was reset. */
export function requireResetResult([result]: readonly ChangeResult[]): OffsetsResult {
  if (result?.offsets === undefined || result.state === 'unknown') throw toError(result)
  return result.offsets
}

/** @throws AppError with code `broker-error` unless the change has succeeded. */
export function requireDone([result]: readonly ChangeResult[]): void {
  if (result?.state !== 'done') throw toError(result)
}

function toError(result: ChangeResult | undefined): AppError {
  const code = result?.state === 'unknown' ? 'outcome-unknown' : 'broker-error'
  return new AppError(code, result?.error ?? 'The change has no result.')
}
