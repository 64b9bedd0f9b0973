/** The view of a record for a preview or a comparison: before and after as one record, with the changed fields first. */
import { useHotkeys } from '@mantine/hooks'
import { ChevronLeft, ChevronRight } from 'lucide-react'
import { Fragment, type ReactNode, useMemo, useState } from 'react'
import { formatInteger, plural } from '#broker/data'
import { IconButton, LinkButton } from '../../../ui/button.tsx'
import { PlainTable } from '../../../ui/plain-table.tsx'
import { type FieldChange, listChanges, MIN_CUT_CHARACTERS, type TextRecord } from './list-changes.ts'
import './record-change.css'

/** More fields appear on request. */
const ROWS_PER_STEP = 300
/** A longer text is folded, so that it does not push the other fields away. */
const MAX_UNFOLDED_CHARACTERS = { changed: 1_000, same: 160 }
/** The equal characters that are shown before the first difference of two folded texts. */
const CONTEXT_CHARACTERS = 100

const MARKS = { changed: '~', added: '+', moved: '→', removed: '−', same: '' } as const

/** Without `before`, it shows the fields of `after`. */
export function RecordChange({
  before,
  after,
}: {
  readonly before: TextRecord | null
  readonly after: TextRecord
}) {
  const changes = useMemo(() => listChanges(before ?? after, after), [before, after])
  const count = (change: FieldChange['change']) => changes.filter((each) => each.change === change).length
  const summary = (['changed', 'added', 'moved', 'removed'] as const)
    .flatMap((change) => (count(change) > 0 ? `${formatInteger(count(change))} ${change}` : []))
    .join(', ')
  const mayBeCut = [before?.value, after.value].some(
    (text) => text && text.length >= MIN_CUT_CHARACTERS && !/[}\]]\s*$/.test(text.slice(-10)),
  )
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- The keyboard must be able to scroll the record.
    <div className="record-change-scroll" role="group" aria-label="Record" tabIndex={0}>
      {mayBeCut && <p role="note">The value is very long. The preview shows only the beginning.</p>}
      <ChangeTable
        changes={changes}
        headings={
          before === null || summary === ''
            ? [before === null ? 'Field' : 'Nothing changes', 'Value']
            : [summary, 'Before', 'After']
        }
      />
    </div>
  )
}

interface ChangeTableProps {
  readonly changes: readonly FieldChange[]
  /** Of the names, and of one or two columns of values. */
  readonly headings: readonly ReactNode[]
}

export function ChangeTable({ changes, headings }: ChangeTableProps) {
  const [rowCount, setRowCount] = useState(ROWS_PER_STEP)
  const valueCount = headings.length - 1
  return (
    <>
      <PlainTable className="record-change" label="Fields">
        <thead>
          <tr>
            {headings.map((heading, index) => (
              <th scope="col" key={index}>
                {heading}
              </th>
            ))}
          </tr>
        </thead>
        <tbody className="mono">
          {changes.slice(0, rowCount).map(({ name, change, oldName, before, after }, index) => (
            // Names can repeat.
            <tr key={`${index} ${name}`} data-change={change}>
              <th scope="row">
                {change !== 'same' && (
                  <span className="record-change-mark" role="img" aria-label={change}>
                    {MARKS[change]}
                  </span>
                )}
                <FieldName name={name} />
              </th>
              {change === 'same' ? (
                <td colSpan={valueCount}>
                  <Text text={after ?? ''} otherText={null} maxLength={MAX_UNFOLDED_CHARACTERS.same} />
                </td>
              ) : (
                <>
                  {oldName === undefined ? (
                    <Side side="before" text={before} otherText={after} />
                  ) : (
                    <td className="secondary">
                      <span className="payload-word">was</span> <FieldName name={oldName} />
                    </td>
                  )}
                  <Side side="after" text={after} otherText={oldName === undefined ? before : null} />
                </>
              )}
            </tr>
          ))}
        </tbody>
      </PlainTable>
      {changes.length > rowCount && (
        <LinkButton onClick={() => setRowCount(rowCount + ROWS_PER_STEP)}>
          Show more of {plural(changes.length, 'field')}
        </LinkButton>
      )}
    </>
  )
}

/** A long path breaks after a dot. */
function FieldName({ name }: { readonly name: string }) {
  return name.split(/(?<=\.)/).map((part, index) => (
    <Fragment key={index}>
      {index > 0 && <wbr />}
      {part}
    </Fragment>
  ))
}

function Side(props: {
  readonly side: 'before' | 'after'
  readonly text: string | null
  readonly otherText: string | null
}) {
  const { side, text, otherText } = props
  if (text === null) return <td className="payload-word">missing</td>
  return (
    <td data-side={side}>
      <Text {...{ text, otherText }} maxLength={MAX_UNFOLDED_CHARACTERS.changed} />
    </td>
  )
}

function Text(props: {
  readonly text: string
  readonly otherText: string | null
  readonly maxLength: number
}) {
  const { text, otherText, maxLength } = props
  const [isUnfolded, setUnfolded] = useState(false)
  if (isUnfolded || text.length <= maxLength) return text
  let start = 0
  while (otherText !== null && start < text.length && text[start] === otherText[start]) start += 1
  start = Math.max(0, start - CONTEXT_CHARACTERS)
  return (
    <>
      {start > 0 && '…'}
      {text.slice(start, start + maxLength)}
      {text.length > start + maxLength && '…'}{' '}
      <LinkButton onClick={() => setUnfolded(true)}>Show all</LinkButton>
    </>
  )
}

/** Steps through the records of a sample, also with the keys `[` and `]`. */
export function SampleStepper(props: {
  readonly index: number
  readonly count: number
  readonly onChange: (index: number) => void
}) {
  const { index, count, onChange } = props
  const move = (step: number) => onChange((index + count + step) % count)
  useHotkeys([
    ['[', () => move(-1)],
    [']', () => move(1)],
  ])
  return (
    <span className="sample-stepper">
      <IconButton
        label="Previous record"
        shortcut="["
        icon={<ChevronLeft size={16} />}
        onClick={() => move(-1)}
      />
      <span className="figure" aria-live="polite">
        {index + 1} of {count}
      </span>
      <IconButton
        label="Next record"
        shortcut="]"
        icon={<ChevronRight size={16} />}
        onClick={() => move(1)}
      />
    </span>
  )
}
