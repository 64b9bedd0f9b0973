import { useQuery } from '@tanstack/react-query'
import type { ReactNode } from 'react'
import type { SubjectDetails } from '#contract/schemas'
import { useClient } from '../../bridge/client-context.tsx'
import { ChangeDialog } from '../../domain/change-dialog.tsx'
import { useConnectionId } from '../../domain/connection-context.tsx'
import { errorMessage } from '../../domain/describe-error.tsx'
import { plural } from '../../lib/format-number.ts'
import { StateDot } from '../../ui/badge.tsx'
import { Skeleton } from '../../ui/skeleton.tsx'
import { subjectQueries } from './queries.ts'
import { Names } from './subject-names.tsx'

export interface DeleteDialogProps {
  /**
   * One or more subjects. If the selection mixes active and soft-deleted subjects, only the active ones are deleted.
   */
  readonly subjects: readonly SubjectDetails[]
  /** A version of a single subject. Null deletes all versions. */
  readonly version: { readonly version: number; readonly isDeleted: boolean } | null
  readonly onClose: () => void
  readonly onDeleted?: ((isPermanent: boolean) => void) | undefined
}

/**
 * Shows where subjects are used, and deletes them. Active subjects are soft-deleted; soft-deleted ones are deleted
 * permanently.
 */
export function DeleteDialog({ subjects, version, onClose, onDeleted }: DeleteDialogProps) {
  const active = subjects.filter(({ isDeleted }) => !isDeleted)
  const isPermanent = version?.isDeleted ?? active.length === 0
  const targets = active.length === 0 || isPermanent ? subjects : active
  const names = targets.map(({ subject }) => subject)
  const what =
    version !== null
      ? `version ${version.version}`
      : names.length === 1
        ? 'subject'
        : `${names.length} subjects`
  return (
    <ChangeDialog
      title={isPermanent ? `Delete ${what} permanently` : `Delete ${what}`}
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
            The registry forgets the schemas of <Names subjects={names} /> and their ids. Consumers can no
            longer decode records with these ids.
          </>
        ) : (
          <>
            Producers can no longer use {version === null ? 'the schemas' : what} of{' '}
            <Names subjects={names} />. Consumers can still decode existing records, and you can restore the
            schemas until you delete them permanently.
          </>
        )}
      </p>
      {names.length === 1 && names[0] !== undefined ? (
        <SubjectUsers subject={names[0]} />
      ) : (
        <Users
          topics={targets.flatMap(({ topics }) => topics)}
          references={targets.flatMap(({ subject, referencedByCount }) =>
            referencedByCount > 0 ? [subject] : [],
          )}
          groups={[]}
        />
      )}
    </ChangeDialog>
  )
}

/** What still uses a subject, including groups with unread records. */
function SubjectUsers({ subject }: { readonly subject: string }) {
  const usage = useQuery(subjectQueries.usage(useClient(), useConnectionId(), subject))
  if (usage.isError)
    return <StateDot tone="unknown" label={`Its use is unknown: ${errorMessage(usage.error)}`} />
  if (usage.data === undefined) return <Skeleton width={240} />
  const { topics, groups, referencedBy } = usage.data
  return (
    <Users
      topics={topics}
      references={referencedBy.map((reference) => `${reference.subject} version ${reference.version}`)}
      groups={groups.filter(({ lagRecords }) => lagRecords > 0).map(({ groupId }) => groupId)}
    />
  )
}

interface UsersProps {
  readonly topics: readonly string[]
  readonly references: readonly string[]
  readonly groups: readonly string[]
}

function Users({ topics, references, groups }: UsersProps) {
  if (topics.length === 0 && references.length === 0)
    return <StateDot tone="good" label="No topic and no other schema was found that uses this." />
  return (
    <ul className="schema-users" aria-label="Still used by">
      {references.length > 0 && (
        <User tone="bad" names={references}>
          Used by other schemas. The registry refuses to delete these versions.
        </User>
      )}
      {topics.length > 0 && (
        <User tone="notice" names={topics}>
          {plural(topics.length, 'topic')} with this schema
        </User>
      )}
      {groups.length > 0 && (
        <User tone="notice" names={groups}>
          {plural(groups.length, 'group')} with unread records
        </User>
      )}
    </ul>
  )
}

const SHOWN_NAMES = 5

function User(props: {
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
        <span className="mono muted">
          {names.slice(0, SHOWN_NAMES).join(', ')}
          {names.length > SHOWN_NAMES && `, and ${names.length - SHOWN_NAMES} more`}
        </span>
      </span>
    </li>
  )
}
