import { useDebouncedValue } from '@mantine/hooks'
import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { ClusterChange } from '#contract/kafka/changes'
import { useClient } from '../../bridge/client-context.tsx'
import { CaveatNotes } from '../caveats/caveat-notes.tsx'
import { useConnectionId } from '../connection/connection-context.tsx'

const TYPING_PAUSE_MS = 200

/** Shows what the service says against the changes of a dialog, while the user edits them. */
export function ChangeRisks({ changes }: { readonly changes: readonly ClusterChange[] }) {
  const client = useClient()
  const connectionId = useConnectionId()
  // No risk depends on a password, so it stays out of the cache and causes no request.
  const text = JSON.stringify(
    changes.map((each) => (each.type === 'setPassword' ? { ...each, password: undefined } : each)),
  )
  const [settledText] = useDebouncedValue(text, TYPING_PAUSE_MS)
  const { data } = useQuery({
    queryKey: ['change-risks', connectionId, settledText],
    queryFn: ({ signal }) =>
      client.changes.risks(
        { connectionId, changes: ClusterChange.array().parse(JSON.parse(settledText)) },
        { signal },
      ),
    enabled: settledText !== '[]',
    placeholderData: keepPreviousData,
    refetchOnWindowFocus: false,
    retry: false,
    gcTime: 0,
  })
  return <CaveatNotes caveats={changes.length === 0 ? [] : (data?.caveats ?? [])} />
}
