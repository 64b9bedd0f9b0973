import { useHotkeys } from '@mantine/hooks'
import { type UseQueryResult } from '@tanstack/react-query'
import { ChevronLeft, ChevronRight } from 'lucide-react'
import { useState } from 'react'
import type { ConnectorPreview } from '#contract/connect'
import { CaveatNotes } from '../../../domain/caveats/caveat-notes.tsx'
import { errorMessage } from '../../../domain/requests/describe-error.tsx'
import { StateDot } from '../../../ui/badge.tsx'
import { Button, IconButton } from '../../../ui/button.tsx'
import { Notice } from '../../../ui/notice.tsx'
import { SelectField } from '../../../ui/select-field.tsx'
import { usePlugins } from '../connect-cluster.ts'
import { shortClassName } from '../connector-state.tsx'
import { listAliases, Step } from './preview-step.tsx'
import type { Draft } from './use-draft.ts'

interface PreviewPaneProps {
  readonly query: UseQueryResult<ConnectorPreview>
  readonly draft: Draft
  /** Receives the setting of a transform that the user adds or edits. */
  readonly onEdit: (setting: string) => void
}

/** Shows one real record after each step. */
export function PreviewPane({ query, draft, onEdit }: PreviewPaneProps) {
  const plugins = usePlugins().data ?? []
  const [chosenIndex, setIndex] = useState(0)
  const { records = [], note = null, suggestion = null } = query.data ?? {}
  const index = Math.min(chosenIndex, records.length - 1)
  const steps = records[index] ?? []
  const failedCount = records.filter((each) => each.at(-1)?.outcome === 'failed').length
  const move = (step: number) => setIndex((index + records.length + step) % records.length || 0)
  useHotkeys([
    ['[', () => move(-1)],
    [']', () => move(1)],
  ])
  const addTransform = (className: string) => {
    if (className === '' || draft.problem !== null) return
    const aliases = listAliases(draft)
    const base = shortClassName(className)
      .replace(/\$.*/, '')
      .replace(/^./, (letter) => letter.toLowerCase())
    const alias = aliases.includes(base) ? `${base}${aliases.length + 1}` : base
    draft.setSettings({ transforms: [...aliases, alias].join(','), [`transforms.${alias}.type`]: className })
    onEdit(`transforms.${alias}.type`)
  }
  return (
    <section className="page-body connector-preview" aria-label="Preview">
      <div className="page-toolbar">
        <h2>Preview</h2>
        {query.isFetching && <StateDot tone="busy" label="Reading records" isLabelHidden />}
        <span className="fill muted truncate">{records.length > 0 && note} Nothing is written.</span>
        {failedCount > 0 && <StateDot tone="bad" label={`${failedCount} would fail`} />}
        {records.length > 0 && (
          <>
            <span className="connector-ticks" aria-hidden>
              {[...records.entries()].map(([position, each]) => (
                <i key={position} data-outcome={each.at(-1)?.outcome} data-current={position === index} />
              ))}
            </span>
            <IconButton
              label="Previous record"
              shortcut="["
              icon={<ChevronLeft size={16} />}
              onClick={() => move(-1)}
            />
            <span className="figure">
              {index + 1} of {records.length}
            </span>
            <IconButton
              label="Next record"
              shortcut="]"
              icon={<ChevronRight size={16} />}
              onClick={() => move(1)}
            />
          </>
        )}
        <SelectField
          ariaLabel="Add transform"
          width={220}
          value=""
          onChange={addTransform}
          options={[
            { value: '', label: 'Add transform' },
            ...[
              ...new Set(
                plugins.flatMap(({ type, className }) => (type === 'transformation' ? className : [])),
              ),
            ].map((value) => ({ value, label: shortClassName(value) })),
          ]}
        />
      </div>
      {suggestion !== null && (
        <Notice>
          <span>{suggestion.label}</span>
          <Button
            isSmall
            disabledReason={draft.problem}
            onClick={() => draft.setSettings(suggestion.settings)}
          >
            Use matching converters
          </Button>
        </Notice>
      )}
      <CaveatNotes caveats={query.data?.caveats ?? []} />
      {steps.length === 0 && !query.isPending && (
        <p className="connector-preview-note secondary">
          {query.isError ? errorMessage(query.error) : (note ?? 'The source has no records to preview.')}
        </p>
      )}
      <ol className="connector-steps">
        {steps.map((step, position) => (
          <Step
            key={position === 0 ? '' : step.label}
            step={step}
            previous={steps[position - 1]}
            peers={records.flatMap((each) => each[position] ?? [])}
            draft={draft}
            onEdit={onEdit}
          />
        ))}
      </ol>
    </section>
  )
}
