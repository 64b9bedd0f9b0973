import { useState } from 'react'
import { ChangeDialog } from '../../domain/change-dialog.tsx'
import { useGuardedAction } from '../../domain/guarded-action.tsx'
import { Button } from '../../ui/button.tsx'
import { AclPreview } from './acl-preview.tsx'
import { DeleteDialog } from './delete-dialog.tsx'
import type { Reversal } from './reversal.ts'

/** Deletes the ACL that decides a permission check, or adds the missing ACL. */
export function ReversalButton({ reversal }: { readonly reversal: Reversal | null }) {
  const { readOnlyReason } = useGuardedAction()
  // The answer can change while the dialog is open.
  const [opened, setOpened] = useState<Reversal | null>(null)
  const close = () => setOpened(null)
  return (
    <>
      {reversal !== null && (
        <Button isSmall disabledReason={readOnlyReason} onClick={() => setOpened(reversal)}>
          {reversal.type === 'createAcl' ? 'Allow this…' : 'Delete this ACL…'}
        </Button>
      )}
      {opened?.type === 'deleteAcl' && <DeleteDialog acls={[opened.acl]} onClose={close} onDeleted={close} />}
      {opened?.type === 'createAcl' && (
        <ChangeDialog title="Add ACL" confirmLabel="Add ACL" changes={[opened]} onClose={close}>
          <AclPreview label="ACL to create" acls={[opened.acl]} />
        </ChangeDialog>
      )}
    </>
  )
}
