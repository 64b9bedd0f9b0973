/** The methods of the `balancer` thread. It comes from the same build as the app, so nothing is validated. */
import { z } from 'zod'
import { query } from '#contract/define'
import { type BalancePlan, type BalanceRequest, balancer } from '#contract/kafka/balancer'
import type { ClusterAddress } from '../../engines/cluster/index.ts'

export const plannerContract = {
  planner: {
    plan: query({
      ...balancer.plan,
      input: z.custom<{ address: ClusterAddress; request: BalanceRequest }>(),
      output: z.custom<BalancePlan>(),
    }),
    checkStop: query({
      ...balancer.checkStop,
      input: z.custom<{ address: ClusterAddress; brokerId: number }>(),
    }),
  },
} as const
