import { useQuery } from '@tanstack/react-query'
import { Ellipsis } from 'lucide-react'
import { useState } from 'react'
import { z } from 'zod'
import { AppError } from '#contract/errors'
import type { SchemaVersion, SubjectDetails } from '#contract/kafka/schemas'
import { useClient } from '../../bridge/client-context.tsx'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { PageLink, useCurrentPage, useOpenPage, useSearchState } from '../../navigation/navigation.tsx'
import { routes, type SchemaTab } from '../../navigation/routes.ts'
import { Badge } from '../../ui/badge.tsx'
import { IconButton } from '../../ui/button.tsx'
import { EmptyState } from '../../ui/empty-state.tsx'
import { Page } from '../../ui/layout/page.tsx'
import { PageTabs } from '../../ui/layout/page-tabs.tsx'
import { type TabOption, TabPanel } from '../../ui/layout/tabs.tsx'
import { MenuButton } from '../../ui/menu.tsx'
import { Skeleton } from '../../ui/skeleton.tsx'
import { EvolveActions } from './evolve/evolve-actions.tsx'
import { EvolveTab } from './evolve/evolve-tab.tsx'
import { type DraftState, useDraftState } from './evolve/use-draft-state.ts'
import { subjectQueries } from './queries.ts'
import { ReferencesTab } from './references-tab.tsx'
import { isNoRegistryError, OutOfDate, RegistryFailure } from './registry-states.tsx'
import { levelLabel, TYPE_LABELS } from './schema-text.ts'
import { UsageTab } from './usage-tab.tsx'
import { type SubjectActions, useSubjectActions } from './use-subject-actions.tsx'
import { VersionsTab } from './versions-tab.tsx'
import './schemas.css'

const SearchParams = z.object({
  tab: z.enum(['versions', 'evolve', 'references', 'usage']).catch('versions'),
  version: z.number().int().optional().catch(undefined),
})

const NO_VERSIONS: readonly SchemaVersion[] = []

export function SubjectPage() {
  const { params } = useCurrentPage()
  const subject = params['subject'] ?? ''
  // Reset the state when the subject changes.
  return <SubjectContent key={subject} subject={subject} />
}

function SubjectContent({ subject }: { readonly subject: string }) {
  const client = useClient()
  const connectionId = useConnectionId()
  const versionsQuery = useQuery(subjectQueries.versions(client, connectionId, subject))
  const details = useQuery(subjectQueries.details(client, connectionId, subject)).data ?? undefined
  const usageQuery = useQuery(subjectQueries.usage(client, connectionId, subject))
  const [{ tab: chosenTab, version }, setSearch] = useSearchState(SearchParams)
  const openPage = useOpenPage()
  const actions = useSubjectActions((isPermanent) => {
    if (isPermanent) openPage(routes.schemas(connectionId), { replaces: true })
  })
  const [wasNotFound, setWasNotFound] = useState(false)
  const isNotFoundError = versionsQuery.error instanceof AppError && versionsQuery.error.code === 'not-found'
  // A poll that fails for another reason must not close the editor of a first schema.
  const isNotFound = isNotFoundError || (wasNotFound && versionsQuery.isError)
  if (isNotFound !== wasNotFound) setWasNotFound(isNotFound)
  const loadedVersions = isNotFound ? NO_VERSIONS : versionsQuery.data
  const draftState = useDraftState({
    subject,
    versions: loadedVersions,
    level: details?.compatibility,
    isCheckEnabled: chosenTab === 'evolve' || isNotFound,
  })
  const isNewSubject = isNotFound && draftState !== null
  const tab = isNewSubject ? 'evolve' : chosenTab
  const isUnavailable = versionsQuery.isError && !isNewSubject && (loadedVersions === undefined || isNotFound)
  const setTab = (next: SchemaTab) => setSearch({ tab: next, version: undefined })
  const referenceCount = loadedVersions?.find(({ isDeleted }) => !isDeleted)?.references.length
  return (
    <Page
      title={subject}
      isTitleMonospaced
      summary={
        !isUnavailable && (
          <Summary
            isNewSubject={isNewSubject}
            versions={loadedVersions}
            details={details}
            draftState={draftState}
            actions={actions}
          />
        )
      }
      actions={
        !isUnavailable && (
          <>
            {tab === 'evolve' && draftState !== null && (
              <EvolveActions subject={subject} draftState={draftState} />
            )}
            {details !== undefined && !isNewSubject && (
              <MenuButton
                position="bottom-end"
                label="Schema actions"
                entries={actions.actionMenuItems(details)}
              >
                <IconButton label="Schema actions" icon={<Ellipsis size={16} />} />
              </MenuButton>
            )}
          </>
        )
      }
      views={
        !isUnavailable && (
          <PageTabs<SchemaTab>
            id="schema"
            label={`Tabs of ${subject}`}
            value={tab}
            onChange={setTab}
            options={
              isNewSubject
                ? [{ value: 'evolve', label: 'New schema' }]
                : [
                    withCount({ value: 'versions', label: 'Versions' }, loadedVersions?.length),
                    { value: 'evolve', label: 'Evolve' },
                    withCount(
                      { value: 'references', label: 'References' },
                      referenceCount === undefined || usageQuery.data === undefined
                        ? undefined
                        : referenceCount + usageQuery.data.referencedBy.length,
                    ),
                    withCount(
                      { value: 'usage', label: 'Used by' },
                      usageQuery.data && usageQuery.data.topics.length + usageQuery.data.groups.length,
                    ),
                  ]
            }
          />
        )
      }
    >
      {isUnavailable ? (
        <SubjectFailure
          subject={subject}
          error={versionsQuery.error}
          onRetry={() => void versionsQuery.refetch()}
        />
      ) : (
        <>
          {versionsQuery.isError && !isNotFoundError && versionsQuery.data !== undefined && (
            <OutOfDate
              error={versionsQuery.error}
              updatedAtMs={versionsQuery.dataUpdatedAt}
              onRetry={() => void versionsQuery.refetch()}
            />
          )}
          <TabPanel id="schema" value={tab}>
            {tab === 'versions' && (
              <VersionsTab
                subject={subject}
                versions={loadedVersions}
                version={version}
                onVersionChange={(next) => setSearch({ version: next })}
                details={details}
                actions={actions}
              />
            )}
            {tab === 'evolve' && (
              <EvolveTab
                subject={subject}
                versions={loadedVersions}
                draftState={draftState}
                usage={usageQuery.data}
              />
            )}
            {tab === 'references' && <ReferencesTab usage={usageQuery} />}
            {tab === 'usage' && <UsageTab usage={usageQuery} />}
          </TabPanel>
        </>
      )}
      {actions.dialogs}
    </Page>
  )
}

