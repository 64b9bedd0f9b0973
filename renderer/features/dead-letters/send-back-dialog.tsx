import { useDebouncedValue } from '@mantine/hooks'
import { useQuery } from '@tanstack/react-query'
import { useEffect, useRef, useState } from 'react'
import { formatInteger, plural } from '#broker/data'
import type { AppClient } from '#contract'
import { type Caveat, mergeCaveats } from '#contract/caveat'
import { AppError, type Choice, listChoices } from '#contract/errors'
import type { PayloadInput } from '#contract/kafka/producing'
import {
  type DeadLetter,
  type DeadLetterHeaders,
  MAX_SEND_BACK_RECORDS,
  type NewerRecordChoices,
} from '#contract/kafka/recovery'
import { PartitionerChoice, withAllowance } from '#contract/types/write-plan'
import { TopicName } from '#contract/values'
import { describeSearch } from '#logic/records/describe-search'
import { useAction } from '../../bridge/actions/use-action.ts'
import { useClient } from '../../bridge/client-context.tsx'
import { contractQuery } from '../../bridge/contract-requests.ts'
import { useSettings } from '../../domain/app-state/settings-context.tsx'
import { CaveatNotes } from '../../domain/caveats/caveat-notes.tsx'
import { useConnection, useConnectionId } from '../../domain/connection/connection-context.tsx'
import { errorMessage } from '../../domain/requests/describe-error.tsx'
import { FailureNotice } from '../../domain/requests/failure-notice.tsx'
import { formatDateTime } from '../../lib/format-time.ts'
import { PageLink } from '../../navigation/navigation.tsx'
import { routes } from '../../navigation/routes.ts'
import { Button } from '../../ui/button.tsx'
import { ConfirmDialog } from '../../ui/confirm-dialog.tsx'
import { Dialog, DialogProblem } from '../../ui/dialog.tsx'
import { Checkbox, TextArea, TextField } from '../../ui/fields/text-field.tsx'
import { Progress } from '../../ui/progress.tsx'
import { keepLineEndings } from './keep-line-endings.ts'
import { TYPING_PAUSE_MS, useSendBackPlan, type WriteChoices } from './use-send-back-plan.ts'

const MAX_LISTED_PROBLEMS = 20

export type EditedValue = Extract<PayloadInput, { type: 'text' }>

export interface SendBackRequest {
  readonly letters: readonly DeadLetter[]
  /** The value of a single record, for the user to edit. */
  readonly edit?: EditedValue | undefined
}

interface SendBackDialogProps extends SendBackRequest {
  readonly topic: string
  readonly headerNames: DeadLetterHeaders | null
  readonly onSent: (sentCount: number) => void
  readonly onClose: () => void
}

