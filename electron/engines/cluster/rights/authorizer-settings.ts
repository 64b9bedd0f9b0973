import type { KafkaClient } from '#broker/client'
import type { ListedAcls } from '#contract/kafka/acls'

const AUTHORIZER_CONFIG = 'authorizer.class.name'
const SUPER_USERS_CONFIG = 'super.users'
const ALLOW_EVERYONE_IF_NO_ACL_CONFIG = 'allow.everyone.if.no.acl.found'

/**
 * Reads the configs of the authorizer from one broker. Apache Kafka reports whether these configs are set, but hides
 * their values. A field of the result is null (unknown) if the broker hides the value, or if the user lacks the
 * DescribeConfigs permission on the cluster.
 */
export async function readAuthorizerSettings(
  client: KafkaClient,
  signal: AbortSignal,
): Promise<Pick<ListedAcls, 'superUsers' | 'allowsWithoutAcl'>> {
  const { brokers } = await client.metadata({ topics: [], signal })
  const [broker] = brokers
  const unknownSettings = { superUsers: null, allowsWithoutAcl: null }
  if (broker === undefined) return unknownSettings
  const [configResult] = await client.admin.describeConfigs(
    [
      {
        type: 'broker',
        name: String(broker.brokerId),
        keys: [AUTHORIZER_CONFIG, SUPER_USERS_CONFIG, ALLOW_EVERYONE_IF_NO_ACL_CONFIG],
      },
    ],
    { signal },
  )
  // Kafka always lists the authorizer. Redpanda and Confluent Cloud list few configs, so a missing one proves nothing there.
  if (!configResult?.configs.some(({ name }) => name === AUTHORIZER_CONFIG)) return unknownSettings
  const configValue = (configName: string) => {
    const config = configResult.configs.find(({ name }) => name === configName)
    return config === undefined ? '' : config.value
  }
  const superUsers = configValue(SUPER_USERS_CONFIG)
  const allowsWithoutAcl = configValue(ALLOW_EVERYONE_IF_NO_ACL_CONFIG)
  return {
    superUsers:
      superUsers === null
        ? null
        : superUsers
            .split(';')
            .map((name) => name.trim())
            .filter((name) => name !== ''),
    allowsWithoutAcl: allowsWithoutAcl === null ? null : allowsWithoutAcl === 'true',
  }
}
