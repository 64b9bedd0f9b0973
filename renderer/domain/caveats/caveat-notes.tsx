import { useState } from 'react'
import { type Caveat, mergeCaveats } from '#contract/caveat'
import { PageLink } from '../../navigation/navigation.tsx'
import { routes } from '../../navigation/routes.ts'
import { Button } from '../../ui/button.tsx'
import { Notice } from '../../ui/notice.tsx'
import { useConnectionId } from '../connection/connection-context.tsx'
import './caveat-notes.css'

/** More would leave little room for the result. */
const MAX_COLLAPSED_CAVEATS = 4
const EFFECT_ORDER: readonly Caveat['effect'][] = ['incomplete', 'approximate', 'advice']

/** Shows the caveats of a result, the gravest first, each with the way to its cause if there is one. Advice is grey. */
export function CaveatNotes({ caveats }: { readonly caveats: readonly Caveat[] }) {
  const [isExpanded, setIsExpanded] = useState(false)
  const list = mergeCaveats(caveats).sort(
    (a, b) => EFFECT_ORDER.indexOf(a.effect) - EFFECT_ORDER.indexOf(b.effect),
  )
  if (list.length === 0) return null
  const visibleCaveats = list.slice(0, isExpanded ? undefined : MAX_COLLAPSED_CAVEATS)
  return (
    <div className="caveat-notes" role="group" aria-label="Notes" tabIndex={isExpanded ? 0 : undefined}>
      {visibleCaveats.map(({ code, effect, message }, index) => (
        <Notice key={`${code} ${message}`} role="status" tone={effect === 'advice' ? 'neutral' : 'notice'}>
          <span className="fill">{message}</span>
          {code === 'held-back' && <TransactionsLink />}
          {index === 0 && list.length > MAX_COLLAPSED_CAVEATS && (
            <Button isSmall onClick={() => setIsExpanded(!isExpanded)}>
              {isExpanded ? 'Show fewer notes' : `Show all ${list.length} notes`}
            </Button>
          )}
        </Notice>
      ))}
    </div>
  )
}

function TransactionsLink() {
  return (
    <PageLink className="object-link" to={routes.brokers(useConnectionId(), { view: 'transactions' })}>
      Show transactions
    </PageLink>
  )
}
