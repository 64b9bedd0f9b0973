/** Shows a `Figure` of the contract. A number that is not exact has a mark, whose tooltip gives the reason. */
import type { ReactNode } from 'react'
import { formatCompact, plural } from '#broker/data'
import { ACCURACY_MARKS, type Figure, isZero, numberOf } from '#contract/figure'
import { HIGH_LAG_RECORDS } from '#logic/health/group-rows'
import { Tooltip } from '../../ui/tooltip.tsx'
import { Count, MissingValue } from './values.tsx'
import './figure-value.css'

export interface FigureValueProps {
  /** Undefined while it is not loaded. */
  readonly figure: Figure | null | undefined
  /** Shows the number. Default: all its digits. */
  readonly format?: (value: number) => ReactNode
  /** True outside a table. Words then stand for the sign, and the mark takes the focus. */
  readonly hasWords?: boolean
}

export function FigureValue({ figure, format = formatCount, hasWords = false }: FigureValueProps) {
  if (figure === null || figure === undefined) return <MissingValue />
  if (figure.kind === 'unknown') return <MissingValue reason={figure.reason} />
  if (figure.kind === 'exact') return format(figure.value)
  const { sign, words } = ACCURACY_MARKS[figure.kind]
  const marked = (
    <span
      className="inexact"
      data-csv-note={words}
      {...(hasWords ? { tabIndex: 0, role: 'note' } : { title: figure.reason })}
    >
      <span data-csv="">{hasWords ? words : sign} </span>
      {format(figure.roughValue)}
    </span>
  )
  return hasWords ? <Tooltip label={figure.reason}>{marked}</Tooltip> : marked
}

/** Shows consumer lag as a number of records. A plain number is exact. */
export function LagBadge({ value }: { readonly value: Figure | number | null | undefined }) {
  const format = (lag: number) => (
    <span
      data-csv={lag}
      className={lag === 0 ? 'lag lag--none' : lag < HIGH_LAG_RECORDS ? 'lag' : 'lag lag--high'}
      title={`${plural(lag, 'record')} behind`}
    >
      {formatCompact(lag)}
    </span>
  )
  return typeof value === 'number' ? format(value) : <FigureValue figure={value} format={format} />
}

/** Shows the records of a topic. An empty topic is muted. */
export function RecordCount({ figure }: Pick<FigureValueProps, 'figure'>) {
  return (
    <span className={isZero(figure) ? 'muted nowrap' : 'nowrap'}>
      <FigureValue figure={figure} />
    </span>
  )
}

/** Returns the noun that follows a figure, such as `records`. */
export function nounFor(figure: Figure | undefined, noun: string): string {
  return numberOf(figure) === 1 ? noun : `${noun}s`
}

function formatCount(value: number): ReactNode {
  return <Count value={value} />
}
