/**
 * Shares the width of a table among its columns. The names that identify a row come first: lesser columns are hidden
 * before such a name is cut. Which columns are hidden does not depend on the content of a lesser column, because that
 * content often arrives later, and the table must not jump then.
 */
import { type Column, type ColumnLayout, columnWidth, MIN_COLUMN_WIDTH } from './columns.ts'

/** A longer name gets more room only if no other column needs it. */
export const MAX_NAME_COLUMNS = 70
const MAX_SHORT_NAME_COLUMNS = 36
/** A wider column of sentences would put the other cells of a row too far apart. */
const MAX_FLEXIBLE_WIDTH = 560
/** The padding of a cell. The first cell has 8 px more on its left. */
const CELL_PADDING = 16
const FIRST_CELL_PADDING = 24
/** The button in the header that lists the hidden columns. */
const HIDDEN_SIGN_WIDTH = 36

export interface FitOptions {
  readonly layout: ColumnLayout
  /** In pixels. */
  readonly room: number
  readonly characterWidth: number
  /** The length of the longest name in each column of names, in characters. */
  readonly nameLengths: Readonly<Record<string, number>>
  /** If false, a table that is too wide scrolls sideways. */
  readonly mayHide: boolean
  /** True if the header must leave room for the number of hidden columns. */
  readonly hasHiddenSign: boolean
  /** The rows are sorted by this column, so it stays. */
  readonly sortedColumnId: string | undefined
}

/** Returns the columns that fit, with their widths in pixels. Their sum exceeds the room only if none can give way. */
export function fitColumns<Row>(
  columns: readonly Column<Row>[],
  options: FitOptions,
): readonly { readonly column: Column<Row>; readonly width: number }[] {
  const { layout, sortedColumnId } = options
  const hasLongNames = columns.some(
    ({ id, isAlwaysVisible }) => isAlwaysVisible && (options.nameLengths[id] ?? 0) > MAX_SHORT_NAME_COLUMNS,
  )
  const allTracks = columns.map((column, index) => toTrack(column, index === 0, { ...options, hasLongNames }))
  const isLesser = ({ id, header, isAlwaysVisible }: Column<Row>) =>
    !isAlwaysVisible && header !== '' && id !== sortedColumnId && layout.visibility[id] !== true
  // Without a stated order, columns give way from the right.
  const lesserColumns = (options.mayHide ? columns.filter(isLesser) : [])
    .toReversed()
    .toSorted((left, right) => (left.priority ?? 0) - (right.priority ?? 0))
  const hidden = new Set<Column<Row>>()
  const listShown = () => allTracks.filter(({ column }) => !hidden.has(column))
  const findRoom = () => options.room - (options.hasHiddenSign && hidden.size > 0 ? HIDDEN_SIGN_WIDTH : 0)
  const doesFit = () => sum(listShown().map(({ claim }) => claim)) <= findRoom()
  for (const lesser of lesserColumns) if (!doesFit()) hidden.add(lesser)
  // A wide column can leave more room than was needed. Narrower ones take it, unless a name can use it.
  const needsRoom = listShown().some(({ column }) => column.nameOf !== undefined && !column.isAlwaysVisible)
  for (const lesser of needsRoom ? [] : [...hidden].reverse()) {
    hidden.delete(lesser)
    if (!doesFit()) hidden.add(lesser)
  }
  const [tracks, room] = [listShown(), findRoom()]
  let widths = tracks.map(({ least }) => least)
  for (const goal of ['claim', 'whole', 'most'] as const)
    widths = grow(
      widths,
      tracks.map((track) => track[goal]),
      room,
    )
  return tracks.map(({ column }, index) => ({ column, width: widths[index] ?? 0 }))
}

/**
 * A column is never narrower than `least`. Others give way for its `claim`. Spare room first makes names `whole`, and
 * then lets flexible columns grow to their `most`.
 */
function toTrack<Row>(
  column: Column<Row>,
  isFirst: boolean,
  options: FitOptions & { readonly hasLongNames: boolean },
) {
  const { layout, characterWidth, nameLengths, hasLongNames } = options
  const width = columnWidth(column, layout)
  if (layout.widths[column.id] !== undefined || (column.nameOf === undefined && !column.isFlexible))
    return { column, least: width, claim: width, whole: width, most: width }
  // The names of a lesser column arrive later, but they are usually long if those of the rows are.
  const expectsLongNames = column.nameOf !== undefined && !column.isAlwaysVisible && hasLongNames
  const least = expectsLongNames ? width : (column.minWidth ?? width)
  const toWidth = (length: number) =>
    Math.ceil(length * characterWidth) +
    (isFirst ? FIRST_CELL_PADDING : CELL_PADDING) +
    (column.besideName ?? 0)
  const length = nameLengths[column.id] ?? 0
  const whole = column.nameOf === undefined ? least : Math.max(width, toWidth(length))
  const claim =
    column.isAlwaysVisible && column.nameOf !== undefined
      ? Math.min(whole, Math.max(width, toWidth(MAX_NAME_COLUMNS)))
      : least
  const most = column.isFlexible ? Math.max(whole, column.maxWidth ?? MAX_FLEXIBLE_WIDTH) : whole
  return { column, least: Math.max(MIN_COLUMN_WIDTH, least), claim, whole, most }
}

/** Shares the spare room equally among the columns that are below their goals. */
function grow(widths: readonly number[], goals: readonly number[], room: number): number[] {
  const lacks = widths.map((width, index) => Math.max(0, (goals[index] ?? 0) - width))
  let spare = Math.max(0, room - sum(widths))
  let share = Number.POSITIVE_INFINITY
  for (const [index, lack] of lacks.toSorted((left, right) => left - right).entries()) {
    const equalShare = Math.floor(spare / (lacks.length - index))
    if (lack > equalShare) {
      share = equalShare
      break
    }
    spare -= lack
  }
  return widths.map((width, index) => width + Math.min(share, lacks[index] ?? 0))
}

function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0)
}
