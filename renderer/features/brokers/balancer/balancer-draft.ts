/** What the user has chosen on the balancer's page. It survives a restart. */
import { z } from 'zod'
import { Assignment, BalanceRequest, Pace } from '#contract/kafka/balancer'
import { DEFAULT_PACE } from '#logic/changes/reassignment'
import { usePageState } from '../../../navigation/page-state.ts'

const Draft = BalanceRequest.omit({ task: true }).extend({
  mode: z.enum(['balance', 'drain', 'replicationFactor', 'assign']).default('balance'),
  drainedIds: z.array(z.int()).default([]),
  replicaCount: z.int().default(3),
  assignments: z.array(Assignment).default([]),
  pace: Pace.default(DEFAULT_PACE),
})
export type Draft = z.infer<typeof Draft>

/** The props of the parts that edit the draft. */
export interface DraftProps {
  readonly draft: Draft
  readonly onChange: (change: Partial<Draft>) => void
}

const INITIAL_DRAFT = Draft.parse({})
const parse = (stored: unknown) => Draft.safeParse(stored).data ?? null

export function useBalancerDraft(): DraftProps {
  const [draft, setDraft] = usePageState('balancer', INITIAL_DRAFT, parse)
  return { draft, onChange: (change) => setDraft({ ...draft, ...change }) }
}

/** Returns the request, or what the user must choose first. */
export function toRequest(draft: Draft): BalanceRequest | string {
  const { mode, drainedIds, replicaCount, assignments, pace: _, ...scope } = draft
  switch (mode) {
    case 'balance':
      return { ...scope, task: { type: mode } }
    case 'drain':
      return drainedIds.length === 0
        ? 'Choose the brokers to drain'
        : { ...scope, task: { type: mode, brokerIds: drainedIds } }
    case 'replicationFactor':
      return scope.topics.length === 0
        ? 'Choose the topics to change'
        : { ...scope, task: { type: mode, count: replicaCount } }
    case 'assign':
      return assignments.length === 0
        ? 'Add a partition, or open a kafka-reassign-partitions file'
        : { ...scope, topics: [], ontoBrokerIds: [], pinned: [], task: { type: mode, assignments } }
  }
}
