/** Deletes a group. Its undo commits the offsets again. */
import type { Clock } from '#broker/base'
import { int64FromJson } from '#broker/protocol'
import type { AppServices } from '#contract'
import { AppError } from '#contract/errors'
import {
  combineErrors,
  formatCommittedOffsets,
  readIdentities,
  requireApplied,
  runCheckedRequest,
  sentOnce,
} from '../../engines/change/index.ts'
import {
  type ClusterAccess,
  formatKafkaCommand,
  isRefusal,
  readPositions,
  toOffsetsChange,
  toSavedOffsets,
} from '../../engines/cluster/index.ts'

const HIDDEN_TOPICS_CAVEAT =
  'If the group had offsets in topics that your user could not see, those are not restored.'

export async function deleteGroup(
  access: ClusterAccess,
  { connectionId, groupId, expectedOffsets }: Parameters<AppServices['groups']['delete']>[0],
  { clock, signal }: { readonly clock: Clock; readonly signal: AbortSignal },
) {
  const client = access.client(connectionId)
  client.forget()
  const [state, caveats] = await Promise.all([
    readPositions(client, { groupId, additionalPartitions: [] }, signal).catch((error: unknown) => {
      // A user who may delete a group need not be allowed to read its offsets.
      if (isRefusal(error)) return null
      throw error
    }),
    client.findHidden(['topics'], signal),
  ])
  const offsets =
    state === null ? [] : toSavedOffsets(state, state.positions).filter(({ offset }) => offset !== null)
  const offsetsText = formatCommittedOffsets(offsets)
  const expectedText = formatCommittedOffsets(
    expectedOffsets?.map((row) => ({
      ...row,
      offset: row.committedOffset === null ? null : int64FromJson(row.committedOffset),
    })) ?? offsets,
  )
  if (offsetsText !== expectedText)
    throw new AppError(
      'invalid-input',
      `Nothing was deleted, because the offsets of ${groupId} have changed since you saw them. They are now: ${offsetsText || 'none'}.`,
    )
  const identity = (
    await readIdentities(
      client,
      offsets.map(({ topic }) => topic),
      signal,
    )
  )()
  // A commit cannot create a share group again.
  const undo =
    offsets.length === 0 || state?.isShareGroup
      ? null
      : {
          ...toOffsetsChange(groupId, { from: [], to: offsets }),
          boundTo: identity,
          ...(caveats.length > 0 && { caveat: HIDDEN_TOPICS_CAVEAT }),
        }
  const command = formatKafkaCommand(access.address(connectionId), [
    'kafka-consumer-groups.sh',
    '--delete',
    '--group',
    groupId,
  ])
  const outcome = await runCheckedRequest(access, {
    clock,
    signal,
    entry: {
      connectionId,
      action: 'Delete group',
      objectName: groupId,
      before: null,
      after: null,
      command,
      undo,
    },
    request: { kind: 'deleteGroup', identity, groupId, offsets: offsetsText },
    send: async () => {
      const results = await client.admin.deleteGroups([groupId], sentOnce(signal))
      return combineErrors(
        results.map(({ error }) => error),
        'Delete group',
      )
    },
  })
  requireApplied(outcome)
  return {}
}
