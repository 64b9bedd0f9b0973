import { Ellipsis, Pencil } from 'lucide-react'
import { TRANSFORM_LABEL } from '#broker/model'
import { type PreviewStep } from '#contract/kafka/connect'
import { readInteger } from '#logic/records/hex-text'
import type { TextRecord } from '../../../domain/records/view/list-changes.ts'
import { RecordChange } from '../../../domain/records/view/record-change.tsx'
import { StateDot } from '../../../ui/badge.tsx'
import { IconButton } from '../../../ui/button.tsx'
import { MenuButton } from '../../../ui/menu.tsx'
import { shortClassName } from '../connector-state.tsx'
import { choiceLabelOf } from './setting-labels.ts'
import { type Draft } from './use-draft.ts'

const OUTCOMES = {
  failed: 'Failed',
  dropped: 'This step drops the record.',
  'not-simulated': 'Not simulated: this step, or an earlier step is available only in Java.',
} as const

interface StepProps {
  readonly step: PreviewStep
  readonly previous: PreviewStep | undefined
  /** This step of all records that reach it. */
  readonly peers: readonly PreviewStep[]
  readonly draft: Draft
  readonly onEdit: (setting: string) => void
}

export function listAliases({ config }: Draft): string[] {
  return config['transforms']?.match(/[^\s,]+/g) ?? []
}

/** The record after one step. A step that fails or drops it shows the record that it has received. */
export function Step({ step, previous, peers, draft, onEdit }: StepProps) {
  const alias = aliasOf(step)
  const count = (outcome: PreviewStep['outcome']) => peers.filter((each) => each.outcome === outcome).length
  const hasPassed = step.outcome === 'passed'
  const shown = hasPassed ? step : previous
  return (
    <>
      <header className="row connector-step">
        <span className="fill secondary">{describeStep(step, previous, draft)[1]}</span>
        {count('failed') > 0 ? (
          <StateDot tone="bad" label={`${count('failed')} of ${peers.length} fail here`} />
        ) : (
          <span className="muted">{`${count('passed')} of ${peers.length} passed`}</span>
        )}
        {alias !== undefined && <TransformButtons alias={alias} draft={draft} onEdit={onEdit} />}
      </header>
      {step.outcome !== 'passed' && (
        <p
          className={`connector-preview-note ${step.outcome === 'failed' ? 'connector-error' : 'secondary'}`}
        >
          {step.error ?? OUTCOMES[step.outcome]}
        </p>
      )}
      {shown?.outcome === 'passed' && (
        <RecordChange
          // Only a transform has the same form of record before and after it.
          before={hasPassed && alias !== undefined && previous !== undefined ? toRecord(previous) : null}
          after={toRecord(shown)}
        />
      )}
    </>
  )
}

export function aliasOf({ label }: PreviewStep): string | undefined {
  return label.split(TRANSFORM_LABEL)[1]
}

function toRecord({ topic, key = null, value = null, headers = [] }: PreviewStep): TextRecord {
  const integer = key?.startsWith('0x') ? readInteger(key.slice(2)) : null
  return {
    topic,
    key: integer === null ? key : `${integer} (${key?.length === '0x'.length + 16 ? 'Long' : 'Integer'})`,
    value,
    headers: headers.map(([name, text]) => ({ key: name, value: text })),
  }
}

export function describeStep(
  step: PreviewStep,
  previous: PreviewStep | undefined,
  draft: Draft,
): [title: string, subtitle: string] {
  const [{ label }, { config }, alias] = [step, draft, aliasOf(step)]
  if (alias !== undefined)
    return [
      `${listAliases(draft).indexOf(alias) + 1} ${alias}`,
      shortClassName(config[`transforms.${alias}.type`]),
    ]
  if (label === 'the source') return ['From the source', 'One of its first records']
  if (label === 'the sink') return ['To the sink', 'Checked without its server']
  if (previous === undefined) return ['In Kafka', label.replace('offset', 'Offset')]
  const formatOf = (name: string) => choiceLabelOf(name, config[name] ?? 'the default format')
  return [
    `${previous.label.startsWith('offset') ? 'Read' : 'Written'} as ${formatOf('value.converter')}`,
    config['key.converter'] === undefined ? '' : `Key as ${formatOf('key.converter')}`,
  ]
}

function TransformButtons({
  alias,
  draft,
  onEdit,
}: Pick<StepProps, 'draft' | 'onEdit'> & { readonly alias: string }) {
  const index = listAliases(draft).indexOf(alias)
  const others = listAliases(draft).filter((each) => each !== alias)
  const moveTo = (position: number) =>
    draft.setSettings({ transforms: others.toSpliced(position, 0, alias).join() })
  const ownNames = Object.keys(draft.config).filter((name) => name.startsWith(`transforms.${alias}.`))
  const entries = [
    ...(index > 0 ? [{ id: 'earlier', label: 'Move earlier', onSelect: () => moveTo(index - 1) }] : []),
    ...(index < others.length
      ? [{ id: 'later', label: 'Move later', onSelect: () => moveTo(index + 1) }]
      : []),
    {
      id: 'remove',
      label: 'Remove',
      onSelect: () =>
        draft.setSettings({
          transforms: others.join(),
          ...Object.fromEntries(ownNames.map((name) => [name, ''])),
        }),
    },
  ]
  return (
    <>
      <IconButton
        isSmall
        label={`Edit ${alias}`}
        icon={<Pencil size={13} />}
        onClick={() => onEdit(`transforms.${alias}.type`)}
      />
      <MenuButton position="bottom-end" label="Transform menu" entries={entries}>
        <IconButton
          isSmall
          label={`Menu of ${alias}`}
          disabledReason={draft.problem}
          icon={<Ellipsis size={14} />}
        />
      </MenuButton>
    </>
  )
}
