/** The frame of the page, before and after the start: the header, the form, and the pane beside it. */

import { ArrowRight, ChevronDown } from 'lucide-react'
import type { ReactNode } from 'react'
import type { Copy, CopyState } from '#contract/kafka/copy'
import type { ConnectionId } from '#contract/values'
import { useSettings } from '../../domain/app-state/settings-context.tsx'
import { useConnectionId, useConnections } from '../../domain/connection/connection-context.tsx'
import { connectionColor } from '../../domain/connection/environment.ts'
import { copyRoute } from '../../domain/copy/copy-draft.ts'
import { isFinished } from '../../domain/copy/use-copies.ts'
import type { FileUpload } from '../../domain/copy/use-file-upload.ts'
import { formatDateTime } from '../../lib/format-time.ts'
import { useOpenPage } from '../../navigation/navigation.tsx'
import { linkTo } from '../../navigation/routes.ts'
import { StateDot, type StateTone } from '../../ui/badge.tsx'
import { Button } from '../../ui/button.tsx'
import { Page } from '../../ui/layout/page.tsx'
import { MenuButton } from '../../ui/menu.tsx'
import { Name } from '../../ui/name/name.tsx'
import type { SectionProps } from './form-parts.tsx'
import { FilterAndRules } from './rules-section.tsx'
import { SourceSection } from './source-section.tsx'
import { FailureSection, SpeedSection, TargetSection } from './target-section.tsx'
import './copy.css'
import { IgnoreRules, refusedRulesOf } from '../../domain/records/ignore-rules.tsx'

const MAX_LISTED_COPIES = 20

const STATES: Readonly<Record<CopyState, { readonly tone: StateTone; readonly label: string }>> = {
  running: { tone: 'good', label: 'Copying' },
  waiting: { tone: 'notice', label: 'Waiting' },
  paused: { tone: 'unknown', label: 'Paused' },
  failed: { tone: 'bad', label: 'Failed' },
  cancelled: { tone: 'unknown', label: 'Cancelled' },
  done: { tone: 'good', label: 'Done' },
}

interface CopyLayoutProps extends SectionProps {
  /** Null before the start. */
  readonly state: CopyState | null
  readonly copies: readonly Copy[]
  readonly upload: FileUpload
  /** Why there is no plan. */
  readonly planError?: unknown
  readonly actions: ReactNode
  readonly children: ReactNode
}

export function CopyLayout({
  state,
  copies,
  upload,
  planError,
  actions,
  children,
  ...form
}: CopyLayoutProps) {
  const { draft, onChange } = form
  const { sourceType, topicTarget } = draft
  const fileName = sourceType === 'sql' ? 'SQL result' : draft.file.path.replace(/^.*[\\/]/, '')
  return (
    <Page
      title="Copy records"
      summary={
        <>
          <span className="copy-ends truncate">
            {sourceType === 'topic' ? (
              <End connectionId={draft.connectionId} name={draft.topic} />
            ) : (
              <End name={fileName} />
            )}
            <ArrowRight size={13} aria-label="to" />
            {draft.targetType === 'topic' ? (
              <End connectionId={topicTarget.connectionId} name={topicTarget.topic} />
            ) : (
              <End name={`.${draft.fileTarget.format}`} />
            )}
          </span>
          {state !== null && <StateDot {...STATES[state]} />}
        </>
      }
      actions={
        <>
          <CopiesMenu copies={copies} />
          {actions}
        </>
      }
    >
      <div className="copy-layout">
        <div data-form="copy/new-copy" className="copy-form" data-fields>
          <fieldset disabled={state !== null}>
            <SourceSection {...form} upload={upload} />
            <FilterAndRules {...form} />
            <TargetSection {...form} />
            <IgnoreRules
              names={refusedRulesOf(planError)}
              ignoredNames={topicTarget.ignoreRules}
              onChange={(ignoreRules) =>
                onChange({
                  topicTarget: { ...topicTarget, ignoreRules },
                  fileTarget: { ...draft.fileTarget, ignoreRules },
                })
              }
            />
          </fieldset>
          <fieldset disabled={state === 'done' || state === 'cancelled'}>
            <SpeedSection
              speed={draft.speed}
              isStarted={state !== null}
              onChange={(speed) => onChange({ speed })}
            />
          </fieldset>
          <fieldset disabled={state !== null && state !== 'failed' && state !== 'paused'}>
            <FailureSection
              maxSkipped={draft.maxSkipped}
              onChange={(maxSkipped) => onChange({ maxSkipped })}
            />
          </fieldset>
        </div>
        {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- The keyboard must be able to scroll the pane. */}
        <section className="copy-pane" aria-label={state === null ? 'Plan' : 'Progress'} tabIndex={0}>
          {children}
        </section>
      </div>
    </Page>
  )
}

function End({ connectionId, name }: { readonly connectionId?: ConnectionId; readonly name: string }) {
  const profile = useConnections().profiles.find(({ id }) => id === connectionId)
  return (
    <span className="copy-end" title={profile?.name}>
      {profile !== undefined && <i style={{ background: connectionColor(profile) }} />}
      <Name text={name || '…'} />
    </span>
  )
}

function CopiesMenu({ copies }: { readonly copies: readonly Copy[] }) {
  const connectionId = useConnectionId()
  const { timeZone } = useSettings().settings
  const openPage = useOpenPage()
  if (copies.length === 0) return null
  const entries = copies
    .filter((copy, index) => index >= copies.length - MAX_LISTED_COPIES || !isFinished(copy))
    .toReversed()
    .map(({ id, title, state, startedAtMs }) => ({
      id,
      label: `${title} · ${STATES[state].label} · ${formatDateTime(startedAtMs, timeZone).slice(5, 16)}`,
      onSelect: () => openPage(linkTo(copyRoute, { connectionId, id })),
    }))
  return (
    <MenuButton position="bottom-end" label="Recent copies" entries={entries}>
      <Button variant="quiet">
        Recent copies <ChevronDown size={13} aria-hidden="true" />
      </Button>
    </MenuButton>
  )
}
