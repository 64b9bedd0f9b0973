import { KafkaError, type Uuid, ZERO_UUID } from '../../protocol/index.ts'
import { resolveBrokerConfig } from '../config/resolve.ts'
import type { BrokerServices } from './services.ts'

/** AddRaftVoter, which has listeners, or RemoveRaftVoter. */
interface VoterChange {
  readonly clusterId: string | null
  readonly voterId: number
  readonly voterDirectoryId: Uuid
  readonly listeners?: readonly { readonly name: string }[]
}

/** Checks the request as Kafka does, and then refuses it, because the voters of a static quorum cannot change. */
export function refuseVoterChange(
  { clusterId, voterId, voterDirectoryId, listeners }: VoterChange,
  services: BrokerServices,
): never {
  if (clusterId !== null && clusterId !== services.clusterId)
    throw new KafkaError(
      'INCONSISTENT_CLUSTER_ID',
      `The id of this cluster is ${services.clusterId}, not ${clusterId}`,
    )
  if (voterId < 0 || voterDirectoryId === ZERO_UUID)
    throw new KafkaError('INVALID_REQUEST', 'The voter needs an id and a directory id')
  const [listener = ''] = (
    resolveBrokerConfig('controller.listener.names', services.configs.sources) ?? 'CONTROLLER'
  ).split(',')
  if (listeners?.every(({ name }) => name.toUpperCase() !== listener.toUpperCase()))
    throw new KafkaError('INVALID_REQUEST', `The voter has no address for the listener ${listener}`)
  throw new KafkaError(
    'UNSUPPORTED_VERSION',
    'The voters of the quorum cannot be changed with kraft.version 0',
  )
}
