import { listLocalActions } from '#logic/connections/local-actions'
import { Button } from '../../ui/button.tsx'
import type { ConnectionDraft } from './connection-form.ts'

/** Shows in full what pasted or imported settings do on this machine, and who receives the result. */
export function AcceptanceRequest({
  draft: { security, bootstrapServers, schemaRegistry },
  onAccept,
}: {
  readonly draft: ConnectionDraft
  readonly onAccept: () => void
}) {
  const receivers = [
    bootstrapServers,
    ...Object.values(security.addresses),
    security.proxy,
    security.tokenUrl,
    schemaRegistry,
    security.connectUrls,
  ]
  return (
    <section className="presets acceptance" aria-label="Accept the settings">
      <h3>These settings need access to your machine</h3>
      {listLocalActions(security).map((action) => (
        <p key={action} className="mono">
          {action}
        </p>
      ))}
      <p>Your credentials are then sent to {receivers.filter(Boolean).join(', ') || 'the brokers'}.</p>
      <p className="muted">Accept them only if you trust the source of these settings.</p>
      <div className="row">
        <Button onClick={onAccept}>Accept and test</Button>
      </div>
    </section>
  )
}
