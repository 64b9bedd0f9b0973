/** Signs requests to an S3 bucket. The bucket is part of the path, which all S3 servers accept. */
import { createHash } from 'node:crypto'
import { percentEncode } from '../../base/index.ts'

/** A bucket and its credentials. */
export interface S3Bucket {
  /** The URL of the server. */
  readonly url: string
  readonly name: string
  readonly region: string
  readonly accessKeyId: string
  readonly secretAccessKey: string
  readonly sessionToken?: string
}

/** A request for an object, or for the bucket if `key` is empty. */
export interface S3Request {
  readonly method: 'HEAD' | 'GET' | 'PUT' | 'POST' | 'DELETE'
  readonly key: string
  readonly query?: Readonly<Record<string, string>>
  readonly body?: Buffer
}

/** Returns the URL of AWS for a region. */
export function awsS3Url(region: string): string {
  return `https://s3.${region}.amazonaws.com`
}

/** Returns the request for an `HttpClient` of `bucket.url`. The signature covers the body, so the server checks it. */
export async function signS3Request(
  bucket: S3Bucket,
  { method, key, query = {}, body }: S3Request,
): Promise<{ method: string; path: string; headers: Record<string, string>; body: Buffer | undefined }> {
  const { AwsV4Signer } = await import('aws4fetch')
  const search = Object.entries(query)
    .map(([name, value]) => `${name}=${percentEncode(value)}`)
    .join('&')
  const path = [bucket.name, ...key.split('/')].map(percentEncode).join('/') + (search && `?${search}`)
  const { headers } = await new AwsV4Signer({
    method,
    url: `${bucket.url.replace(/(?<!\/)\/+$/, '')}/${path}`,
    headers: {
      'x-amz-content-sha256': createHash('sha256')
        .update(body ?? '')
        .digest('hex'),
    },
    accessKeyId: bucket.accessKeyId,
    secretAccessKey: bucket.secretAccessKey,
    ...(bucket.sessionToken && { sessionToken: bucket.sessionToken }),
    service: 's3',
    region: bucket.region,
  }).sign()
  return { method, path, headers: Object.fromEntries(headers), body }
}
