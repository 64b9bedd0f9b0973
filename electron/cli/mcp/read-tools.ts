/** The tools that describe clusters, topics, groups, schemas and ACLs. */

import { z } from 'zod'
import { numberOf } from '#contract/figure'
import { AccessCheckRequest } from '#contract/kafka/acls'
import { SchemaReference, SchemaType } from '#contract/kafka/schemas'
import {
  checkAccess,
  checkHealth,
  checkHidden,
  checkSchema,
  describeTopic,
  getSchema,
  guessSchemaType,
  listAcls,
  listGroups,
  listSubjects,
  listTopics,
  toVerdictFields,
} from '../read-cluster.ts'
import { toJsonRow } from '../terminal/output.ts'
import { explainLag } from './explain-lag.ts'
import { clusterTool, listAllowedConnections, SETTINGS_HINT, type Tool, tool } from './tool.ts'

const NameFilter = z.string().default('').describe('Return only names that contain this text')
const contains = (name: string, text: string) => name.toLowerCase().includes(text.toLowerCase())

export const DRAFT_INPUT = {
  subject: z.string().min(1).describe('Usually TOPIC-value or TOPIC-key'),
  schema: z.string().describe('The text of an Avro, Protobuf or JSON schema'),
  type: SchemaType.optional().describe('Default: recognised from the text'),
  references: z.array(SchemaReference).default([]),
}

export function toDraft({ subject, schema, type, references }: z.output<z.ZodObject<typeof DRAFT_INPUT>>) {
  return { subject, schema: { type: type ?? guessSchemaType(schema), text: schema, references } }
}

