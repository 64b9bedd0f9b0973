/**
 * The host of an ACL: `*`, an address, or a range of addresses in CIDR notation. Source: Kafka's CidrUtils.
 * `ipaddr.js` reads `010.0.0.0` and `::1.2.3.4` as other addresses than Kafka does (ADR 40).
 */
import { isIpAddress } from '../base/index.ts'

/** The addresses that start with `prefixBits`, which is a text of zeros and ones. */
interface AddressRange {
  readonly isIpv6: boolean
  readonly prefixBits: string
}

/** The first bits of `::ffff:a.b.c.d`. Java reads it as an IPv4 address, so Kafka refuses it in an IPv6 range. */
const IPV4_MAPPED_BITS = '0'.repeat(80) + '1'.repeat(16)

/** Returns true for a valid range, such as `10.0.0.0/8` or `2001:db8::/32`. */
export function isHostRange(text: string): boolean {
  return text.includes('/') && parseRange(text) !== null
}

/**
 * Returns true if an ACL for `aclHost` applies to `host`. If `host` is a range, the ACL must apply to all of it. As in
 * Kafka, single addresses are compared as text, and an IPv6 range contains no IPv4 address.
 */
export function coversHost(aclHost: string, host: string): boolean {
  if (aclHost === '*' || aclHost === host) return true
  if (!aclHost.includes('/')) return false
  const [outer, inner] = [parseRange(aclHost), parseRange(host)]
  if (outer === null || inner === null) return false
  return outer.isIpv6 === inner.isIpv6 && inner.prefixBits.startsWith(outer.prefixBits)
}

/** Parses a range, or a single address. */
function parseRange(text: string): AddressRange | null {
  const isIpv6 = text.includes(':')
  const pattern = isIpv6 ? /^(\[[^/]+\]|[^/[\]]+)(?:\/(\+?\d+))?$/ : /^([^/]+)(?:\/(\d\d?))?$/
  const bitCount = isIpv6 ? 128 : 32
  const [, addressText = '', prefixLength = bitCount] = pattern.exec(text) ?? []
  const address = isIpv6 ? parseIpv6(addressText.replace(/^\[|\]$/g, '')) : parseIpv4(addressText)
  if (address === null || Number(prefixLength) > bitCount) return null
  return { isIpv6, prefixBits: address.slice(0, Number(prefixLength)) }
}

function parseIpv4(text: string): string | null {
  const bytes = text.split('.').map(Number)
  if (!/^\d{1,3}(?:\.\d{1,3}){3}$/.test(text) || bytes.some((byte) => byte > 255)) return null
  return bytes.map((byte) => byte.toString(2).padStart(8, '0')).join('')
}

function parseIpv6(text: string): string | null {
  if (!text.includes(':') || !isIpAddress(text)) return null
  // The URL parser converts a dotted ending to groups.
  const [head = [], tail = []] = new URL(`http://[${text}]`).hostname
    .slice(1, -1)
    .split('::')
    .map((half) => (half === '' ? [] : half.split(':')))
  const groups = [...head, ...Array.from({ length: 8 - head.length - tail.length }, () => '0'), ...tail]
  const bits = groups.map((group) => Number.parseInt(group, 16).toString(2).padStart(16, '0')).join('')
  return bits.startsWith(IPV4_MAPPED_BITS) ? null : bits
}
