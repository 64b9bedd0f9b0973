import { expect, it } from 'vitest'
import type { KafkaClient } from '#broker/client'
import { readAuthorizerSettings } from './authorizer-settings.ts'

it.each([
  ['not set on Kafka', [{ name: 'authorizer.class.name', value: 'StandardAuthorizer' }], [], false],
  ['unknown on a broker that lists few configs', [], null, null],
])('calls missing settings %s', async (_name, configs, superUsers, allowsWithoutAcl) => {
  const client = {
    metadata: async () => ({ brokers: [{ brokerId: 1 }] }),
    admin: { describeConfigs: async () => [{ error: null, configs }] },
  } as unknown as KafkaClient // the function calls no more
  expect(await readAuthorizerSettings(client, new AbortController().signal)).toEqual({
    superUsers,
    allowsWithoutAcl,
  })
})
