/** Lists the subjects of a registry. Registries page this list, return it whole, or cut it off without a word. */
import { z } from 'zod'
import { nullIfStatus } from '../../system/index.ts'
import type { RegistryClient } from './registry-client.ts'

const PAGE_SIZE = 10_000
const MAX_SUBJECTS = 500_000
/** Where Apicurio 2 ends the list by default. */
const USUAL_LIMIT = 1_000
const SCHEMA_TYPES = ['AVRO', 'JSON', 'PROTOBUF']

const ArtifactPage = z.object({
  count: z.int(),
  artifacts: z.array(z.object({ id: z.string(), type: z.string(), state: z.string().optional() })),
})
type Artifact = z.infer<typeof ArtifactPage>['artifacts'][number]

/** The names of the subjects of all contexts, sorted. */
export interface SubjectList {
  readonly names: string[]
  /** Why the list can lack subjects, or null. */
  readonly gap: string | null
}

/** With `withDeleted`, it includes the soft-deleted subjects. */
export async function listSubjects(
  client: RegistryClient,
  { withDeleted, signal }: { readonly withDeleted: boolean; readonly signal: AbortSignal },
): Promise<SubjectList> {
  const names = new Set<string>()
  const toList = (gap: string | null) => ({ names: [...names].filter((name) => name !== '').sort(), gap })
  for (;;) {
    const offset = names.size
    if (offset > MAX_SUBJECTS) return toList(`Loupe lists only the first ${offset} subjects.`)
    const path = `subjects?${withDeleted ? 'deleted=true&' : ''}offset=${offset}&limit=${PAGE_SIZE}`
    const page = await client.request(z.array(z.string()), { path, signal })
    for (const name of page) names.add(name)
    if (names.size > offset) continue
    if (page.length === 0 || page.length < offset) return toList(null)
    break
  }
  // The registry ignores the offset, so its answer is either complete or cut off.
  const artifacts = await listArtifacts(client, signal)
  if (artifacts !== null && [...names].every((name) => artifacts.has(name))) {
    for (const { id, type, state } of artifacts.values())
      if (SCHEMA_TYPES.includes(type) && (withDeleted || state !== 'DISABLED')) names.add(id)
    return toList(null)
  }
  return toList(
    names.size % USUAL_LIMIT === 0
      ? `The list can lack subjects: the registry returns exactly ${names.size}, and no further page. Raise its limit, which Apicurio calls registry.ccompat.max-subjects.`
      : null,
  )
}

/** Returns null unless the registry is Apicurio, and its own API gives the whole list. */
async function listArtifacts(
  { apicurio }: RegistryClient,
  signal: AbortSignal,
): Promise<Map<string, Artifact> | null> {
  const artifacts = new Map<string, Artifact>()
  while (apicurio !== null && artifacts.size <= MAX_SUBJECTS) {
    const offset = artifacts.size
    const path = `v2/groups/default/artifacts?orderby=createdOn&offset=${offset}&limit=${PAGE_SIZE}`
    const page = await nullIfStatus([401, 403, 404], apicurio.request(ArtifactPage, { path, signal }))
    for (const artifact of page?.artifacts ?? []) artifacts.set(artifact.id, artifact)
    if (page !== null && artifacts.size >= page.count) return artifacts
    if (artifacts.size === offset) break
  }
  return null
}
