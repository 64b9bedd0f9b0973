import { useState } from 'react'
import { type AlertListing, WebAddress, WebhookKind } from '#contract/kafka/metrics'
import { isLocalId } from '#contract/values'
import { findRoutingKey, findWebhookKind, WEBHOOK_LABELS } from '#logic/health/webhook-kind'
import { useDeletionConfirmation } from '../../domain/changes/guarded-action.tsx'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { errorMessage } from '../../domain/requests/describe-error.tsx'
import { Button } from '../../ui/button.tsx'
import { Dialog, DialogFooter, DialogProblem } from '../../ui/dialog.tsx'
import { SelectField } from '../../ui/fields/select-field.tsx'
import { Checkbox, TextField } from '../../ui/fields/text-field.tsx'
import { useMetricsAction } from './queries.ts'

const KIND_OPTIONS = WebhookKind.options.map((value) => ({ value, label: WEBHOOK_LABELS[value] }))

/** Sets or removes the webhook that receives alerts. */
export function WebhookDialog({
  saved,
  onClose,
}: {
  readonly saved: AlertListing['webhook']
  readonly onClose: () => void
}) {
  const [text, setText] = useState('')
  const [chosenKind, setChosenKind] = useState<WebhookKind | null>(null)
  const [routingKey, setRoutingKey] = useState('')
  const [postsUnreachable, setPostsUnreachable] = useState(saved?.postsUnreachable ?? false)
  const isLocal = isLocalId(useConnectionId())
  const [problem, setProblem] = useState<string>()
  const action = useMetricsAction(onClose)
  const confirmDeletion = useDeletionConfirmation()
  const address = text.trim()
  const keepsAddress = saved !== null && address === ''
  const kind = chosenKind ?? (keepsAddress ? saved.kind : findWebhookKind(address))
  const save = (url: string | null | undefined) =>
    action.mutate(({ client, connectionId }) =>
      client.metrics.setWebhook({ connectionId, url, kind, routingKey, postsUnreachable }),
    )
  const submit = () => {
    const error = keepsAddress ? undefined : WebAddress.safeParse(address).error
    setProblem(error?.issues[0]?.message)
    if (error === undefined) save(keepsAddress ? undefined : address)
  }
  return (
    <Dialog
      name="metrics/webhook"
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
          aside={
            saved !== null && (
              <Button
                onClick={() =>
                  confirmDeletion(
                    {
                      title: 'Remove the webhook',
                      description: 'Loupe forgets its address, and posts no further alerts.',
                    },
                    () => save(null),
                  )
                }
              >
                Remove webhook
              </Button>
            )
          }
        />
      }
    >
      <TextField
        autoFocus
        isData
        label="Address"
        help="Loupe stores the address encrypted, and shows only its host."
        placeholder={saved === null ? 'https://hooks.example.com/…' : `The saved address on ${saved.host}`}
        value={text}
        onChange={setText}
        error={problem}
      />
      <SelectField label="Receiver" value={kind} options={KIND_OPTIONS} onChange={setChosenKind} />
      {kind === 'pagerDuty' && findRoutingKey(address) === null && (
        <TextField
          isData
          label="Integration key"
          help="The test opens an alert in PagerDuty and resolves it immediately."
          placeholder={keepsAddress && saved.kind === kind ? 'The saved key' : ''}
          value={routingKey}
          onChange={setRoutingKey}
        />
      )}
      {!isLocal && (
        <Checkbox
          label="Also post when the cluster does not answer"
          help="This alert also fires when this computer leaves its VPN or network."
          isChecked={postsUnreachable}
          onChange={setPostsUnreachable}
        />
      )}
    </Dialog>
  )
}
