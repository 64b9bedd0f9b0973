import { once } from 'node:events'
import http from 'node:http'
import { expect, it, onTestFinished } from 'vitest'
import { parseVendorKey } from '../../data/serde/vendor-frame.ts'
import { systemRuntime } from '../../system/index.ts'
import { fetchApicurioSchema } from './apicurio-client.ts'

type Answers = Readonly<Record<string, readonly [number, unknown]>>

const [V2, V3] = ['v2/ids/globalIds/1', 'v3/ids/globalIds/1']
const PART = 'v2/groups/default/artifacts/a/versions/1'
const SCHEMA = [200, 'string'] as const
const REFERENCES = [200, [{ name: 'A', artifactId: 'a', version: '1' }]] as const
const NO_ROUTE = [404, { error_code: 404, name: 'NotFoundException' }] as const
const NO_ARTIFACT = [404, { error_code: 404, name: 'ArtifactNotFoundException' }] as const

/** Every other path gets the page of a proxy. */
async function fetchFrom(answers: Answers) {
  const server = http.createServer((request, response) => {
    const answer = answers[request.url?.replace('/apis/registry/', '') ?? '']
    response.writeHead(answer?.[0] ?? 404).end(answer ? JSON.stringify(answer[1]) : '<html>404</html>')
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => server.close().closeAllConnections())
  const url = `http://127.0.0.1:${Object(server.address()).port}/apis/registry/v2`
  return fetchApicurioSchema(
    systemRuntime,
    { url, authorization: null },
    parseVendorKey('apicurio:globalId:1'),
  )
}

it.each<[string, Answers]>([
  ['the schema', {}],
  ['the schema, in JSON', { [V2]: [404, { message: 'no Route matched' }], [V3]: [404, { status: 404 }] }],
  ['the only API that Apicurio has', { [V3]: NO_ROUTE }],
  ['the list of references', { [V2]: SCHEMA }],
  ['a reference', { [V2]: SCHEMA, [`${V2}/references`]: REFERENCES }],
])("takes a proxy's 404 for an outage: %s", async (_, answers) => {
  await expect(fetchFrom(answers)).rejects.toMatchObject({ status: 502, isTemporary: true })
})

it.each<[number, Answers]>([
  [404, { [V2]: NO_ARTIFACT }],
  [404, { [V2]: [404, { error_code: 404, message: "No artifact with ID '1' in group 'null' was found." }] }],
  [404, { [V3]: [404, { status: 404, name: 'ContentNotFoundException' }] }],
  [422, { [V2]: SCHEMA, [`${V2}/references`]: REFERENCES, [PART]: NO_ARTIFACT }],
])('believes Apicurio that something is missing (%i, %#)', async (status, answers) => {
  await expect(fetchFrom(answers)).rejects.toMatchObject({ status, isTemporary: false })
})

it.each<Answers>([
  { [V2]: SCHEMA, [`${V2}/references`]: NO_ROUTE },
  { [V3]: SCHEMA, [`${V3}/references`]: [200, []] },
])('reads a schema from an Apicurio that lacks a route (%#)', async (answers) => {
  expect(await fetchFrom(answers)).toMatchObject({ type: 'AVRO', text: '"string"', imports: [] })
})
