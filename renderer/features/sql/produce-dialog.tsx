import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { plural } from '#broker/data'
import { type Choice, listChoices } from '#contract/errors'
import type { SqlProduceOptions, SqlProducePlan } from '#contract/kafka/sql'
import { isPlumbing } from '#contract/kafka/topics'
import { type Allowance, withAllowance } from '#contract/types/write-plan'
import { useClient } from '../../bridge/client-context.tsx'
import { CaveatNotes } from '../../domain/caveats/caveat-notes.tsx'
import { useConnection, useConnectionId } from '../../domain/connection/connection-context.tsx'
import { IgnoreRules, refusedRulesOf } from '../../domain/records/ignore-rules.tsx'
import { HAS_RECORDS_META } from '../../domain/records/use-masking.ts'
import { errorMessage } from '../../domain/requests/describe-error.tsx'
import { FailureNotice } from '../../domain/requests/failure-notice.tsx'
import { topicQueries } from '../../domain/requests/queries.ts'
import { Dialog, DialogFooter, DialogProblem } from '../../ui/dialog.tsx'
import { SuggestField } from '../../ui/fields/suggest-field.tsx'
import { Checkbox, TextField } from '../../ui/fields/text-field.tsx'
import type { ResultDialogProps } from './result-dialogs.tsx'
import { useSqlMutation } from './use-sql-mutation.ts'

const TIMESTAMP_TEXTS = {
  column: 'From _timestamp',
  now: 'The current time: the result has no _timestamp',
  broker: 'Set by the broker: the topic uses LogAppendTime',
} as const

/** Produces a result to a topic. Before it does, it shows what the records will be, and whether all rows fit. */
export function ProduceDialog({ runId, rowCount, onClose, onDone }: ResultDialogProps) {
  const client = useClient()
  const connectionId = useConnectionId()
  const { guard } = useConnection()
  const [typedName, setTypedName] = useState('')
  const topics = (useQuery(topicQueries.list(client, connectionId)).data ?? [])
    .filter((topic) => !isPlumbing(topic))
    .map(({ name }) => name)
  const [topic, setTopic] = useState('')
  const [options, setOptions] = useState<SqlProduceOptions>()
  const [ignoreRules, setIgnoreRules] = useState<string[]>()
  const [isLiteral, setLiteral] = useState(false)
  const [chosen, setChosen] = useState<{ allow?: Allowance[] }>({})
  const choose = (choice: Choice) =>
    choice.option === 'ignoreRule'
      ? setIgnoreRules([...(ignoreRules ?? []), String(choice.value)])
      : setChosen({ ...chosen, [choice.option]: choice.value, allow: withAllowance(chosen.allow, choice) })
  const input = { ...chosen, runId, connectionId, topic, ignoreRules, isLiteral, ...(options && { options }) }
  const isExistingTopic = topics.includes(topic)
  const planQuery = useQuery({
    queryKey: ['sql', 'produce', input],
    queryFn: ({ signal }) => client.sql.planProduce(input, { signal }),
    meta: HAS_RECORDS_META,
    enabled: isExistingTopic,
    // The options stay on the screen while the rows are checked with a changed option.
    placeholderData: (previousPlan) => (options === undefined ? undefined : previousPlan),
    gcTime: 0,
    retry: false,
  })
  const plan = planQuery.data
  const planProblem = planQuery.error === null ? (plan?.problem ?? null) : errorMessage(planQuery.error)
  const isChecking = isExistingTopic && (planQuery.isPending || planQuery.isPlaceholderData)
  const planReason = !isExistingTopic
    ? 'Select an existing topic.'
    : isChecking
      ? 'Checking the rows.'
      : listChoices(planQuery.error).length > 0
        ? 'Choose how to continue.'
        : planProblem && 'The rows cannot be written.'
  const isConfirmed = guard !== 'typed' || typedName === topic
  const disabledReason = planReason ?? (isConfirmed ? null : `Type ${topic} to continue.`)
  const recordCountText = plural(rowCount, 'record')
  const { mutate, reset, isPending, error } = useSqlMutation(async ({ client }) => {
    await client.sql.produce({ ...input, planned: plan?.planned, confirmation: topic })
    onDone(`Started a job that produces ${recordCountText} to ${topic}. The Activity page shows its result.`)
  })
  const problem = planProblem ?? (error && errorMessage(error))
  return (
    <Dialog
      name="sql/produce"
      isOpen
      title={`Produce ${recordCountText}`}
      onClose={onClose}
      onSubmit={() => disabledReason === null && mutate()}
      result={
        listChoices(planQuery.error).length > 0 ? (
          <FailureNotice error={planQuery.error} onChoose={choose} />
        ) : (
          problem !== null && <DialogProblem>{problem}</DialogProblem>
        )
      }
      footer={
        <DialogFooter
          confirmLabel="Produce"
          isBusy={isPending}
          disabledReason={disabledReason}
          onCancel={onClose}
        />
      }
    >
      <SuggestField
        autoFocus
        label="Topic"
        value={topic}
        onChange={(name) => {
          setTopic(name)
          setOptions(undefined)
          setIgnoreRules(undefined)
          setLiteral(false)
          setChosen({})
          reset()
        }}
        suggestions={isExistingTopic ? topics.filter((name) => name !== topic) : topics}
        help="Each row becomes one record, in the schema or format of the topic."
      />
      <IgnoreRules
        names={refusedRulesOf(planQuery.error)}
        ignoredNames={ignoreRules}
        onChange={setIgnoreRules}
      />
      {plan !== undefined && (
        <>
          <PlanSummary plan={plan} />
          <PlanOptions plan={plan} options={options ?? plan.options} onChange={setOptions} />
        </>
      )}
      <p className="secondary" role="status">
        {isChecking
          ? `Checking ${plural(rowCount, 'row')}…`
          : planReason === null && !chosen.allow?.length && 'All rows are valid for the topic.'}
      </p>
      {(isLiteral || plan?.caveats.some(({ code }) => code.startsWith('guessed'))) && (
        <Checkbox
          label="Do not follow the topic's records"
          help="Text is written unchanged, and keys are partitioned with murmur2, Kafka's default."
          isChecked={isLiteral}
          onChange={setLiteral}
        />
      )}
      {guard === 'typed' && isExistingTopic && (
        <TextField
          isData
          label={
            <>
              Type <span className="mono">{topic}</span> to confirm
            </>
          }
          value={typedName}
          onChange={setTypedName}
        />
      )}
    </Dialog>
  )
}

