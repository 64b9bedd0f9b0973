import { z } from 'zod'

const MAX_FIELD_CHARACTERS = 1_024

const Text = z.string().trim().max(MAX_FIELD_CHARACTERS)
const NAME = /^[a-z\d][\w.-]*$/i

/** The secret access key of a bucket. Only the secret store keeps it, and no response contains it. */
export const SecretAccessKey = Text

/** The URL of an S3 server. Empty for AWS. */
export const S3Endpoint = Text.refine(
  (url) => url === '' || (/^https?:\/\/[^@?#\s]+$/i.test(url) && z.url().safeParse(url).success),
  'Enter an http:// or https:// URL without credentials.',
)

/** Where a local cluster keeps the remote segments of tiered topics. */
export const RemoteTier = z.discriminatedUnion('type', [
  /** A folder in the data directory of the cluster. */
  z.object({ type: z.literal('default') }),
  z.object({ type: z.literal('folder'), folder: Text.min(1, 'Enter a folder.') }),
  z.object({
    type: z.literal('s3'),
    bucket: Text.regex(NAME, 'Enter the name, without s3:// or a path.'),
    region: Text.regex(NAME, 'Enter a region, such as us-east-1.'),
    endpoint: S3Endpoint,
    accessKeyId: Text.regex(/^[!-~]+$/, 'Enter the access key ID.'),
  }),
])
export type RemoteTier = z.infer<typeof RemoteTier>

/** The remote tier of a new cluster. */
export const DEFAULT_REMOTE_TIER: RemoteTier = { type: 'default' }

/** Names the place of the objects. Tiers with the same place differ at most in how they are accessed. */
export function describePlace(tier: RemoteTier): string {
  if (tier.type === 's3') return `the bucket ${tier.bucket} at ${tier.endpoint || 'AWS'}`
  return tier.type === 'folder' ? `the folder ${tier.folder}` : 'the data directory'
}

/** True if the secret that was saved for one tier may be used for the other. */
export function haveSameLogin(a: RemoteTier, b: RemoteTier): boolean {
  return a.type === 's3' && b.type === 's3' && a.endpoint === b.endpoint && a.accessKeyId === b.accessKeyId
}
