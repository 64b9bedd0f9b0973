import { expect, it } from 'vitest'
import { NO_CONNECTION_SECURITY } from '#contract/app/connections'
import { decodeConnections } from './connection-file.ts'

const CONNECTION = {
  name: 'Shop',
  bootstrapServers: 'b1.example.org:9092',
  color: 1,
  environment: 'staging',
  guard: 'ask',
}
const fileWith = (fields: object) =>
  JSON.stringify({ loupeConnections: [CONNECTION, { ...CONNECTION, ...fields }] }, null, 2)

it('reads a file with a byte order mark and Windows line ends', async () => {
  const [connection] = await decodeConnections(`\ufeff${fileWith({}).replaceAll('\n', '\r\n')}`, '')
  expect(connection).toEqual({
    ...CONNECTION,
    schemaRegistry: null,
    security: NO_CONNECTION_SECURITY,
    secrets: {},
  })
})

it.each([
  [fileWith({ environment: 'Staging' }), /Connection 2, field environment: .*"staging"/],
  [fileWith({ guard: undefined }), 'Connection 2, field guard: It is missing.'],
  [fileWith({ bootstrapServers: 'b1' }), /field bootstrapServers: .*host:port/],
  [fileWith({ security: { ...NO_CONNECTION_SECURITY, protocol: 'TLS' } }), 'field security.protocol:'],
  [fileWith({ securty: {} }), /Connection 2: .*"securty"/],
  [fileWith({}).replace('"ask"', '"ask",'), 'not valid JSON in line 9'],
  ['bootstrap.servers=b1.example.org:9092', 'was not exported from Loupe'],
])('names what is wrong in an edited file (%#)', async (text, message) => {
  await expect(decodeConnections(text, '')).rejects.toThrow(message)
})
