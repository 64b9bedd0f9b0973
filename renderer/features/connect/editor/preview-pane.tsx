import { type UseQueryResult } from '@tanstack/react-query'
import { useState } from 'react'
import type { ConnectorPreview } from '#contract/kafka/connect'
import { CaveatNotes } from '../../../domain/caveats/caveat-notes.tsx'
import { SampleStepper } from '../../../domain/records/view/record-change.tsx'
import { errorMessage } from '../../../domain/requests/describe-error.tsx'
import { StateDot } from '../../../ui/badge.tsx'
import { Button } from '../../../ui/button.tsx'
import { SelectField } from '../../../ui/fields/select-field.tsx'
import { TabPanel, Tabs } from '../../../ui/layout/tabs.tsx'
import { Notice } from '../../../ui/notice.tsx'
import { usePlugins } from '../connect-cluster.ts'
import { shortClassName } from '../connector-state.tsx'
import { aliasOf, describeStep, listAliases, Step } from './preview-step.tsx'
import type { Draft } from './use-draft.ts'

interface PreviewPaneProps {
  readonly query: UseQueryResult<ConnectorPreview>
  readonly draft: Draft
  /** Receives the setting of a transform that the user adds or edits. */
  readonly onEdit: (setting: string) => void
}

const TABS_ID = 'connector-steps'

/** Shows one real record at a time. Each step of the connector is a tab. */
export function PreviewPane({ query, draft, onEdit }: PreviewPaneProps) {
  const plugins = usePlugins().data ?? []
  const [chosenIndex, setIndex] = useState(0)
  const { records = [], note = null, suggestion = null } = query.data ?? {}
  const index = Math.min(chosenIndex, records.length - 1)
  const steps = records[index] ?? []
  const failedCount = records.filter((each) => each.at(-1)?.outcome === 'failed').length
  // The last transform, unless the record ends at another step.
  const lastTransform = steps.findLastIndex((each) => aliasOf(each) !== undefined)
  // Without one, a source that writes Avro or Protobuf has only bytes in its last step.
  const writesBytes =
    steps[0]?.label === 'the source' && records.some((each) => each.at(-1)?.value?.startsWith('0x'))
  const lastReadable = writesBytes ? Math.max(lastTransform, 0) : lastTransform
  const usualPosition =
    steps.at(-1)?.outcome === 'passed' && lastReadable >= 0 ? lastReadable : steps.length - 1
  const [chosenPosition, setPosition] = useState<number | null>(null)
  const position = Math.min(chosenPosition ?? usualPosition, steps.length - 1)
  const step = steps[position]
  const addTransform = (className: string) => {
    if (className === '' || draft.problem !== null) return
    const aliases = listAliases(draft)
    const base = shortClassName(className)
      .replace(/\$.*/, '')
      .replace(/^./, (letter) => letter.toLowerCase())
    const alias = aliases.includes(base) ? `${base}${aliases.length + 1}` : base
    draft.setSettings({ transforms: [...aliases, alias].join(','), [`transforms.${alias}.type`]: className })
    setPosition(null)
    onEdit(`transforms.${alias}.type`)
  }
  return (
    <section className="page-body connector-preview" aria-label="Preview">
      <div className="page-toolbar">
        <h2>Preview</h2>
        {query.isFetching && <StateDot tone="busy" label="Reading records" isLabelHidden />}
        <span className="fill muted truncate">Nothing is written.</span>
        {records.length > 0 && <SampleStepper index={index} count={records.length} onChange={setIndex} />}
        <SelectField
          ariaLabel="Add transform"
          width={160}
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
      {step !== undefined && (
        <>
          {(failedCount > 0 || note !== null) && (
            <div className="row connector-step">
              <span className="fill muted">{note}</span>
              {failedCount > 0 && (
                <>
                  <StateDot tone="bad" label={`${failedCount} would fail`} />
                  <span className="connector-ticks" aria-hidden>
                    {[...records.entries()].map(([at, each]) => (
                      <i key={at} data-outcome={each.at(-1)?.outcome} data-current={at === index} />
                    ))}
                  </span>
                </>
              )}
            </div>
          )}
          <div className="connector-steps">
            <Tabs
              id={TABS_ID}
              label="Steps"
              value={String(position)}
              options={steps.map((each, at) => ({
                value: String(at),
                label: `${describeStep(each, steps[at - 1], draft)[0]}${each.outcome === 'failed' ? ' (fails)' : ''}`,
              }))}
              onChange={(value) => setPosition(Number(value))}
            />
          </div>
          <TabPanel id={TABS_ID} value={String(position)}>
            <Step
              {...{ step, draft, onEdit }}
              previous={steps[position - 1]}
              peers={records.flatMap((each) => each[position] ?? [])}
            />
          </TabPanel>
        </>
      )}
    </section>
  )
}
