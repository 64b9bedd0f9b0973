/** The services that handlers of the controller's listener use. */
import type { Clock } from '../../../base/index.ts'
import type { DelegationTokenSettings } from '../../config/security-settings.ts'
import type { Controller } from '../../controller/controller.ts'
import type { TopicCreationSettings } from '../../controller/topic-commands.ts'
import { defineHandler, type HandlerTable } from '../handler.ts'

/** The id and address of a voter. */
export interface VoterAddress {
  readonly nodeId: number
  readonly host: string
  readonly port: number
}

/** The services that handlers of the controller's listener use. */
export interface ControllerServices {
  readonly controller: Controller
  readonly clock: Clock
  /** Returns the addresses of the quorum's voters. */
  readonly voters: () => readonly VoterAddress[]
  readonly topicCreationSettings: TopicCreationSettings
  readonly tokenSettings: DelegationTokenSettings
  /** The value of `delete.topic.enable`. */
  readonly isDeleteTopicEnabled: boolean
  readonly handlers: () => HandlerTable<ControllerServices>
}

/** Defines a request handler for the controller's listener. */
export const controllerHandler = defineHandler<ControllerServices>()