export function SendBackDialog(props: SendBackDialogProps) {
  const { topic, edit, onClose } = props
  const { guard, id: connectionId } = useConnection()
  const [otherTopic, setOtherTopic] = useState('')
  const [text, setText] = useState(edit?.text ?? '')
  const [keepsTimestamps, setKeepsTimestamps] = useState(true)
  const [formProblem, setFormProblem] = useState<string | null>(null)
  const { timeZone } = useSettings().settings
  const { run, changeCount, stopCount, start, stop, reset } = useSendBack(props)
  const [writeChoices, setWriteChoices] = useState<WriteChoices>({})
  const targetOf = ({ originalTopic }: DeadLetter) => otherTopic.trim() || (originalTopic ?? '')
  const hasTargets = props.letters.every((letter) => TopicName.safeParse(targetOf(letter)).success)
  const plan = useSendBackPlan({
    ...props,
    otherTopic: otherTopic.trim(),
    isEnabled: hasTargets,
    revision: changeCount + stopCount,
    isForSending: true,
    isEdited: edit !== undefined,
    choices: writeChoices,
  })
  const [includesOutdated, setIncludesOutdated] = useState(false)
  const [omitsFollowed, setOmitsFollowed] = useState(false)
  const [includesUnchecked, setIncludesUnchecked] = useState(false)
  const allow = [
    ...(writeChoices.allow ?? []),
    ...(includesOutdated ? (['outdated'] as const) : []),
    ...(includesUnchecked ? (['unchecked'] as const) : []),
  ]
  const letters = props.letters.filter((letter) => {
    const allowance = plan.allowanceOf(letter)
    if (allowance !== undefined && !allow.includes(allowance)) return false
    return !omitsFollowed || plan.newerOf(letter)?.isOutdated !== false
  })
  const uncheckedCount = props.letters.filter((letter) => plan.allowanceOf(letter) === 'unchecked').length
  const refusal = plan.refusal ?? run?.refusal ?? null
  const choose = (choice: Choice) => {
    reset()
    setWriteChoices(applyChoice(writeChoices, choice))
  }
  const textProblem = useTextProblem(edit, text)
  const submit = () => {
    if ((hasTargets && plan.isPending) || plan.refusal !== null) return
    if (letters.length === 0)
      return setFormProblem('There is nothing to send. Include the excluded records, or cancel.')
    setFormProblem(hasTargets ? null : 'Not every record has a valid target. Enter the name of a topic.')
    const editedValue = edit === undefined || text === edit.text ? undefined : { ...edit, text }
    // The keys of a busy topic get newer events all the time, so these stop only the first plan.
    const followed = changeCount === 0 ? 'stop' : omitsFollowed ? 'skip' : 'send'
    const choices = plan.id === undefined ? undefined : ({ id: plan.id, outdated: 'stop', followed } as const)
    const write = { ...writeChoices, allow }
    if (hasTargets) start({ letters, targetOf, keepsTimestamps, editedValue, plan: choices, write })
  }
  // If nothing was sent, the form returns, so that the edit is not lost.
  if (run !== null && (run.isRunning || run.sentCount > 0 || run.isStopped))
    return <RunDialog run={run} onClose={run.isRunning ? stop : onClose} />
  const againCount = letters.filter(plan.wasSent).length
  return (
    <ConfirmDialog
      name="dead-letters/send-back"
      title={letters.length === 0 ? 'Nothing to send back' : `Send back ${plural(letters.length, 'record')}`}
      confirmLabel="Send back"
      {...(guard === 'typed' ? { nameToType: topic } : {})}
      isBusy={hasTargets && plan.isPending}
      problem={formProblem ?? textProblem ?? run?.problems[0] ?? run?.caveats[0]?.message ?? null}
      failure={refusal !== null && <FailureNotice error={refusal} onChoose={choose} />}
      onCancel={onClose}
      onConfirm={submit}
    >
      <ul>
        {[...Map.groupBy(letters, targetOf)].map(([target, group]) => (
          <li key={target}>
            {plural(group.length, 'record')} to{' '}
            {target === '' ? 'an unknown topic' : <b className="mono">{target}</b>}
          </li>
        ))}
        {letters.length < props.letters.length && (
          <li>{plural(props.letters.length - letters.length, 'record is', 'records are')} left out</li>
        )}
      </ul>
      {hasTargets && plan.isPending && (
        <p className="muted" role="status">
          Looking for newer records of these keys…
        </p>
      )}
      <CaveatNotes caveats={plan.caveats} />
      {plan.search !== null && (
        <p className="muted">{describeSearch(plan.search, (timeMs) => formatDateTime(timeMs, timeZone))}</p>
      )}
      {plan.outdatedCount > 0 && (
        <Checkbox
          label={`Also send the ${plural(plan.outdatedCount, 'outdated record')}`}
          isChecked={includesOutdated}
          onChange={(next) => {
            setIncludesOutdated(next)
            setFormProblem(null)
          }}
        />
      )}
      {uncheckedCount > 0 && (
        <Checkbox
          label={`Also send the ${plural(uncheckedCount, 'record')} that Loupe could not check`}
          isChecked={includesUnchecked}
          onChange={(next) => {
            setIncludesUnchecked(next)
            setFormProblem(null)
          }}
        />
      )}
      {plan.followedCount > 0 && (
        <Checkbox
          label={`Leave out the ${plural(plan.followedCount, 'record')} whose key has a newer record`}
          isChecked={omitsFollowed}
          onChange={(next) => {
            setOmitsFollowed(next)
            setFormProblem(null)
          }}
        />
      )}
      <p className="muted">
        Every group that reads the target receives the records again. The dead letter headers are removed. The
        records also remain in {topic}.
      </p>
      {[...new Set(letters.flatMap(({ connector }) => connector ?? []))].map((connector) => (
        <p key={connector}>
          To redeliver the records only to the sink, stop <span className="mono">{connector}</span> and{' '}
          <PageLink to={routes.connector(connectionId, connector, { tab: 'offsets' })}>
            rewind its offsets
          </PageLink>
          . The sink then also reprocesses all later records.
        </p>
      ))}
      {againCount > 0 && (
        <p role="note">
          <b>{plural(againCount, 'record was', 'records were')} sent back before.</b>
        </p>
      )}
      {edit !== undefined && (
        <TextArea
          label="Value"
          isData
          autoFocus
          rows={10}
          value={text.replaceAll(/\r\n?/g, '\n')}
          onChange={(next) => setText(keepLineEndings(text, next))}
        />
      )}
      <TextField
        label="Send to"
        placeholder="The original topic"
        isData
        value={otherTopic}
        onChange={(next) => {
          setOtherTopic(next)
          setFormProblem(null)
        }}
      />
      <Checkbox
        label="Keep the timestamps"
        help="A record that is too old for the retention of its target gets the current time."
        isChecked={keepsTimestamps}
        onChange={setKeepsTimestamps}
      />
    </ConfirmDialog>
  )
}

