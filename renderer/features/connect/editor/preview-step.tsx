import { Ellipsis, Pencil } from 'lucide-react'
import { TRANSFORM_LABEL } from '#broker/base/fixed-phrases'
import { type PreviewStep } from '#contract/connect'
import { StateDot } from '../../../ui/badge.tsx'
import { IconButton } from '../../../ui/button.tsx'
import { MenuButton } from '../../../ui/menu.tsx'
import { shortClassName } from '../connector-state.tsx'
import { choiceLabelOf } from './setting-labels.ts'
import { listStepFields } from './step-fields.ts'
import { type Draft } from './use-draft.ts'

const MARKS = { added: '+', changed: '~', removed: '−' } as const
const OUTCOMES = {
  failed: 'Failed',
  dropped: 'This step drops the record.',
  'not-simulated': 'Not simulated: this step, or one before it, exists only in Java.',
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

/** One column of the preview. */
export function Step({ step, previous, peers, draft, onEdit }: StepProps) {
  const alias = step.label.split(TRANSFORM_LABEL)[1]
  const count = (outcome: PreviewStep['outcome']) => peers.filter((each) => each.outcome === outcome).length
  const [title, subtitle] =
    alias === undefined
      ? describeStep(step, previous, draft)
      : [
          `${listAliases(draft).indexOf(alias) + 1} ${alias}`,
          shortClassName(draft.config[`transforms.${alias}.type`]),
        ]
  return (
    <li>
      <header className="row">
        <div className="fill truncate">
          <h3 className="truncate">{title}</h3>
          <span className="section-help">{subtitle}</span>
        </div>
        {alias !== undefined && <TransformButtons alias={alias} draft={draft} onEdit={onEdit} />}
      </header>
      <div className="connector-step-body" tabIndex={0} role="group" aria-label={title}>
        {step.outcome === 'passed' ? (
          <dl className="mono">
            {/* Only a transform has the same form of record before and after it. */}
            {listStepFields(step, alias === undefined ? undefined : previous).map(
              ({ name, text, change }) => (
                <div key={name} data-change={change}>
                  <dt className="truncate" title={name}>
                    {change === null ? '\u00a0' : MARKS[change]} {name}
                  </dt>
                  <dd className="truncate" title={text}>
                    {text}
                  </dd>
                </div>
              ),
            )}
          </dl>
        ) : (
          <p className={step.outcome === 'failed' ? 'connector-error' : 'secondary'}>
            {step.error ?? OUTCOMES[step.outcome]}
          </p>
        )}
      </div>
      <footer className="section-help">
        {count('failed') > 0 ? (
          <StateDot tone="bad" label={`${count('failed')} of ${peers.length} fail here`} />
        ) : (
          `${count('passed')} of ${peers.length} passed`
        )}
      </footer>
    </li>
  )
}

function describeStep(
  { label }: PreviewStep,
  previous: PreviewStep | undefined,
  { config }: Draft,
): [title: string, subtitle: string] {
  if (label === 'the source') return ['From the source', 'One of its first records']
  if (label === 'the sink') return ['To the sink', 'Checked without its server']
  if (previous === undefined) return ['In Kafka', label.replace('offset', 'Offset')]
  const formatOf = (name: string) => choiceLabelOf(name, config[name] ?? 'the default format')
  return [
    `${previous.label.startsWith('offset') ? 'Read' : 'Written'} as ${formatOf('value.converter')}`,
    `Key as ${formatOf('key.converter')}`,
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
