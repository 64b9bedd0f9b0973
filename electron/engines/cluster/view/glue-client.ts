/** Reads schemas from the registry of AWS Glue, with `GetSchemaVersion`. */
import { z } from 'zod'
import {
  type AwsCredentialSource,
  type AwsCredentials,
  type ResolvedSchema,
  resolveAwsCredentials,
  toProxyOutage,
} from '#broker/client'
import { type HttpEndpoint, ServiceClient, ServiceError, type ServiceRuntime } from '#broker/system'

/**
 * Glue has no references. Its serializers bring these files, which its converter for Kafka Connect imports. The second
 * defines only options, and those do not change how a record is decoded.
 */
const BUILT_IN_IMPORTS = {
  'additionalTypes/decimal.proto': `syntax = "proto3"; package additionalTypes;
    message Decimal { int64 units = 1; int32 fraction = 2; uint32 precision = 3; int32 scale = 4; }`,
  'metadata/metadata.proto': 'syntax = "proto3"; package metadata;',
}

const SchemaVersion = z.object({
  SchemaDefinition: z.string(),
  DataFormat: z.enum(['AVRO', 'JSON', 'PROTOBUF']),
  SchemaArn: z.string().optional(),
  SchemaVersionId: z.string().optional(),
})
const Refusal = z.object({ __type: z.string(), Message: z.string(), message: z.string() }).partial()

/** Glue answers with 400, and names the kind of the error in the body. */
const STATUS_BY_TYPE: Readonly<Record<string, number>> = {
  EntityNotFoundException: 404,
  ThrottlingException: 429,
}

/** Plain data, so it can be sent to a worker thread. */
export interface GlueEndpoint extends HttpEndpoint {
  readonly region: string
  readonly credentials: AwsCredentials | AwsCredentialSource
}

/** Returns the schema version with this id. @throws ServiceError; NetworkError without credentials. */
export async function fetchGlueSchema(
  runtime: ServiceRuntime,
  endpoint: GlueEndpoint,
  id: string,
): Promise<ResolvedSchema> {
  const { DataFormat: type, SchemaDefinition: text } = await fetchVersion(runtime, endpoint, {
    SchemaVersionId: id,
  })
  const references = Object.entries(BUILT_IN_IMPORTS)
    .filter(([name]) => type === 'PROTOBUF' && text.includes(name))
    .map(([name, file]) => ({ type, name, subject: name, text: file, imports: [] }))
  return { type, text, imports: references.map(({ name }) => name), references }
}

/** Returns the id of the latest version of the schema that has a version with this id. @throws like `fetchGlueSchema`. */
export async function findLatestGlueId(
  runtime: ServiceRuntime,
  endpoint: GlueEndpoint,
  id: string,
): Promise<string> {
  const { SchemaArn } = await fetchVersion(runtime, endpoint, { SchemaVersionId: id })
  if (SchemaArn === undefined) return id
  const query = { SchemaId: { SchemaArn }, SchemaVersionNumber: { LatestVersion: true } }
  return (await fetchVersion(runtime, endpoint, query)).SchemaVersionId ?? id
}

async function fetchVersion(runtime: ServiceRuntime, endpoint: GlueEndpoint, query: object) {
  const { credentials, region, url } = endpoint
  const { accessKeyId, secretAccessKey, sessionToken } =
    'identity' in credentials
      ? await resolveAwsCredentials(credentials, { nowMs: runtime.clock.nowMs() })
      : credentials
  const { AwsV4Signer } = await import('aws4fetch')
  const body = JSON.stringify(query)
  const { headers } = await new AwsV4Signer({
    method: 'POST',
    url: url.replace(/(?<!\/)\/*$/, '/'),
    body,
    service: 'glue',
    region,
    accessKeyId,
    secretAccessKey,
    ...(sessionToken && { sessionToken }),
    headers: { 'content-type': 'application/x-amz-json-1.1', 'x-amz-target': 'AWSGlue.GetSchemaVersion' },
  }).sign()
  const client = new ServiceClient(runtime, endpoint, { name: 'AWS Glue', followsRedirects: false })
  const { isOk, status, text } = await client.send({
    path: '',
    body,
    headers: Object.fromEntries(headers),
    isRepeatable: true,
    expectedStatuses: [400, 403, 404],
  })
  if (status === 404) throw toProxyOutage(client.label)
  if (isOk) return client.parse(SchemaVersion, text)

  const refusal = client.parse(Refusal, text)
  const type = refusal['__type']?.split('#').at(-1) ?? ''
  // After a wrong signature, further lines quote the request with its session token.
  const [reason] = (refusal.Message ?? refusal.message ?? '').split('\n')
  throw new ServiceError('refused', `${client.label} refused glue:GetSchemaVersion (${type}): ${reason}`, {
    status: STATUS_BY_TYPE[type] ?? 403,
  })
}
