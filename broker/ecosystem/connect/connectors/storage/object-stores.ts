/** The places where the storage sinks put their files. */
import { createHash } from 'node:crypto'
import fs from 'node:fs/promises'
import path from 'node:path'
import { describeError } from '../../../../base/logger.ts'
import { ConfigError, RetriableError } from '../../errors.ts'
import type { PluginContext } from '../../plugin.ts'
import type { Settings } from '../../settings.ts'
import { HttpService, toEndpoint } from '../../system/http-service.ts'

/** Creates or replaces a file as a whole. `key` has its parts separated by slashes. */
export type PutObject = (key: string, bytes: Buffer) => Promise<void>

/** @throws ConfigError. */
export function openFolder(settings: Settings, context: PluginContext): PutObject {
  const folder = context.allowPath('folder', settings.text('folder'))
  return async (key, bytes) => {
    const file = context.allowPath('folder', path.join(folder, key))
    // Readers of Parquet and JSON folders skip names that start with a dot.
    const partFile = path.join(path.dirname(file), `.${path.basename(file)}.part`)
    try {
      await fs.mkdir(path.dirname(file), { recursive: true })
      await fs.writeFile(partFile, bytes, { flush: true })
      await fs.rename(partFile, file)
    } catch (cause) {
      await fs.rm(partFile, { force: true }).catch(() => null) // the first error says more
      throw new RetriableError(`${file} cannot be written: ${describeError(cause)}`, { cause })
    }
  }
}

/** @throws ConfigError. */
export function openBucket(settings: Settings, context: PluginContext): PutObject {
  const [bucket, region] = [settings.text('s3.bucket.name'), settings.text('s3.region')]
  for (const name of ['s3.bucket.name', 's3.region'])
    if (!/^[a-z\d][\w.-]*$/i.test(settings.text(name)))
      throw new ConfigError(name, `The setting ${name} is not a valid name.`)
  const { url } = toEndpoint('store.url', settings.text('store.url') || `https://s3.${region}.amazonaws.com`)
  const server = new HttpService('S3', { url, authorization: null }, context)
  const encode = (part: string) =>
    encodeURIComponent(part).replace(
      /[!'()*]/g,
      (sign) => `%${sign.charCodeAt(0).toString(16).toUpperCase()}`,
    )
  return async (key, body) => {
    const { AwsV4Signer } = await import('aws4fetch')
    const objectPath = [bucket, ...key.split('/')].map(encode).join('/')
    const { headers } = await new AwsV4Signer({
      method: 'PUT',
      url: `${url.replace(/\/+$/, '')}/${objectPath}`,
      headers: { 'x-amz-content-sha256': createHash('sha256').update(body).digest('hex') },
      accessKeyId: settings.text('aws.access.key.id'),
      secretAccessKey: settings.text('aws.secret.access.key'),
      service: 's3',
      region,
    }).sign()
    await server.send({ method: 'PUT', path: objectPath, headers: Object.fromEntries(headers), body })
  }
}