export const READ_TOOLS: readonly Tool[] = [
  tool({
    name: 'list_connections',
    description:
      'Lists the Kafka clusters that you may use. With access "read" you can only read. With "stage", your changes wait for the user in the Loupe app. With "apply", they take effect immediately.',
    effect: 'read',
    input: z.strictObject({}),
    run: async (_, { backend, clusters }) => {
      const allowed = await listAllowedConnections(backend)
      const isAnyHidden = (await backend.client.connections.list({})).length > allowed.length
      return {
        connections: [
          ...allowed.map(({ profile: { name, environment }, access }) => ({
            name,
            environment,
            access,
          })),
          ...clusters.list().map(([name, { bootstrap }]) => ({
            name,
            environment: 'throw-away',
            access: 'apply',
            bootstrap,
          })),
        ],
        hint: `${isAnyHidden ? `Other connections are hidden. ${SETTINGS_HINT} ` : ''}start_cluster needs no permission.`,
      }
    },
  }),
  clusterTool({
    name: 'check_health',
    description:
      'Lists what is broken or needs attention: brokers, partitions, groups that are behind, connectors, mirrors, streaming queries and moves. Start here when something is wrong.',
    effect: 'read',
    input: {},
    run: (_, target) => checkHealth(target),
  }),
  clusterTool({
    name: 'describe_cluster',
    description:
      'Shows the health of a cluster: its brokers, the controller, and the numbers of offline and under-replicated partitions.',
    effect: 'read',
    input: {},
    run: (_, { client, connectionId, options }) => client.brokers.summary({ connectionId }, options),
  }),
  clusterTool({
    name: 'list_topics',
    description: 'Lists topics with their partition counts, replication factors and unhealthy partitions.',
    effect: 'read',
    input: { contains: NameFilter, includeInternal: z.boolean().default(false) },
    run: async (input, target) => {
      const topics = await listTopics(target, input.includeInternal)
      await checkHidden(target, 'topics')
      return { topics: topics.filter(({ name }) => contains(name, input.contains)) }
    },
  }),
  clusterTool({
    name: 'describe_topic',
    description:
      'Shows the partitions of a topic with leaders, offsets and sizes, its configs, and the groups that read it.',
    effect: 'read',
    input: {
      topic: z.string(),
      includeDefaults: z.boolean().default(false).describe('Also list inherited configs'),
    },
    run: async ({ topic, includeDefaults }, target) => {
      const { facts, ...lists } = await describeTopic(target, topic, includeDefaults)
      const { groups } = await target.client.topics.consumers(
        { connectionId: target.connectionId, name: topic },
        target.options,
      )
      const consumers = groups.map(({ groupId, state, lag, memberCount }) => ({
        groupId,
        state,
        lagRecords: numberOf(lag),
        lagAccuracy: lag.kind,
        memberCount,
      }))
      return { ...facts, ...lists, groups: consumers }
    },
  }),
  clusterTool({
    name: 'list_groups',
    description:
      'Lists consumer groups with their state, members, topics, lag in records, delay and verdict (keepsUp, slow, stuck, stopped or unknown), largest lag first.',
    effect: 'read',
    input: { contains: NameFilter },
    run: async (input, target) => {
      const { groups, caveats } = await listGroups(target)
      const matches = groups.filter(({ group }) => contains(group, input.contains))
      return {
        groups: matches
          .sort((a, b) => (numberOf(b.lag) ?? 0) - (numberOf(a.lag) ?? 0))
          .map(({ stats, ...row }) => ({ ...toJsonRow(row), ...toVerdictFields(stats) })),
        caveats,
      }
    },
  }),
  clusterTool({
    name: 'explain_group_lag',
    description:
      'Explains why a consumer group is behind. Watches the group for a few seconds, and returns the verdict on the group and each partition (keepsUp, slow, stuck, stopped or unknown) and findings (rates, lost records) with the offsets and members.',
    effect: 'read',
    input: {
      group: z.string(),
      seconds: z
        .int()
        .min(1)
        .max(30)
        .default(6)
        .describe('How long to watch. Consumers usually commit every 5 seconds'),
    },
    run: ({ group, seconds }, target) => explainLag(target, group, seconds),
  }),
  clusterTool({
    name: 'list_schemas',
    description:
      'Lists the subjects of the schema registry with their format, latest version and compatibility level.',
    effect: 'read',
    input: { contains: NameFilter },
    run: (input, target) => listSubjects(target, (subject) => contains(subject, input.contains)),
  }),
  clusterTool({
    name: 'get_schema',
    description: 'Returns the text, id and references of a schema.',
    effect: 'read',
    input: {
      subject: DRAFT_INPUT.subject,
      version: z.int().min(1).optional().describe('Default: the latest'),
    },
    run: ({ subject, version }, target) => getSchema(target, subject, version),
  }),
  clusterTool({
    name: 'check_schema',
    description:
      'Checks whether the registry would accept a new version of a schema, and whether stored values keep their meaning. Returns each incompatibility with its line and a fix, the changed fields, and warnings about harmful or unchecked changes. Does not register the schema.',
    effect: 'read',
    input: DRAFT_INPUT,
    run: async (input, target) => {
      const { facts, isObjected: _isObjected, ...lists } = await checkSchema(target, toDraft(input))
      return { ...facts, ...lists }
    },
  }),
  clusterTool({
    name: 'list_acls',
    description: 'Lists the ACLs of a cluster.',
    effect: 'read',
    input: { principal: z.string().optional().describe('Such as User:billing') },
    run: async ({ principal }, target) => ({ acls: await listAcls(target, principal) }),
  }),
  clusterTool({
    name: 'describe_my_access',
    description:
      "Shows what the connection's login may do, and which permissions are missing. Use it when a result has a caveat with the code hidden: Kafka hides resources that a login is not authorized to describe.",
    effect: 'read',
    input: {},
    run: async (_input, { client, connectionId, options }) => {
      const { topics, groups, ...report } = await client.access.report({ connectionId }, options)
      const withCounts = (rows: typeof topics) =>
        rows.map(({ names, ...row }) => ({ ...row, count: names.length }))
      return { ...report, topics: withCounts(topics), groups: withCounts(groups) }
    },
  }),
  clusterTool({
    name: 'check_access',
    description:
      'Checks whether a principal may perform an operation on a resource, and which ACL decides. Use it to investigate an authorization error.',
    effect: 'read',
    input: { ...AccessCheckRequest.shape, host: AccessCheckRequest.shape.host.default('*') },
    run: (question, target) => checkAccess(target, question),
  }),
]
