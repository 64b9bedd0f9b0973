import type { LocalClusterStatus } from '#contract/kafka/local-cluster'

/** The address on which Docker Desktop delivers connections to `host.docker.internal`. */
export const LOOPBACK_HOST = '127.0.0.1'

/** Returns a Compose file for a service that uses the local cluster. */
export function composeSnippet(
  { bootstrap, schemaRegistry }: NonNullable<LocalClusterStatus['containers']>,
  { bindHost, securityFolder }: { readonly bindHost: string; readonly securityFolder: string | null },
): string {
  const hostAddress = bindHost === '0.0.0.0' ? 'host-gateway' : bindHost
  // JSON quoting is valid YAML, and Compose reads `$$` as a dollar sign.
  const certificateVolume = JSON.stringify(`${securityFolder}/ca.pem:/etc/kafka/ca.pem:ro`).replaceAll(
    '$',
    '$$$$',
  )
  return [
    'services:',
    '  app:',
    '    image: your-image',
    '    environment:',
    `      KAFKA_BOOTSTRAP_SERVERS: ${bootstrap}`,
    ...(schemaRegistry === null ? [] : [`      SCHEMA_REGISTRY_URL: ${schemaRegistry}`]),
    ...(securityFolder === null
      ? []
      : [
          '      KAFKA_SECURITY_PROTOCOL: SASL_SSL',
          '      KAFKA_USERNAME: admin',
          '      KAFKA_PASSWORD: # taken from your shell',
          '    volumes:',
          `      - ${certificateVolume}`,
        ]),
    ...(bindHost === LOOPBACK_HOST
      ? []
      : ['    extra_hosts:', `      - "host.docker.internal:${hostAddress}"`]),
  ].join('\n')
}
