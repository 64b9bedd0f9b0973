import type { ClusterAddress } from '../cluster/index.ts'

/**
 * Returns the `curl` options for the authentication and TLS of the registry. They contain no secrets: `curl` prompts for the password, and
 * the token is a placeholder.
 */
export function buildCurlSecurityOptions({ schemaRegistry, securityFolder = '.' }: ClusterAddress): string[] {
  const [scheme, credentials = ''] = schemaRegistry?.authorization?.split(' ') ?? []
  const [username = ''] = Buffer.from(credentials, 'base64').toString().split(':')
  const { trustedCertificates, pem, pkcs12 } = schemaRegistry?.tls ?? {}
  return [
    ...(scheme === 'Basic' ? ['--user', username] : []),
    ...(scheme === 'Bearer' || schemaRegistry?.oauth ? ['--oauth2-bearer', 'TOKEN'] : []),
    ...(trustedCertificates === undefined ? [] : ['--cacert', `${securityFolder}/ca.pem`]),
    ...((pem ?? pkcs12) === undefined ? [] : ['--cert', `${securityFolder}/client.pem`]),
  ]
}
