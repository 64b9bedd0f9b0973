/** Compares two clusters, and adapts each change to the target. */

import { advice, mergeCaveats } from '#contract/caveat'
import type { ClusterDifference, ObjectScope } from '#contract/kafka/config-files'
import { listAclMistakes } from '#logic/access/acl-mistakes'
import { findOwnPrincipal } from '../../cluster/index.ts'
import { findMinInSyncRisk } from '../cluster-state.ts'
import { findKeptObjects, getPrunedTopic } from '../find-kept-objects.ts'
import { findLockout } from '../find-lockout.ts'
import { readBrokerConfigs } from '../read-broker-configs.ts'
import type { LiveCluster } from '../read-live-state.ts'
import { compareSettings } from './compare-settings.ts'
import { listDifferences } from './list-differences.ts'
import { readBoth, readMetadata, type Sides } from './read-both.ts'
import { splitDifference } from './split-difference.ts'
import { translateSchemas } from './translate-schemas.ts'

export async function compareClusters(
  clusters: Sides<LiveCluster>,
  {
    scopes,
    ignoresRemovals,
  }: { readonly scopes: readonly ObjectScope[]; readonly ignoresRemovals?: boolean | undefined },
) {
  const [{ source, target, caveats }, settings] = await Promise.all([
    readBoth(clusters, scopes),
    // If a cluster is away, the error of `readMetadata` names it.
    scopes.length > 0
      ? { differences: [], caveats: [] }
      : compareSettings(clusters).catch(async (error: unknown) => {
          await Promise.all([clusters.source, clusters.target].map(readMetadata))
          throw error
        }),
  ])
  const { schemas, obstacles, ...translation } = await translateSchemas(clusters, { source, target })
  caveats.push(...translation.notes.map((note) => advice(note)))
  const rows = listDifferences({ source: { ...source, schema: schemas }, target }).flatMap((each) =>
    splitDifference(each, target),
  )
  const changes = rows.flatMap(({ change }) => change ?? [])
  const kept = await findKeptObjects(clusters.target, ignoresRemovals ? [] : changes)
  const needsBrokers = changes.some(({ type }) =>
    ['createTopic', 'deleteAcl', 'deleteUser', 'role'].includes(type),
  )
  const { brokers, values } = needsBrokers
    ? await readBrokerConfigs(clusters.target)
    : { brokers: [], values: new Map<string, string>() }
  const defaultReplicaCount = Number(values.get('default.replication.factor') ?? USUAL_REPLICA_COUNT)
  const { access, connectionId } = clusters.target
  const own = await findOwnPrincipal(access.address(connectionId).access, values)
  const differences = rows.map((difference): ClusterDifference => {
    const { change, name } = difference
    const lockout = change && findLockout(change, target, own)
    if (lockout?.principal)
      return {
        ...difference,
        change: null,
        note: `It is kept, because the connection logs in as ${lockout.principal}.`,
      }
    if (lockout !== null) {
      if (lockout.doubt !== null) caveats.push(advice(lockout.doubt, 'unknown'))
      return difference
    }
    if (change?.type === 'registerSchema' && obstacles.has(name))
      return { ...difference, change: null, note: obstacles.get(name) ?? null }
    if (change !== null && kept.owners.has(change))
      return {
        ...difference,
        change: null,
        note: `It is kept, because it belongs to ${kept.owners.get(change)}.`,
      }
    if (change !== null && kept.caveats.length > 0 && getPrunedTopic(change) !== null)
      return { ...difference, change: null, note: 'It is kept, because its owner is not known.' }
    if (change?.type === 'topicConfig' && change.config === 'min.insync.replicas') {
      const topic = target.topic.get(name)
      const risk = topic && findMinInSyncRisk(topic, change.value)
      if (risk) return { ...difference, change: null, note: `It stays. ${risk}` }
    }
    const [mistake] = change?.type === 'createAcl' ? listAclMistakes(change.acl) : []
    if (mistake !== undefined) return { ...difference, change: null, note: `It is left out. ${mistake}` }
    if (change?.type !== 'createTopic') return difference
    // The single replica of a development cluster must not reach production.
    const replicationFactor = Math.min(
      brokers.length,
      Math.max(defaultReplicaCount, change.replicationFactor ?? 1),
    )
    const isUnwritable = Number(change.configs['min.insync.replicas']) > replicationFactor
    if (replicationFactor === change.replicationFactor && !isUnwritable) return difference
    const configs = {
      ...change.configs,
      ...(isUnwritable && { 'min.insync.replicas': String(replicationFactor) }),
    }
    return {
      ...difference,
      change: { ...change, replicationFactor, configs },
      note: `It is created with the replication factor${isUnwritable ? ' and min.insync.replicas' : ''} ${replicationFactor}.`,
    }
  })
  caveats.push(...kept.caveats)
  // They come last, so that schemas are registered under the level with which the preview has checked them.
  return {
    differences: [...differences, ...settings.differences],
    caveats: mergeCaveats([...caveats, ...settings.caveats]),
  }
}

/** Hosted clusters hide the default, and require three replicas. */
const USUAL_REPLICA_COUNT = 3