function applyChoice(choices: WriteChoices, choice: Choice): WriteChoices {
  return choice.option === 'partitioner'
    ? { ...choices, partitioner: PartitionerChoice.parse(choice.value) }
    : { ...choices, allow: withAllowance(choices.allow, choice) }
}

/** Returns why the edited text does not fit its schema or format, so that the user learns it before confirming. */
function useTextProblem(edit: EditedValue | undefined, typedText: string): string | null {
  const client = useClient()
  const connectionId = useConnectionId()
  const [text] = useDebouncedValue(typedText, TYPING_PAUSE_MS)
  const { data } = useQuery({
    ...contractQuery(client, 'producing.checkText', {
      connectionId,
      text,
      schema: edit?.schema,
      format: edit?.format,
    }),
    enabled: edit !== undefined && text !== edit.text && (edit.schema ?? edit.format) !== undefined,
    gcTime: 0,
  })
  return text === typedText ? (data?.problem?.message ?? null) : null
}

function RunDialog({ run, onClose }: { readonly run: Run; readonly onClose: () => void }) {
  return (
    <Dialog
      name="dead-letters/send-back-progress"
      isOpen
      title={run.isRunning ? 'Sending back' : run.isStopped ? 'Stopped' : 'Sent back'}
      onClose={onClose}
      footer={
        <>
          <div className="fill" />
          <Button autoFocus isBusy={run.isRunning && run.isStopped === true} onClick={onClose}>
            {run.isRunning ? 'Stop' : 'Done'}
          </Button>
        </>
      }
    >
      <p role="status">
        Sent {formatInteger(run.sentCount)} of {plural(run.totalCount, 'record')}.
        {run.isStopped &&
          !run.isRunning &&
          ` The others were not sent${run.problems.length > 0 ? ', unless a problem below says otherwise' : ''}.`}
      </p>
      {run.isRunning && <Progress label="Sent records" ratio={run.sentCount / run.totalCount} />}
      <CaveatNotes caveats={run.caveats} />
      {run.problems.slice(0, MAX_LISTED_PROBLEMS).map((problem, index) => (
        <DialogProblem key={index}>{problem}</DialogProblem>
      ))}
      {run.problems.length > MAX_LISTED_PROBLEMS && (
        <p>{plural(run.problems.length - MAX_LISTED_PROBLEMS, 'more problem')}.</p>
      )}
    </Dialog>
  )
}

interface Run {
  readonly isRunning: boolean
  /** True if the user has stopped the run before its last record. */
  readonly isStopped?: boolean
  readonly sentCount: number
  readonly totalCount: number
  readonly problems: readonly string[]
  readonly caveats: readonly Caveat[]
  /** An error with choices. Nothing was sent. */
  readonly refusal?: unknown
}

