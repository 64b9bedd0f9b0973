import { type ReactNode, useDeferredValue, useEffect, useMemo, useState } from 'react'
import { formatDuration } from '#broker/data'
import type { Choice } from '#contract/errors'
import { AppError } from '#contract/errors'
import { Compression, type ProducedRecord } from '#contract/kafka/producing'
import { type Allowance, withAllowance } from '#contract/types/write-plan'
import { useClient } from '../../../bridge/client-context.tsx'
import { CaveatNotes } from '../../../domain/caveats/caveat-notes.tsx'
import { useGuardedAction } from '../../../domain/changes/guarded-action.tsx'
import { useConnectionId } from '../../../domain/connection/connection-context.tsx'
import { errorMessage } from '../../../domain/requests/describe-error.tsx'
import { FailureNotice } from '../../../domain/requests/failure-notice.tsx'
import { cx } from '../../../lib/cx.ts'
import { nowMs } from '../../../lib/now.ts'
import { Button, LinkButton } from '../../../ui/button.tsx'
import { CopyButton } from '../../../ui/copy-button.tsx'
import { Segmented } from '../../../ui/fields/segmented.tsx'
import { SelectField } from '../../../ui/fields/select-field.tsx'
import { KeyHint } from '../../../ui/key-hint.tsx'
import { PopoverButton } from '../../../ui/popover-button.tsx'
import { applyChoice } from './apply-choice.ts'
import { BulkProducePanel } from './bulk/bulk-produce-panel.tsx'
import { getTemplateSuggestions } from './bulk/template-suggestions.ts'
import { EMPTY_DRAFT, isEdited, keepSourcePartition, withEncodings } from './draft.ts'
import { useDraft } from './draft-store.ts'
import { FormatButton } from './format-button.tsx'
import { HeaderTable } from './header-table.tsx'
import { NamedList } from './named-list.tsx'
import { useNamedRecords } from './named-store.ts'
import { PartitionSelect, usePartitionText } from './partition-select.tsx'
import { PayloadLineEditor } from './payload-input.tsx'
import { usePayloadEncoding, useShownPlan } from './payload-schema.ts'
import { describeCopiedBytes, listOpenGuesses, PlanLine } from './plan-line.tsx'
import { type Problem, prepareRecord } from './prepare-record.ts'
import { PanelButtons, showRecordsBeside } from './produce-beside.tsx'
import type { ProducePanelProps } from './produce-panel-props.ts'
import { RecordPreviewPane } from './record-preview.tsx'
import { TimestampField, useRecordTimestamp } from './record-timestamp.tsx'
import { useEncodedSizes } from './schema-text.ts'
import { SentList } from './sent-list.tsx'
import { createSentRow } from './sent-row.ts'
import { type SentEntry, useSentList } from './sent-store.ts'
import { type Sender, type SendRequest, useSend } from './use-send.ts'
import { identifyTombstone, useTombstoneCheck } from './use-tombstone-check.ts'
import { ValueEditor } from './value-editor.tsx'
import './produce.css'
import { forOwnShell } from '../../../domain/values/shell-text.ts'
import { Notice } from '../../../ui/notice.tsx'

/** The Produce panel. Sends one record, or many from a template. */
export function ProducePanel(props: ProducePanelProps) {
  const { draft, setDraft } = useDraft(useConnectionId(), props.topic)
  const modeSwitch = (
    <Segmented
      label="Produce"
      value={draft.isMany ? 'many' : 'one'}
      options={[
        { value: 'one', label: 'One' },
        { value: 'many', label: 'Many' },
      ]}
      onChange={(mode) => setDraft({ ...draft, isMany: mode === 'many' })}
    />
  )
  return draft.isMany ? (
    <BulkProducePanel {...props} modeSwitch={modeSwitch} />
  ) : (
    <SingleRecordPanel {...props} modeSwitch={modeSwitch} />
  )
}

