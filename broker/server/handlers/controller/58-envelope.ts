import { envelope } from '../../../protocol/generated/envelope.ts'
import { encodeForwardedResponse, KafkaError, readForwardedRequest } from '../../../protocol/index.ts'
import { controllerHandler } from './services.ts'

/**
 * Envelope (key 58), v0: processes a request on behalf of a client. The broker that forwards the request has already
 * checked the client's permissions.
 */
export const envelopeHandler = controllerHandler({
  api: envelope,
  versions: { min: 0, max: 0 },
  async handle(request, context) {
    const { services } = context
    if (!services.controller.isActive) throw new KafkaError('NOT_CONTROLLER')
    const { header, body, principal } = readForwardedRequest(request)
    const handler = services.handlers().get(header.apiKey)
    if (handler?.fail === undefined || handler.api.key === envelope.key)
      throw new KafkaError('UNSUPPORTED_VERSION')
    const forwardedRequest = handler.api.request.decode(body, header.apiVersion)
    const wrapResponse = (response: unknown) => ({
      errorCode: 0,
      responseData: encodeForwardedResponse(handler.api, header, response),
    })
    try {
      return wrapResponse(
        await handler.handle(forwardedRequest, {
          ...context,
          version: header.apiVersion,
          forwardedFor: principal,
        }),
      )
    } catch (error) {
      if (!(error instanceof KafkaError)) throw error
      return wrapResponse(handler.fail(error, forwardedRequest, header.apiVersion))
    }
  },
  fail: (error) => ({ errorCode: error.code, responseData: null }),
})
