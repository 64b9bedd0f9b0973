import { type Caveat, listMessages } from '#contract/caveat'
import { useGaps } from '../../domain/access/use-gaps.ts'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { PageLink } from '../../navigation/navigation.tsx'
import { routes } from '../../navigation/routes.ts'
import { Fold } from '../../ui/fold.tsx'

const SUBJECTS = ['topics', 'groups', 'sizes'] as const

/** One line for all that Loupe could not check. A login with few rights always has several such things. */
export function NotChecked({ caveats }: { readonly caveats: readonly Caveat[] }) {
  const connectionId = useConnectionId()
  const gaps = useGaps(SUBJECTS)
  const messages = caveats.length > 0 ? listMessages(caveats) : [...new Set(gaps.map(({ reason }) => reason))]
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
      {gaps.length > 0 && (
        <PageLink to={routes.access(connectionId, { ask: gaps.map(({ subject }) => subject).join() })}>
          My access
        </PageLink>
      )}
    </section>
  )
}
