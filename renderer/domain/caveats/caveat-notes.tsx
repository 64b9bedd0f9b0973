import { type ReactNode, useState } from 'react'
import { type Caveat, listMessages, mergeCaveats } from '#contract/caveat'
import { PageLink } from '../../navigation/navigation.tsx'
import { routes } from '../../navigation/routes.ts'
import { Button } from '../../ui/button.tsx'
import { Notice } from '../../ui/notice.tsx'
import { toVisibleText } from '../clients/client-links.tsx'
import { useConnectionId } from '../connection/connection-context.tsx'
import './caveat-notes.css'

/** More would leave little room for the result. */
const MAX_COLLAPSED_CAVEATS = 4
const EFFECT_ORDER: readonly Caveat['effect'][] = ['incomplete', 'approximate', 'advice']

export interface CaveatNotesProps {
  readonly caveats: readonly Caveat[] | undefined
  /** Returns the buttons that only this page can offer for a caveat. */
  readonly renderActions?: (caveat: Caveat) => ReactNode
}

/** Shows the caveats of a result, the gravest first, each with the way to its cause if there is one. Advice is grey. */
export function CaveatNotes({ caveats = [], renderActions }: CaveatNotesProps) {
  const [isExpanded, setIsExpanded] = useState(false)
  const hidden = caveats.filter(({ code }) => code === 'hidden')
  // A login with few rights always has several hidden parts, so they share one line.
  const list = mergeCaveats(
    caveats.map((caveat) =>
      caveat.code === 'hidden' ? { ...caveat, message: listMessages(hidden).join(' ') } : caveat,
    ),
  ).sort((a, b) => EFFECT_ORDER.indexOf(a.effect) - EFFECT_ORDER.indexOf(b.effect))
  if (list.length === 0) return null
  const visibleCaveats = list.slice(0, isExpanded ? undefined : MAX_COLLAPSED_CAVEATS)
  return (
    <div className="caveat-notes" role="group" aria-label="Notes" tabIndex={isExpanded ? 0 : undefined}>
      {visibleCaveats.map((caveat, index) => (
        <Notice
          key={`${caveat.code} ${caveat.message}`}
          role="status"
          code={caveat.code}
          tone={caveat.effect === 'advice' ? 'neutral' : 'notice'}
        >
          <span className="fill">{toVisibleText(caveat.message.replaceAll(/\s+/g, ' '))}</span>
          {caveat.code === 'held-back' && <TransactionsLink />}
          {caveat.code === 'hidden' && <AccessLink caveats={hidden} />}
          {renderActions?.(caveat)}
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

/** Opens My access with the missing rights ticked. */
export function AccessLink({ caveats }: { readonly caveats: readonly Caveat[] }) {
  const ask = [...new Set(caveats.flatMap(({ subject }) => subject ?? []))].join()
  const connectionId = useConnectionId()
  return (
    ask !== '' && (
      <PageLink className="object-link" to={routes.access(connectionId, { ask })}>
        My access
      </PageLink>
    )
  )
}
