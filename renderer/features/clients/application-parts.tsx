import { useState } from 'react'
import type { ApplicationDetail, Assignment } from '#broker/model'
import { type Observed } from '#contract/kafka/clients'
import { useAction } from '../../bridge/actions/use-action.ts'
import { toVisibleText, useObservedClients } from '../../domain/clients/client-links.tsx'
import { errorMessage } from '../../domain/requests/describe-error.tsx'
import { useOpenPage } from '../../navigation/navigation.tsx'
import { routes } from '../../navigation/routes.ts'
import { LinkButton } from '../../ui/button.tsx'
import { Dialog, DialogFooter, DialogProblem } from '../../ui/dialog.tsx'
import { TextField } from '../../ui/fields/text-field.tsx'
import { Section } from '../../ui/layout/section.tsx'
import { PlainTable } from '../../ui/plain-table.tsx'
import { type ClientsService, useClientChange } from './use-client-change.tsx'

const MAX_SUGGESTIONS = 8

/** Shows why the clients are one application, and lets the user correct that. */
export function ApplicationParts({ application }: { readonly application: Observed<ApplicationDetail> }) {
  const { name, parts, isOwn } = application
  const { connectionId, run, notice } = useClientChange()
  const openPage = useOpenPage()
  const [movedParts, setMovedParts] = useState<readonly string[] | null>(null)
  const assign = async (service: ClientsService, assignment: Assignment) => {
    await service.assign({ connectionId, assignment })
    const { clients } = await service.list({ connectionId })
    if (clients.some((each) => each.name === name)) return
    const target = clients.find((each) => each.name === assignment.application)
    openPage(target ? routes.client(connectionId, target.name) : routes.clients(connectionId), {
      closesTab: true,
    })
  }
  const allParts = parts.map((part) => part.name)
  return (
    <Section
      title="Parts"
      remark="The clients that belong to this application"
      aside={
        !isOwn && (
          <>
            {parts.some(({ isAssigned }) => isAssigned) && (
              <LinkButton
                onClick={() => run((service) => assign(service, { application: null, clients: [name] }))}
              >
                Let Loupe decide again
              </LinkButton>
            )}
            <LinkButton onClick={() => setMovedParts(allParts)}>Join or rename…</LinkButton>
          </>
        )
      }
    >
      {notice}
      <PlainTable label="Parts" headers={['Part', 'Why it is here', 'Correction']}>
        {parts.map((part) => (
          <tr key={part.name}>
            <td data-wraps>{toVisibleText(part.name)}</td>
            <td data-wraps>{toVisibleText(part.reason) || 'It is the only part'}</td>
            <td>
              {parts.length > 1 && <LinkButton onClick={() => setMovedParts([part.name])}>Move…</LinkButton>}
            </td>
          </tr>
        ))}
      </PlainTable>
      {movedParts !== null && (
        <AssignDialog
          subject={movedParts.length === 1 ? (movedParts[0] ?? '') : name}
          current={name}
          onAssign={(service, target) => assign(service, { application: target, parts: movedParts })}
          onClose={() => setMovedParts(null)}
        />
      )}
    </Section>
  )
}

function AssignDialog({
  subject,
  current,
  onAssign,
  onClose,
}: {
  readonly subject: string
  readonly current: string
  readonly onAssign: (service: ClientsService, application: string) => Promise<void>
  readonly onClose: () => void
}) {
  const [target, setTarget] = useState('')
  const others = useObservedClients().filter(({ name }) => name !== current && name.includes(target))
  const { mutate, error } = useAction({
    run: ({ client }) => onAssign(client.clients, target),
    onSuccess: onClose,
  })
  return (
    <Dialog
      name="clients/assign-to-an-application"
      isOpen
      title="Assign to an application"
      onClose={onClose}
      footer={
        <DialogFooter
          confirmLabel="Assign"
          disabledReason={target.trim() === '' ? 'Enter a name.' : null}
          onCancel={onClose}
          onConfirm={() => mutate()}
        />
      }
    >
      <p>
        {toVisibleText(subject)} is moved together with everything that Loupe has observed about it. Enter the
        name of another application to merge them, or a new name to create a separate application.
      </p>
      <TextField label="Application" value={target} onChange={setTarget} />
      <div className="client-suggestions">
        {others.slice(0, MAX_SUGGESTIONS).map(({ name }) => (
          <LinkButton key={name} onClick={() => setTarget(name)}>
            {toVisibleText(name)}
          </LinkButton>
        ))}
      </div>
      {error && <DialogProblem>{errorMessage(error)}</DialogProblem>}
    </Dialog>
  )
}
