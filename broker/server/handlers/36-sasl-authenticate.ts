import { saslAuthenticate } from '../../protocol/generated/sasl-authenticate.ts'
import { errorCode, KafkaError } from '../../protocol/index.ts'
import type { RequestContext } from './handler.ts'
import { brokerHandler } from './services.ts'

/**
 * SaslAuthenticate (key 36), v0-v2: processes one message of the SASL mechanism. After a failure, the broker sends
 * the reason and closes the connection. Brokers and controllers share this handler definition.
 */
export const saslAuthenticateDefinition = {
  api: saslAuthenticate,
  versions: { min: 0, max: 2 },
  async handle(
    { authBytes }: { readonly authBytes: Buffer },
    { session, onSent }: Pick<RequestContext<unknown>, 'session' | 'onSent'>,
  ) {
    const { authentication } = session
    if (authentication === null) {
      const errorMessage = 'This listener does not support SASL'
      return { errorCode: errorCode('ILLEGAL_SASL_STATE'), errorMessage, authBytes: Buffer.alloc(0) }
    }
    try {
      const reply = await authentication.authenticate(authBytes)
      if (authentication.identity !== null) session.allowLargeRequests()
      return { errorCode: 0, errorMessage: null, ...reply }
    } catch (error) {
      if (!(error instanceof KafkaError)) throw error
      onSent(() => session.end())
      return { errorCode: error.code, errorMessage: error.message, authBytes: Buffer.alloc(0) }
    }
  },
}

/** The SaslAuthenticate handler for broker listeners. */
export const saslAuthenticateHandler = brokerHandler(saslAuthenticateDefinition)
