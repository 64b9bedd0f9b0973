import { useQuery } from '@tanstack/react-query'
import type { ReactNode } from 'react'
import { formatNames, plural } from '#broker/data'
import type { SubjectDetails } from '#contract/kafka/schemas'
import { useClient } from '../../bridge/client-context.tsx'
import { ChangeDialog } from '../../domain/changes/change-dialog.tsx'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { errorMessage } from '../../domain/requests/describe-error.tsx'
import { StateDot } from '../../ui/badge.tsx'
import { Skeleton } from '../../ui/skeleton.tsx'
import { subjectQueries } from './queries.ts'
import { SubjectNames } from './subject-names.tsx'

export interface DeleteDialogProps {
  /**
   * One or more subjects. If the selection mixes active and soft-deleted subjects, only the active ones are deleted.
   */
  readonly subjects: readonly SubjectDetails[]
  /** The version to delete, if there is a single subject. Null deletes all versions. */
  readonly version: { readonly version: number; readonly isDeleted: boolean } | null
  readonly onClose: () => void
  readonly onDeleted?: ((isPermanent: boolean) => void) | undefined
}

/**
 * Shows where subjects are used, and deletes them. An active subject is soft-deleted. A subject that is already
 * soft-deleted is deleted permanently.
 */
export function DeleteDialog({ subjects, version, onClose, onDeleted }: DeleteDialogProps) {
  const activeSubjects = subjects.filter(({ isDeleted }) => !isDeleted)
  const isPermanent = version?.isDeleted ?? activeSubjects.length === 0
  const subjectsToDelete = activeSubjects.length === 0 || isPermanent ? subjects : activeSubjects
  const names = subjectsToDelete.map(({ subject }) => subject)
  const targetLabel =
    version !== null
      ? `version ${version.version}`
      : names.length === 1
        ? 'subject'
        : `${names.length} subjects`
  return (
    <ChangeDialog
      name="schemas/delete"
      title={isPermanent ? `Delete ${targetLabel} permanently` : `Delete ${targetLabel}`}
      confirmLabel={isPermanent ? 'Delete permanently' : 'Delete'}
      changes={names.map((subject) => ({
        type: 'deleteSchema',
        subject,
        version: version?.version ?? null,
        isPermanent,
      }))}
      onClose={onClose}
      onDone={(result) => result === 'applied' && onDeleted?.(isPermanent)}
    >
      <p className="secondary">
        {isPermanent ? (
          <>
            The registry removes the schemas of <SubjectNames subjects={names} /> and their ids. Consumers can
            no longer decode records with these ids.
          </>
        ) : (
          <>
            Producers can no longer use {version === null ? 'the schemas' : targetLabel} of{' '}
            <SubjectNames subjects={names} />. Consumers can still decode existing records, and you can
            restore the schemas until you delete them permanently.
          </>
        )}
      </p>
      {names.length === 1 && names[0] !== undefined ? (
        <SubjectUsageList subject={names[0]} />
      ) : (
        <UsageList
          topics={subjectsToDelete.flatMap(({ topics }) => topics)}
          references={subjectsToDelete.flatMap(({ subject, referencedByCount }) =>
            referencedByCount > 0 ? [subject] : [],
          )}
          groups={[]}
        />
      )}
    </ChangeDialog>
  )
}

/** Lists the topics and schemas that still use a subject, and the consumer groups that have unread records. */
function SubjectUsageList({ subject }: { readonly subject: string }) {
  const usageQuery = useQuery(subjectQueries.usage(useClient(), useConnectionId(), subject))
  if (usageQuery.isError)
    return (
      <StateDot
        tone="unknown"
        label={`Could not check where the subject is used: ${errorMessage(usageQuery.error)}`}
      />
    )
  if (usageQuery.data === undefined) return <Skeleton width={240} />
  const { topics, groups, referencedBy } = usageQuery.data
  return (
    <UsageList
      topics={topics}
      references={referencedBy.map((reference) => `${reference.subject} version ${reference.version}`)}
      groups={groups.filter(({ lagRecords }) => lagRecords > 0).map(({ groupId }) => groupId)}
    />
  )
}

interface UsageListProps {
  readonly topics: readonly string[]
  readonly references: readonly string[]
  readonly groups: readonly string[]
}

function UsageList({ topics, references, groups }: UsageListProps) {
  if (topics.length === 0 && references.length === 0)
    return <StateDot tone="good" label="No topic or other schema is known to use this schema." />
  return (
    <ul className="schema-users" aria-label="Still used by">
      {references.length > 0 && (
        <UsageItem tone="bad" names={references}>
          Referenced by other schemas. The registry does not delete a referenced version.
        </UsageItem>
      )}
      {topics.length > 0 && (
        <UsageItem tone="notice" names={topics}>
          {plural(topics.length, 'topic')} with this schema
        </UsageItem>
      )}
      {groups.length > 0 && (
        <UsageItem tone="notice" names={groups}>
          {plural(groups.length, 'group')} with unread records
        </UsageItem>
      )}
    </ul>
  )
}

const MAX_LISTED_NAMES = 5

function UsageItem(props: {
  readonly tone: 'bad' | 'notice'
  readonly names: readonly string[]
  readonly children: ReactNode
}) {
  const { tone, names, children } = props
  return (
    <li>
      <StateDot tone={tone} label={tone === 'bad' ? 'Prevents the deletion' : 'Affected'} isLabelHidden />
      <span>
        {children}
        <span className="mono muted">{formatNames(names, { maxCount: MAX_LISTED_NAMES })}</span>
      </span>
    </li>
  )
}
