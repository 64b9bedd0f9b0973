/** The sampled records before and after the rules, with one column for each field. */
import { Fragment } from 'react'
import type { CopyPlan, SampleRecord } from '#contract/copy'
import { listOpenedFields } from '#contract/logic/records/cells'
import { ValueView } from '#contract/logic/records/value-view'
import { KeyText } from '../../domain/records/payload-text.tsx'
import { Timestamp } from '../../domain/values/values.tsx'
import { PlainTable } from '../../ui/plain-table.tsx'

const MAX_FIELDS = 200
const MAX_PAIRS = 7

export function PreviewTable({
  rows,
  showsBefore,
}: {
  readonly rows: CopyPlan['rows']
  readonly showsBefore: boolean
}) {
  const pairs = rows
    .slice(0, showsBefore ? MAX_PAIRS : 2 * MAX_PAIRS)
    .map(({ before, after }, index) => ({ id: index, before: toCells(before), after: toCells(after) }))
  const names = [
    ...new Set(pairs.flatMap(({ before, after }) => [...after.fields.keys(), ...before.fields.keys()])),
  ]
  const isChanged = (name: string) =>
    pairs.some(({ before, after }) => before.fields.get(name) !== after.fields.get(name))
  // Changed fields come first, so that each rule can be checked.
  const changedNames = names.filter(isChanged)
  const fieldNames = [...new Set([...changedNames, ...names])].slice(0, MAX_FIELDS)
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- The keyboard must be able to scroll the table.
    <div className="copy-scroll" tabIndex={0}>
      <PlainTable className="copy-table copy-preview" label="Preview">
        <thead>
          <tr>
            {showsBefore && <td className="copy-side" />}
            <th className="copy-time">Timestamp</th>
            <th className="copy-count">Headers</th>
            <th>Key</th>
            {fieldNames.map((name) => (
              <th key={name}>{name || 'Value'}</th>
            ))}
          </tr>
        </thead>
        <tbody>
          {pairs.map(({ id, before, after }) => (
            <Fragment key={id}>
              {showsBefore && <Row side="Before" cells={before} other={before} fieldNames={fieldNames} />}
              <Row side={showsBefore ? 'After' : null} cells={after} other={before} fieldNames={fieldNames} />
            </Fragment>
          ))}
        </tbody>
      </PlainTable>
      {names.length > MAX_FIELDS && (
        <p className="muted">Only the first {MAX_FIELDS} fields are shown. All are copied.</p>
      )}
    </div>
  )
}

type Cells = ReturnType<typeof toCells>

function Row({
  side,
  cells,
  other,
  fieldNames,
}: {
  readonly side: string | null
  readonly cells: Cells
  readonly other: Cells
  readonly fieldNames: readonly string[]
}) {
  const { timestampMs } = cells
  return (
    <tr className={side === 'Before' ? 'copy-before' : undefined}>
      {side !== null && <th scope="row">{side}</th>}
      <td>{timestampMs === null ? <span className="muted">now</span> : <Timestamp ms={timestampMs} />}</td>
      <td className="copy-count" title={cells.headers}>
        {cells.headers === other.headers ? cells.headerCount : <mark>{cells.headerCount}</mark>}
      </td>
      <Cell text={cells.key} isKey isChanged={cells.key !== other.key} />
      {fieldNames.map((name) => (
        <Cell
          key={name}
          text={cells.fields.get(name)}
          isChanged={cells.fields.get(name) !== other.fields.get(name)}
        />
      ))}
    </tr>
  )
}

/** `text` is undefined for a missing field. */
function Cell({
  text,
  isChanged,
  isKey,
}: {
  readonly isKey?: boolean
  readonly text: string | null | undefined
  readonly isChanged: boolean
}) {
  const content =
    isKey && text ? (
      <KeyText text={text} />
    ) : (
      (text ?? <span className="muted">{text === null ? 'null' : isChanged ? 'removed' : ''}</span>)
    )
  return <td title={text ?? undefined}>{isChanged ? <mark>{content}</mark> : content}</td>
}

/** The fields are those of the records table. A value that is not a JSON object is one field without a name. */
function toCells({ timestampMs, key, value, headers }: SampleRecord) {
  const payload = { kind: 'json', text: value ?? '', isTruncated: true } as const // a preview can be cut
  const view = ValueView.open(payload.text)
  const paths = (listOpenedFields(payload) ?? []).slice(0, MAX_FIELDS + 1)
  const fields = new Map<string, string | null>(
    paths.length === 0
      ? [['', value]]
      : paths.map(({ path }) => [path.join('.'), view.find(path, { isCaseSensitive: true })[0]?.text ?? '']),
  )
  return {
    timestampMs,
    key,
    fields,
    headerCount: headers.length,
    headers: headers.map((header) => `${header.key}: ${header.value}`).join('\n'),
  }
}