function SingleRecordPanel(props: ProducePanelProps & { readonly modeSwitch: ReactNode }) {
  const { topic, partitionCount, onClose } = props
  const { readOnlyReason } = useGuardedAction()
  const form = useRecordForm(props)
  const { draft, setDraft, prepared, sender, sentList, suggest, submit } = form
  const named = useNamedRecords(useConnectionId(), topic)
  const [isPreview, setPreview] = useState(false)
  const [showsSent, setShowsSent] = useState(false)
  const show = (record: ProducedRecord) => {
    showRecordsBeside()
    props.onShow(record)
  }
  const storedCount = sentList.entries.filter(({ stored }) => stored !== null).length
  const invalidParts = new Set(prepared.problems.map(({ part }) => part))
  return (
    <section
      data-form="messages/produce-one"
      ref={props.panelRef}
      className="produce"
      aria-label={`Produce to ${topic}`}
      onKeyDown={(event) => {
        const isSendShortcut = event.key === 'Enter' && (event.ctrlKey || event.metaKey)
        if (isSendShortcut && !event.defaultPrevented) submit()
      }}
    >
      <header className="produce-bar">
        <h2>New record</h2>
        <span className="fill muted truncate">{draft.origin && `from ${draft.origin}`}</span>
        {props.modeSwitch}
        <Button aria-pressed={showsSent} onClick={() => setShowsSent(!showsSent)}>
          Sent {storedCount > 0 && storedCount}
        </Button>
        <SendOptions form={form} partitionCount={partitionCount} />
        <PanelButtons onClose={onClose} />
      </header>
      <div className={cx('produce-row produce-key', isEdited(draft.key) && 'is-edited')}>
        <span className="produce-label">Key</span>
        <PayloadLineEditor
          label="Key"
          draft={draft.key}
          placeholder="null"
          isInvalid={invalidParts.has('key')}
          suggest={suggest}
          onChange={(key) => setDraft({ ...draft, key })}
          onSubmit={submit}
        />
        <FormatButton
          topic={topic}
          part="key"
          draft={draft.key}
          encoding={form.keyEncoding}
          onChange={(key) => setDraft({ ...draft, key })}
        />
      </div>
      <HeaderTable
        headers={draft.headers}
        invalidIndexes={new Set([...invalidParts].filter((part) => typeof part === 'number'))}
        suggest={suggest}
        onChange={(headers) => setDraft({ ...draft, headers })}
        onSubmit={submit}
      />
      <ValueEditor
        topic={topic}
        draft={draft.value}
        encoding={form.valueEncoding}
        sizeBytes={prepared.value.sizeBytes}
        fillsTemplates={draft.fillsTemplates}
        suggest={suggest}
        isPreview={isPreview}
        preview={<RecordPreviewPane prepareResult={prepared} />}
        onPreviewChange={setPreview}
        onChange={(value) => setDraft({ ...draft, value })}
        onSubmit={submit}
      />
      {showsSent && (
        <div className="produce-side">
          <NamedList named={named} disabledReason={readOnlyReason} onSend={form.sendAgain} />
          <SentList
            topic={topic}
            entries={sentList.entries}
            disabledReason={readOnlyReason}
            onShow={({ stored }) => stored !== null && show(stored)}
            onSendAgain={form.sendAgain}
            onEdit={(entry) => entry.draft !== null && setDraft(entry.draft)}
            onName={named.add}
            onClear={sentList.clear}
          />
        </div>
      )}
      <Notices readOnlyReason={readOnlyReason} form={form} />
      <footer className="produce-footer">
        <div className="fill">
          <SendResult sender={sender} onShow={show} />
          {sender.producedRecord === null && (
            <PlanLine shownPlan={form.shownPlan} draft={draft} hasKey={form.hasKey} onChange={setDraft}>
              {form.partitionText} <span className="nowrap">{form.timestampText}</span>{' '}
              {describeCopiedBytes(draft.value, prepared.value.input)}
            </PlanLine>
          )}
        </div>
        {sender.isBusy && <Button onClick={sender.cancel}>Cancel</Button>}
        <Button
          variant="primary"
          isBusy={sender.isBusy}
          disabledReason={readOnlyReason}
          onClick={() => submit()}
        >
          Send <KeyHint keys="mod+Enter" />
        </Button>
      </footer>
    </section>
  )
}

/** Returns a new seed, so that the templates generate different random values for each record. */
function createSeed(): number {
  return crypto.getRandomValues(new Uint32Array(1))[0] ?? 0
}

/**
 * Returns the state of the form for a single record: the draft, the prepared record, and the function that sends the
 * record.
 */
