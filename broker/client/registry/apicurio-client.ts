/** Reads schemas by Apicurio's own ids, which its Confluent API does not know. */
import { z } from 'zod'
import { fieldsOf } from '../../base/index.ts'
import { isJson, type SchemaType, type VendorFrame } from '../../data/serde/index.ts'
import {
  type HttpEndpoint,
  nullIfStatus,
  ServiceClient,
  ServiceError,
  type ServiceRuntime,
} from '../../system/index.ts'
import { toApicurioUrl } from './apicurio-url.ts'
import { rankSubject } from './find-schemas-in-topic.ts'
import { toProxyOutage } from './proxy-outage.ts'
import type { ResolvedSchema } from './registry-client.ts'
import { containsTopicName, findTopicOfSubject } from './subject-name.ts'

const MAX_REFERENCES = 1_000
/** Many topics can share one content, such as the schema of a string. */
const MAX_ARTIFACTS = 1_000
/** A plain NotFoundException is for a route that this version of Apicurio lacks. */
const MISSING_CONTENT =
  /\b(Artifact|Content|Group|Version)NotFoundException\b|^No (artifact|content|version) /
const References = z.array(
  z.object({ name: z.string(), groupId: z.string().nullish(), artifactId: z.string(), version: z.string() }),
)

const Artifacts = z.object({
  artifacts: z.array(z.object({ id: z.string().optional(), artifactId: z.string().optional() })),
})

/**
 * A payload does not say whether its id is a global id or a content id, and a serializer can write either. Returns the other
 * kind if only that kind leads to an artifact that is named after the topic, and otherwise null. @throws ServiceError.
 */
export async function findOtherIdKind(
  apicurio: ServiceClient,
  { kind, id }: Pick<VendorFrame, 'kind' | 'id'>,
  topic: string,
): Promise<'globalId' | 'contentId' | null> {
  const search = (api: string, idKind: string) =>
    nullIfStatus(
      [400, 401, 403, 404, 405, 501],
      apicurio.request(Artifacts, { path: `${api}/search/artifacts?${idKind}=${id}&limit=${MAX_ARTIFACTS}` }),
    )
  const listNames = async (idKind: string) =>
    ((await search('v2', idKind)) ?? (await search('v3', idKind)))?.artifacts.map(
      (artifact) => artifact.artifactId ?? artifact.id ?? '',
    ) ?? null
  const usualNames = await listNames(kind)
  if (usualNames === null || usualNames.length === MAX_ARTIFACTS) return null
  // A mirror such as `east.orders` uses the schemas of `orders`.
  const isRelated = (name: string) => containsTopicName(topic, findTopicOfSubject(name) ?? name)
  if (usualNames.some(isRelated)) return null
  const otherKind = kind === 'globalId' ? 'contentId' : 'globalId'
  return (await listNames(otherKind))?.some((name) => rankSubject(name, topic) > 0) ? otherKind : null
}

/** Asks the API of Apicurio 2, and then that of Apicurio 3. @throws ServiceError, with the status 404 only if Apicurio says so. */
export async function fetchApicurioSchema(
  runtime: ServiceRuntime,
  endpoint: HttpEndpoint,
  { kind, id }: Pick<VendorFrame, 'kind' | 'id'>,
): Promise<ResolvedSchema> {
  const client = new ServiceClient(
    runtime,
    { ...endpoint, url: toApicurioUrl(endpoint.url) },
    { name: 'Apicurio Registry', failsOver: true, headers: { accept: '*/*' } },
  )
  const idPath = `ids/${kind}s/${id}`
  /** Returns the text, or the refusal for a 404. */
  const get = async (path: string): Promise<string | ServiceError> => {
    const response = await client.send({ path, expectedStatuses: [404] })
    return response.isOk ? response.text : client.describeRefusal(response)
  }
  const formerReply = await get(`v2/${idPath}`)
  const api = typeof formerReply === 'string' ? 'v2' : 'v3'
  const text = api === 'v2' ? formerReply : await get(`v3/${idPath}`)
  if (typeof text !== 'string')
    throw [formerReply, text].find(isMissingContent) ?? toProxyOutage(client.label, text)
  const type = inferType(text)
  const references: ResolvedSchema['references'] = []
  const seenNames = new Set<string>()
  const unusable = (message: string) => new ServiceError('refused', message, { status: 422 })
  const resolve = async (ownPath: string): Promise<string[]> => {
    const listReply = await get(`${api}/${ownPath}/references`)
    if (typeof listReply !== 'string' && !isOwnRefusal(listReply))
      throw toProxyOutage(client.label, listReply)
    // An Apicurio without references lacks this route.
    const list = typeof listReply === 'string' ? client.parse(References, listReply) : []
    for (const { name, groupId, artifactId, version } of list) {
      if (seenNames.has(name)) continue
      if (seenNames.add(name).size > MAX_REFERENCES)
        throw unusable(`The schema references more than ${MAX_REFERENCES} other schemas.`)
      const path = ['groups', groupId ?? 'default', 'artifacts', artifactId, 'versions', version]
        .map(encodeURIComponent)
        .join('/')
      const reply = await get(`${api}/${path}${api === 'v3' ? '/content' : ''}`)
      if (typeof reply !== 'string')
        throw isMissingContent(reply)
          ? unusable(`The registry has no version ${version} of the referenced artifact ${artifactId}.`)
          : toProxyOutage(client.label, reply)
      references.push({ type, name, subject: artifactId, text: reply, imports: await resolve(path) })
    }
    return list.map(({ name }) => name)
  }
  return { type, text, imports: await resolve(idPath), references }
}

/** The API of Apicurio 2 sends an `error_code`, and that of Apicurio 3 the `name` of an exception. */
function isOwnRefusal({ reply }: ServiceError): boolean {
  return typeof reply['error_code'] === 'number' || String(reply['name']).endsWith('NotFoundException')
}

function isMissingContent(answer: string | ServiceError): answer is ServiceError {
  if (typeof answer === 'string') return false
  const { name, detail, message, error_code: code } = answer.reply
  return Number(code) > 404 || [name, detail, message].some((part) => MISSING_CONTENT.test(String(part)))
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
