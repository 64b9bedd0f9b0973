/** Fills a registry with generated data contracts, and reads subjects back with plain requests. */
import type http from 'node:http'
import type { AddressInfo } from 'node:net'
import { text as readText } from 'node:stream/consumers'
import { z } from 'zod'
import { assert } from '#broker/base/assert'
import { fieldsOf } from '#broker/base/objects'
import { SeededRandom } from '#broker/base/random'
import { nodeHttp } from '#broker/system/http/node-http'

const Version = z.looseObject({ id: z.number(), schema: z.string() })
const SETTINGS = {
  compatibility: 'FORWARD',
  normalize: false,
  compatibilityGroup: 'major',
  futureSetting: { depth: 3, isOn: true },
  defaultMetadata: { properties: { team: 'no' } },
}

/** Returns the JSON of the answer, or null for a 404. */
export async function callRegistry(url: string, method = 'GET', body?: object): Promise<unknown> {
  const headers = { 'content-type': 'application/json' }
  const response = await fetch(url, { method, headers, ...(body && { body: JSON.stringify(body) }) })
  const text = await response.text()
  if (response.status === 404) return null
  assert(response.ok, 'the registry accepts the request', { url, text })
  return JSON.parse(text)
}

/** Adds up to three versions, of which some differ only in their rules or tags, and then settings. */
export async function generateSubject(url: string, subject: string, seed: number): Promise<void> {
  const random = new SeededRandom(seed)
  const fields: object[] = [{ name: 'ssn', type: 'string', doc: subject }]
  for (let index = random.below(3); index >= 0; index -= 1) {
    if (random.below(3) > 0) fields.push({ name: `field${index}`, type: 'int', default: 0 })
    const rules = Array.from({ length: random.below(3) }, (_, position) => ({
      name: `rule${position}`,
      kind: 'CONDITION',
      type: 'CEL',
      mode: 'WRITE',
      expr: `size(message.ssn) > ${random.below(9)}`,
      ...(random.below(2) === 0 && { disabled: true, futureLimit: 7 }),
    }))
    const metadata = { tags: { 'Person.ssn': ['PII', `T${index}`] }, properties: { code: '007', on: 'true' } }
    await callRegistry(`${url}/subjects/${subject}/versions`, 'POST', {
      schema: JSON.stringify({ type: 'record', name: 'Person', fields }),
      ruleSet: rules.length === 0 ? {} : { domainRules: rules },
      ...(random.below(3) > 0 && { metadata }),
    })
  }
  const settings = Object.entries(SETTINGS).filter(() => random.below(2) === 0)
  if (settings.length > 0) await callRegistry(`${url}/config/${subject}`, 'PUT', Object.fromEntries(settings))
}

/** Returns the active versions, oldest first, and the settings. An empty rule set counts as none. */
export async function readSubject(url: string, subject: string) {
  const numbers = z.array(z.number()).parse((await callRegistry(`${url}/subjects/${subject}/versions`)) ?? [])
  const replies = await Promise.all(
    numbers.map(async (number) =>
      Version.parse(await callRegistry(`${url}/subjects/${subject}/versions/${number}`)),
    ),
  )
  const { subject: _, ...settings } = fieldsOf(await callRegistry(`${url}/config/${subject}`))
  return {
    ids: replies.map(({ id }) => id),
    versions: replies.map(toContent),
    settings,
  }
}

export function toContent({ schema, metadata, ruleSet }: Readonly<Record<string, unknown>>) {
  const unlessEmpty = (value: unknown) => (JSON.stringify(value ?? {}) === '{}' ? null : value)
  return { schema, metadata: unlessEmpty(metadata), ruleSet: unlessEmpty(ruleSet) }
}

/** Serves a registry that drops rules and metadata from requests, and adds the field `vendorNote` to its schemas. */
export async function startOtherVendor(targetUrl: string) {
  const forward = async (request: http.IncomingMessage) => {
    const text = await readText(request)
    const body = text && JSON.stringify({ ...JSON.parse(text), ruleSet: undefined, metadata: undefined })
    const headers = { 'content-type': 'application/json' }
    const answer = await fetch(`${targetUrl}${request.url}`, {
      method: request.method ?? 'GET',
      headers,
      ...(body && { body }),
    })
    const reply: unknown = await answer.json()
    const version = Version.partial({ id: true }).safeParse(reply).data
    return {
      status: answer.status,
      reply: version === undefined ? reply : { ...version, vendorNote: 'kept here' },
    }
  }
  const server = nodeHttp.createServer((request, response) => {
    forward(request).then(
      ({ status, reply }) => response.writeHead(status).end(JSON.stringify(reply)),
      () => response.destroy(),
    )
  })
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  // The cast is safe, because the server listens on TCP.
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    close: () => void server.close(),
  }
}
