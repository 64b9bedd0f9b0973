import { expect, it } from 'vitest'
import { CONNECTOR_MASK, maskSecrets } from './connector-secrets.ts'

it.each([
  ['database.password', 'p w', '#'],
  ['aws.secret.access.key', 'abc', '#'],
  ['value.converter.basic.auth.user.info', 'a:b', '#'],
  ['producer.override.sasl.jaas.config', 'Module required password="x";', '#'],
  [
    'connection.url',
    'jdbc:postgresql://db:5432/shop?user=a&password=x1&ssl=true',
    'jdbc:postgresql://db:5432/shop?user=a&password=#&ssl=true',
  ],
  ['connection.uri', 'mongodb://app:p@ss@db:27017/shop', 'mongodb://app:#@db:27017/shop'],
  [
    'headers',
    'Accept: text/plain,Authorization: Bearer abc.def',
    'Accept: text/plain,Authorization: Bearer #',
  ],
])('masks the password in %s', (name, value, masked) => {
  const config = maskSecrets({ [name]: value })
  expect(config).toEqual({ [name]: masked.replace('#', CONNECTOR_MASK) })
  expect(maskSecrets(config)).toEqual(config)
})

it('keeps references, and settings that only sound secret', () => {
  const config = {
    'database.password': '${file:/run/db.properties:password}',
    'connection.url': 'http://app:${env:PASSWORD}@search:9200',
    'value.converter.basic.auth.credentials.source': 'USER_INFO',
    'oauth2.token.url': 'https://login:8443/token',
    'pk.mode': 'record_key',
  }
  expect(maskSecrets(config)).toEqual(config)
})
