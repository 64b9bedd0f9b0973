import { saslHandshake } from '../../protocol/generated/sasl-handshake.ts'
import { errorCode, KafkaError } from '../../protocol/index.ts'
import type { RequestContext } from './handler.ts'
import { brokerHandler } from './services.ts'

/**
 * First version in which SaslAuthenticate requests follow the handshake. After a v0 handshake, the client sends raw
 * SASL tokens, which this broker does not support.
 */
const FIRST_VERSION_WITH_SASL_AUTHENTICATE = 1

/** SaslHandshake (key 17), v0-v1: selects the SASL mechanism. Brokers and controllers share this handler definition. */
export const saslHandshakeDefinition = {
  api: saslHandshake,
  versions: { min: 0, max: 1 },
  handle(
    { mechanism }: { readonly mechanism: string },
    { session: { authentication }, version }: Pick<RequestContext<unknown>, 'session' | 'version'>,
  ) {
    if (authentication === null) return { errorCode: errorCode('ILLEGAL_SASL_STATE'), mechanisms: [] }
    const { mechanismNames } = authentication
    if (version < FIRST_VERSION_WITH_SASL_AUTHENTICATE) {
      return { errorCode: errorCode('UNSUPPORTED_VERSION'), mechanisms: mechanismNames }
    }
    try {
      authentication.selectMechanism(mechanism)
      return { errorCode: 0, mechanisms: mechanismNames }
    } catch (error) {
      if (!(error instanceof KafkaError)) throw error
      return {
        errorCode: error.code,
        mechanisms: error.errorName === 'ILLEGAL_SASL_STATE' ? [] : mechanismNames,
      }
    }
  },
}

/** SaslHandshake on the listeners of a broker. */
export const saslHandshakeHandler = brokerHandler(saslHandshakeDefinition)
