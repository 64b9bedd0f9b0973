/** Stores typed passwords, and asks the worker about a draft. */
import { keepPreviousData, useMutation, useQuery } from '@tanstack/react-query'
import { useEffect, useRef, useState } from 'react'
import { listChangedSettings, listSecrets } from '#contract/logic/connector-secrets'
import { useClient } from '../../../bridge/client-context.tsx'
import { contractQuery } from '../../../bridge/contract-requests.ts'
import { untilWorkerExists, useConnectCluster } from '../connect-cluster.ts'
import type { Draft } from './use-draft.ts'

const CHECK_DELAY_MS = 400

export function useChecks(draft: Draft) {
  const client = useClient()
  const cluster = useConnectCluster()
  const { config } = draft
  const latestDraft = useRef(draft)
  const [checkedConfig, setCheckedConfig] = useState(config)
  // A check logs in to the database, so it waits until a password is complete and stored.
  const hasTypedSecret = listSecrets(config).length > 0
  useEffect(() => {
    latestDraft.current = draft
  })
  useEffect(() => {
    const timer = hasTypedSecret ? undefined : setTimeout(() => setCheckedConfig(config), CHECK_DELAY_MS)
    return () => clearTimeout(timer)
  }, [config, hasTypedSecret])
  const secrets = useMutation({
    mutationFn: async () => {
      const stored = await client.connect.storeSecrets({ connectionId: cluster.connectionId, config })
      const { config: latest, isEdited, problem, setSettings } = latestDraft.current
      const names = listChangedSettings(config, stored).filter((name) => latest[name] === config[name])
      if (isEdited && problem === null)
        setSettings(Object.fromEntries(names.map((name) => [name, stored[name] ?? ''])))
    },
  })
  const input = { ...cluster, config: checkedConfig }
  const options = {
    placeholderData: keepPreviousData,
    retry: false,
    refetchOnWindowFocus: false,
    gcTime: 0,
    refetchInterval: untilWorkerExists,
  }
  const validation = useQuery({ ...contractQuery(client, 'connect.validate', input), ...options })
  const preview = useQuery({ ...contractQuery(client, 'connect.preview', input), ...options })
  return {
    checkedConfig,
    validation,
    preview,
    isCurrent: listChangedSettings(config, checkedConfig).length === 0 && !validation.isFetching,
    error: secrets.error ?? validation.error,
    storeSecrets: () => hasTypedSecret && secrets.mutate(),
  }
}
