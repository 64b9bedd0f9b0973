import { plural } from '#broker/data'
import { splitUrls } from '#broker/model'
import type { PastedSettings } from '#logic/client-config/read-settings'

/**
 * Lists the settings that Loupe recognized in the pasted text. Secrets are listed by name only, never with their
 * values.
 */
export function recognizedSettingNames({
  bootstrapServers,
  schemaRegistry,
  security,
  secrets,
  isReadOnly,
}: PastedSettings): string[] {
  const serverCount = bootstrapServers?.split(',').length ?? 0
  const registryCount = schemaRegistry ? splitUrls(schemaRegistry).length : 0
  return [
    serverCount > 0 && plural(serverCount, 'server'),
    security.protocol,
    security.protocol?.startsWith('SASL') && security.mechanism,
    security.username && `user ${security.username}`,
    secrets.password && 'password',
    security.tokenUrl && 'token endpoint',
    security.tokenCommand && 'token command',
    security.assertionFile && 'assertion',
    security.region && `region ${security.region}`,
    security.awsProfile && `AWS profile ${security.awsProfile}`,
    security.awsRoleArn && 'AWS role',
    security.trustStore && 'trusted certificates',
    (security.keyStore || secrets.clientKey) && 'client certificate',
    security.checksHostName === false && 'no host name check',
    registryCount > 0 && `schema registry${registryCount > 1 ? ` with ${registryCount} URLs` : ''}`,
    (secrets.registryPassword || security.registryOauth) && 'registry login',
    isReadOnly && 'read-only',
  ].flatMap((name) => name || [])
}
