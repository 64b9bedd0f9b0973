/** The form of a new mirror. It survives a restart, without the passwords in its further settings. */
import { useState } from 'react'
import { z } from 'zod'
import { MirrorSpec } from '#contract/kafka/mirror'
import { isLocalId, LOCAL_CONNECTION_ID } from '#contract/values'
import { CONNECTOR_MASK, listSecrets } from '#logic/connect/connector-secrets'
import { useConnections } from '../../../domain/connection/connection-context.tsx'
import { readStored, writeStored } from '../../../lib/local-store.ts'
import { useConnectCluster } from '../connect-cluster.ts'

/** What the user has changed. The other fields follow the chosen connections. */
const Edits = MirrorSpec.extend({
  name: z.string(),
  sourceAlias: z.string(),
  targetAlias: z.string(),
  topics: z.string(),
  groups: z.string(),
}).partial()
type Edits = z.infer<typeof Edits>

export function useMirrorDraft() {
  const { connectionId, connectUrl = '' } = useConnectCluster()
  const { profiles } = useConnections()
  const key = `mirror-draft.${connectionId}/${connectUrl}`
  const [edits, setEdits] = useState<Edits>(
    () => readStored(key, (value) => Edits.safeParse(value).data ?? null) ?? {},
  )
  const find = (id: string | undefined) => profiles.find((profile) => profile.id === id)
  // A worker usually runs beside the target. But the first local cluster has the data, and a further one starts empty.
  const addedCluster =
    connectionId === LOCAL_CONNECTION_ID
      ? profiles.find(({ id }) => id !== connectionId && id !== edits.sourceId && isLocalId(id))
      : undefined
  const target = find(edits.targetId) ?? addedCluster ?? find(connectionId)
  const source = find(edits.sourceId) ?? profiles.find(({ id }) => id !== target?.id)
  const sourceAlias = edits.sourceAlias ?? toAlias(source?.name, 'source')
  const targetAlias = edits.targetAlias ?? toAlias(target?.name, 'target')
  const spec: MirrorSpec = {
    name: edits.name ?? `${sourceAlias}-to-${targetAlias}`,
    sourceId: source?.id ?? connectionId,
    targetId: target?.id ?? connectionId,
    sourceAlias,
    targetAlias,
    topics: edits.topics ?? '',
    groups: edits.groups ?? '',
    keepsTopicNames: edits.keepsTopicNames ?? false,
    isExactlyOnce: edits.isExactlyOnce ?? false,
    syncsGroupOffsets: edits.syncsGroupOffsets ?? true,
    readsSourceOnly: edits.readsSourceOnly ?? source?.guard === 'readOnly',
    settings: edits.settings ?? '',
  }
  const update = (changes: Edits) => {
    const next = { ...edits, ...changes }
    setEdits(next)
    writeStored(key, { ...next, settings: withoutSecrets(next.settings ?? '') })
  }
  return {
    spec,
    update,
    swap: () =>
      update({
        sourceId: spec.targetId,
        targetId: spec.sourceId,
        sourceAlias: edits.targetAlias,
        targetAlias: edits.sourceAlias,
      }),
    discard: () => writeStored(key, undefined),
  }
}

function toAlias(name: string | undefined, fallback: string): string {
  return name?.toLowerCase().match(/\w+/g)?.join('-') ?? fallback
}

/** A value can continue on further lines. */
function withoutSecrets(text: string): string {
  return text.replaceAll(
    /^([ \t]*[^\s=:]+)[ \t]*[=: ][ \t]*((?:\\\r?\n|.)*)/gm,
    (line, name: string, value: string) =>
      listSecrets({ [name]: value }).length === 0 ? line : `${name}=${CONNECTOR_MASK}`,
  )
}
