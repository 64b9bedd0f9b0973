/** Puts files into an S3 bucket, large ones in parts. */
import { createHash } from 'node:crypto'
import { describeError, MIB, MINUTE_MS } from '../../../../base/index.ts'
import { NetworkError } from '../../../../base/runtime/index.ts'
import { resolveAwsCredentials } from '../../../../client/index.ts'
import { ConnectError } from '../../../../data/serde/index.ts'
import { awsS3Url, type S3Request, signS3Request } from '../../../../system/index.ts'
import { ConfigError, RetriableError } from '../../errors.ts'
import { type PluginContext } from '../../plugin.ts'
import { refused, type SettingDefinition, type Settings } from '../../settings.ts'
import { openHttpService, readProxy, toEndpoint } from '../../system/http-service.ts'
import { type PutObject } from './folder-store.ts'

/** The smallest part that S3 accepts. With the timeout, a line of 20 KiB/s is enough. */
const PART_BYTES = 5 * MIB
const PART_TIMEOUT_MS = 5 * MINUTE_MS
/** Errors below 500 that S3 asks its clients to send again. */
const TEMPORARY_CODE =
  /<Code>(RequestTimeout|IncompleteBody|BadDigest|OperationAborted|ConditionalRequestConflict|SlowDown|Throttl\w+|ExpiredToken|TokenRefreshRequired|RequestTimeTooSkewed|NoSuchUpload)</
/** The answer to HEAD has no text, so the upload that follows reports a refusal. */
const HEAD_STATUSES = [301, 307, 400, 403, 404]
const NOT_FOUND = 404
const PRECONDITION_FAILED = 412
const ROLE = 's3.credentials.provider.sts.role'

interface SendOptions {
  readonly expectedStatuses?: readonly number[]
  readonly mustBeNew?: boolean
}

/** The definitions. */
export const BUCKET_SETTINGS: readonly SettingDefinition[] = [
  { name: 's3.bucket.name', required: true, doc: 'The bucket, which must exist.' },
  { name: 's3.region', default: 'us-west-2', importance: 'HIGH', doc: 'The region of the bucket.' },
  { name: 'store.url', importance: 'HIGH', doc: 'The URL of a server other than AWS, such as MinIO.' },
  {
    name: 'aws.access.key.id',
    importance: 'HIGH',
    doc: "Default: AWS's credential chain, with your environment, profile or SSO login.",
  },
  { name: 'aws.secret.access.key', type: 'PASSWORD', importance: 'HIGH', doc: 'The secret of that key.' },
  { name: 'aws.session.token', type: 'PASSWORD', doc: 'The token of a temporary key.' },
  {
    name: 's3.credentials.provider.class',
    choices: [
      'com.amazonaws.auth.DefaultAWSCredentialsProviderChain',
      'software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider',
      'io.confluent.connect.s3.auth.AwsAssumeRoleCredentialsProvider',
    ],
    doc: 'The default chain, or a role that it assumes.',
  },
  { name: `${ROLE}.arn`, doc: 'A role to assume.' },
  { name: `${ROLE}.session.name`, default: 'loupe', doc: 'The name of its session.' },
  { name: `${ROLE}.external.id`, doc: 'The external id that the role asks for.' },
  {
    name: 's3.proxy.url',
    doc: 'An HTTP proxy that allows CONNECT. Loupe reaches the proxy itself without TLS.',
  },
  { name: 's3.proxy.user', doc: 'The user of that proxy.' },
  { name: 's3.proxy.password', type: 'PASSWORD', doc: 'The password of that user.' },
  ...refused(
    's3.ssea.name s3.sse.kms.key.id s3.sse.customer.key s3.acl.canned s3.object.tagging=false s3.wan.mode=false',
  ),
]

