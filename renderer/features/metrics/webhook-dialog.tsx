import { useState } from 'react'
import { WebAddress } from '#contract/metrics'
import { errorMessage } from '../../domain/requests/describe-error.tsx'
import { Button } from '../../ui/button.tsx'
import { Dialog, DialogFooter, DialogProblem } from '../../ui/dialog.tsx'
import { TextField } from '../../ui/text-field.tsx'
import { useAction } from './queries.ts'

/** Sets or removes the webhook that receives alerts. The `host` prop is undefined if no webhook is saved yet. */
export function WebhookDialog({
  host,
  onClose,
}: {
  readonly host: string | undefined
  readonly onClose: () => void
}) {
  const [text, setText] = useState('')
  const [problem, setProblem] = useState<string>()
  const action = useAction(onClose)
  const save = (url: string | null) =>
    action.mutate(({ client, connectionId }) => client.metrics.setWebhook({ connectionId, url }))
  const submit = () => {
    const { data, error } = WebAddress.safeParse(text.trim())
    setProblem(error?.issues[0]?.message)
    if (data !== undefined) save(data)
  }
  return (
    <Dialog
      isOpen
      title="Webhook"
      width={500}
      onClose={onClose}
      onSubmit={submit}
      result={action.isError && <DialogProblem>{errorMessage(action.error)}</DialogProblem>}
      footer={
        <DialogFooter
          confirmLabel="Test and save"
          isBusy={action.isPending}
          onCancel={onClose}
          aside={host !== undefined && <Button onClick={() => save(null)}>Remove webhook</Button>}
        />
      }
    >
      <p className="secondary">
        Loupe posts JSON when an alert starts or ends. The payload is Slack-compatible: the message is in its
        “text” property.
      </p>
      <TextField
        autoFocus
        isData
        label="Address"
        help="Loupe stores the address encrypted, and shows only its host."
        placeholder={`https://${host ?? 'hooks.example.com'}/…`}
        value={text}
        onChange={setText}
        error={problem}
      />
    </Dialog>
  )
}
