import { describe, expect, it } from 'vitest'
import { type Column, DEFAULT_LAYOUT } from './columns.ts'
import { type FitOptions, fitColumns } from './fit-columns.ts'

const column = (id: string, options: Partial<Column<string>> = {}): Column<string> => ({
  id,
  header: id,
  width: 100,
  cell: () => null,
  ...options,
})

const COLUMNS = [
  column('name', { nameOf: (name) => name, isAlwaysVisible: true }),
  column('lag', { priority: 2 }),
  column('rate'),
  column('kind'),
  column('topic', { nameOf: (name) => name, priority: 1 }),
]

function fit(room: number, options: Partial<FitOptions> = {}, columns = COLUMNS) {
  const tracks = fitColumns(columns, {
    layout: DEFAULT_LAYOUT,
    room,
    characterWidth: 10,
    nameLengths: { name: 50 },
    mayHide: true,
    hasHiddenSign: false,
    sortedColumnId: undefined,
    ...options,
  })
  return Object.fromEntries(tracks.map((track) => [track.column.id, track.width]))
}

describe('fitColumns', () => {
  it('hides lesser columns in their order before it cuts a name', () => {
    expect(fit(2_000)).toEqual({ name: 524, lag: 100, rate: 100, kind: 100, topic: 100 })
    expect(fit(900)).toEqual({ name: 524, lag: 100, rate: 100, topic: 100 })
    expect(fit(650)).toEqual({ name: 524, lag: 100 })
    expect(fit(400)).toEqual({ name: 400 })
  })

  it('hides no column for more than 70 characters, but gives them room that is left', () => {
    expect(fit(1_150, { nameLengths: { name: 90 } })).toMatchObject({ name: 750, kind: 100 })
    expect(fit(2_000, { nameLengths: { name: 90 } })).toMatchObject({ name: 924 })
  })

  it('keeps a column that the user has chosen or sorted by, and a width that the user has set', () => {
    const layout = { widths: {}, visibility: { kind: true } }
    expect(fit(650, { layout, sortedColumnId: 'rate' })).toEqual({ name: 450, rate: 100, kind: 100 })
    expect(fit(650, { layout: { widths: { name: 200 }, visibility: {} } })).toMatchObject({
      name: 200,
      kind: 100,
    })
  })

  it('gives the room of a wide column that does not fit to a narrower one', () => {
    const columns = [column('time'), column('key', { width: 300 }), column('state'), column('note')]
    expect(fit(250, {}, columns)).toEqual({ time: 100, state: 100 })
  })

  it('moves nothing when the names of the last column arrive', () => {
    expect(fit(900, { nameLengths: { name: 50, topic: 60 } })).toEqual({ ...fit(900), topic: 176 })
  })

  it('lets a flexible column grow only after every name is whole', () => {
    const columns = [column('note', { isFlexible: true }), column('topic', { nameOf: (name) => name })]
    expect(fit(500, { nameLengths: { topic: 60 } }, columns)).toEqual({ note: 100, topic: 400 })
    expect(fit(800, { nameLengths: { topic: 60 } }, columns)).toEqual({ note: 184, topic: 616 })
  })
})
