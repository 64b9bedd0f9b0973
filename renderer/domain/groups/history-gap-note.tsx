import '../domain.css'
import { Button } from '../../ui/button.tsx'
import { useConnection } from '../connection/connection-context.tsx'
import { useKeepHistory } from '../connection/use-connection-actions.ts'

/** The newest points can be empty, because their sample is not due yet. */
const MAX_PENDING_POINTS = 6

/** Returns true if a value is missing between two known ones, or many after the last. */
export function hasGap(values: readonly (number | null)[]): boolean {
  const isKnown = (value: number | null) => value !== null
  const lastIndex = values.findLastIndex(isKnown)
  if (lastIndex >= 0 && values.length - 1 - lastIndex > MAX_PENDING_POINTS) return true
  return values.slice(Math.max(0, values.findIndex(isKnown)), lastIndex + 1).includes(null)
}

/** Says why a chart has a gap. `hasPast` is true if it can have samples from `__consumer_offsets`. */
export function HistoryGapNote({ hasPast = false }: { readonly hasPast?: boolean }) {
  const { profile } = useConnection()
  if (hasPast && profile?.kind === 'remote')
    return (
      <p className="history-gap-note">
        A dotted line marks a period that Loupe did not monitor. Its points are derived from Kafka’s log of
        offset commits and from record timestamps.{!profile.keepsHistory && <KeepButton />}
      </p>
    )
  if (profile?.kind !== 'remote' || profile.keepsHistory)
    return (
      <p className="history-gap-note">
        A dotted or missing line means that Loupe was closed or disconnected, or that the cluster
        {profile?.kind === 'remote' ? '' : ' rested or'} did not respond.
      </p>
    )
  return (
    <p className="history-gap-note">
      A dotted or missing line means that no page was showing this history, or that the cluster did not
      respond.
      <KeepButton />
    </p>
  )
}

function KeepButton() {
  const keepHistory = useKeepHistory()
  return (
    <Button variant="quiet" isSmall onClick={() => keepHistory.mutate(true)}>
      Keep history in the background
    </Button>
  )
}
