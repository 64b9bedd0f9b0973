import { expect, it } from 'vitest'
import { CONNECTOR_MASK, maskSecrets } from './connector-secrets.ts'

it.each([
  ['database.password', 'p w', '#'],
  ['connect.cosmos.master.key', 'abc', '#'],
  ['azure.eventhubs.sas.key', 'abc', '#'],
  ['camel.kamelet.sink.accessKey', 'abc', '#'],
  ['connection.url', 'jdbc:oracle:thin:shop/abc@db:1521/shop', 'jdbc:oracle:thin:shop/#@db:1521/shop'],
  ['connection.url', 'jdbc:sqlserver://db;password={a;b};user=x', 'jdbc:sqlserver://db;password={#};user=x'],
  ['connection.url', 'jdbc:db2://db:5/s:password=a b;', 'jdbc:db2://db:5/s:password=#;'],
  ['connection.uri', 'amqp://app:a/b@mq/x', 'amqp://app:#@mq/x'],
  ['connection.string', 'AccountName=a;AccountKey=b/c==;X=y', 'AccountName=a;AccountKey=#;X=y'],
  ['url', 'https://blob/x?sv=1&sig=a%2F&se=2', 'https://blob/x?sv=1&sig=#&se=2'],
  ['connection.url', 'postgres://app@server:abc@db/shop', 'postgres://app@server:#@db/shop'],
  ['redis.uri', 'rediss://abc@cache:6379', 'rediss://#@cache:6379'],
  ['url', 'https://abcdefgh_12345678:@api/x', 'https://#:@api/x'],
  ['iceberg.hadoop.fs.azure.account.key.shop.dfs.core.windows.net', 'abc', '#'],
  ['fs.azure.account.oauth2.client.secret.shop.dfs.core.windows.net', 'abc', '#'],
  ['fs.azure.sas.fixed.token.shop.dfs.core.windows.net', 'abc', '#'],
  ['dsn', 'host=db password=abc user=x', 'host=db password=# user=x'],
  ['body', '{"client_secret":"a,b","id":1}', '{"client_secret":"#","id":1}'],
  [
    'sasl.jaas.config',
    'M required username="${env:U}" password="x";',
    'M required username="${env:U}" password="#";',
  ],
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
    'transforms.a.renames': 'token:t,password:p',
    'transforms.a.type': 'org.apache.kafka.connect.transforms.ValueToKey',
    'partition.key': 'id',
    url: 'https://token:8443/users?mail=a@b.org',
    paths: 'abfss://a@shop,abfss://b@shop,sftp://app@files:22/a@b',
    'pk.mode': 'record_key',
  }
  expect(maskSecrets(config)).toEqual(config)
})
