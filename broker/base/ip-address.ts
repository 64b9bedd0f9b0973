/** Validates and normalizes IP addresses. */

const IPV4_PATTERN = /^(?:(?:25[0-5]|2[0-4]\d|1?\d?\d)(?:\.(?!$)|$)){4}$/
const IPV6_PATTERN = /^[0-9a-f.]*:[0-9a-f:.]*$/i

/** Returns true for an IPv4 or IPv6 address. */
export function isIpAddress(text: string): boolean {
  return IPV4_PATTERN.test(text) || (IPV6_PATTERN.test(text) && URL.canParse(`http://[${text}]`))
}

/**
 * Converts an IPv4-mapped IPv6 address (`::ffff:10.0.0.1`) to plain IPv4, the form used in configs, quotas and ACLs.
 */
export function toPlainIpv4(address: string): string {
  return address.replace(/^::ffff:(?=\d+\.)/i, '')
}

/** Returns true for an IPv4 address. */
export function isIpv4Address(text: string): boolean {
  return IPV4_PATTERN.test(text)
}

/** Returns true for the IPv4 address that stands for all interfaces of the machine. */
export function isWildcardAddress(address: string): boolean {
  return address === '0.0.0.0'
}

/** Returns true for an IPv4 address that only this machine can reach. */
export function isLoopbackAddress(address: string): boolean {
  return address.startsWith('127.')
}
