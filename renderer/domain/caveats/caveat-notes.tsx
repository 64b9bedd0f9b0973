import { type Caveat, mergeCaveats } from '#contract/caveat'
import { PageLink } from '../../navigation/navigation.tsx'
import { routes } from '../../navigation/routes.ts'
import { Notice } from '../../ui/notice.tsx'
import { useConnectionId } from '../connection/connection-context.tsx'

/** Shows the caveats of a result, each with the way to its cause if there is one. Advice is grey. */
export function CaveatNotes({ caveats }: { readonly caveats: readonly Caveat[] }) {
  return mergeCaveats(caveats).map(({ code, effect, message }) => (
    <Notice key={`${code} ${message}`} role="status" tone={effect === 'advice' ? 'neutral' : 'notice'}>
      <span className="fill">{message}</span>
      {code === 'held-back' && <TransactionsLink />}
    </Notice>
  ))
}

function TransactionsLink() {
  return (
    <PageLink className="object-link" to={routes.brokers(useConnectionId(), { view: 'transactions' })}>
      Show transactions
    </PageLink>
  )
}
