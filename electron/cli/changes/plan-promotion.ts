/** Selects the differences that `loupe promote` applies, and previews them. */
import { countOf } from '#broker/base'
import { formatNames } from '#broker/data'
import type { ClusterDifference } from '#contract/kafka/config-files'
import { splitIntoBatches } from '#logic/changes/change-batches'
import type { ClusterContext } from '../read-cluster.ts'
import type { Step } from './apply-steps.ts'

export async function planPromotion(
  { client, connectionId, options }: ClusterContext,
  differences: readonly ClusterDifference[],
  choice: {
    readonly prunes: boolean
    readonly hasBrokerConfigs: boolean
    readonly sourceName: string
    readonly targetName: string
  },
): Promise<{ steps: Step[]; notes: string[] }> {
  const offered = differences.filter(({ kind }) => kind !== 'broker' || choice.hasBrokerConfigs)
  const removals = offered.filter(({ isRemoval }) => isRemoval)
  const isReplaced = ({ name, change }: ClusterDifference) =>
    choice.prunes &&
    change !== null &&
    ['saveConnector', 'role', 'registerSchema', 'schemaSettings'].includes(change.type) &&
    removals.some((each) => each.name === name && each.change?.type === change.type)
  const selected = [
    ...offered.filter((each) => !each.isRemoval && !isReplaced(each)),
    ...(choice.prunes ? removals : []),
  ]
  const notes = selected.flatMap(({ name, note }) => (note === null ? [] : `${name}: ${note}`))
  if (!choice.prunes && removals.length > 0)
    notes.push(
      `Without --prune, objects that exist only on ${choice.targetName} are kept, and nothing is stopped: ${countOf(removals.length, 'difference')} in ${formatNames(removals.map(({ name }) => name))}.`,
    )
  if (offered.length < differences.length)
    notes.push(
      `Without --broker-configs, the brokers keep their configs: ${countOf(differences.length - offered.length, 'difference')}.`,
    )
  const planned = selected.flatMap(({ change, isRemoval }) =>
    change === null ? [] : { change, source: isRemoval ? 'prune' : choice.sourceName },
  )
  const steps: Step[] = []
  for (const batch of splitIntoBatches(planned)) {
    const previews = await client.changes.preview(
      { connectionId, changes: batch.map(({ change }) => change) },
      options,
    )
    steps.push(
      ...previews.flatMap((preview, index) =>
        batch[index] === undefined ? [] : [{ ...batch[index], preview }],
      ),
    )
  }
  return { steps, notes }
}
