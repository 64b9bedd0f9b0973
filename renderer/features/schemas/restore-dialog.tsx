import { useQuery } from '@tanstack/react-query'
import { MAX_RESTORED_VERSIONS } from '#contract/kafka/changes'
import { useClient } from '../../bridge/client-context.tsx'
import { ChangeDialog } from '../../domain/changes/change-dialog.tsx'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { errorMessage } from '../../domain/requests/describe-error.tsx'
import { StateDot } from '../../ui/badge.tsx'
import { subjectQueries } from './queries.ts'

export interface RestoreDialogProps {
  readonly subject: string
  /** Null restores all deleted versions. */
  readonly version: number | null
  readonly onClose: () => void
}

/** Restores soft-deleted schema versions by registering them again. */
export function RestoreDialog({ subject, version, onClose }: RestoreDialogProps) {
  const versionsQuery = useQuery(subjectQueries.versions(useClient(), useConnectionId(), subject))
  const deletedVersions = (versionsQuery.data ?? [])
    .filter(
      (schemaVersion) => schemaVersion.isDeleted && (version === null || schemaVersion.version === version),
    )
    .map((schemaVersion) => schemaVersion.version)
    .reverse()
    .slice(-MAX_RESTORED_VERSIONS)
  return (
    <ChangeDialog
      name="schemas/restore"
      title={version === null ? 'Restore subject' : `Restore version ${version}`}
      confirmLabel="Restore"
      changes={
        deletedVersions.length === 0 ? [] : [{ type: 'restoreSchema', subject, versions: deletedVersions }]
      }
      onClose={onClose}
    >
      <p className="secondary">
        Registers {deletedVersions.length === 1 ? 'the schema' : `${deletedVersions.length} schemas`} of{' '}
        <span className="mono">{subject}</span> again, with the same ids and new version numbers. The last one
        becomes the latest version.
      </p>
      {versionsQuery.isError && <StateDot tone="bad" label={errorMessage(versionsQuery.error)} />}
    </ChangeDialog>
  )
}
