import type { Clock, Logger } from '../../../base/index.ts'
import type { BrokerGroupSettings } from '../../config/broker-settings.ts'
import type { GroupsContext } from '../groups-of-type.ts'
import type { ClassicGroup } from './state-machine.ts'

/** The services that a classic group needs from its coordinator shard. */
export interface ClassicContext {
  readonly clock: Clock
  readonly logger: Logger
  readonly onMemberTimeout?: GroupsContext['onMemberTimeout']
  readonly settings: () => BrokerGroupSettings
  /** Returns a new member id, which consists of the prefix, a dash and a random UUID. */
  readonly newMemberId: (prefix: string) => string
  /**
   * Appends a group metadata record with these assignments, and replays the record. Resolves when the record is
   * committed. On failure, rejects with a KafkaError that can be returned to the member.
   */
  readonly persistGroup: (group: ClassicGroup, assignments: ReadonlyMap<string, Buffer>) => Promise<void>
  /** Called when a group has no members and no pending member ids. */
  readonly onGroupEmpty: (group: ClassicGroup) => void
}
