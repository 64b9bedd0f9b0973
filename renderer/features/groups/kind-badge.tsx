import type { GroupListing } from '#contract/kafka/groups'
import { Badge } from '../../ui/badge.tsx'
import { kindHint, kindText } from './group-text.ts'

/** Shows the kind of a group as a badge. All kinds except `classic` and `unknown` are highlighted. */
export function KindBadge({ kind }: { readonly kind: GroupListing['kind'] }) {
  const isNeutral = kind === 'classic' || kind === 'unknown'
  return (
    <Badge tone={isNeutral ? 'neutral' : 'accent'} title={kindHint(kind)}>
      {kindText(kind)}
    </Badge>
  )
}
