import { describe, expect, it } from 'vitest'
import { errorCode, errorNameOf, KafkaError } from './kafka-error.ts'
import { errors } from './schema/errors.ts'

describe('errorCode and errorNameOf', () => {
  it('support every code from -1 to 136', () => {
    expect(Object.values(errors).map((errorDefinition) => errorDefinition.code)).toEqual(
      Array.from({ length: 138 }, (_, index) => index - 1),
    )
  })

  it('convert names to codes and codes to names', () => {
    expect(errorCode('NOT_CONTROLLER')).toBe(41)
    expect(errorNameOf(-1)).toBe('UNKNOWN_SERVER_ERROR')
    expect(errorNameOf(133)).toBe('SHARE_SESSION_LIMIT_REACHED')
  })

  it('return UNKNOWN_SERVER_ERROR for unknown codes', () => {
    expect(errorNameOf(137)).toBe('UNKNOWN_SERVER_ERROR')
    expect(errorNameOf(-2)).toBe('UNKNOWN_SERVER_ERROR')
  })
})

describe('KafkaError', () => {
  it('exposes `code`, `errorName`, `cause` and `isRetriable`', () => {
    const cause = new TypeError('disk')
    const error = new KafkaError('KAFKA_STORAGE_ERROR', 'append failed', { cause })
    expect(error).toMatchObject({ code: 56, errorName: 'KAFKA_STORAGE_ERROR', isRetriable: true, cause })
  })

  it('uses the description of the error code as the default message', () => {
    expect(new KafkaError('INVALID_REQUIRED_ACKS').message).toBe('The acks value is not -1, 0 or 1.')
  })
})