function useRecordForm({ topic, partitionCount, onSent }: ProducePanelProps) {
  const client = useClient()
  const connectionId = useConnectionId()
  const { readOnlyReason } = useGuardedAction()
  const { draft, setDraft, markSent } = useDraft(connectionId, topic)
  const keyState = usePayloadEncoding(topic, 'key', draft.key)
  const valueState = usePayloadEncoding(topic, 'value', draft.value)
  const shownPlan = useShownPlan({ topic, partitionCount }, draft.partitioner)
  const placement = shownPlan.plan?.placement
  useEffect(() => {
    if (draft.sourcePartition !== undefined && placement !== undefined)
      setDraft(keepSourcePartition(draft, placement))
  }, [draft, placement, setDraft])
  const sentList = useSentList(connectionId, topic)
  const sender = useSend(topic, sentList)
  const [seed, setSeed] = useState(createSeed)
  const [blockingProblems, setBlockingProblems] = useState<readonly Problem[]>([])
  // Preparing a large value takes a few milliseconds. Deferring this work keeps typing responsive.
  const deferredDraft = useDeferredValue(draft)
  const preparedText = useMemo(
    () =>
      prepareRecord(withEncodings(deferredDraft, { key: keyState.encoding, value: valueState.encoding }), {
        seed,
        nowMs: nowMs(),
      }),
    [deferredDraft, seed, keyState.encoding, valueState.encoding],
  )
  const prepared = useEncodedSizes(preparedText, valueState.encoding)
  const [sentId, setSentId] = useState<string | null>(null)
  const tombstone = useTombstoneCheck(prepared.record, { topic, plan: shownPlan.plan, sentId })
  const partitionText = usePartitionText({
    topic,
    partitionCount,
    keyInput: prepared.record.key,
    plan: shownPlan.plan,
    tombstone,
    value: draft,
  })
  const readTimestamp = useRecordTimestamp(draft.timestamp)
  const prepareToSend = (encodings: Parameters<typeof withEncodings>[1]) => {
    const result = prepareRecord(withEncodings(draft, encodings), { seed, nowMs: nowMs() })
    const { timestampMs, problem } = readTimestamp()
    const timeProblems: Problem[] =
      problem === null ? [] : [{ part: 'timestamp', message: problem, canSendAsText: false }]
    return {
      ...result,
      record: { ...result.record, timestampMs },
      problems: [...timeProblems, ...result.problems],
    }
  }
  const submit = async (
    allowsInvalidJson = false,
    allow: Allowance[] = allowsInvalidJson ? ['unreadable'] : [],
  ) => {
    if (readOnlyReason !== null || sender.isBusy) return
    const encodings = await Promise.all([keyState.load(), valueState.load()]).catch((error: unknown) => {
      sender.setProblem(errorMessage(error))
      return null
    })
    if (encodings === null) return
    const [key, value] = encodings
    const finalRecord = prepareToSend({ key, value })
    const problems = finalRecord.problems.filter((problem) => !(problem.canSendAsText && allowsInvalidJson))
    setBlockingProblems(problems)
    sender.setProblem(problems[0]?.message ?? null)
    if (problems.length > 0) return
    const producedRecord = await sender.send({ prepared: finalRecord, draft, plan: shownPlan.read(), allow })
    shownPlan.renew()
    if (producedRecord === null) return
    markSent(draft)
    setSentId(identifyTombstone(finalRecord.record))
    setSeed(createSeed())
    onSent(createSentRow(finalRecord.record, producedRecord))
  }
  const writeCurl = async () => {
    const [key, value] = await Promise.all([keyState.load(), valueState.load()])
    const { record, problems } = prepareToSend({ key, value })
    const problem = problems.find(({ canSendAsText }) => !canSendAsText)
    if (problem !== undefined) throw new AppError('invalid-input', problem.message)
    return client.producing.curl({ ...record, connectionId, topic, plan: shownPlan.read() })
  }
  const sendAgain = async (request: SendRequest) => {
    const producedRecord = await sender.send(request)
    if (producedRecord !== null) onSent(createSentRow(request.prepared.record, producedRecord))
  }
  const keyText = prepared.record.key.type === 'text' ? prepared.record.key.text : ''
  return {
    draft,
    setDraft: (next: typeof draft) => {
      // The validation error and the acknowledgement refer to the previous draft.
      if (blockingProblems.length > 0 || sender.producedRecord !== null || sender.refusal)
        sender.setProblem(null)
      setBlockingProblems([])
      setDraft(next)
    },
    prepared,
    shownPlan,
    tombstone,
    partitionText,
    timestampText: readTimestamp().sentence,
    hasKey: prepared.record.key.type !== 'null',
    keyEncoding: keyState.encoding,
    valueEncoding: valueState.encoding,
    sender,
    sentList,
    isBlockedByJson:
      blockingProblems.length > 0 && blockingProblems.every(({ canSendAsText }) => canSendAsText),
    submit: (allowsInvalidJson?: boolean) => void submit(allowsInvalidJson),
    writeCurl: () =>
      writeCurl().catch((error: unknown) => {
        sender.setProblem(errorMessage(error))
        throw error
      }),
    sendAgain: async ({ record, sizeBytes }: Pick<SentEntry, 'record' | 'sizeBytes'>) => {
      if (record !== null)
        await sendAgain({ prepared: { record, sizeBytes }, draft: null, plan: shownPlan.read() })
    },
    choose: (choice: Choice) => {
      const { request } = sender.refusal ?? {}
      const nextDraft = applyChoice(draft, choice, { key: keyState.encoding, value: valueState.encoding })
      const allow = withAllowance(request?.allow, choice)
      sender.setProblem(null)
      if (nextDraft !== null) setDraft(nextDraft)
      else if (request?.draft === null) void sendAgain({ ...request, allow })
      else void submit(allow.includes('unreadable'), allow)
    },
    suggest: draft.fillsTemplates
      ? (line: string, caret: number) =>
          getTemplateSuggestions(line, caret, { seed, index: draft.sentCount, key: keyText })
      : undefined,
  }
}

