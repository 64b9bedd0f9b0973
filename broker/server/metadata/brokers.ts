import { type Uuid, ZERO_UUID } from '../../protocol/index.ts'

/** A listener of a broker. */
export interface EndpointImage {
  readonly name: string
  readonly host: string
  readonly port: number
  readonly securityProtocol: number
}

/** A feature and the levels that a broker supports. */
export interface BrokerFeatureImage {
  readonly name: string
  readonly min: number
  readonly max: number
}

/** A registered broker. The object is immutable: `replay` replaces it on every change. */
export interface BrokerImage {
  readonly brokerId: number
  /** The broker epoch is the offset of the registration record, so it increases with every registration. */
  readonly brokerEpoch: number
  readonly incarnationId: string
  readonly endpoints: readonly EndpointImage[]
  readonly features: readonly BrokerFeatureImage[]
  readonly rack: string | null
  /** Ids of the online log directories. Empty if the broker does not report them. */
  readonly logDirectoryIds: readonly Uuid[]
  /** Ids of the log directories that get no new replicas (KIP-1066). Absent until the broker reports some. */
  readonly cordonedDirectoryIds?: readonly Uuid[]
  /** True if the broker is fenced. A fenced broker leads no partitions and is omitted from Metadata responses. */
  readonly isFenced: boolean
  readonly isInControlledShutdown: boolean
}

/**
 * True if the broker is eligible to lead partitions and to be in the ISR: it is registered, unfenced and not in
 * controlled shutdown.
 */
export function isEligibleBroker(broker: BrokerImage | undefined): boolean {
  return broker !== undefined && !broker.isFenced && !broker.isInControlledShutdown
}

/** True if the broker gets no new replicas, because all its log directories are cordoned. */
export function isCordoned({ logDirectoryIds, cordonedDirectoryIds = [] }: BrokerImage): boolean {
  return logDirectoryIds.length > 0 && logDirectoryIds.every((id) => cordonedDirectoryIds.includes(id))
}

/** The placeholder directory id of a replica whose broker has not reported its directory yet. */
export const UNASSIGNED_DIRECTORY: Uuid = ZERO_UUID

/**
 * Reserved directory ids. The value is true if a replica with this directory id counts as online. Source:
 * Kafka's DirectoryId.
 */
const IS_ONLINE_BY_RESERVED_DIRECTORY_ID: ReadonlyMap<Uuid, boolean> = new Map([
  [UNASSIGNED_DIRECTORY, true],
  ['AAAAAAAAAAAAAAAAAAAAAQ', false], // lost: the directory failed before the broker reported it
  ['AAAAAAAAAAAAAAAAAAAAAg', true], // migrating from ZooKeeper
])

/** True unless the directory has failed. Source: Kafka's DirectoryId.isOnline. */
export function isDirectoryOnline(broker: BrokerImage | undefined, directoryId: Uuid): boolean {
  const isReservedOnline = IS_ONLINE_BY_RESERVED_DIRECTORY_ID.get(directoryId)
  if (isReservedOnline !== undefined) return isReservedOnline
  if (broker === undefined || broker.logDirectoryIds.length === 0) return true
  return broker.logDirectoryIds.includes(directoryId)
}

/**
 * Returns the directory id for a new replica on this broker. Unless the broker has exactly one directory, returns
 * `UNASSIGNED_DIRECTORY`, and the broker chooses the directory.
 */
export function initialDirectoryId(broker: BrokerImage | undefined): Uuid {
  const [directoryId, ...otherIds] = broker?.logDirectoryIds ?? []
  return directoryId === undefined || otherIds.length > 0 ? UNASSIGNED_DIRECTORY : directoryId
}
