import type { RecordCodec } from './codec.ts'
import { Writer } from './writer.ts'

const CHUNK_BYTES = 256

/** Encodes a value after its version, which is an int16. */
export function encodeVersioned<Input>(
  codec: RecordCodec<unknown, Input>,
  value: Input,
  version: number,
): Buffer {
  const writer = new Writer(CHUNK_BYTES)
  writer.int16(version)
  codec.encode(writer, value, version)
  return writer.toBuffer()
}
