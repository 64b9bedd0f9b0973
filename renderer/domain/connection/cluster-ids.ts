/** The cluster id of each connection. It is remembered, so that a link finds its connection without contacting all of them. */
import { useEffect } from 'react'
import { fieldsOf } from '#broker/base'
import { asText, readStored, writeStored } from '../../lib/local-store.ts'
import { useLocalOutlines } from '../local-cluster/local-cluster-context.tsx'
import { useConnections } from './connection-context.tsx'

const STORAGE_KEY = 'connection.clusterIds'

export interface KnownClusterId {
  readonly clusterId: string
  /** False if the id is only remembered. The connection can lead to another cluster by now. */
  readonly isConfirmed: boolean
}

export function useClusterIds(): ReadonlyMap<string, KnownClusterId> {
  const { profiles, states, isLoaded } = useConnections()
  const localClusters = useLocalOutlines()
  const storedIds = readStored(STORAGE_KEY, fieldsOf) ?? {}
  const ids = new Map<string, KnownClusterId>()
  for (const { id } of profiles) {
    const local = localClusters.find(({ connectionId }) => connectionId === id)
    const state = states.get(id)
    const liveId = state?.state === 'connected' ? state.clusterId : null
    const clusterId = liveId ?? local?.clusterId ?? asText(storedIds[id])
    if (clusterId !== null) ids.set(id, { clusterId, isConfirmed: liveId !== null })
  }
  useEffect(() => {
    if (isLoaded)
      writeStored(STORAGE_KEY, Object.fromEntries([...ids].map(([id, { clusterId }]) => [id, clusterId])))
  })
  return ids
}
