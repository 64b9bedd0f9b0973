import { Pause, Play, Square } from 'lucide-react'
import { type ReactNode, useMemo, useState } from 'react'
import { formatBytes, formatDuration, formatInteger, plural } from '#broker/data'
import type { Choice } from '#contract/errors'
import { RUN_HEADER, type RunStatus } from '#contract/kafka/producing'
import { type Allowance, withAllowance } from '#contract/types/write-plan'
import { generateRunKey } from '#logic/producing/run-keys'
import { useGuardedAction } from '../../../../domain/changes/guarded-action.tsx'
import { useConnectionId } from '../../../../domain/connection/connection-context.tsx'
import { FailureNotice } from '../../../../domain/requests/failure-notice.tsx'
import { nowMs } from '../../../../lib/now.ts'
import { Button } from '../../../../ui/button.tsx'
import { KeyHint } from '../../../../ui/key-hint.tsx'
import { Progress } from '../../../../ui/progress.tsx'
import { applyChoice } from '../apply-choice.ts'
import {
  type BulkSettings,
  EMPTY_PAYLOAD,
  type PayloadDraft,
  type ProduceDraft,
  withEncodings,
} from '../draft.ts'
import { useDraft } from '../draft-store.ts'
import { FormatButton } from '../format-button.tsx'
import { usePayloadEncoding, useShownPlan } from '../payload-schema.ts'
import { PlanLine } from '../plan-line.tsx'
import { prepareRecord } from '../prepare-record.ts'
import { PanelButtons } from '../produce-beside.tsx'
import type { ProducePanelProps } from '../produce-panel-props.ts'
import { RecordPreviewPane } from '../record-preview.tsx'
import { useEncodedSizes } from '../schema-text.ts'
import { ValueEditor } from '../value-editor.tsx'
import { BulkSettingsForm } from './bulk-settings-form.tsx'
import { useKeyPattern, usesPrefix } from './key-pattern.ts'
import { NextRecords } from './next-records.tsx'
import { RunCharts } from './run-charts.tsx'
import { getTemplateSuggestions } from './template-suggestions.ts'
import { type RunControl, useBulkRun } from './use-bulk-run.ts'

/**
 * The Produce panel in bulk mode. A run produces many records from one template. The panel shows a summary before the
 * run starts, and charts afterwards.
 */
export function BulkProducePanel(props: ProducePanelProps & { readonly modeSwitch: ReactNode }) {
  const { topic, onClose, onFollowRun } = props
  const { draft, setDraft } = useDraft(useConnectionId(), topic)
  const control = useBulkRun(topic)
  const { run, isActive } = control
  const [isPreview, setPreview] = useState(false)
  const settings = effectiveSettings(draft, isActive ? run : null)
  const key = usePayloadEncoding(topic, 'key', { ...draft.key, mode: 'text' })
  const value = usePayloadEncoding(topic, 'value', draft.value)
  const keyPattern = useKeyPattern(key)
  const shownPlan = useShownPlan(props, draft.partitioner)
  const preparedText = useMemo(
    () =>
      prepareRecord(withEncodings(draft, { key: key.encoding, value: value.encoding }), {
        seed: draft.many.seed,
        nowMs: nowMs(),
      }),
    [draft, key.encoding, value.encoding],
  )
  const preparedRecord = useEncodedSizes(preparedText, value.encoding)
  const [allowed, setAllowed] = useState<Allowance[]>([])
  const start = async (allow: Allowance[] = []) => {
    setAllowed(allow)
    const id = await control.start(async () => ({
      draft: withEncodings(draft, { key: key.encoding, value: await value.load() }),
      keyPattern: settings.distribution === 'none' ? undefined : await keyPattern.load(),
      plan: shownPlan.read(),
      allow,
    }))
    if (id !== null) onFollowRun(id)
  }
  const choose = (choice: Choice) => {
    const nextDraft = applyChoice(draft, choice, { key: key.encoding, value: value.encoding })
    if (nextDraft === null) void start(withAllowance(allowed, choice))
    else setDraft(nextDraft)
  }
  const updateSettings = (next: BulkSettings) => {
    setDraft({ ...draft, many: next })
    if (isActive) control.change({ ratePerSecond: next.ratePerSecond, total: next.total })
  }
  return (
    <section
      data-form="messages/produce-many"
      ref={props.panelRef}
      className="produce"
      data-fields
      aria-label={`Produce to ${topic}`}
      onKeyDown={(event) => {
        if (!(event.ctrlKey || event.metaKey)) return
        if (event.key === 'Enter' && !isActive) void start()
        if (event.key === '.' && isActive) {
          event.preventDefault()
          event.stopPropagation()
          control.stop()
        }
      }}
    >
      <header className="produce-bar">
        <h2 className="fill">New records</h2>
        {props.modeSwitch}
        <PanelButtons onClose={onClose} />
      </header>
      <div className="produce-bulk">
        <div className="produce-main fill-column">
          <BulkSettingsForm settings={settings} isRunning={isActive} onChange={updateSettings}>
            {settings.distribution !== 'none' && (
              <FormatButton
                isGenerated
                topic={topic}
                part="key"
                draft={draft.key}
                encoding={key.encoding}
                onChange={(nextKey) => setDraft({ ...draft, key: nextKey })}
              />
            )}
          </BulkSettingsForm>
          <ValueEditor
            topic={topic}
            encoding={value.encoding}
            draft={isActive && run !== null ? payloadOfRun(run) : draft.value}
            isLocked={isActive}
            sizeBytes={preparedRecord.value.sizeBytes}
            fillsTemplates={draft.fillsTemplates}
            suggest={(line, caret) =>
              getTemplateSuggestions(line, caret, {
                seed: draft.many.seed,
                index: 0,
                key: firstKeyOf(draft.many),
              })
            }
            isPreview={isPreview}
            preview={<RecordPreviewPane prepareResult={preparedRecord} />}
            onPreviewChange={setPreview}
            onChange={(nextValue) => setDraft({ ...draft, value: nextValue })}
            onSubmit={() => void start()}
          />
          <NextRecords
            topic={topic}
            partition={draft.partition}
            plan={shownPlan.plan}
            keySettings={settings}
            keyPattern={isActive ? run?.input.keyPattern : keyPattern.pattern}
            seed={settings.seed}
            index={isActive ? (run?.sentCount ?? 0) : 0}
            template={valueTemplateText(draft, isActive ? run : null)}
          />
        </div>
        {run !== null && (
          <div className="produce-side">
            <RunCharts run={run} />
          </div>
        )}
      </div>
      {control.problem !== null && <FailureNotice error={control.problem} onChoose={choose} />}
      <footer className="produce-footer">
        <div className="fill">
          <RunProgress run={run} />
          {!isActive && (
            <PlanLine {...{ shownPlan, draft }} hasKey={settings.distribution !== 'none'} onChange={setDraft}>
              {describeRun(draft, {
                hasPrefix: usesPrefix(keyPattern.pattern),
                valueBytes: preparedRecord.value.sizeBytes,
              })}
            </PlanLine>
          )}
        </div>
        <RunButtons control={control} onStart={() => void start()} />
      </footer>
    </section>
  )
}

