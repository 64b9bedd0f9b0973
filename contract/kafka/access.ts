/** What the login of a connection may do, and what Loupe therefore cannot show. */

import { z } from 'zod'
import { Caveats, ListSubject } from '../caveat.ts'
import { mutation, query } from '../define.ts'
import { ConnectionId, TimestampMs } from '../values.ts'
import { AclOperation } from './acls.ts'

/** An operation on resources. The name `*` stands for all resources of the type. */
export const Right = z.object({
  operation: z.enum(['Read', 'Describe', 'DescribeConfigs']),
  resourceType: z.enum(['topic', 'group', 'cluster']),
  name: z.string(),
  isPrefix: z.boolean(),
})
export type Right = z.infer<typeof Right>

/** Topics or groups with the same rights. A prefix is inferred from the names, and need not be that of an ACL. */
export const AccessRow = z.object({
  name: z.string(),
  isPrefix: z.boolean(),
  names: z.array(z.string()),
  /** Null if the brokers do not report them. */
  operations: z.array(AclOperation).nullable(),
})
export type AccessRow = z.infer<typeof AccessRow>

/** Something that Loupe cannot show or check, and the right that it needs. */
export const AccessLimit = z.object({ id: z.string(), title: z.string(), effect: z.string(), right: Right })
export type AccessLimit = z.infer<typeof AccessLimit>

/** The rights of a login, as the brokers report them. */
export const AccessReport = z.object({
  /** For example `User:billing`. Null if the login does not reveal it. */
  principal: z.string().nullable(),
  checkedAtMs: TimestampMs,
  /** True if the cluster has no authorizer. */
  allowsEverything: z.boolean(),
  brokerCount: z.number().int(),
  partitionCount: z.number().int(),
  /** Null if the brokers do not report them. */
  clusterOperations: z.array(AclOperation).nullable(),
  topics: z.array(AccessRow),
  groups: z.array(AccessRow),
  caveats: Caveats,
  limits: z.array(AccessLimit),
})
export type AccessReport = z.infer<typeof AccessReport>

/** An operation that a change needs on a topic, on a group, or else on the cluster. */
export const Permission = z.object({
  operation: z.enum(['Read', 'Write', 'Delete', 'Alter', 'AlterConfigs']),
  topic: z.string().optional(),
  group: z.string().optional(),
})
export type Permission = z.infer<typeof Permission>

const MAX_PERMISSIONS = 100_000

/** Returns what a reset of a group's offsets in these topics needs. */
export function listResetPermissions(group: string, topics: readonly string[]): Permission[] {
  return [{ group }, ...[...new Set(topics)].map((topic) => ({ topic }))].map((resource) => ({
    operation: 'Read',
    ...resource,
  }))
}

const Cluster = z.object({ connectionId: ConnectionId })

/** The `access` service. It changes nothing in a cluster, and relies on a missing right for ten minutes. */
export const access = {
  hidden: query({
    doc: 'A caveat for each of these lists from which Kafka may omit entries, and for the sizes if the login may not read them.',
    input: Cluster.extend({ subjects: z.array(z.enum([...ListSubject.options, 'sizes'])).max(10) }),
    output: z.object({ caveats: Caveats }),
  }),
  check: query({
    doc: 'Asks the brokers which of these permissions the login lacks. `problem` is null if they report none as missing.',
    input: Cluster.extend({ permissions: z.array(Permission).max(MAX_PERMISSIONS) }),
    output: z.object({ problem: z.string().nullable() }),
  }),
  report: query({
    doc: 'The rights of the login on the cluster and on the topics and groups that it sees.',
    input: Cluster,
    output: AccessReport,
  }),
  refresh: mutation({
    doc: 'Forgets the rights, the refusals and the shared reads of a connection, so that the next calls ask the cluster. It sends nothing.',
    effect: 'local-setting',
    input: Cluster,
    output: z.object({}),
  }),
} as const
