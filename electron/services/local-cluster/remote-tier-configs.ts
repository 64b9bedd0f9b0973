import type { RemoteTier } from '#contract/types/remote-tier'

/** The names of the broker configs, by field of a remote tier. */
export const STORE_CONFIGS = {
  folder: 'rsm.config.storage.root',
  bucket: 'rsm.config.storage.s3.bucket.name',
  region: 'rsm.config.storage.s3.region',
  endpoint: 'rsm.config.storage.s3.endpoint.url',
  accessKeyId: 'rsm.config.storage.aws.access.key.id',
  secret: 'rsm.config.storage.aws.secret.access.key',
} as const

export function toRemoteTierConfigs(tier: RemoteTier, secret: string): Record<string, string> {
  if (tier.type === 'default') return {}
  if (tier.type === 'folder') return { [STORE_CONFIGS.folder]: tier.folder }
  return {
    [STORE_CONFIGS.bucket]: tier.bucket,
    [STORE_CONFIGS.region]: tier.region,
    [STORE_CONFIGS.endpoint]: tier.endpoint,
    [STORE_CONFIGS.accessKeyId]: tier.accessKeyId,
    [STORE_CONFIGS.secret]: secret,
  }
}
