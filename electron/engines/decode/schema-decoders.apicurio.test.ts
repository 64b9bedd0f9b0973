import { once } from 'node:events'
import http from 'node:http'
import { expect, it, onTestFinished } from 'vitest'
import { systemRuntime } from '#broker/system'
import { SchemaDecoders } from './schema-decoders.ts'

/** The artifact to which the id 5 leads. */
const ARTIFACTS: Readonly<Record<string, string>> = { globalId: 'orders-value', contentId: 'payments-value' }

const toSchema = (kind: string) =>
  JSON.stringify({ type: 'record', name: 'A', fields: [{ name: kind, type: 'long' }] })

function answer(url: string): unknown {
  const [, searchedKind] = /v3\/search\/artifacts\?(\w+)=5/.exec(url) ?? []
  if (searchedKind !== undefined) return { artifacts: [{ artifactId: ARTIFACTS[searchedKind] }] }
  const [, kind, references] = /v3\/ids\/(\w+)s\/5(\/references)?$/.exec(url) ?? []
  if (kind !== undefined) return references ? [] : JSON.parse(toSchema(kind))
  return /v7\/schemas\/ids\/5(\?|$)/.test(url) ? { schema: toSchema('contentId') } : null
}

it('takes an id of Apicurio for the kind that leads to an artifact of the topic', async () => {
  const server = http.createServer(({ url = '' }, response) => {
    const body = answer(url)
    response.writeHead(body ? 200 : 404).end(JSON.stringify(body ?? { error_code: 404 }))
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => server.close().closeAllConnections())
  const url = `http://127.0.0.1:${Object(server.address()).port}/apis/ccompat/v7`
  const decoders = SchemaDecoders.open({ schemaRegistry: { url, authorization: null } }, systemRuntime.clock)
  for (const [topic, key, kind] of [
    ['orders', 5, 'globalId'],
    ['orders.DLT', 5, 'globalId'],
    ['payments', 5, 'contentId'],
    ['other', 5, 'contentId'],
    ['payments', 'apicurio:globalId:5', 'contentId'],
    ['orders', 'apicurio:globalId:5', 'globalId'],
    ['payments', 'apicurio:globalId:5:header', 'globalId'],
  ] as const)
    expect(await decoders.forTopic(topic).load(key), `${topic} ${key}`).toMatchObject({
      schema: { text: toSchema(kind) },
    })
})
