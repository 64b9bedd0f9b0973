/** Writes a record as a `curl` command for v3 of a REST proxy. */
import { isUtf8 } from 'node:buffer'
import { compactJson } from '#broker/data/serde'
import { AppError } from '#contract/errors'
import type { PayloadInput, ProduceInput } from '#contract/kafka/producing'
import { formatShellCommand } from '#logic/shell/shell-command'
import { buildCurlSecurityOptions } from '../../engines/change/index.ts'
import type { ClusterAddress } from '../../engines/cluster/index.ts'
import type { PayloadEncoder } from '../../engines/write/index.ts'

/** Where `loupe rest-proxy` listens by default. */
const DEFAULT_URL = 'http://127.0.0.1:8082'
const MAX_TIMESTAMP_MS = Date.UTC(10_000, 0) - 1
/** If such a string is a decimal, the proxy reads it as bytes. */
const DIFFERS_IN_AVRO_JSON = /"[+-]?[\d.]+(?:e[+-]?\d+)?"/i

interface CurlTarget {
  readonly address: ClusterAddress
  readonly clusterId: string
  /** Null for a remote cluster. */
  readonly localUrl: string | null
}

/** The command writes the same bytes as the app does. It contains no secret. */
export function writeCurl(
  {
    topic,
    partition,
    key,
    value,
    headers,
    timestampMs = null,
  }: Pick<ProduceInput, 'topic' | 'partition' | 'key' | 'value' | 'headers'> & {
    readonly timestampMs?: ProduceInput['timestampMs'] | undefined
  },
  encode: PayloadEncoder,
  { address, clusterId, localUrl }: CurlTarget,
): string {
  const headerList = headers.map((header) => ({
    name: header.key,
    value: encode(header.value)?.toString('base64') ?? null,
  }))
  if (Number(timestampMs) > MAX_TIMESTAMP_MS)
    throw new AppError('invalid-input', 'A REST proxy does not accept timestamps after the year 9999.')
  const fields = {
    partition_id: partition,
    timestamp: timestampMs === null ? null : JSON.stringify(new Date(Number(timestampMs))),
    headers: headerList.length === 0 ? null : JSON.stringify(headerList),
    key: writeData(key, encode(key)),
    value: writeData(value, encode(value)),
  }
  const body = Object.entries(fields).flatMap(([name, text]) => (text === null ? [] : [`"${name}":${text}`]))
  const sasl = address.access?.sasl
  const remoteLogin =
    sasl && 'username' in sasl ? ['--user', sasl.username] : sasl ? ['--oauth2-bearer', 'TOKEN'] : []
  return formatShellCommand([
    'curl',
    // The services of a local cluster all take the same user and CA.
    ...(localUrl === null ? remoteLogin : buildCurlSecurityOptions(address)),
    '-H',
    'Content-Type: application/json',
    '-d',
    `{${body.join(',')}}`,
    `${localUrl ?? DEFAULT_URL}/v3/clusters/${encodeURIComponent(clusterId)}/topics/${encodeURIComponent(topic)}/records`,
  ])
}

/** Chooses the most readable type that keeps the bytes. */
function writeData(input: PayloadInput, bytes: Buffer | null): string | null {
  if (bytes === null) return null
  const binary = JSON.stringify({ type: 'BINARY', data: bytes.toString('base64') })
  if (
    input.type === 'text' &&
    input.schema &&
    'id' in input.schema &&
    input.schema.message === null &&
    !input.schema.types &&
    !input.format &&
    input.sourceBase64 === undefined
  )
    return DIFFERS_IN_AVRO_JSON.test(input.text)
      ? binary
      : `{"schema_id":${input.schema.id},"data":${compactJson(input.text)}}`
  if (input.type === 'base64' || !isUtf8(bytes)) return binary
  const text = bytes.toString()
  return isCompactJson(text)
    ? `{"type":"JSON","data":${text}}`
    : JSON.stringify({ type: 'STRING', data: text })
}

function isCompactJson(text: string): boolean {
  try {
    return JSON.parse(text) !== null && compactJson(text) === text
  } catch {
    return false // it is sent as a string
  }
}
