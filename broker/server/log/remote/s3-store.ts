import { describeError } from '../../../base/index.ts'
import type { ObjectStore, Runtime } from '../../../base/runtime/index.ts'
import { KafkaError } from '../../../protocol/index.ts'
import { awsS3Url, HttpClient, type S3Bucket, type S3Request, signS3Request } from '../../../system/index.ts'
import { MAX_STORED_BATCH_BYTES } from '../segments/batch-walk.ts'

/** A page contains up to 1,000 keys. */
const MAX_LIST_PAGES = 1000

const ADVICE_BY_CODE: ReadonlyMap<string, string> = new Map([
  ['InvalidAccessKeyId', 'Check the access key ID'],
  ['SignatureDoesNotMatch', 'Check the secret access key'],
  ['AccessDenied', 'Allow the access key to list the bucket, and to get, put and delete its objects'],
  ['NoSuchBucket', 'Create the bucket, or check its name'],
  ['PermanentRedirect', 'Check the region'],
  ['AuthorizationHeaderMalformed', 'Check the region'],
])

/** An object store in an S3 bucket. It uses only the configured credentials, and follows no redirect. */
export class S3Store implements ObjectStore {
  readonly #bucket: S3Bucket
  readonly #client: HttpClient

  /** An empty URL means AWS. */
  constructor(runtime: Pick<Runtime, 'clock' | 'network'>, bucket: S3Bucket) {
    this.#bucket = { ...bucket, url: bucket.url || awsS3Url(bucket.region) }
    this.#client = new HttpClient(runtime, { url: this.#bucket.url, authorization: null })
  }

  async put(key: string, body: Buffer, signal: AbortSignal): Promise<void> {
    await this.#send({ method: 'PUT', key, body }, signal)
  }

  get(key: string, signal: AbortSignal): Promise<Buffer | null> {
    return this.#send({ method: 'GET', key }, signal)
  }

  async list(prefix: string, signal: AbortSignal): Promise<string[]> {
    const keys: string[] = []
    let query: Record<string, string> = { 'list-type': '2', prefix }
    for (let pageCount = 0; pageCount < MAX_LIST_PAGES; pageCount += 1) {
      const xml = String(await this.#send({ method: 'GET', key: '', query }, signal))
      if (!xml.includes('</ListBucketResult>'))
        throw this.#error('did not answer like S3. Check the endpoint')
      keys.push(...textsOf(xml, 'Key'))
      const [token] = textsOf(xml, 'NextContinuationToken')
      if (token === undefined) return keys
      query = { ...query, 'continuation-token': token }
    }
    throw this.#error(`lists more than ${MAX_LIST_PAGES} pages below ${prefix}`)
  }

  async delete(key: string, signal: AbortSignal): Promise<void> {
    await this.#send({ method: 'DELETE', key }, signal)
  }

  /** Resolves with null if the object does not exist. */
  async #send(request: S3Request, signal: AbortSignal): Promise<Buffer | null> {
    // An access key that is no valid header would appear in the error of the signer.
    if (!/^[!-~]+$/.test(this.#bucket.accessKeyId) || this.#bucket.secretAccessKey === '')
      throw this.#error('needs an access key ID and a secret access key')
    const { status, bytes } = await this.#client
      .sendForBytes({
        ...(await signS3Request(this.#bucket, request)),
        isRepeatable: true, // an object is written or deleted whole
        maxResponseBytes: MAX_STORED_BATCH_BYTES,
        signal,
      })
      .catch((cause: unknown) => Promise.reject(this.#error(`cannot be reached: ${describeError(cause)}`)))
    if (status >= 200 && status < 300) return bytes
    // Only the code is quoted, because the rest of the answer can contain the access key.
    const code = /<Code>(\w{1,64})</.exec(bytes.toString())?.[1] ?? ''
    if (code === 'NoSuchKey' && request.method !== 'PUT') return null
    const advice = ADVICE_BY_CODE.get(code)
    throw this.#error(`answered ${status} ${code}`.trim() + (advice === undefined ? '' : `. ${advice}`))
  }

  #error(problem: string): KafkaError {
    return new KafkaError(
      'KAFKA_STORAGE_ERROR',
      `the bucket ${this.#bucket.name} at ${this.#bucket.url} ${problem}`,
    )
  }
}

/** Loupe's keys and the base64 tokens of S3 contain no character that XML escapes. */
function textsOf(xml: string, element: string): string[] {
  return Array.from(xml.matchAll(new RegExp(`<${element}>([^<]+)<`, 'g')), ([, text]) => text ?? '')
}
