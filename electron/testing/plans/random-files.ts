/** Generates configuration files with every kind of object. Two sets of files share most names. */
import type { Random } from '#broker/base/random'
import { type Facts, toAvro } from './plain-cluster.ts'

export function toResource(kind: string, name: string, spec: object): string {
  return `---\n${JSON.stringify({ apiVersion: kind.startsWith('Kafka') ? 'kafka.strimzi.io/v1' : 'loupe/v1', kind, metadata: { name }, spec })}\n`
}

/** Connectors and streams read this topic. */
export const FIXED_FILE = toResource('KafkaTopic', 'feed', { partitions: 1 })

interface Options {
  /** Stands for the systems of one side. */
  readonly site: string
  /** Kafka removes no partitions, so the files must know the cluster. */
  readonly facts: Facts
  readonly hasConnectors: boolean
  readonly hasSql: boolean
}

export function generateFiles(
  random: Pick<Random, 'below'>,
  { site, facts, hasConnectors, hasSql }: Options,
): string {
  const pick = <Value>(...values: Value[]) => values[random.below(values.length)]
  const some = <Value>(...values: Value[]) => values.filter(() => random.below(4) > 0)
  return [
    FIXED_FILE,
    ...some('t-a', 't-b', 't-c').map((name) =>
      toResource('KafkaTopic', name, {
        partitions: Number(facts[`topic/${name}/partitions`] ?? 1) + Number(random.below(5) === 0),
        config: {
          'retention.ms': pick(undefined, -1, 3_600_000, 2_000_000_000),
          'cleanup.policy': pick(undefined, 'compact', 'delete', 'compact,delete'),
          // The minimum must not exceed the maximum, so these are valid only together.
          ...pick<object>(
            {},
            ...[1_000, 9_000].map((ms) => ({ 'min.compaction.lag.ms': ms, 'max.compaction.lag.ms': 2 * ms })),
          ),
        },
      }),
    ),
    ...some('u-a', 'u-b').map((name) =>
      toResource('KafkaUser', name, {
        // A file must not take the authentication from a user that has a password.
        authentication: pick(...(facts[`user/${name}/password`] ? [] : [undefined, undefined]), {
          type: 'scram-sha-512',
        }),
        authorization: {
          acls: some('x', 'y').map((topic) => ({
            resource: { type: 'topic', name: topic },
            operations: [pick('Read', 'Write')],
          })),
        },
        quotas: { producerByteRate: pick(undefined, 1_000, 2_000) },
      }),
    ),
    ...some('s-a', 's-b').map((name) =>
      toResource('Schema', name, {
        compatibility: pick(undefined, 'FULL', 'NONE'),
        schema: toAvro(String(random.below(3))),
      }),
    ),
    ...some('r').map((name) =>
      toResource('Role', name, {
        permissions: { topic: ['Read', ...some('Write')] },
        bindings: some('a', 'b').map((member) => ({
          principal: `${name}-${member}`,
          topics: ['x', ...some('y')],
        })),
      }),
    ),
    ...(hasConnectors ? some('c') : []).map((name) =>
      toResource('KafkaConnector', name, {
        class: 'FileStreamSinkConnector',
        state: pick('running', 'stopped', 'stopped', 'paused'),
        config: {
          topics: 'feed',
          file: `${site}.txt`,
          'errors.tolerance': pick(undefined, 'all', 'none'),
          'errors.log.enable': pick(undefined, true),
        },
      }),
    ),
    ...(hasSql ? some('A', 'B') : []).map((name) =>
      toResource('StreamingSql', name, {
        sql: `CREATE STREAM ${name} (id INT) WITH (KAFKA_TOPIC = 'feed', VALUE_FORMAT = 'JSON');`,
      }),
    ),
  ].join('')
}
