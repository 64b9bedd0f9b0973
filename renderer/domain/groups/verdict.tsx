import { type GroupVerdict, VERDICT_LABELS, type VerdictKind } from '#contract/types/verdict'
import { capitalize } from '#logic/health/forecast-text'
import { StateDot, type StateTone } from '../../ui/badge.tsx'
import { MissingValue } from '../values/values.tsx'

const TONES: Readonly<Record<VerdictKind, StateTone>> = {
  stuck: 'bad',
  stopped: 'unknown',
  slow: 'notice',
  unknown: 'unknown',
  keepsUp: 'good',
}

/** Shows the back end's verdict on a group or a partition. It is undefined until Loupe has sampled the group. */
export function Verdict({
  verdict,
}: {
  readonly verdict: (Pick<GroupVerdict, 'kind' | 'reason'> & Partial<Pick<GroupVerdict, 'cause'>>) | undefined
}) {
  if (verdict === undefined) return <MissingValue reason="not sampled yet" />
  return (
    <span title={capitalize(verdict.reason)}>
      <StateDot
        tone={TONES[verdict.kind]}
        label={verdict.cause === 'leftOver' ? 'Left over' : VERDICT_LABELS[verdict.kind]}
      />
    </span>
  )
}
