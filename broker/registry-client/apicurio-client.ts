/** Reads schemas by Apicurio's own ids, which its Confluent API does not know. */
import { z } from 'zod'
import { fieldsOf } from '../base/objects.ts'
import type { HttpEndpoint } from '../http/http-client.ts'
import { ServiceClient, type ServiceRuntime } from '../http/service-client.ts'
import { nullIfNotFound, ServiceError } from '../http/service-error.ts'
import type { SchemaType } from '../serde/schema-source.ts'
import { isJson } from '../serde/text-decoder.ts'
import type { VendorFrame } from '../serde/vendor-frame.ts'
import type { ResolvedSchema } from './registry-client.ts'

const MAX_REFERENCES = 1_000
const API_PATH = /\/apis\/(registry|ccompat)\/v\d+\/*$/
const References = z.array(
  z.object({ name: z.string(), groupId: z.string().nullish(), artifactId: z.string(), version: z.string() }),
)

/** True for the URL of Apicurio's own API, or of its Confluent API. */
export function isApicurioUrl(url: string): boolean {
  return API_PATH.test(url)
}

/** Replaces Apicurio's own API by its Confluent API. Any other URL stays. */
export function toConfluentUrl(url: string): string {
  return url.replace(API_PATH, (path, api) => (api === 'registry' ? '/apis/ccompat/v7' : path))
}

/** Asks the API of Apicurio 2, and then that of Apicurio 3. @throws ServiceError. */
export async function fetchApicurioSchema(
  runtime: ServiceRuntime,
  endpoint: HttpEndpoint,
  { kind, id }: VendorFrame,
): Promise<ResolvedSchema> {
  const client = new ServiceClient(
    runtime,
    { ...endpoint, url: endpoint.url.replace(API_PATH, '/apis/registry') },
    { name: 'Apicurio Registry', headers: { accept: '*/*' } },
  )
  const idPath = `ids/${kind}s/${id}`
  const formerReply = await nullIfNotFound(client.send({ path: `v2/${idPath}` }))
  const api = formerReply === null ? 'v3' : 'v2'
  const { text } = formerReply ?? (await client.send({ path: `v3/${idPath}` }))
  const type = inferType(text)
  const references: ResolvedSchema['references'] = []
  const seenNames = new Set<string>()
  const unusable = (message: string) => new ServiceError('refused', message, { status: 422 })
  const resolve = async (ownPath: string): Promise<string[]> => {
    const list =
      (await nullIfNotFound(client.request(References, { path: `${api}/${ownPath}/references` }))) ?? []
    for (const { name, groupId, artifactId, version } of list) {
      if (seenNames.has(name)) continue
      if (seenNames.add(name).size > MAX_REFERENCES)
        throw unusable(`The schema references more than ${MAX_REFERENCES} other schemas.`)
      const path = ['groups', groupId ?? 'default', 'artifacts', artifactId, 'versions', version]
        .map(encodeURIComponent)
        .join('/')
      const reply = await nullIfNotFound(
        client.send({ path: `${api}/${path}${api === 'v3' ? '/content' : ''}` }),
      )
      if (reply === null)
        throw unusable(`The registry has no version ${version} of the referenced artifact ${artifactId}.`)
      references.push({ type, name, subject: artifactId, text: reply.text, imports: await resolve(path) })
    }
    return list.map(({ name }) => name)
  }
  return { type, text, imports: await resolve(idPath), references }
}

/** The answer for an id does not name the type. */
function inferType(text: string): SchemaType {
  if (!isJson(text)) return 'PROTOBUF'
  if (!text.trimStart().startsWith('{')) return 'AVRO'
  const { type, $schema } = fieldsOf(JSON.parse(text))
  return $schema !== undefined || typeof type !== 'string' || ['object', 'number', 'integer'].includes(type)
    ? 'JSON'
    : 'AVRO'
}
