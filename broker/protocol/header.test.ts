import { describe, expect, it } from 'vitest'
import { decodeRequestHeader } from './decode-request-header.ts'
import { apiByKey, apis } from './generated/table.ts'
import {
  decodeResponseHeader,
  encodeRequestHeader,
  encodeResponseHeader,
  requestHeaderVersion,
  responseHeaderVersion,
} from './header.ts'
import { KafkaError } from './kafka-error.ts'
import { Reader } from './reader.ts'
import { Writer } from './writer.ts'

function getApi(key: number): NonNullable<ReturnType<typeof apiByKey.get>> {
  const api = apiByKey.get(key)
  if (api === undefined) throw new TypeError(`no API ${key}`)
  return api
}

describe('requestHeaderVersion and responseHeaderVersion', () => {
  it('return the header version for flexible and non-flexible API versions', () => {
    expect(requestHeaderVersion(getApi(3), 8)).toBe(1)
    expect(requestHeaderVersion(getApi(3), 9)).toBe(2)
    expect(responseHeaderVersion(getApi(3), 8)).toBe(0)
    expect(responseHeaderVersion(getApi(3), 9)).toBe(1)
  })

  it('return header versions without tagged fields for SaslHandshake and OffsetDelete', () => {
    for (const key of [17, 47]) {
      expect(requestHeaderVersion(getApi(key), 100)).toBe(1)
      expect(responseHeaderVersion(getApi(key), 100)).toBe(0)
    }
  })

  it('return 0 for every ApiVersions response, but 2 for flexible ApiVersions requests', () => {
    for (const version of [0, 2, 3, 4, 99]) expect(responseHeaderVersion(getApi(18), version)).toBe(0)
    expect(requestHeaderVersion(getApi(18), 2)).toBe(1)
    expect(requestHeaderVersion(getApi(18), 3)).toBe(2)
  })

  it('return 0 for ControlledShutdown requests', () => {
    expect(requestHeaderVersion({ key: 7, firstFlexibleVersion: 3 }, 0)).toBe(0)
    const reader = new Reader(Buffer.from('0007000000000005', 'hex'))
    expect(decodeRequestHeader(reader)).toEqual({
      apiKey: 7,
      apiVersion: 0,
      correlationId: 5,
      clientId: null,
    })
  })
})

describe('request and response headers', () => {
  it.each([null, '', 'client'])(
    'keep the client id %o when encoded and decoded, for every API and version',
    (clientId) => {
      for (const api of apis) {
        for (let apiVersion = api.minVersion; apiVersion <= api.maxVersion; apiVersion++) {
          const writer = new Writer()
          encodeRequestHeader(writer, api, { apiVersion, correlationId: 9, clientId })
          const requestReader = new Reader(writer.toBuffer())
          expect(decodeRequestHeader(requestReader)).toEqual({
            apiKey: api.key,
            apiVersion,
            correlationId: 9,
            clientId,
          })
          expect(requestReader.remaining).toBe(0)
          encodeResponseHeader(writer, api, { apiVersion, correlationId: 9 })
          const responseReader = new Reader(writer.toBuffer())
          expect(decodeResponseHeader(responseReader, api, apiVersion)).toBe(9)
          expect(responseReader.remaining).toBe(0)
        }
      }
    },
  )

  it('are decoded without tagged fields if the API key is unknown', () => {
    const reader = new Reader(Buffer.from('03e7000000000001ffff', 'hex'))
    expect(decodeRequestHeader(reader)).toMatchObject({ apiKey: 999, clientId: null })
  })

  it.each(['', '0012', '001200000000000100', '0012000300000001ffff'])(
    'are rejected if they are incomplete: "%s"',
    (hex) => {
      expect(() => decodeRequestHeader(new Reader(Buffer.from(hex, 'hex')))).toThrow(KafkaError)
    },
  )
})
