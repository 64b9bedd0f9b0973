import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { matchesFilter, plural } from '#broker/data'
import { Assignment } from '#contract/kafka/balancer'
import { readReassignmentFile } from '#logic/changes/reassignment'
import { useClient } from '../../../bridge/client-context.tsx'
import { useClusterSummary } from '../../../domain/cluster/use-cluster-summary.ts'
import { useConnectionId } from '../../../domain/connection/connection-context.tsx'
import { OpenFileButton } from '../../../domain/files/open-file-button.tsx'
import { topicQueries } from '../../../domain/requests/queries.ts'
import { Button } from '../../../ui/button.tsx'
import { NumberField } from '../../../ui/fields/number-field.tsx'
import { Segmented } from '../../../ui/fields/segmented.tsx'
import { SelectField } from '../../../ui/fields/select-field.tsx'
import { SuggestField } from '../../../ui/fields/suggest-field.tsx'
import { Checkbox, TextField } from '../../../ui/fields/text-field.tsx'
import { PopoverButton } from '../../../ui/popover-button.tsx'
import type { DraftProps } from './balancer-draft.ts'

const MAX_LISTED_CHOICES = 200
const MODES = [
  { value: 'balance', label: 'Balance' },
  { value: 'drain', label: 'Drain a broker' },
  { value: 'replicationFactor', label: 'Change replication factor' },
  { value: 'assign', label: 'By hand' },
] as const
const TOLERANCES = [1, 2, 5, 10, 20].map((percent) => ({
  value: String(percent),
  label: `Even to within ${percent} %`,
}))

/** `knownIds` adds the brokers that are down, which only a plan knows before Kafka 4.0. */
export function BalancerToolbar({
  draft,
  onChange,
  knownIds,
}: DraftProps & { readonly knownIds: readonly number[] }) {
  const { mode, topics, ontoBrokerIds, drainedIds, pinned, assignments } = draft
  const topicNames =
    useQuery(topicQueries.list(useClient(), useConnectionId())).data?.map(({ name }) => name) ?? []
  const ids = [
    ...new Set([...(useClusterSummary().summary?.brokers.map(({ id }) => Number(id)) ?? []), ...knownIds]),
  ]
  const allTopicsLabel = mode === 'replicationFactor' ? 'Choose topics' : 'All topics'
  return (
    <div className="balancer-bar">
      <Segmented
        label="Task"
        value={mode}
        options={MODES}
        onChange={(next) => onChange({ mode: next, topics: [], ontoBrokerIds: [] })}
      />
      {mode === 'drain' && (
        <Picker
          name="Brokers to drain"
          label={drainedIds.length === 0 ? 'Choose brokers' : `Drain ${drainedIds.join(', ')}`}
          choices={ids}
          chosen={drainedIds}
          onChange={(next) => onChange({ drainedIds: next })}
        />
      )}
      {mode === 'assign' ? (
        <>
          <PopoverButton label="Add a partition" panelLabel="Replicas of a partition" width={280}>
            {(close) => (
              <AssignmentForm
                topicNames={topicNames}
                onSubmit={(added) => {
                  onChange({
                    assignments: [
                      ...assignments.filter(
                        ({ topic, partition }) => topic !== added.topic || partition !== added.partition,
                      ),
                      added,
                    ],
                  })
                  close()
                }}
              />
            )}
          </PopoverButton>
          {assignments.length > 0 && <Button onClick={() => onChange({ assignments: [] })}>Clear</Button>}
          {/* The button shows the error of a wrong file. */}
          <OpenFileButton onOpen={(text) => onChange({ assignments: readReassignmentFile(text) })} />
        </>
      ) : (
        <>
          <Picker
            name="Topics"
            label={topics.length === 0 ? allTopicsLabel : plural(topics.length, 'topic')}
            choices={topicNames}
            chosen={topics}
            onChange={(next) => onChange({ topics: next })}
          />
          <Picker
            name="Brokers that may receive replicas"
            label={`Onto ${ontoBrokerIds.join(', ') || 'all brokers'}`}
            choices={ids}
            chosen={ontoBrokerIds}
            onChange={(next) => onChange({ ontoBrokerIds: next })}
          />
          {pinned.length > 0 && (
            <Button onClick={() => onChange({ pinned: [] })}>
              Release {plural(pinned.length, 'kept partition')}
            </Button>
          )}
        </>
      )}
      {mode === 'replicationFactor' && (
        <>
          <span className="muted">Replicas</span>
          <NumberField
            ariaLabel="Replication factor"
            width={70}
            min={1}
            max={1_000}
            value={draft.replicaCount}
            isRequired
            onChange={(replicaCount) => onChange({ replicaCount })}
          />
        </>
      )}
      <span className="fill" />
      {mode === 'balance' && (
        <SelectField
          ariaLabel="Tolerance"
          width={170}
          value={String(draft.tolerancePercent)}
          options={TOLERANCES}
          onChange={(text) => onChange({ tolerancePercent: Number(text) })}
        />
      )}
    </div>
  )
}

function Picker<Choice extends string | number>(props: {
  readonly name: string
  readonly label: string
  readonly choices: readonly Choice[]
  readonly chosen: readonly Choice[]
  readonly onChange: (chosen: Choice[]) => void
}) {
  const { name, label, choices, chosen, onChange } = props
  const [filter, setFilter] = useState('')
  const matches = [...new Set([...choices, ...chosen])].filter((choice) =>
    matchesFilter(String(choice), filter.trim()),
  )
  return (
    <PopoverButton label={label} panelLabel={name} width={280}>
      {() => (
        <div className="stack">
          <TextField ariaLabel="Filter" placeholder="Filter" value={filter} onChange={setFilter} />
          <div className="stack balancer-choices">
            {matches.slice(0, MAX_LISTED_CHOICES).map((choice) => (
              <Checkbox
                key={choice}
                label={typeof choice === 'number' ? `Broker ${choice}` : choice}
                isChecked={chosen.includes(choice)}
                onChange={(isChecked) =>
                  onChange(isChecked ? [...chosen, choice] : chosen.filter((other) => other !== choice))
                }
              />
            ))}
            {matches.length > MAX_LISTED_CHOICES && (
              <span className="muted">Filter to see the other {matches.length - MAX_LISTED_CHOICES}.</span>
            )}
          </div>
        </div>
      )}
    </PopoverButton>
  )
}

function AssignmentForm({
  topicNames,
  onSubmit,
}: {
  readonly topicNames: readonly string[]
  readonly onSubmit: (assignment: Assignment) => void
}) {
  const [topic, setTopic] = useState('')
  const [partition, setPartition] = useState<number | null>(0)
  const [text, setText] = useState('')
  const assignment = Assignment.safeParse({
    topic,
    partition,
    replicas: text.match(/[^\s,;]+/g)?.map(Number),
  }).data
  return (
    <form
      data-form="brokers/assignment"
      className="stack"
      onSubmit={(event) => {
        event.preventDefault()
        if (assignment !== undefined && topic !== '') onSubmit(assignment)
      }}
    >
      <SuggestField label="Topic" value={topic} suggestions={topicNames} onChange={setTopic} />
      <NumberField label="Partition" min={0} value={partition} onChange={setPartition} />
      <TextField
        isData
        label="Brokers"
        help="For example 4, 2, 3. The first is the preferred leader."
        value={text}
        onChange={setText}
      />
      <Button
        type="submit"
        variant="primary"
        disabledReason={
          assignment === undefined || topic === '' ? 'Enter a topic, a partition and broker ids.' : null
        }
      >
        Add
      </Button>
    </form>
  )
}
