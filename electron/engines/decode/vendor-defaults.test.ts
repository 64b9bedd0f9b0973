/** Glue and Apicurio are mocks here, with the requests and fields of their API references. */
import { once } from 'node:events'
import http from 'node:http'
import type { AddressInfo } from 'node:net'
import { json } from 'node:stream/consumers'
import { expect, it, onTestFinished } from 'vitest'
import { parseVendorKey } from '#broker/data/serde/vendor-frame'
import { systemRuntime } from '#broker/system'
import { LatestSchemas } from './latest-schemas.ts'
import { SchemaDecoders } from './schema-decoders.ts'

const IDS = ['b7b4a7f0-9c96-4e4a-a687-fb5de9ef0c07', 'c7b4a7f0-9c96-4e4a-a687-fb5de9ef0c08'] as const
const toSchema = (...added: object[]) =>
  JSON.stringify({ type: 'record', name: 'Order', fields: [{ name: 'id', type: 'int' }, ...added] })
const [OLD, LATEST] = [toSchema(), toSchema({ name: 'fee', type: 'int', default: 5 })]

async function answer(request: http.IncomingMessage): Promise<string> {
  if (request.method === 'POST') {
    const isLatest = JSON.stringify(await json(request)).match(`LatestVersion|${IDS[1]}`) !== null
    const [SchemaVersionId, SchemaDefinition] = isLatest ? [IDS[1], LATEST] : [IDS[0], OLD]
    return JSON.stringify({ SchemaVersionId, SchemaDefinition, DataFormat: 'AVRO', SchemaArn: 'arn:orders' })
  }
  const { url = '' } = request
  if (url.endsWith('/orders-value/versions/latest')) return '{"id":2}'
  if (url.includes('/schemas/ids/2'))
    return url.includes('versions') ? '[]' : JSON.stringify({ schema: LATEST })
  return url.includes('references') ? '[]' : OLD
}

it.each([`glue:${IDS[0]}`, 'apicurio:globalId:7'])(
  'gives a record of %s the defaults of the latest version',
  async (key) => {
    const server = http.createServer(async (request, response) => response.end(await answer(request)))
    await once(server.listen(0, '127.0.0.1'), 'listening')
    onTestFinished(() => void server.close())
    const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
    const registries = {
      schemaRegistry: { url: `${url}/apis/ccompat/v7`, authorization: null },
      glue: {
        url,
        authorization: null,
        region: 'eu-west-1',
        credentials: { accessKeyId: 'a', secretAccessKey: 'b', region: 'eu-west-1', sessionToken: '' },
      },
    }
    const schemas = new LatestSchemas(SchemaDecoders.open(registries, systemRuntime.clock), 'orders')
    const decoder = await schemas.load(key)
    const { codec } = 'codec' in decoder ? decoder : expect.fail(decoder.reason)
    const bytes = Buffer.concat([parseVendorKey(key).prefix, Buffer.of(2)])
    expect([codec.decode(bytes), codec.decodeWithDefaults?.(bytes)]).toEqual(['{"id":1}', '{"id":1,"fee":5}'])
    expect(schemas.caveats).toEqual([])
  },
)