type RecordForm = ReturnType<typeof useRecordForm>

/** Shows the result of the last produce request next to the Send button. */
function SendResult({
  sender,
  onShow,
}: {
  readonly sender: Sender
  readonly onShow: ProducePanelProps['onShow']
}) {
  const { producedRecord } = sender
  return (
    <span className="produce-outcome" role="status">
      {producedRecord !== null && (
        <>
          <span className="produce-dot" aria-hidden="true" />
          <LinkButton className="mono nowrap" title="Show the record" onClick={() => onShow(producedRecord)}>
            {producedRecord.partition} @ {producedRecord.offset}
          </LinkButton>
          Acknowledged by all in-sync replicas in {formatDuration(Math.round(producedRecord.elapsedMs))}
        </>
      )}
    </span>
  )
}

function Notices({
  readOnlyReason,
  form,
}: {
  readonly readOnlyReason: string | null
  readonly form: RecordForm
}) {
  const { draft, setDraft, sender, isBlockedByJson, submit, shownPlan } = form

  const { input } = form.prepared.value
  const loss =
    input.type === 'text' && (input.sourceBase64 ?? input.originalBase64) === undefined
      ? draft.value.source?.loss
      : undefined
  const saidMessages = listOpenGuesses({ shownPlan, draft, hasKey: form.hasKey }).map(
    ({ message }) => message,
  )
  const caveats = (form.tombstone?.caveats ?? sender.producedRecord?.caveats)?.filter(
    ({ message }) => !saidMessages.includes(message),
  )
  return (
    <>
      {readOnlyReason !== null && <Notice role="note">{readOnlyReason}</Notice>}
      {sender.refusal && <FailureNotice error={sender.refusal.error} onChoose={form.choose} />}
      {sender.problem !== null && !sender.refusal && (
        <Notice tone="bad" role="alert">
          <span>{sender.problem}</span>
          {isBlockedByJson && (
            <Button isSmall onClick={() => submit(true)}>
              Send as text
            </Button>
          )}
        </Notice>
      )}

      {loss !== undefined && (
        <Notice tone="notice" role="note">
          {loss} With another schema or format, the record loses them.
        </Notice>
      )}
      <CaveatNotes caveats={caveats ?? []} />
      {!draft.fillsTemplates && (
        <Notice role="note">
          <span>The copied record contains {'{{…}}'}. It is sent literally, not as a template.</span>
          <Button isSmall onClick={() => setDraft({ ...draft, fillsTemplates: true })}>
            Fill in template values
          </Button>
        </Notice>
      )}
    </>
  )
}

/** The choices that few records need. */
function SendOptions({
  form,
  partitionCount,
}: {
  readonly form: RecordForm
  readonly partitionCount: number
}) {
  const { draft, setDraft } = form
  return (
    <PopoverButton label="More" panelLabel="More about the record" width={300}>
      {(close) => (
        // Focus the popover, because focusing a field would open its dropdown.
        <div className="schema-picker" data-autofocus tabIndex={-1}>
          <PartitionSelect
            partitionCount={partitionCount}
            hasKey={form.hasKey}
            value={draft}
            onChange={(choice) => setDraft({ ...draft, ...choice })}
          />
          <TimestampField
            value={draft.timestamp}
            onChange={(timestamp) => setDraft({ ...draft, timestamp })}
          />
          <SelectField
            label="Compression"
            value={draft.compression}
            options={Compression.options.map((value) => ({ value, label: value }))}
            onChange={(compression) => setDraft({ ...draft, compression })}
          />
          <span className="produce-more">
            <Button
              onClick={() => {
                setDraft({ ...EMPTY_DRAFT, many: draft.many })
                close()
              }}
            >
              Start empty
            </Button>
            <span className="fill" />
            Copy as curl
            <CopyButton what="as curl" text={() => form.writeCurl().then(forOwnShell)} />
          </span>
        </div>
      )}
    </PopoverButton>
  )
}
