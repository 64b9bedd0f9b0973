import { type Caveat, listMessages } from '#contract/caveat'
import { useHidden } from '../../domain/access/use-hidden.ts'
import { AccessLink } from '../../domain/caveats/caveat-notes.tsx'
import { Fold } from '../../ui/layout/fold.tsx'

const SUBJECTS = ['topics', 'groups', 'sizes'] as const

/** One line for all that Loupe could not check. A login with few rights always has several such things. */
export function NotChecked({ caveats }: { readonly caveats: readonly Caveat[] }) {
  const hidden = useHidden(SUBJECTS)
  const messages = listMessages(caveats.length > 0 ? caveats : hidden)
  if (messages.length === 0) return null
  return (
    <section className="not-checked" aria-label="Not checked">
      <Fold title="Not everything could be checked" summary={messages.join(' ')}>
        {messages.map((message) => (
          <p key={message} className="secondary">
            {message}
          </p>
        ))}
      </Fold>
      {hidden.length > 0 && <AccessLink caveats={hidden} />}
    </section>
  )
}
