import { expect, it } from 'vitest'
import type { SaslLogin } from '#broker/client'
import { PropertyReader } from '#broker/client/properties/property-reader'
import { readClientAccess } from '#broker/client/properties/security-properties'
import { maskSecrets } from '#logic/connect/connector-secrets'
import { toClientProperties } from './client-properties.ts'

const password = ['se"cr\\et\n1 $', '{env:HOME}'].join('')
const toProperties = (sasl: SaslLogin) =>
  toClientProperties({
    bootstrapServers: ['a:1'],
    schemaRegistry: null,
    access: { sasl, tls: { checksHostName: false } },
  })

it.each<SaslLogin>([
  { mechanism: 'PLAIN', username: 'ann', password },
  { mechanism: 'SCRAM-SHA-512', username: 'ann', password },
  {
    mechanism: 'OAUTHBEARER',
    client: { tokenUrl: 'https://login.example.org', clientId: 'app', clientSecret: password, scope: 'a b' },
    extensions: ['pool=a=b'],
  },
])('writes a $mechanism login that a worker reads back, and whose password is masked', (sasl) => {
  const { properties } = toProperties(sasl)
  const access = readClientAccess(new PropertyReader(new Map(Object.entries(properties))), undefined)
  expect(access).toMatchObject({ sasl, tls: { checksHostName: false } })
  expect(JSON.stringify(maskSecrets(properties))).not.toContain('HOME')
})

it('names the setting for credentials that it cannot pass on', () => {
  const credentials = {
    region: 'eu-central-1',
    accessKeyId: 'id',
    secretAccessKey: 'hidden',
    sessionToken: '',
  }
  const { properties, lacking } = toProperties({ mechanism: 'AWS_MSK_IAM', credentials })
  expect(lacking).toMatchObject([{ setting: 'sasl.jaas.config' }])
  expect(JSON.stringify(properties)).not.toContain('hidden')
})
