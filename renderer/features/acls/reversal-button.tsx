import { useState } from 'react'
import { ChangeDialog } from '../../domain/changes/change-dialog.tsx'
import { useGuardedAction } from '../../domain/changes/guarded-action.tsx'
import { Button } from '../../ui/button.tsx'
import { AclPreview } from './acl-preview.tsx'
import { DeleteDialog } from './delete-dialog.tsx'
import type { Reversal } from './reversal.ts'

/**
 * A button that reverses the result of a permission check. It deletes the ACL that decided the result, or adds the
 * missing Allow ACL.
 */
export function ReversalButton({ reversal }: { readonly reversal: Reversal | null }) {
  const { readOnlyReason } = useGuardedAction()
  // Keep a copy of the change, because the result of the permission check can change while the dialog is open.
  const [dialogChange, setDialogChange] = useState<Reversal | null>(null)
  const close = () => setDialogChange(null)
  return (
    <>
      {reversal !== null && (
        <Button isSmall disabledReason={readOnlyReason} onClick={() => setDialogChange(reversal)}>
          {reversal.type === 'createAcl' ? 'Allow this…' : 'Delete this ACL…'}
        </Button>
      )}
      {dialogChange?.type === 'deleteAcl' && (
        <DeleteDialog acls={[dialogChange.acl]} onClose={close} onDeleted={close} />
      )}
      {dialogChange?.type === 'createAcl' && (
        <ChangeDialog
          name="acls/add-acl"
          title="Add ACL"
          confirmLabel="Add ACL"
          changes={[dialogChange]}
          onClose={close}
        >
          <AclPreview label="ACL to create" acls={[dialogChange.acl]} />
        </ChangeDialog>
      )}
    </>
  )
}
