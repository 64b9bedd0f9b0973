/** Plans and runs the moves of replicas between brokers. */

import { z } from 'zod'
import { Caveats } from '../caveat.ts'
import { mutation, query } from '../define.ts'
import { Confirmation, ConnectionId, PartitionIndex } from '../values.ts'

/** The most partitions that one plan changes. */
export const MAX_MOVES = 100_000
/** The most replicas that one wave copies. */
export const MAX_WAVE_REPLICAS = 1_000

const BrokerIds = z.array(z.int().min(0)).max(1_000)
const Place = z.object({ topic: z.string().max(249), partition: PartitionIndex })

/** The replicas that a partition should have, with the preferred leader first. */
export const Assignment = Place.extend({ replicas: BrokerIds.min(1) })
export type Assignment = z.infer<typeof Assignment>

/** The hard goals that a user can relax. */
const Limits = z.object({
  /** If true, a partition may end up in fewer racks. */
  ignoresRacks: z.boolean().default(false),
  /** No disk gets fuller than this, also while it has both old and new replicas. */
  diskLimitPercent: z.int().min(1).max(100).default(85),
})

/** What a plan should achieve. */
export const BalanceRequest = Limits.extend({
  task: z.discriminatedUnion('type', [
    z.object({ type: z.literal('balance') }),
    z.object({ type: z.literal('drain'), brokerIds: BrokerIds.min(1) }),
    z.object({ type: z.literal('replicationFactor'), count: z.int().min(1).max(1_000) }),
    z.object({ type: z.literal('assign'), assignments: z.array(Assignment).min(1).max(MAX_MOVES) }),
  ]),
  /** The topics that may change. Empty for all. */
  topics: z.array(z.string()).max(10_000).default([]),
  /** The brokers that may receive replicas. Empty for all. */
  ontoBrokerIds: BrokerIds.default([]),
  /** Partitions that stay as they are. */
  pinned: z.array(Place).max(10_000).default([]),
  /** A broker is even if it is this close to the average. */
  tolerancePercent: z.int().min(1).max(50).default(5),
})
export type BalanceRequest = z.infer<typeof BalanceRequest>

/** The change of one partition. If both lists have the same brokers, only the preferred leader changes. */
export const Move = Place.extend({
  /** Null before Kafka 2.8. */
  topicId: z.string().nullable(),
  from: BrokerIds,
  to: BrokerIds,
  /** Of one replica. */
  sizeBytes: z.number(),
  reason: z.string(),
})
export type Move = z.infer<typeof Move>

const Load = z.object({ sizeBytes: z.number(), replicaCount: z.int(), leaderCount: z.int() })

/** A broker before and after a plan. Leaders are preferred leaders. */
export const BrokerLoad = z.object({
  id: z.int(),
  rack: z.string().nullable(),
  isUp: z.boolean(),
  /** Set if the broker has a replica of a partition without a leader. Both of its sizes are then lower bounds. */
  isSizePartial: z.literal(true).optional(),
  before: Load,
  after: Load,
})
export type BrokerLoad = z.infer<typeof BrokerLoad>

/** The moves for a request, and what they achieve. */
export const BalancePlan = z.object({
  moves: z.array(Move),
  brokers: z.array(BrokerLoad),
  /** In their order. A goal that is not met does not block the plan; `problems` do. */
  goals: z.array(z.object({ name: z.string(), isMet: z.boolean(), text: z.string() })),
  problems: z.array(z.string()),
  caveats: Caveats,
})
export type BalancePlan = z.infer<typeof BalancePlan>

/** How fast a plan runs. The throttle applies to each broker, in each direction. */
export const Pace = z.object({
  bytesPerSecond: z.int().min(1_024),
  waveReplicaCount: z.int().min(1).max(MAX_WAVE_REPLICAS),
})
export type Pace = z.infer<typeof Pace>

/** A plan that is ready to run. The change `reassign` starts it. */
export const Reassignment = z.object({
  title: z.string().max(200),
  moves: z.array(Move).min(1).max(MAX_MOVES),
  limits: z.object({ ignoresRacks: z.boolean(), diskLimitPercent: Limits.shape.diskLimitPercent.unwrap() }),
  pace: Pace,
  /** The brokers that must have no replica afterwards. */
  emptiedBrokerIds: BrokerIds.optional(),
})
export type Reassignment = z.infer<typeof Reassignment>

/** What `cancel` does to a run that is already cancelling. */
export const FORCE_CANCEL_EFFECT =
  'The run ends without waiting for a broker that is down, and rolls nothing back. Such a broker keeps its throttle until you restore it.'

/** The last plan that was started on a cluster. */
export const BalanceRun = z.object({
  title: z.string(),
  /** `interrupted`: the process that ran it has ended. Its last wave goes on in Kafka, and stays throttled. */
  state: z.enum(['running', 'pausing', 'cancelling', 'paused', 'interrupted', 'cancelled', 'done']),
  /** Set while the run is cancelling, also if that was interrupted. Another `cancel` has `FORCE_CANCEL_EFFECT`. */
  stopsFor: z.enum(['cancel', 'rollBack']).nullable(),
  /** What the run waits for, why it has paused, or what is left to do after its end. */
  message: z.string().nullable(),
  pace: Pace,
  brokers: z.array(BrokerLoad),
  moveCount: z.int(),
  /** Includes the skipped moves. */
  finishedCount: z.int(),
  totalBytes: z.number(),
  copiedBytes: z.number(),
  remainingMs: z.number(),
  /** The moves of the current wave. */
  wave: z.array(Move.extend({ fraction: z.number() })),
  /** The first moves of a run that rests, unless it has skipped some. */
  finishedMoves: z.array(Move),
  skippedCount: z.int(),
  /** The reasons for the first 100 skipped moves. */
  skipped: z.array(z.string()),
})
export type BalanceRun = z.infer<typeof BalanceRun>

const OfConnection = z.object({ connectionId: ConnectionId })

/** The `balancer` service. */
export const balancer = {
  plan: query({
    doc: 'Reads the placement and the sizes of all replicas, and plans as few moves as it can. It changes nothing.',
    input: OfConnection.extend({ request: BalanceRequest }),
    output: BalancePlan,
  }),
  checkStop: query({
    doc: 'The partitions that would go offline or below min.insync.replicas if a broker stopped now. Offline ones come first.',
    input: OfConnection.extend({ brokerId: z.int() }),
    output: z.array(
      Place.extend({ isOffline: z.boolean(), inSyncReplicas: BrokerIds, minInSyncCount: z.int() }),
    ),
  }),
  status: query({
    doc: 'The last run on the cluster, and the reassignments that other tools have started.',
    input: OfConnection,
    output: z.object({
      run: BalanceRun.nullable(),
      others: z.array(Place.extend({ from: BrokerIds, to: BrokerIds })),
    }),
  }),
  control: mutation({
    doc: 'Changes the last run. pause ends the run after its wave. cancel stops the wave. rollBack moves all partitions back. setPace also applies to the current wave. dismiss forgets a run that has ended.',
    effect: 'cluster-change',
    input: OfConnection.extend({
      action: z.enum(['pause', 'resume', 'cancel', 'rollBack', 'setPace', 'dismiss']),
      pace: Pace.optional(),
      confirmation: Confirmation,
    }),
    label: (_input, connectionName) => ({
      action: 'change the run of the balancer',
      objectName: connectionName,
    }),
    output: z.object({}),
  }),
} as const
