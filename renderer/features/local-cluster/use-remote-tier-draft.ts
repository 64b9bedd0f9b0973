/** The form of the remote tier, without its secret. It survives a restart, and a change that fails or is stopped. */
import { useState } from 'react'
import { z } from 'zod'
import type { LocalClusterStatus } from '#contract/kafka/local-cluster'
import { S3Endpoint } from '#contract/types/remote-tier'
import { readStored, writeStored } from '../../lib/local-store.ts'

const Draft = z.object({
  type: z.enum(['default', 'folder', 's3']),
  folder: z.string(),
  bucket: z.string(),
  region: z.string(),
  endpoint: z.string(),
  accessKeyId: z.string(),
})
type Draft = z.infer<typeof Draft>

/** `base` is the tier that the user has edited, as JSON. The draft ends when the cluster has another tier. */
const StoredDraft = z.object({ version: z.literal(1), base: z.string(), draft: Draft })

const EMPTY_FIELDS = { folder: '', bucket: '', region: 'us-east-1', endpoint: '', accessKeyId: '' }

export function useRemoteTierDraft({ connectionId, settings }: LocalClusterStatus) {
  const key = `remote-tier-draft.${connectionId}`
  const savedFields = Draft.parse({ ...EMPTY_FIELDS, ...settings.remoteTier })
  const base = JSON.stringify(savedFields)
  const [draft, setDraft] = useState<Draft>(() => {
    const stored = readStored(key, (value) => StoredDraft.safeParse(value).data ?? null)
    return stored?.base === base ? stored.draft : savedFields
  })
  return {
    draft,
    isEdited: JSON.stringify(draft) !== base,
    update: (changes: Partial<Draft>) => {
      const next = { ...draft, ...changes }
      setDraft(next)
      // An invalid URL can contain a login or a signature. Its replacement stays invalid, because empty means AWS.
      const endpoint = S3Endpoint.safeParse(next.endpoint).data ?? 'https://'
      writeStored(key, { version: 1, base, draft: { ...next, endpoint } })
    },
    discard: () => {
      setDraft(savedFields)
      writeStored(key, undefined)
    },
  }
}
