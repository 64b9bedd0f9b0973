import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { AclFileKind } from '#contract/kafka/clients'
import { useAction } from '../../bridge/actions/use-action.ts'
import { useClient } from '../../bridge/client-context.tsx'
import { contractQuery } from '../../bridge/contract-requests.ts'
import { toVisibleText } from '../../domain/clients/client-links.tsx'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { errorMessage } from '../../domain/requests/describe-error.tsx'
import { saveFile } from '../../lib/save-file.ts'
import { CopyButton } from '../../ui/copy-button.tsx'
import { Dialog, DialogFooter, DialogProblem } from '../../ui/dialog.tsx'
import { Segmented } from '../../ui/fields/segmented.tsx'

export function DeriveAclsDialog({
  client,
  onClose,
}: {
  readonly client: string
  readonly onClose: () => void
}) {
  const [kind, setKind] = useState<AclFileKind>('KafkaUser')
  const { data: text, error } = useQuery(
    contractQuery(useClient(), 'clients.deriveAcls', { connectionId: useConnectionId(), client, kind }),
  )
  const save = useAction({ run: () => saveFile('permissions.yaml', text ?? '') })
  return (
    <Dialog
      name="clients/derive-acls"
      isOpen
      title="Derive ACLs"
      width={600}
      onClose={onClose}
      footer={
        <DialogFooter
          confirmLabel="Save file"
          cancelLabel="Close"
          disabledReason={text === undefined ? 'There is no file yet.' : null}
          onCancel={onClose}
          onConfirm={() => save.mutate()}
        />
      }
    >
      <p>
        The minimum permissions that allow what {toVisibleText(client)} has done so far. Exercise its error
        paths first, such as a write to a dead letter topic. Apply the file under Config as code.
      </p>
      <div className="row">
        <Segmented
          label="Kind of file"
          value={kind}
          onChange={setKind}
          options={AclFileKind.options.map((value) => ({ value, label: value }))}
        />
        {text && <CopyButton text={text} what="the file" />}
      </div>
      {error ? (
        <DialogProblem>{errorMessage(error)}</DialogProblem>
      ) : (
        <pre className="mono client-code">{text}</pre>
      )}
    </Dialog>
  )
}
