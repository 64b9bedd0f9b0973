/**
 * Creates the token with which a client authenticates to Amazon MSK: a URL signed with AWS Signature Version 4. The
 * format matches Amazon's `aws-msk-iam-sasl-signer`.
 */
import { createHash, createHmac } from 'node:crypto'
import { percentEncode } from '../../base/index.ts'

const LIFETIME_SECONDS = 900

const SERVICE = 'kafka-cluster'

/** The credentials of an AWS user or role. */
export interface AwsCredentials {
  /** The region of the cluster, for example `eu-central-1`. */
  readonly region: string
  readonly accessKeyId: string
  readonly secretAccessKey: string
  /** Only for temporary credentials; otherwise empty. */
  readonly sessionToken: string
}

/** Returns a token that is valid for 15 minutes. */
export function signAwsToken(credentials: AwsCredentials, { nowMs }: { readonly nowMs: number }): string {
  const { region, accessKeyId, secretAccessKey, sessionToken } = credentials
  const host = `kafka.${region}.amazonaws.com`
  const timestamp = new Date(nowMs).toISOString().replace(/[-:]|\.\d+/g, '')
  const date = timestamp.slice(0, 8)
  const scope = `${date}/${region}/${SERVICE}/aws4_request`
  const parameters: readonly (readonly [string, string])[] = [
    ['Action', `${SERVICE}:Connect`],
    ['X-Amz-Algorithm', 'AWS4-HMAC-SHA256'],
    ['X-Amz-Credential', `${accessKeyId}/${scope}`],
    ['X-Amz-Date', timestamp],
    ['X-Amz-Expires', String(LIFETIME_SECONDS)],
    ...(sessionToken === '' ? [] : [['X-Amz-Security-Token', sessionToken] as const]),
    ['X-Amz-SignedHeaders', 'host'],
  ]
  const query = parameters.map(([name, value]) => `${name}=${percentEncode(value)}`).join('&')
  const canonicalRequest = ['GET', '/', query, `host:${host}`, '', 'host', sha256('')].join('\n')
  const stringToSign = ['AWS4-HMAC-SHA256', timestamp, scope, sha256(canonicalRequest)].join('\n')
  const signingKey = [date, region, SERVICE, 'aws4_request'].reduce<Buffer | string>(
    hmac,
    `AWS4${secretAccessKey}`,
  )
  const signature = hmac(signingKey, stringToSign).toString('hex')
  const url = `https://${host}/?${query}&X-Amz-Signature=${signature}&User-Agent=loupe`
  return Buffer.from(url).toString('base64url')
}

function sha256(text: string): string {
  return createHash('sha256').update(text).digest('hex')
}

function hmac(key: Buffer | string, text: string): Buffer {
  return createHmac('sha256', key).update(text).digest()
}
