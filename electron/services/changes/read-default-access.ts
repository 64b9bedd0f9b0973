import type { ChangeContext } from '../../engines/change/index.ts'
import { readAuthorizerSettings } from '../../engines/cluster/index.ts'

/** Returns `allow.everyone.if.no.acl.found`, or null if it is unknown. Only a preview needs it, so others get false. */
export async function readDefaultAccess({
  client,
  isPreview,
  signal,
}: ChangeContext): Promise<boolean | null> {
  if (!isPreview) return false
  const settings = await readAuthorizerSettings(client, signal).catch(() => null) // the plan then says "if"
  return settings?.allowsWithoutAcl ?? null
}
