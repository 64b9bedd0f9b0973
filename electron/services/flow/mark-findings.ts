import type { FlowNode } from '#contract/kafka/flow'
import type { AttentionItem } from '#contract/kafka/health'

const LABELS: Readonly<Record<string, string>> = {
  deadLetters: 'Gets dead letters',
  topic: 'Tier fails',
  mirror: 'Copies nothing',
}

/** Adds the findings of the health service that the map's own sources do not show. */
export function markFindings(nodes: readonly FlowNode[], items: readonly AttentionItem[]): void {
  for (const { tone, reason, destination } of items) {
    const label = LABELS[destination.page]
    const node = nodes.find(({ kind, name, workload }) =>
      'topic' in destination
        ? kind === 'topic' && name === destination.topic
        : destination.page === 'mirror' && workload?.id === destination.id,
    )
    if (node !== undefined && label !== undefined) node.problem ??= { tone, label, text: reason }
  }
}
