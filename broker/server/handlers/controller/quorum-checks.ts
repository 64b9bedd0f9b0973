import { KafkaError } from '../../../protocol/index.ts'
import type { Controller } from '../../controller/controller.ts'

/**
 * Rejects requests from other clusters and from nodes that are not voters. @throws KafkaError
 * INCONSISTENT_CLUSTER_ID, INCONSISTENT_VOTER_SET.
 */
export function checkSenderIsVoter(
  { settings, quorum }: Controller,
  sender: { readonly clusterId: string | null; readonly voterId: number },
): void {
  if (sender.clusterId !== null && sender.clusterId !== settings.clusterId) {
    throw new KafkaError('INCONSISTENT_CLUSTER_ID')
  }
  if (!quorum.voters.includes(sender.voterId)) throw new KafkaError('INCONSISTENT_VOTER_SET')
}
