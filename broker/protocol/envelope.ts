/**
 * Creates and reads Envelope requests. A broker uses an Envelope to forward a client's request to the controller
 * together with the client's principal. A request that does not depend on the principal is forwarded without an
 * Envelope.
 */
import type { AnyApiCodec, ApiCodec } from './codec.ts'
import { decodeRequestHeader } from './decode-request-header.ts'
import { defaultPrincipalData } from './generated/default-principal-data.ts'
import { type EnvelopeRequest, type EnvelopeResponse, envelope } from './generated/envelope.ts'
import {
  decodeResponseHeader,
  encodeRequestHeader,
  encodeResponseHeader,
  type RequestHeader,
} from './header.ts'
import { errorNameOf, KafkaError } from './kafka-error.ts'
import { Reader } from './reader.ts'
import { Writer } from './writer.ts'

/** Sends a request to the controller. */
type SendToController = (
  api: typeof envelope,
  request: Pick<EnvelopeRequest, 'requestData' | 'requestPrincipal' | 'clientHostAddress'>,
) => Promise<EnvelopeResponse>

/** A principal, for example `User:alice`. */
interface ForwardedPrincipal {
  readonly type: string
  readonly name: string
}

const NO_ADDRESS = Buffer.alloc(4)

/** Forwards a request, encoded in the newest version of its API. On failure, rejects with KafkaError. */
export async function sendInEnvelope<Req, ReqInput, Res, ResInput>(
  send: SendToController,
  principal: ForwardedPrincipal,
  { api, request }: { readonly api: ApiCodec<Req, ReqInput, Res, ResInput>; readonly request: ReqInput },
): Promise<Res> {
  const apiVersion = api.maxVersion
  const writer = new Writer()
  encodeRequestHeader(writer, api, { apiVersion, correlationId: 0, clientId: null })
  api.request.encode(writer, request, apiVersion)
  const { errorCode, responseData } = await send(envelope, {
    requestData: writer.toBuffer(),
    requestPrincipal: encodePrincipal(principal),
    clientHostAddress: NO_ADDRESS,
  })
  if (errorCode !== 0 || responseData === null) throw new KafkaError(errorNameOf(errorCode))
  const reader = new Reader(responseData)
  decodeResponseHeader(reader, api, apiVersion)
  return api.response.decode(reader, apiVersion)
}

/** A forwarded request. The `body` reader is positioned at the start of the request body. */
export interface OpenedEnvelope {
  readonly header: RequestHeader
  readonly body: Reader
  readonly principal: ForwardedPrincipal
}

/**
 * Decodes the principal and the request header in an Envelope. @throws KafkaError PRINCIPAL_DESERIALIZATION_FAILURE,
 * INVALID_REQUEST.
 */
export function readForwardedRequest({ requestData, requestPrincipal }: EnvelopeRequest): OpenedEnvelope {
  if (requestPrincipal === null) throw new KafkaError('PRINCIPAL_DESERIALIZATION_FAILURE')
  const principalReader = new Reader(requestPrincipal)
  const principal = defaultPrincipalData.decode(principalReader, principalReader.int16())
  const body = new Reader(requestData)
  return { header: decodeRequestHeader(body), body, principal }
}

/** Encodes the response to a forwarded request. */
export function encodeForwardedResponse(api: AnyApiCodec, header: RequestHeader, response: unknown): Buffer {
  const writer = new Writer()
  encodeResponseHeader(writer, api, header)
  api.response.encode(writer, response, header.apiVersion)
  return writer.toBuffer()
}

/** Encodes a principal as Kafka does: an int16 schema version, followed by `DefaultPrincipalData`. */
function encodePrincipal({ type, name }: ForwardedPrincipal): Buffer {
  const writer = new Writer()
  writer.int16(defaultPrincipalData.maxVersion)
  defaultPrincipalData.encode(
    writer,
    { type, name, tokenAuthenticated: false },
    defaultPrincipalData.maxVersion,
  )
  return writer.toBuffer()
}
