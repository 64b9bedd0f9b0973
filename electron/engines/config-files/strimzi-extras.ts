/** Reads the parts of Strimzi's resources that describe no object: annotations, workers, and fields for the operator. */
import { fieldsOf } from '#broker/base'
import type { OwnerFacts } from '../cluster/index.ts'
import type { FieldPath, Resource } from './read-documents.ts'

const PAUSE = 'strimzi.io/pause-reconciliation'
const MANAGED = 'strimzi.io/managed'
const OPERATOR_FIELD =
  /^(template|validityDays|renewalDays|autoRestart|listOffsets|alterOffsets|groupId|\w+StorageTopic)$/
const MAX_FIELD_DEPTH = 5

/** Returns why Strimzi leaves the objects of a resource alone, or null. */
export function findReasonToLeave({ value }: Resource): string | null {
  const read = (name: string) => String(readMetadata(value, 'annotations')[name]).toLowerCase()
  if (read(PAUSE) === 'true') return `is paused (${PAUSE})`
  return fieldsOf(value)['kind'] === 'KafkaTopic' && read(MANAGED) === 'false' ? 'is not managed' : null
}

/** Returns the annotations and fields that mean something to Strimzi, and nothing to Loupe. */
export function listIgnoredParts({ value }: Resource): string[] {
  const { kind, spec } = fieldsOf(value)
  const visit = (node: unknown, path: FieldPath): string[] =>
    Object.entries(Array.isArray(node) ? node : fieldsOf(node)).flatMap(([key, child]) => {
      const isWorkerField =
        kind === 'KafkaMirrorMaker2' && path.length === 1 && !['target', 'clusters', 'mirrors'].includes(key)
      if (isWorkerField || OPERATOR_FIELD.test(key)) return [...path, key].join('.')
      return key === 'config' || path.length === MAX_FIELD_DEPTH ? [] : visit(child, [...path, key])
    })
  const annotations = Object.keys(readMetadata(value, 'annotations')).filter(
    (name) => name.includes('strimzi.io/') && name !== PAUSE && !(name === MANAGED && kind === 'KafkaTopic'),
  )
  return [...annotations, ...visit(spec, ['spec'])]
}

/** Returns a problem if the resources are meant for several Kafka clusters, and one for several Connect clusters. */
export function checkClusterLabels(resources: readonly Resource[]): string[] {
  return [['KafkaTopic', 'KafkaUser'], ['KafkaConnector']].flatMap((kinds) => {
    const names = new Set(
      resources.flatMap(({ value }) =>
        kinds.includes(String(fieldsOf(value)['kind']))
          ? (readMetadata(value, 'labels')['strimzi.io/cluster'] ?? [])
          : [],
      ),
    )
    return names.size > 1
      ? `The resources are meant for several clusters: their label strimzi.io/cluster is ${[...names].map(String).join(' or ')}. Use only the files of one cluster.`
      : []
  })
}

/** Returns the storage topics of a `KafkaConnect` or `KafkaMirrorMaker2`. `v1` has fields for them, and `v1beta2` configs. */
export function listWorkers({ value }: Resource): OwnerFacts['workers'] {
  const { kind, metadata, spec } = fieldsOf(value)
  if (kind !== 'KafkaConnect' && kind !== 'KafkaMirrorMaker2') return []
  const { target, clusters } = fieldsOf(spec)
  return [spec, target, clusters]
    .flat()
    .map(fieldsOf)
    .map((part) => ({
      name: String(fieldsOf(metadata)['name']),
      config: Object.fromEntries(
        ['config', 'offset', 'status'].map((store) => [
          `${store}.storage.topic`,
          String(part[`${store}StorageTopic`] ?? fieldsOf(part['config'])[`${store}.storage.topic`]),
        ]),
      ),
    }))
}

function readMetadata(value: unknown, part: 'annotations' | 'labels') {
  return fieldsOf(fieldsOf(fieldsOf(value)['metadata'])[part])
}
