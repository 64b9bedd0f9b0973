/** The broker configs of tiered storage. */
import { boolean, type DefinitionOptions, int, long, password, string } from './definition.ts'

const SINCE_3_6 = { firstRelease: '3.6' }
const DYNAMIC: DefinitionOptions = { ...SINCE_3_6, updateMode: 'cluster-wide' }

function matching(validValues: string, isValid: (value: string) => boolean): DefinitionOptions {
  const findProblem = (value: string) =>
    value.trim() === '' || isValid(value.trim()) ? null : `it must be ${validValues}`
  return { ...DYNAMIC, rule: { validValues, findProblem } }
}

const NAME = matching('a name of letters, digits, dots and hyphens', (value) =>
  /^[a-z\d][\w.-]*$/i.test(value),
)

/** Kafka passes the configs that start with `rsm.config.` to a plugin. Loupe has its two stores built in. */
const storeConfigs = [
  string(
    'rsm.config.storage.root',
    null,
    'The folder of the remote tier, unless a bucket is set. By default, it is remote-storage in the data directory of the cluster.',
    SINCE_3_6,
  ),
  string('rsm.config.storage.s3.bucket.name', null, 'The S3 bucket of the remote tier.', NAME),
  string('rsm.config.storage.s3.region', 'us-east-1', 'The region of the S3 bucket.', NAME),
  string(
    'rsm.config.storage.s3.endpoint.url',
    null,
    'The URL of an S3 server other than AWS, such as MinIO.',
    matching(
      'an http:// or https:// URL without a login',
      (value) => /^https?:\/\/[^@?#]+$/i.test(value) && URL.canParse(value),
    ),
  ),
  password('rsm.config.storage.aws.access.key.id', null, 'The access key for the S3 bucket.', DYNAMIC),
  password('rsm.config.storage.aws.secret.access.key', null, 'The secret key for the S3 bucket.', DYNAMIC),
]

/** The part of `brokerConfigs` for tiered storage. */
export const tieredStorageConfigs = [
  boolean(
    'remote.log.storage.system.enable',
    true,
    'Whether topics can turn on tiered storage. The default in Kafka is false, because Kafka needs a plugin for it.',
    SINCE_3_6,
  ),
  long(
    'remote.log.manager.task.interval.ms',
    30_000,
    'Milliseconds between the checks for segments to copy to the remote tier, or to delete from either tier.',
    { ...SINCE_3_6, min: 1, max: 2 ** 31 - 1 },
  ),
  int(
    'remote.fetch.max.wait.ms',
    500,
    'Milliseconds that a fetch waits for the remote tier, even if the consumer has asked for a shorter wait.',
    { ...DYNAMIC, min: 1, firstRelease: '3.8' },
  ),
  ...storeConfigs.map((definition) => ({ ...definition, listing: 'by-name' as const })),
]
