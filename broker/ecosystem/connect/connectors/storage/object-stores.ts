/** The places where the storage sinks put their files. */

import fs from 'node:fs/promises'
import path from 'node:path'
import { describeError } from '../../../../base/logger.ts'
import { awsS3Url, signS3Request } from '../../../../http/s3-request.ts'
import { ConfigError, RetriableError } from '../../errors.ts'
import type { PluginContext } from '../../plugin.ts'
import type { Settings } from '../../settings.ts'
import { openHttpService, toEndpoint } from '../../system/http-service.ts'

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
  const region = settings.text('s3.region')
  for (const name of ['s3.bucket.name', 's3.region'])
    if (!/^[a-z\d][\w.-]*$/i.test(settings.text(name)))
      throw new ConfigError(name, `The setting ${name} is not a valid name.`)
  const { url } = toEndpoint('store.url', settings.text('store.url') || awsS3Url(region))
  const server = openHttpService('S3', { url, authorization: null }, context)
  const bucket = {
    url,
    region,
    name: settings.text('s3.bucket.name'),
    accessKeyId: settings.text('aws.access.key.id'),
    secretAccessKey: settings.text('aws.secret.access.key'),
  }
  return async (key, body) => {
    await server.send(await signS3Request(bucket, { method: 'PUT', key, body }))
  }
}