/** Returns the settings of the active run. If `run` is null, returns the settings in the draft. */
function effectiveSettings({ many }: ProduceDraft, run: RunStatus | null): BulkSettings {
  if (run === null) return many
  const { keys, ratePerSecond, total, seed } = run.input
  return { ...keys, ratePerSecond, total, seed }
}

/** Converts the value template of an active run to a draft, so that the editor can display it. */
function payloadOfRun({ input: { value } }: RunStatus): PayloadDraft {
  switch (value.type) {
    case 'text':
      return { ...EMPTY_PAYLOAD, text: value.text }
    case 'base64': {
      const sizeBytes = Math.floor((value.base64.length * 3) / 4)
      return { ...EMPTY_PAYLOAD, mode: 'file', file: { name: 'Bytes', sizeBytes, base64: value.base64 } }
    }
    default:
      return { ...EMPTY_PAYLOAD, mode: value.type }
  }
}

function valueTemplateText({ value, fillsTemplates }: ProduceDraft, run: RunStatus | null): string {
  if (run !== null)
    return run.input.fillsTemplates && run.input.value.type === 'text' ? run.input.value.text : ''
  return fillsTemplates && value.mode === 'text' ? value.text : ''
}

const STATE_LABELS: Readonly<Record<RunStatus['state'], string>> = {
  running: 'sent',
  paused: 'sent, paused',
  done: 'stored',
  stopped: 'stored, stopped',
  failed: 'stored, failed',
}

function RunProgress({ run }: { readonly run: RunStatus | null }) {
  if (run === null) return null
  const { state, storedCount, input } = run
  const remainingMs = ((input.total - storedCount) / input.ratePerSecond) * 1_000
  return (
    <div className="run-state">
      <span className="nowrap" role="status">
        <b className="figure">{formatInteger(storedCount)}</b> of {formatInteger(input.total)}{' '}
        {STATE_LABELS[state]}
      </span>
      <span className="run-progress">
        <Progress ratio={storedCount / input.total} label="Produced records" />
      </span>
      {state === 'running' && (
        <span className="muted nowrap">{formatDuration(Math.ceil(remainingMs / 1_000) * 1_000)} left</span>
      )}
    </div>
  )
}

function RunButtons({ control, onStart }: { readonly control: RunControl; readonly onStart: () => void }) {
  const { readOnlyReason } = useGuardedAction()
  const { run, isActive, isStarting, change, stop } = control
  if (!isActive) {
    return (
      <Button variant="primary" isBusy={isStarting} disabledReason={readOnlyReason} onClick={onStart}>
        Start <KeyHint keys="mod+Enter" />
      </Button>
    )
  }
  const isPaused = run?.state === 'paused'
  return (
    <>
      <Button
        icon={isPaused ? <Play size={13} /> : <Pause size={13} />}
        onClick={() => change({ isPaused: !isPaused })}
      >
        {isPaused ? 'Continue' : 'Pause'}
      </Button>
      <Button variant="primary" icon={<Square size={13} />} onClick={stop}>
        Stop <KeyHint keys="mod+." />
      </Button>
    </>
  )
}

function firstKeyOf(settings: BulkSettings): string {
  return generateRunKey({ ...settings, distribution: 'inTurn' }, { seed: settings.seed, index: 0 }) ?? ''
}

/** Says what a run will send, before it starts. */
function describeRun(
  { many, headers }: ProduceDraft,
  { hasPrefix, valueBytes }: { readonly hasPrefix: boolean; readonly valueBytes: number },
): string {
  const { total, ratePerSecond, distribution, count } = many
  const duration = formatDuration(Math.ceil(total / ratePerSecond) * 1_000)
  const size = valueBytes > 0 ? `about ${formatBytes(total * valueBytes)}` : 'without values'
  const keys =
    distribution === 'none' ? 'No keys' : `${plural(count, 'key')} like ${hasPrefix ? firstKeyOf(many) : 1}`
  const names = [...headers.map(({ key }) => key), RUN_HEADER].join(', ')
  return `${plural(total, 'record')} in ${duration}, ${size}. ${keys}. Headers: ${names}.`
}
