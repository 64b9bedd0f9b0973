/** Reads the formats that the user has selected for a topic in the message browser. */
import { AUTOMATIC_FORMATS, getFormatsStorageKey, PayloadFormats } from '#contract/payload-formats'
import { type ConnectionId, withoutVariant } from '#contract/values'
import type { WorkspaceStore } from './workspace-store.ts'

export async function readTopicFormats(
  workspace: Pick<WorkspaceStore, 'read'>,
  { connectionId, topic }: { readonly connectionId: ConnectionId; readonly topic: string },
): Promise<PayloadFormats> {
  const storedFormats = await workspace.read(getFormatsStorageKey(withoutVariant(connectionId), topic))
  return PayloadFormats.safeParse(JSON.parse(storedFormats ?? 'null')).data ?? AUTOMATIC_FORMATS
}
