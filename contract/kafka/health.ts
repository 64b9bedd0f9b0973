/** What is wrong with a cluster, and with the connectors, queries and other work around it. */
import { z } from 'zod'
import { Caveats } from '../caveat.ts'
import { query } from '../define.ts'
import { ConnectionId } from '../values.ts'

/** A connector, mirror or persistent query. `id` is the name of a mirror's source connector, or the id of a query. */
export const Workload = z.object({
  page: z.enum(['connector', 'mirror', 'query']),
  id: z.string(),
  name: z.string(),
  connectUrl: z.string().optional(),
})
export type Workload = z.infer<typeof Workload>

/** The page that shows the details of a problem. */
export const Destination = z.discriminatedUnion('page', [
  z.object({ page: z.enum(['brokers', 'partitions', 'balancer', 'localCluster', 'alerts']) }),
  z.object({ page: z.literal('broker'), brokerId: z.number() }),
  z.object({ page: z.literal('client'), client: z.string() }),
  z.object({ page: z.literal('group'), groupId: z.string(), tab: z.literal('stuck').optional() }),
  z.object({ page: z.enum(['topic', 'deadLetters']), topic: z.string() }),
  Workload,
])
export type Destination = z.infer<typeof Destination>

/** A problem. `bad` means that something is broken. */
export const AttentionItem = z.object({
  id: z.string(),
  tone: z.enum(['bad', 'notice']),
  title: z.string(),
  reason: z.string(),
  /** When the problem started, or null if unknown. */
  since: z.object({ timeMs: z.number(), isBeforeHistory: z.boolean() }).nullable(),
  destination: Destination,
})
export type AttentionItem = z.infer<typeof AttentionItem>

/**
 * A check that has failed is `incomplete`, and a delay that is not known yet is `approximate`. With either, the cluster is
 * not known to be healthy.
 */
const Findings = z.object({ items: z.array(AttentionItem), caveats: Caveats })
const Cluster = z.object({ connectionId: ConnectionId })

/** The `health` service. It starts neither Connect nor streaming SQL. */
export const health = {
  services: query({
    doc: 'The problems outside the brokers and groups, for pages that poll. It answers from recent readings, without waiting for a slow service.',
    input: Cluster.extend({
      /** If true, the checks that ask the brokers of a remote cluster are left out. */
      isBrief: z.boolean().optional(),
    }),
    output: Findings.extend({ workloads: z.array(Workload), isLoading: z.boolean() }),
  }),
  check: query({
    doc: 'Reads all problems now, the most serious first. Advice says what cannot be checked without samples.',
    input: Cluster,
    output: Findings,
  }),
} as const
