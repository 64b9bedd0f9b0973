/** The format of manifests and of the remote log checkpoint: a line with a version and a checksum, followed by JSON. */
import { crc32c, KafkaError } from '../../../protocol/index.ts'

const VERSION = 1

/** Encodes a value that contains no bigint. */
export function sealJson(value: object): Buffer {
  const json = Buffer.from(JSON.stringify(value))
  return Buffer.concat([Buffer.from(firstLineFor(json)), json])
}

/** Decodes the result of `sealJson`. @throws KafkaError CORRUPT_MESSAGE, with `name` in its message. */
export function unsealJson(bytes: Buffer, name: string): unknown {
  const jsonStart = bytes.indexOf('\n') + 1
  const json = bytes.subarray(jsonStart)
  if (bytes.toString('utf8', 0, jsonStart) !== firstLineFor(json))
    throw new KafkaError('CORRUPT_MESSAGE', `${name} is damaged, or a newer version of Loupe wrote it`)
  return JSON.parse(json.toString())
}

function firstLineFor(json: Buffer): string {
  return `${VERSION} ${crc32c(json)}\n`
}
