import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { splitConnectUrls } from '#contract/app/connections'
import type { Choice } from '#contract/errors'
import { PasswordChoice } from '#contract/kafka/config-files'
import { OldOffsetsChoice } from '#contract/kafka/connect'
import { useClient } from '../../../bridge/client-context.tsx'
import { connectionKey } from '../../../bridge/contract-requests.ts'
import { useConnection } from '../../../domain/connection/connection-context.tsx'
import { parseScopes } from '../scopes.ts'
import { draftStore, type OpenFile } from './files-draft.ts'

export type Planning = ReturnType<typeof usePlan>

/** Plans on request, and again after a change of the cluster. `readFiles` reads the disk again. */
export function usePlan(files: readonly OpenFile[], readFiles: () => Promise<OpenFile[]>) {
  const client = useClient()
  const { id: connectionId, profile } = useConnection()
  const connectUrls = splitConnectUrls(profile?.security.connectUrls)
  const [options, setOptions] = useState<{ readonly prune: string; readonly connectUrl?: string }>({
    prune: '',
  })
  // A choice applies to one plan.
  const [request, setRequest] = useState<{
    readonly id: string
    readonly passwords?: PasswordChoice
    readonly offsets?: OldOffsetsChoice
  } | null>(null)
  const { data, error, isFetching } = useQuery({
    queryKey: [...connectionKey(connectionId), 'configFiles', request],
    queryFn: async ({ signal }) => {
      const { path } = draftStore().get()
      const input = {
        ...options,
        passwords: request?.passwords,
        offsets: request?.offsets,
        paths: path === null ? [] : [path],
        connectionId,
        prune: parseScopes(options.prune),
        files: await readFiles(),
      }
      return { options, files: input.files, plan: await client.configFiles.plan(input, { signal }) }
    },
    enabled: request !== null,
    structuralSharing: false,
    refetchOnWindowFocus: false,
    retry: false,
    gcTime: 0,
  })
  return {
    plan: error === null ? data?.plan : undefined,
    error,
    isFetching,
    isOutdated:
      data?.options !== options ||
      data.files.length !== files.length ||
      data.files.some(({ text }, index) => text !== files[index]?.text),
    connectUrls,
    options,
    setOptions,
    start: () => setRequest({ id: crypto.randomUUID() }),
    choose: ({ option, value }: Choice) =>
      setRequest({
        ...request,
        id: crypto.randomUUID(),
        ...(option === 'offsets'
          ? { offsets: OldOffsetsChoice.parse(value) }
          : { passwords: PasswordChoice.parse(value) }),
      }),
    cancel: () => setRequest(null),
  }
}