interface Choices {
  readonly letters: readonly DeadLetter[]
  readonly targetOf: (letter: DeadLetter) => string
  readonly keepsTimestamps: boolean
  readonly editedValue: EditedValue | undefined
  readonly plan: (NewerRecordChoices & { readonly id: string }) | undefined
  readonly write: WriteChoices
}

/** Sends the records oldest first, in calls of limited size. After a stop, the service says what it has sent. */
function useSendBack({ topic, headerNames, onSent, onClose }: SendBackDialogProps) {
  const connectionId = useConnectionId()
  const [run, setRun] = useState<Run | null>(null)
  /** How often a newer record has made the plan invalid. */
  const [changeCount, setChangeCount] = useState(0)
  /** A stopped call can have used up its plan. */
  const [stopCount, setStopCount] = useState(0)
  // The run reports its own outcome, so Stop does not cancel the action, which would add a notice.
  const stopper = useRef<AbortController | null>(null)
  useEffect(() => () => stopper.current?.abort(), [])
  const send = async (
    client: AppClient,
    { letters, targetOf, editedValue, keepsTimestamps, plan, write }: Choices,
  ) => {
    stopper.current = new AbortController()
    const { signal } = stopper.current
    const records = letters.toReversed().map((letter) => ({
      partition: letter.partition,
      offset: letter.offset,
      targetTopic: targetOf(letter),
    }))
    const input = {
      connectionId,
      topic,
      topicId: letters[0]?.topicId ?? null,
      headerNames,
      keepsTimestamps,
      plan,
      ...write,
      confirmation: topic,
    }
    let sentCount = 0
    const problems: string[] = []
    let caveats: Caveat[] = []
    let refusal: unknown
    try {
      for (let index = 0; index < records.length && !signal.aborted; index += MAX_SEND_BACK_RECORDS) {
        setRun({ isRunning: true, sentCount, totalCount: letters.length, problems: [...problems], caveats })
        const result = await client.recovery.sendBack(
          {
            ...input,
            records: records.slice(index, index + MAX_SEND_BACK_RECORDS),
            ...(editedValue === undefined ? {} : { editedValue }),
          },
          { signal },
        )
        if (result.planChange !== null) {
          const next =
            sentCount === 0 ? 'Nothing was written. Check the new plan.' : 'The other records were not sent.'
          problems.unshift(`${result.planChange} ${next}`)
          if (sentCount === 0) setChangeCount((count) => count + 1)
          break
        }
        sentCount += result.sentCount
        caveats = mergeCaveats([...caveats, ...result.caveats])
        if (result.storageProblem !== null)
          problems.unshift(`The sent records could not be marked. ${result.storageProblem}`)
        problems.push(
          ...result.failures.map(
            ({ partition, offset, message }) => `Partition ${partition}, offset ${offset}: ${message}`,
          ),
        )
      }
    } catch (error) {
      if (sentCount === 0 && listChoices(error).length > 0) refusal = error
      else if (!(error instanceof AppError && error.code === 'cancelled'))
        problems.unshift(errorMessage(error))
      else stopper.current.abort()
    }
    if (signal.aborted && sentCount + problems.length === 0) {
      setStopCount((count) => count + 1)
      return setRun({
        isRunning: false,
        sentCount,
        totalCount: letters.length,
        problems: ['Stopped. Nothing was sent.'],
        caveats,
      })
    }
    setRun({
      isRunning: false,
      isStopped: signal.aborted && sentCount < letters.length,
      sentCount,
      totalCount: letters.length,
      problems,
      caveats,
      refusal,
    })
    if (sentCount > 0) onSent(sentCount)
    if (sentCount === letters.length && problems.length + caveats.length === 0) onClose()
  }
  const { mutate: start } = useAction({ run: ({ client }, choices: Choices) => send(client, choices) })
  const stop = () => {
    stopper.current?.abort()
    setRun((current) => current && { ...current, isStopped: true })
  }
  return { run, changeCount, stopCount, start, reset: () => setRun(null), stop }
}
