/** The formats of the resources: Strimzi's for topics, users and connectors, and Loupe's for schemas, roles and streaming SQL. */
import { z } from 'zod'
import { Acl, CLUSTER_RESOURCE_NAME, toKafkaCliName, toPrincipal } from '#contract/kafka/acls'
import type { RoleDefinition } from '#contract/kafka/roles'
import { CompatibilityLevel, SchemaType } from '#contract/kafka/schemas'
import type { ConnectorState } from './cluster-state.ts'
import { choice, fields, Ignored, JsonObject, resource, Settings, wholeNumber } from './resource-fields.ts'

export const STRIMZI_VERSIONS = ['kafka.strimzi.io/v1', 'kafka.strimzi.io/v1beta2'] as const
export const LOUPE_VERSION = 'loupe/v1'
export const LOUPE_KINDS = ['Schema', 'Role', 'StreamingSql']

const MAX_INT32 = 2_147_483_647

export const QUOTA_FIELDS = [
  ['producerByteRate', 'producer_byte_rate'],
  ['consumerByteRate', 'consumer_byte_rate'],
  ['requestPercentage', 'request_percentage'],
  ['controllerMutationRate', 'controller_mutation_rate'],
] as const

/** The resource types that a KafkaUser can express. */
export const RESOURCE_TYPES = new Map<Acl['resourceType'], string>([
  ['TOPIC', 'topic'],
  ['GROUP', 'group'],
  ['CLUSTER', 'cluster'],
  ['TRANSACTIONAL_ID', 'transactionalId'],
])

export const KafkaTopic = resource(
  fields({
    topicName: z.string().optional(),
    partitions: wholeNumber(10_000).optional(),
    replicas: wholeNumber(32_767).optional(),
    config: Settings,
  }).prefault({}),
)

const Operation = namedValue(new Map(Acl.shape.operation.options.map((name) => [name, toKafkaCliName(name)])))

const AclRule = fields({
  type: choice(['allow', 'deny']).default('allow'),
  host: z.string().min(1).default('*'),
  resource: fields({
    type: namedValue(RESOURCE_TYPES),
    name: z.string().min(1).optional(),
    patternType: choice(['literal', 'prefix']).default('literal'),
  }).refine(({ type, name }) => type === 'CLUSTER' || name !== undefined, 'The name is missing.'),
  operation: Operation.optional(),
  operations: z.array(Operation).default([]),
})
  .refine((rule) => rule.operation !== undefined || rule.operations.length > 0, 'The operations are missing.')
  .transform(({ type, host, resource: target, operation, operations }) =>
    [...operations, ...(operation === undefined ? [] : [operation])].map(
      (each): Omit<Acl, 'principal'> => ({
        host,
        permission: type === 'deny' ? 'DENY' : 'ALLOW',
        operation: each,
        resourceType: target.type,
        // Strimzi ignores the name and the pattern type of the cluster.
        pattern: target.patternType === 'prefix' && target.type !== 'CLUSTER' ? 'PREFIXED' : 'LITERAL',
        resourceName: (target.type !== 'CLUSTER' && target.name) || CLUSTER_RESOURCE_NAME,
      }),
    ),
  )

const Rate = z
  .string()
  .regex(/^\d+(\.\d+)?(e\+?\d{1,2})?$/i, 'Expected a number without a unit.')
  .transform(Number)
  .optional()

export const KafkaUser = resource(
  fields({
    authentication: fields({
      type: choice(['scram-sha-512', 'tls', 'tls-external']),
      password: z
        .object(
          {
            valueFrom: fields({
              secretKeyRef: fields({ name: z.string(), key: z.string(), optional: Ignored }),
            }),
          },
          { error: 'A password does not belong in the file. Use valueFrom.secretKeyRef.' },
        )
        .optional(),
      validityDays: Ignored,
      renewalDays: Ignored,
    }).optional(),
    authorization: fields({
      type: choice(['simple']).optional(),
      acls: z.array(AclRule).default([]),
    }).optional(),
    quotas: fields({
      producerByteRate: Rate,
      consumerByteRate: Rate,
      requestPercentage: Rate,
      controllerMutationRate: Rate,
    }).optional(),
    template: Ignored,
  }).prefault({}),
)

export const CONNECTOR_FIELDS = {
  tasksMax: wholeNumber(MAX_INT32).optional(),
  config: Settings,
  state: choice(['RUNNING', 'PAUSED', 'STOPPED']).optional(),
  pause: choice(['true', 'false']).optional(),
  version: z.string().optional(),
  autoRestart: Ignored,
  listOffsets: Ignored,
  alterOffsets: Ignored,
}

export const KafkaConnector = resource(fields({ class: z.string().min(1), ...CONNECTOR_FIELDS }))

export const Schema = resource(
  fields({
    subject: z.string().min(1).optional(),
    version: wholeNumber(MAX_INT32).optional(),
    type: choice(SchemaType.options).default('AVRO'),
    compatibility: choice(CompatibilityLevel.options).optional(),
    references: z
      .array(fields({ name: z.string(), subject: z.string(), version: wholeNumber(MAX_INT32).optional() }))
      .default([]),
    settings: JsonObject.optional(),
    metadata: JsonObject.optional(),
    ruleSet: JsonObject.optional(),
    schema: z.string({ error: 'Expected the text of the schema, after "schema: |".' }),
  }),
)

const Operations = z.array(Operation).default([])
const Patterns = z.array(z.string().min(1)).default([])

export const Role = resource(
  fields({
    permissions: fields({
      topic: Operations,
      group: Operations,
      transactionalId: Operations,
      cluster: Operations,
    }),
    bindings: z
      .array(
        fields({
          principal: z.string().min(1),
          topics: Patterns,
          groups: Patterns,
          transactionalIds: Patterns,
        }),
      )
      .default([]),
  }).transform(
    ({ permissions: { topic, group, transactionalId, cluster }, bindings }): RoleDefinition => ({
      permissions: { TOPIC: topic, GROUP: group, TRANSACTIONAL_ID: transactionalId, CLUSTER: cluster },
      bindings: bindings.map(({ principal, topics, groups, transactionalIds }) => ({
        principal: toPrincipal(principal),
        patterns: { TOPIC: topics, GROUP: groups, TRANSACTIONAL_ID: transactionalIds },
      })),
    }),
  ),
)

export const StreamingSql = resource(
  fields({
    startAt: choice(['earliest', 'latest']).default('earliest'),
    sql: z.string({ error: 'Expected statements, after "sql: |".' }),
  }),
)

export const Secret = z.object({
  metadata: z.object({ name: z.string() }),
  data: z.record(z.string(), z.string()).default({}),
  stringData: z.record(z.string(), z.string()).default({}),
})

/** `settings` come from other fields of the resource, and win over its `config`. */
export function toConnectorState(
  spec: z.output<z.ZodObject<typeof CONNECTOR_FIELDS>>,
  settings: ConnectorState['config'],
): ConnectorState {
  const { name: _, ...config } = spec.config
  return {
    config: {
      ...config,
      ...settings,
      ...(spec.tasksMax === undefined ? {} : { 'tasks.max': String(spec.tasksMax) }),
      ...(spec.version === undefined ? {} : { 'connector.plugin.version': spec.version }),
    },
    state: spec.state ?? (spec.pause === 'true' ? 'PAUSED' : 'RUNNING'),
  }
}

/** Reads the name that files use for a value. */
function namedValue<Value>(names: ReadonlyMap<Value, string>) {
  return choice([...names.values()]).transform(
    (text) => [...names].find(([, name]) => name === text)?.[0] ?? z.NEVER,
  )
}
