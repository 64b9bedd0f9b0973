import { expect, it } from 'vitest'
import { buildChartModel, chooseDefaultAxes } from './chart-model.ts'

it('builds one series per value of the series column, sorts the points by time, and adds a note if rows were summed', () => {
  const columns = [
    { name: 'at', type: 'TIMESTAMP' },
    { name: 'city', type: 'VARCHAR' },
    { name: 'n', type: 'HUGEINT' },
  ]
  const axes = { x: 'at', y: 'n', series: 'city' }
  const rows = [
    ['1970-01-01 00:00:02', 'Gent', '-5'],
    ['1970-01-01 00:00:01', 'Wien', '1'],
    ['1970-01-01 00:00:01', 'Wien', '2'],
    [null, 'Graz', '9'],
  ]
  expect(chooseDefaultAxes(columns)).toEqual(axes)
  expect(buildChartModel(columns, rows, axes)).toMatchObject({
    series: ['Gent', 'Wien'],
    points: [
      { atMs: 1_000, values: [undefined, 3] },
      { atMs: 2_000, values: [-5] },
    ],
    note: 'Adds up rows with the same at.',
  })
})
