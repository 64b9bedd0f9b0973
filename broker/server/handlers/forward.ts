/**
 * Forwards requests to the controller. The broker checks the client's permissions first. In contrast, Kafka sends the
 * client's principal to the controller in an Envelope request, and the controller checks the permissions. Loupe uses an
 * Envelope only for delegation token requests, because the controller must store the client's principal in the token.
 */

import type { VersionRange } from '../../model/index.ts'
import type { ApiCodec, KafkaError } from '../../protocol/index.ts'
import type { AnyHandler } from './handler.ts'
import { type BrokerServices, brokerHandler } from './services.ts'
import type { Session } from './session.ts'

/**
 * Creates a handler that forwards the request to the controller, using the newest API version, and returns the
 * controller's response. `authorize` throws an error if the client is not authorized to send the request.
 */
export function createForwardingHandler<
  Req extends ReqInput,
  ReqInput,
  Res extends ResInput,
  ResInput,
>(options: {
  readonly api: ApiCodec<Req, ReqInput, Res, ResInput>
  readonly versions: VersionRange
  readonly authorize: (session: Session) => void
  readonly fail: (error: KafkaError, request: Req) => ResInput
}): AnyHandler<BrokerServices> {
  return brokerHandler<Req, ReqInput, Res, ResInput>({
    api: options.api,
    versions: options.versions,
    handle(request, { services, session }) {
      options.authorize(session)
      return services.controller.send(options.api, request)
    },
    fail: options.fail,
  })
}
