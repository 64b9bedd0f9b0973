import { KafkaError } from '../../protocol/index.ts'

const DEFAULT_PORT = 9092

/**
 * Matches `host`, `host:port` and `[ipv6]:port`. Also matches an IPv6 address without brackets, because brokers
 * advertise that form. An IPv6 address without brackets must include a port.
 */
const ADDRESS_PATTERN =
  /^(?:\[(?<v6>[^\]]+)\]|(?<name>[^:[\]\s]+|(?:[\da-f]*:){2,7}[\da-f.]+(?=:\d+$)))(?::(?<port>\d{1,5}))?$/i

/** Parses `host`, `host:port` and `[ipv6]:port`. @throws KafkaError INVALID_REQUEST. */
export function parseAddress(address: string): { readonly host: string; readonly port: number } {
  const parts = ADDRESS_PATTERN.exec(address.trim())?.groups
  const host = parts?.v6 ?? parts?.name
  const port = parts?.port === undefined ? DEFAULT_PORT : Number(parts.port)
  if (host === undefined || port < 1 || port > 65_535) {
    throw new KafkaError('INVALID_REQUEST', `"${address}" is not an address of the form host:port`)
  }
  return { host, port }
}
