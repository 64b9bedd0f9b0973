/** One connection of the app, with its own link and login, so that several cases can run at the same time. */
import type { KafkaClient } from '#broker/client'
import { throwFirstError } from '#broker/client/failures'
import {
  type Acl,
  ALL_OPERATIONS,
  CLUSTER_RESOURCE_NAME,
  PATTERN,
  PERMISSION,
  RESOURCE,
} from '#broker/security/acl'
import type { AppClient } from '#contract'
import { NO_CONNECTION_SECURITY } from '#contract/app/connections'
import { grant, PASSWORD } from '../rights/shared-cluster.ts'
import { FaultyLink } from './faulty-link.ts'
import type { ServiceUrls } from './witness.ts'

export type Lane = Awaited<ReturnType<typeof openLane>>

export interface Stage {
  readonly app: AppClient
  /** A super user, beside the link. */
  readonly client: KafkaClient
  /** The listener that asks for a login. */
  readonly secured: string
  readonly urls: ServiceUrls
}

export async function openLane({ app, client, secured, urls }: Stage, user: string) {
  const link = new FaultyLink()
  const addresses: Record<string, string> = {}
  for (const address of secured.split(',')) addresses[address] = await link.addBroker(address)
  const toAcls = (permissionType: number): Acl[] =>
    [RESOURCE.TOPIC, RESOURCE.GROUP, RESOURCE.CLUSTER].map((resourceType) => ({
      principal: `User:${user}`,
      host: '*',
      permissionType,
      operation: ALL_OPERATIONS,
      resourceType,
      resourceName: resourceType === RESOURCE.CLUSTER ? CLUSTER_RESOURCE_NAME : '*',
      patternType: PATTERN.LITERAL,
    }))
  await grant(client, user, [])
  throwFirstError((await client.admin.createAcls(toAcls(PERMISSION.ALLOW))).map((error) => ({ error })))
  const { id: connectionId } = await app.connections.attach({
    bootstrapServers: Object.values(addresses).join(),
    schemaRegistry: await link.addService(urls.schemaRegistry),
    ksqlUrl: await link.addService(urls.ksql),
    security: {
      ...NO_CONNECTION_SECURITY,
      protocol: 'SASL_PLAINTEXT',
      mechanism: 'SCRAM-SHA-256',
      username: user,
      addresses,
      connectUrls: await link.addService(urls.connect),
    },
    secrets: { password: PASSWORD },
  })
  return {
    link,
    connectionId,
    revokeRights: () => client.admin.createAcls(toAcls(PERMISSION.DENY)),
    restoreRights: () => client.admin.deleteAcls(toAcls(PERMISSION.DENY)),
  }
}
