import { type UseQueryResult, useQuery } from '@tanstack/react-query'
import { ChevronLeft, ChevronRight } from 'lucide-react'
import { useState } from 'react'
import type { ConnectorPreview, PreviewStep } from '#contract/connect'
import { useClient } from '../../../bridge/client-context.tsx'
import { contractQuery } from '../../../bridge/contract-requests.ts'
import { errorMessage } from '../../../domain/requests/describe-error.tsx'
import { StateDot } from '../../../ui/badge.tsx'
import { Button, IconButton } from '../../../ui/button.tsx'
import { Notice } from '../../../ui/notice.tsx'
import { SelectField } from '../../../ui/select-field.tsx'
import { untilWorkerExists, useConnectCluster } from '../connect-cluster.ts'
import { shortClassName } from '../connector-state.tsx'
import { listStepFields } from './step-fields.ts'
import type { Draft } from './use-draft.ts'

const MARKS = { added: '+', changed: '~', removed: '−' } as const
const OUTCOMES = {
  failed: 'Failed',
  dropped: 'This step drops the record.',
  'not-simulated': 'Not simulated: this step, or one before it, exists only in Java.',
} as const

interface PreviewPaneProps {
  readonly query: UseQueryResult<ConnectorPreview>
  readonly draft: Draft
  /** Receives the setting of a transform that the user has added. */
  readonly onAdded: (setting: string) => void
}

/** Shows one real record after each step. */
export function PreviewPane({ query, draft, onAdded }: PreviewPaneProps) {
  const plugins =
    useQuery({
      ...contractQuery(useClient(), 'connect.plugins', useConnectCluster()),
      refetchInterval: untilWorkerExists,
    }).data ?? []
  const [chosenIndex, setIndex] = useState(0)
  const { records = [], note = null, suggestion = null } = query.data ?? {}
  const index = Math.min(chosenIndex, records.length - 1)
  const steps = records[index] ?? []
  const failedCount = records.filter((each) => each.at(-1)?.outcome === 'failed').length
  const addTransform = (className: string) => {
    if (className === '' || draft.problem !== null) return
    const aliases = (draft.config['transforms'] ?? '').split(/\s*,\s*/).filter(Boolean)
    const base = shortClassName(className)
      .replace(/\$.*/, '')
      .replace(/^./, (letter) => letter.toLowerCase())
    const alias = aliases.includes(base) ? `${base}${aliases.length + 1}` : base
    draft.setSettings({ transforms: [...aliases, alias].join(','), [`transforms.${alias}.type`]: className })
    onAdded(`transforms.${alias}.type`)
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
              icon={<ChevronLeft size={16} />}
              onClick={() => setIndex((index + records.length - 1) % records.length)}
            />
            <span className="figure">
              {index + 1} of {records.length}
            </span>
            <IconButton
              label="Next record"
              icon={<ChevronRight size={16} />}
              onClick={() => setIndex((index + 1) % records.length)}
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
      {steps.length === 0 && !query.isPending && (
        <p className="connector-preview-note secondary">
          {query.isError ? errorMessage(query.error) : (note ?? 'The source has no records to preview.')}
        </p>
      )}
      <ol className="connector-steps">
        {steps.map((step, position) => (
          // Only a transform has the same form of record before and after it.
          <Step
            key={step.label}
            step={step}
            previous={step.label.startsWith('the transform') ? steps[position - 1] : undefined}
          />
        ))}
      </ol>
    </section>
  )
}

function Step({
  step,
  previous,
}: {
  readonly step: PreviewStep
  readonly previous: PreviewStep | undefined
}) {
  const label = step.label.replace(/^the /, '')
  return (
    <li>
      <h3 className="truncate">{label.charAt(0).toUpperCase() + label.slice(1)}</h3>
      {step.outcome === 'passed' ? (
        <dl className="mono">
          {listStepFields(step, previous).map(({ name, text, change }) => (
            <div key={name} data-change={change}>
              <dt className="truncate" title={name}>
                {change === null ? '\u00a0' : MARKS[change]} {name}
              </dt>
              <dd className="truncate" title={text}>
                {text}
              </dd>
            </div>
          ))}
        </dl>
      ) : (
        <p className={step.outcome === 'failed' ? 'connector-error' : 'secondary'}>
          {step.error ?? OUTCOMES[step.outcome]}
        </p>
      )}
    </li>
  )
}
