import type { Caveat } from '#contract/caveat'
import { PageLink } from '../../navigation/navigation.tsx'
import { routes } from '../../navigation/routes.ts'
import { Notice } from '../../ui/notice.tsx'
import { useConnectionId } from '../connection/connection-context.tsx'

/** Shows the caveats of a read, each with the way to its cause if there is one. */
export function CaveatNotes({ caveats }: { readonly caveats: readonly Caveat[] }) {
  const connectionId = useConnectionId()
  return caveats.map(({ code, message }) => (
    <Notice key={message} role="status">
      <span className="fill">{message}</span>
      {code === 'held-back' && (
        <PageLink className="object-link" to={routes.brokers(connectionId, { view: 'transactions' })}>
          Show transactions
        </PageLink>
      )}
    </Notice>
  ))
}