/** Looks for credentials only when it puts a file. @throws ConfigError. */
export function openBucket(settings: Settings, context: PluginContext): PutObject {
  for (const name of ['s3.bucket.name', 's3.region'])
    if (!/^[a-z\d][\w.-]*$/i.test(settings.text(name)))
      throw new ConfigError(name, `The setting ${name} is not a valid name.`)
  if ((settings.text('aws.access.key.id') === '') !== (settings.text('aws.secret.access.key') === ''))
    throw new ConfigError(
      'aws.secret.access.key',
      'Set both aws.access.key.id and aws.secret.access.key, or neither.',
    )
  const { url } = toEndpoint('store.url', settings.text('store.url') || awsS3Url(settings.text('s3.region')))
  const server = openHttpService(
    { name: 'S3', isBusy: ({ text }) => TEMPORARY_CODE.test(text) },
    {
      url,
      authorization: null,
      proxy: readProxy(settings, { prefix: 's3.proxy', url: settings.text('s3.proxy.url') }),
    },
    context,
  )
  const send = async (request: S3Request, { expectedStatuses = [], mustBeNew = false }: SendOptions = {}) => {
    const bucket = {
      url,
      name: settings.text('s3.bucket.name'),
      ...(await readCredentials(settings, context)),
    }
    const signed = await signS3Request(bucket, request)
    const response = await server.send({
      ...signed,
      ...(mustBeNew && { headers: { ...signed.headers, 'if-none-match': '*' } }),
      expectedStatuses,
      isRepeatable: true,
      timeoutMs: PART_TIMEOUT_MS,
    })
    // The end of an upload can fail after its status 200 was sent.
    if (response.isOk && response.text.includes('<Error>'))
      throw new RetriableError(server.describeRefusal(response).message)
    return response
  }
  return async (key, body) => {
    const head = await send({ method: 'HEAD', key }, { expectedStatuses: HEAD_STATUSES })
    const start = body.subarray(0, Number(head.headers['content-length']))
    const tag = head.isOk ? head.headers.etag?.replaceAll('"', '') : undefined
    if (tag !== undefined && tag !== toEntityTag(start)) return 'refused'
    const outcome = tag === undefined ? 'created' : start.length === body.length ? 'same' : 'extended'
    // A login that may only write cannot see the file, so the server must refuse to replace it.
    const finish = {
      mustBeNew: tag === undefined && head.status !== NOT_FOUND,
      expectedStatuses: [PRECONDITION_FAILED],
    }
    if (body.length <= PART_BYTES)
      return (await send({ method: 'PUT', key, body }, finish)).isOk ? outcome : 'refused'
    const abort = (uploadId: string) => send({ method: 'DELETE', key, query: { uploadId } }).catch(() => null) // the result says more
    const uploadId = /<UploadId>([^<]+)</.exec(
      (await send({ method: 'POST', key, query: { uploads: '' } })).text,
    )?.[1]
    if (uploadId === undefined) throw new ConnectError(`${server.label} did not start an upload in parts.`)
    try {
      const parts: string[] = []
      for (let start = 0; start < body.length; start += PART_BYTES) {
        const partNumber = String(parts.length + 1)
        const { headers } = await send({
          method: 'PUT',
          key,
          query: { partNumber, uploadId },
          body: body.subarray(start, start + PART_BYTES),
        })
        parts.push(`<Part><PartNumber>${partNumber}</PartNumber><ETag>${headers.etag}</ETag></Part>`)
      }
      const { isOk } = await send(
        {
          method: 'POST',
          key,
          query: { uploadId },
          body: Buffer.from(`<CompleteMultipartUpload>${parts.join('')}</CompleteMultipartUpload>`),
        },
        finish,
      )
      if (!isOk) await abort(uploadId)
      return isOk ? outcome : 'refused'
    } catch (error) {
      await abort(uploadId)
      throw error
    }
  }
}

/** The ETag that S3 gives these bytes, unless it encrypts them with KMS. */
function toEntityTag(bytes: Buffer): string {
  const hash = (data: Buffer) => createHash('md5').update(data).digest()
  if (bytes.length <= PART_BYTES) return hash(bytes).toString('hex')
  const parts = Array.from({ length: Math.ceil(bytes.length / PART_BYTES) }, (_, index) =>
    hash(bytes.subarray(index * PART_BYTES, (index + 1) * PART_BYTES)),
  )
  return `${hash(Buffer.concat(parts)).toString('hex')}-${parts.length}`
}

async function readCredentials(settings: Settings, { clock, hostEnvironment: environment }: PluginContext) {
  const region = settings.text('s3.region')
  const accessKeyId = settings.text('aws.access.key.id')
  const identity =
    accessKeyId === ''
      ? null
      : {
          accessKeyId,
          secretAccessKey: settings.text('aws.secret.access.key'),
          sessionToken: settings.text('aws.session.token'),
        }
  const arn = settings.text(`${ROLE}.arn`)
  if (identity !== null && arn === '') return { region, ...identity }
  const role =
    arn === ''
      ? null
      : {
          arn,
          sessionName: settings.text(`${ROLE}.session.name`),
          externalId: settings.text(`${ROLE}.external.id`),
          stsRegion: region,
        }
  return resolveAwsCredentials({ region, identity, role, environment }, { nowMs: clock.nowMs() }).catch(
    (error: unknown) => {
      const isTemporary = error instanceof NetworkError && error.code === 'OTHER'
      throw new (isTemporary ? RetriableError : ConnectError)(describeError(error))
    },
  )
}