function PlanSummary({ plan }: { readonly plan: SqlProducePlan }) {
  return (
    <>
      <dl className="sql-produce-plan" aria-label="What will be written">
        <dt>Key</dt>
        <dd>{plan.key === null ? 'None: the result has no _key' : `_key as ${plan.key}`}</dd>
        <dt>Value</dt>
        <dd>
          {plan.fieldNames.length === 0 ? '_value' : plural(plan.fieldNames.length, 'column')} as {plan.value}
          {plan.example !== null && <code>{plan.example}</code>}
        </dd>
        <dt>Headers</dt>
        <dd>{plan.hasHeaders ? 'From _headers' : 'None: the result has no _headers'}</dd>
        <dt>Timestamp</dt>
        <dd>{TIMESTAMP_TEXTS[plan.timestamp]}</dd>
        <dt>Partition</dt>
        <dd>
          {plan.key === null ? 'Any' : `By the hash of the key (${plan.planned.plan.placement.partitioner})`}
        </dd>
      </dl>
      <CaveatNotes caveats={plan.caveats} />
    </>
  )
}

function PlanOptions({
  plan,
  options,
  onChange,
}: {
  readonly plan: SqlProducePlan
  readonly options: SqlProduceOptions
  readonly onChange: (options: SqlProduceOptions) => void
}) {
  const hasFields = plan.fieldNames.length > 0
  return (
    <>
      {plan.emptyRowCount > 0 && (
        <Checkbox
          label={`Write ${plural(plan.emptyRowCount, 'row')} without values as tombstones`}
          help={`In a compacted topic, a tombstone deletes its key. Without this option, the value is ${hasFields ? 'an object with NULL fields' : 'an empty object'}.`}
          isChecked={options.writesTombstones}
          onChange={(writesTombstones) => onChange({ ...options, writesTombstones })}
        />
      )}
      {plan.hexRowCount > 0 && (
        <Checkbox
          label={`Write the keys and headers of the form 0x… as bytes (${plural(plan.hexRowCount, 'row')})`}
          help="SQL shows binary data in this form. Clear the box if these values are text."
          isChecked={options.writesHexAsBytes}
          onChange={(writesHexAsBytes) => onChange({ ...options, writesHexAsBytes })}
        />
      )}
    </>
  )
}
