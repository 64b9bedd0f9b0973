/** A port that reaches a cluster with the user's login needs a token, because every user of the machine can connect to it. */
import { randomBytes } from 'node:crypto'
import type { TlsIdentity } from '#broker/base/runtime'
import { UsageError } from '../../flags/options.ts'
import { switchFlag } from '../flags.ts'
import type { toServiceAccess } from './service-access.ts'

const TOKEN_VARIABLE = 'LOUPE_SERVICE_TOKEN'
const TOKEN_BYTES = 24

export const SHARE_LOGIN_FLAG = switchFlag(
  'let every user of this machine use your login through the port, without a token',
)

/** Returns undefined if the port needs no token. @throws UsageError. */
export function chooseServiceToken(
  { credentials, schemaRegistry }: ReturnType<typeof toServiceAccess>,
  sharesLogin: boolean,
  environment: NodeJS.ProcessEnv = process.env,
): string | undefined {
  if (sharesLogin) return undefined
  const token = environment[TOKEN_VARIABLE]
  if (token !== undefined && !/^[!-~]{1,1000}$/.test(token))
    throw new UsageError(`${TOKEN_VARIABLE} must consist of 1 to 1,000 ASCII characters without spaces.`)
  const hasLogin =
    Boolean(
      credentials?.sasl ?? credentials?.proxy ?? schemaRegistry?.authorization ?? schemaRegistry?.oauth,
    ) || [credentials?.tls, schemaRegistry?.tls].some(hasCertificate)
  return token ?? (hasLogin ? randomBytes(TOKEN_BYTES).toString('base64url') : undefined)
}

function hasCertificate(tls: TlsIdentity | null | undefined): boolean {
  return (tls?.pem ?? tls?.pkcs12) !== undefined
}