function withCount(option: TabOption<SchemaTab>, count: number | undefined): TabOption<SchemaTab> {
  return count === undefined ? option : { ...option, count }
}

interface SummaryProps {
  readonly isNewSubject: boolean
  readonly versions: readonly SchemaVersion[] | undefined
  readonly details: SubjectDetails | undefined
  readonly draftState: DraftState | null
  readonly actions: SubjectActions
}

/** The header summary of a subject: its schema type, latest version and compatibility level. */
function Summary({ isNewSubject, versions, details, draftState, actions }: SummaryProps) {
  if (versions === undefined) return <Skeleton width={200} />
  const latest = versions.find(({ isDeleted }) => !isDeleted)
  const type = latest?.type ?? versions[0]?.type ?? draftState?.draft.type
  return (
    <>
      {type !== undefined && <Badge>{TYPE_LABELS[type]}</Badge>}
      {isNewSubject ? (
        <span>Not registered</span>
      ) : latest === undefined ? (
        <Badge title="Consumers can still decode records">deleted</Badge>
      ) : (
        <span>
          Version <strong className="figure-value">{latest.version}</strong> is the latest
        </span>
      )}
      {details !== undefined && details.error === null && (
        <button
          type="button"
          className="schema-level"
          title={
            details.isCompatibilityInherited
              ? 'Inherited from the registry default. Click to set a level for this subject.'
              : 'Change compatibility'
          }
          onClick={() => actions.openLevelDialog([details])}
        >
          Compatibility <strong>{levelLabel(details.compatibility)}</strong>
        </button>
      )}
    </>
  )
}

interface SubjectFailureProps {
  readonly subject: string
  readonly error: unknown
  readonly onRetry: () => void
}

function SubjectFailure({ subject, error, onRetry }: SubjectFailureProps) {
  const connectionId = useConnectionId()
  if (isNoRegistryError(error) || !(error instanceof AppError) || error.code !== 'not-found')
    return <RegistryFailure error={error} onRetry={onRetry} />
  return (
    <EmptyState
      title={`Subject ${subject} does not exist`}
      action={
        <PageLink className="button button--default" to={routes.schemas(connectionId)}>
          Show all schemas
        </PageLink>
      }
    >
      The subject was deleted permanently, or it is in another registry.
    </EmptyState>
  )
}
