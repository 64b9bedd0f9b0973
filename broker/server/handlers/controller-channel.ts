import type { ApiCodec } from '../../protocol/index.ts'

/** Sends requests from a broker to the active controller. */
export interface ControllerChannel {
  /** Rejects with KafkaError if the controller cannot be reached in time. */
  send<Req, ReqInput, Res, ResInput>(
    api: ApiCodec<Req, ReqInput, Res, ResInput>,
    request: ReqInput,
    options?: { readonly timeoutMs?: number },
  ): Promise<Res>
}
