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
    note: 'Adds up rows with the same at. Where at is NULL, n is 9.',
  })
})

it.each([
  [['count_star()', 'code'], 'code', 'count_star()'],
  [['code', 'count_star()'], 'code', 'count_star()'],
  [['failures', 'http_status'], 'http_status', 'failures'],
  [['_partition', 'size'], '_partition', 'size'],
])('plots the measure of %s by the group', (names, x, y) => {
  expect(chooseDefaultAxes(names.map((name) => ({ name, type: 'BIGINT' })))).toMatchObject({ x, y })
})

it.each([
  [
    ['2027-01-01', '2027-01-03', '2027-01-04'],
    [1, undefined, 1, 1],
  ],
  [
    ['2027-01-01', '2027-02-01', '2027-03-01', '2027-05-01'],
    [1, 1, 1, undefined, 1],
  ],
  [
    ['2027-01-01 00:00:01', '2027-01-01 00:00:02', '2027-01-01 00:09:02'],
    [1, 1, 1],
  ],
])('ends the line of %s only at a bucket without rows', (times, values) => {
  const columns = [
    { name: 'at', type: 'TIMESTAMP' },
    { name: 'n', type: 'BIGINT' },
  ]
  const { points } = buildChartModel(
    columns,
    times.map((time) => [time, '1']),
    { x: 'at', y: 'n', series: '' },
  )
  expect(points.map((point) => point.values[0])).toEqual(values)
})
