/** The part of a reset that concerns an exact copy. Its topics and its group return to the file. */
import { type ClusterState, readState, restoreSettings } from './cluster-state.ts'
import { deleteTopics } from './reset-topics.ts'
import type { TestCluster } from './test-cluster.ts'

/** Hides the copied topics from the rest of the reset, which would empty them. */
export function withoutCopy({ copy }: TestCluster, state: ClusterState): ClusterState {
  return { ...state, topics: state.topics.filter(({ name }) => !copy?.topicNames.has(name)) }
}

/** `now` is the state before the reset. */
export async function resetCopy(
  test: TestCluster,
  { now, baseline }: Readonly<Record<'now' | 'baseline', ClusterState>>,
): Promise<void> {
  const { cluster, kafka, copy } = test
  if (copy === undefined) return
  await copy.restore(cluster, async (names) => {
    const { topics } = await kafka.metadata({ fresh: true })
    const deleted = names.flatMap((name) => topics.get(name) ?? [])
    await deleteTopics(test, deleted, { ...now, topics: [...now.topics, ...deleted] })
  })
  const onlyConfigs = ({ configs }: ClusterState) => ({
    ...baseline,
    configs: configs.filter(({ resource }) => resource.type === 'topic'),
  })
  await restoreSettings(
    kafka,
    { now: onlyConfigs(await readState(kafka)), baseline: onlyConfigs(baseline) },
    copy.topicNames,
  )
}
