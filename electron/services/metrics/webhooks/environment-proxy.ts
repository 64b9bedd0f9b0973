/**
 * Chooses the proxy for a webhook from the variables that curl and most other programs read.
 * The agent of `undici` knows neither SOCKS nor subnets in `NO_PROXY`.
 */
import net from 'node:net'
import { unescape } from 'node:querystring'
import type { ProxyServer } from '#broker/base/runtime'
import { AppError } from '#contract/errors'
import { SHELL_PROXY_PREFIX } from '../../../platform/login-shell.ts'

const PROXY_KINDS: Readonly<Record<string, Pick<ProxyServer, 'type' | 'port'>>> = {
  'http:': { type: 'http', port: 80 },
  'socks5:': { type: 'socks5', port: 1_080 },
  'socks5h:': { type: 'socks5', port: 1_080 },
}
/** A proxy would reach its own machine under these names. */
const NEVER_PROXIED = 'localhost,127.0.0.0/8,::1'

/** Returns undefined for a direct connection. @throws AppError with code `invalid-input`, without the variable's password. */
export function findProxy(address: string, environment: NodeJS.ProcessEnv): ProxyServer | undefined {
  const lookUp = (name: string) => environment[name] ?? environment[`${SHELL_PROXY_PREFIX}${name}`]
  const read = (name: string) => (lookUp(name.toLowerCase()) || lookUp(name) || '').trim()
  const target = new URL(address)
  const variable = [target.protocol === 'https:' ? 'HTTPS_PROXY' : 'HTTP_PROXY', 'ALL_PROXY'].find(read)
  const exceptions = `${NEVER_PROXIED},${read('NO_PROXY')}`.toLowerCase().split(/[\s,]+/)
  if (variable === undefined || exceptions.some((each) => isExcepted(target, each))) return undefined
  const text = read(variable).includes('://') ? read(variable) : `http://${read(variable)}`
  const url = URL.canParse(text) ? new URL(text) : undefined
  const kind = PROXY_KINDS[url?.protocol ?? '']
  if (url === undefined || kind === undefined)
    throw new AppError('invalid-input', `${variable} must be http://HOST:PORT or socks5://HOST:PORT.`)
  return {
    type: kind.type,
    host: withoutBrackets(url.hostname),
    port: Number(url.port) || kind.port,
    login: url.username ? { username: unescape(url.username), password: unescape(url.password) } : null,
  }
}

/** An entry is `*`, a domain with its subdomains, an address or a subnet. A domain or an address can have a port. */
function isExcepted({ hostname, port, protocol }: URL, entry: string): boolean {
  const host = withoutBrackets(hostname)
  if (entry === '*' || entry === host) return true
  const [base = '', bits] = entry.split('/')
  if (bits !== undefined) return isInSubnet(host, base, Number(bits || Number.NaN))
  const name = entry.replace(`:${port || (protocol === 'https:' ? 443 : 80)}`, '').replace(/^\*?\./, '')
  return name === hostname || (name !== '' && net.isIP(host) === 0 && host.endsWith(`.${name}`))
}

function isInSubnet(host: string, base: string, bits: number): boolean {
  const version = net.isIP(base)
  const isValid = version !== 0 && Number.isInteger(bits) && bits >= 0 && bits <= (version === 4 ? 32 : 128)
  if (!isValid || net.isIP(host) !== version) return false
  const [subnet, family] = [new net.BlockList(), version === 4 ? 'ipv4' : 'ipv6'] as const
  subnet.addSubnet(base, bits, family)
  return subnet.check(host, family)
}

function withoutBrackets(host: string): string {
  return host.replace(/^\[|\]$/g, '')
}
