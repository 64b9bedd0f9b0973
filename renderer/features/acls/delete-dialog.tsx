import { plural } from '#broker/data'
import type { Acl } from '#contract/kafka/acls'
import { ChangeDialog } from '../../domain/changes/change-dialog.tsx'
import { AclPreview } from './acl-preview.tsx'

export interface DeleteDialogProps {
  readonly acls: readonly Acl[]
  readonly onClose: () => void
  readonly onDeleted: () => void
}

export function DeleteDialog({ acls, onClose, onDeleted }: DeleteDialogProps) {
  const aclCountText = acls.length === 1 ? 'ACL' : plural(acls.length, 'ACL')
  const hasAllowAcl = acls.some(({ permission }) => permission === 'ALLOW')
  return (
    <ChangeDialog
      name="acls/delete-acls"
      title={`Delete ${aclCountText}`}
      confirmLabel={`Delete ${aclCountText}`}
      changes={acls.map((acl) => ({ type: 'deleteAcl', acl }))}
      onClose={onClose}
      onDone={onDeleted}
    >
      <p className="secondary">
        {hasAllowAcl
          ? 'Clients that rely on these ACLs lose access immediately.'
          : 'These Deny ACLs will no longer block access. Matching Allow ACLs take effect again.'}{' '}
        You can undo the deletion as long as you have permission to change ACLs.
      </p>
      <AclPreview label="ACLs to delete" acls={acls} />
    </ChangeDialog>
  )
}
