/** Gives the connectors of files their safe settings, with the same function as the form and the command. */
import { formatNames } from '#broker/data'
import { type Choice, listChoices, refusal } from '#contract/errors'
import { SECRET_PLACEHOLDER } from '#contract/kafka/config-files'
import type { OldOffsetsChoice } from '#contract/kafka/connect'
import { inParallel } from '../../runtime/in-parallel.ts'
import type { ClusterState, ConnectorState } from './cluster-state.ts'
import type { LiveCluster } from './read-live-state.ts'

/** Each completion can log in to a database. */
const MAX_PARALLEL_COMPLETIONS = 4

/**
 * Returns the connectors of `wanted`. An existing connector only keeps the settings that it got when it was created.
 * `offsets` applies to all new connectors.
 * @throws AppError with code `refused` if a deleted connector has left offsets, and there is no choice.
 */
export async function completeConnectors(
  { services, connectionId, connectUrl, context }: LiveCluster,
  { wanted, actual }: { readonly wanted: ClusterState; readonly actual: ClusterState },
  offsets: OldOffsetsChoice | undefined,
): Promise<Map<string, ConnectorState>> {
  const topics = [
    ...[...wanted.topic].map(([topic, { configs }]) => ({
      topic,
      isCompacted: configs['cleanup.policy']?.includes('compact') ?? false,
    })),
    ...[...wanted.sql.values()].flatMap(({ result }) => result ?? []),
  ]
  const planned = {
    configs: [...wanted.connector].map(([name, { config }]) => ({ ...config, name })),
    compactedTopics: topics.flatMap(({ topic, isCompacted }) => (isCompacted ? topic : [])),
    uncompactedTopics: topics.flatMap(({ topic, isCompacted }) => (isCompacted ? [] : topic)),
  }
  const choicesByName = new Map<string, readonly Choice[]>()
  const complete = async ([name, state]: [string, ConnectorState]): Promise<[string, ConnectorState]> => {
    const current = actual.connector.get(name)?.config
    if (current && Object.keys(current).every((setting) => Object.hasOwn(state.config, setting)))
      return [name, state]
    const config = { ...state.config, name }
    // A plan does not have these passwords, and a login with a placeholder could lock the account.
    const isUnreviewed = Object.values(config).some((value) => value.search(SECRET_PLACEHOLDER) >= 0)
    try {
      const input = { connectionId, connectUrl, config, offsets, isUnreviewed, planned }
      const { settings, startsOver } = await services.connect.complete(input, context)
      return [name, { ...state, config: { ...state.config, ...settings }, startsOver }]
    } catch (error) {
      if (listChoices(error).length === 0) throw error
      choicesByName.set(name, listChoices(error))
      return [name, state]
    }
  }
  const entries = await inParallel([...wanted.connector], MAX_PARALLEL_COMPLETIONS, complete)
  const [choices] = choicesByName.values()
  if (choices !== undefined)
    throw refusal(
      `Deleted connectors have left offsets for ${formatNames([...choicesByName.keys()].sort())}. A connector that resumes from these offsets skips what the deleted connector has already read.`,
      choices,
    )
  return new Map(entries)
}
