/** Changes the responses of a broker, for the `intercept` of a counting proxy. */
import { withLengthPrefix } from '#broker/protocol/frame'
import { apiByKey } from '#broker/protocol/generated/table'
import { decodeResponseHeader } from '#broker/protocol/header'
import { Reader } from '#broker/protocol/reader'
import { Writer } from '#broker/protocol/writer'

const LENGTH_BYTES = 4

/** Rewrites the responses of one API. `rewrite` returns false if it leaves a response as it is. */
export interface Oddity {
  readonly key: number
  readonly rewrite: (reader: Reader, writer: Writer, version: number) => boolean
}

export function rewriteResponse(oddities: readonly Oddity[], request: Buffer, response: Buffer): Buffer {
  const api = apiByKey.get(request.readInt16BE(4))
  const version = request.readInt16BE(6)
  return oddities.reduce((frame, oddity) => {
    if (oddity.key !== api?.key) return frame
    const reader = new Reader(frame, LENGTH_BYTES)
    decodeResponseHeader(reader, api, version)
    const header = frame.subarray(LENGTH_BYTES, reader.offset)
    const writer = new Writer()
    return oddity.rewrite(reader, writer, version)
      ? Buffer.concat(withLengthPrefix([header, ...writer.finish()]))
      : frame
  }, response)
}

export function change<Response, Input>(
  api: {
    readonly key: number
    readonly response: {
      decode(reader: Reader, version: number): Response
      encode(writer: Writer, body: Input, version: number): void
    }
  },
  edit: (response: Response) => NoInfer<Input>,
): Oddity {
  return {
    key: api.key,
    rewrite: (reader, writer, version) => {
      api.response.encode(writer, edit(api.response.decode(reader, version)), version)
      return true
    },
  }
}
