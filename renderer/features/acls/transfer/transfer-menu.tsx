import { Ellipsis } from 'lucide-react'
import { useMemo, useState } from 'react'
import { type CsvForm, plural } from '#broker/data'
import { aclKey, type ListedAcls } from '#contract/kafka/acls'
import { MAX_CHANGES } from '#contract/kafka/changes'
import { listAclMistakes } from '#logic/access/acl-mistakes'
import { ChangeDialog } from '../../../domain/changes/change-dialog.tsx'
import { useGuardedAction } from '../../../domain/changes/guarded-action.tsx'
import { OpenFileButton } from '../../../domain/files/open-file-button.tsx'
import { saveFile } from '../../../lib/save-file.ts'
import { IconButton } from '../../../ui/button.tsx'
import { TextArea } from '../../../ui/fields/text-field.tsx'
import { MenuButton, type MenuEntry } from '../../../ui/menu.tsx'
import { AclPreview } from '../acl-preview.tsx'
import { type AclFormat, formatAcls, parseAcls } from './acl-file.ts'

/** Imports and exports ACLs. */
export function TransferMenu({
  listing,
  isImporting,
  setIsImporting,
}: {
  readonly listing: Pick<ListedAcls, 'acls'>
  readonly isImporting: boolean
  readonly setIsImporting: (isImporting: boolean) => void
}) {
  const { acls } = listing
  const { readOnlyReason } = useGuardedAction()
  const createExportEntry = (format: AclFormat, name: string, form?: CsvForm): MenuEntry => ({
    id: name,
    label: `Export as ${name}`,
    disabledReason: acls.length === 0 ? 'The cluster has no ACLs.' : null,
    onSelect: () => saveFile(`acls.${format}`, formatAcls(acls, format, form)),
  })
  return (
    <>
      <MenuButton
        position="bottom-end"
        label="Import and export"
        entries={[
          {
            id: 'import',
            label: 'Import…',
            disabledReason: readOnlyReason,
            onSelect: () => setIsImporting(true),
          },
          'divider',
          createExportEntry('csv', 'CSV'),
          createExportEntry('csv', 'raw CSV', 'raw'),
          createExportEntry('json', 'JSON'),
          createExportEntry('sh', 'kafka-acls commands'),
        ]}
      >
        <IconButton label="Import and export" icon={<Ellipsis size={16} />} />
      </MenuButton>
      {isImporting && <ImportDialog listing={listing} onClose={() => setIsImporting(false)} />}
    </>
  )
}

function ImportDialog({
  listing,
  onClose,
}: {
  readonly listing: Pick<ListedAcls, 'acls'>
  readonly onClose: () => void
}) {
  const [text, setText] = useState('')
  const { acls, problem: syntaxProblem, note } = useMemo(() => parseAcls(text), [text])
  const existingKeys = new Set(listing.acls.map(aclKey))
  const missingAcls = acls.filter((acl) => !existingKeys.has(aclKey(acl)))
  const problem = syntaxProblem ?? missingAcls.flatMap(listAclMistakes)[0] ?? null
  const aclsToAdd = problem === null ? missingAcls.slice(0, MAX_CHANGES) : []
  return (
    <ChangeDialog
      name="acls/import-acls"
      title="Import ACLs"
      confirmLabel={aclsToAdd.length === 0 ? 'Add' : `Add ${plural(aclsToAdd.length, 'ACL')}`}
      changes={aclsToAdd.map((acl) => ({ type: 'createAcl', acl }))}
      problem={
        aclsToAdd.length > 0
          ? null
          : problem === null
            ? 'The text contains no ACLs to add.'
            : 'Correct the text first.'
      }
      onClose={onClose}
    >
      <TextArea
        label="CSV with a header, JSON or kafka-acls commands"
        isData
        autoFocus
        rows={7}
        value={text}
        onChange={setText}
        error={problem}
      />
      <OpenFileButton onOpen={setText} />
      {acls.length > 0 && problem === null && (
        <p className="secondary">
          {missingAcls.length} new, {acls.length - missingAcls.length} already in the cluster. No ACL is
          deleted.
          {missingAcls.length > MAX_CHANGES &&
            ` A single import can add at most ${MAX_CHANGES} ACLs. Import the text again to add the rest.`}
        </p>
      )}
      {note !== undefined && <p className="secondary">{note}</p>}
      {aclsToAdd.length > 0 && <AclPreview label="ACLs to add" acls={aclsToAdd} />}
    </ChangeDialog>
  )
}
