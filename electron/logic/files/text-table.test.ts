import * as fc from 'fast-check'
import Papa from 'papaparse'
import { expect, it } from 'vitest'
import { CsvForm, formatCsvText } from '#broker/data/text/csv-text'
import { cellText, filledWidth, readTable } from './text-table.ts'

const readCells = (text: string) =>
  [...readTable(text).rows()]
    .filter((row) => filledWidth(row) > 0)
    .map((row) => row.cells.slice(0, filledWidth(row)))

it.each([
  'id,name\n1,"a, b"\n2,c',
  '\ufeffid;name\r\n1;a, b\n2;c\r',
  'id\tname\n\n1\ta, b\n\t\n2\tc\n',
  'id | name\n1 | a, b\n2 | c\n',
  ' id , name \n 1 , "a, b" \n2,\u00a0c',
  '```csv\nid,name\n1,"a, b"\n2,c\n```\n',
  'sep=;\nid;name\n1;a, b\n2;c',
  'Customers\n\nid,name\n1,"a, b"\n2,c',
  'Customers, March;;\n;;\nid;name;\n1;a, b;\n2;c;',
  '# made by a tool, version 2\nid,name\n1,"a, b"\n2,c',
  'id,name\n1,"a, b",\n2,c,',
])('reads the table in %j', (text) => {
  expect(readCells(text)).toEqual([
    ['id', 'name'],
    ['1', 'a, b'],
    ['2', 'c'],
  ])
})

it('does not split a single column at a separator that few values contain', () => {
  expect(readCells('name\na;b\nc\nd')).toEqual([['name'], ['a;b'], ['c'], ['d']])
})

it('keeps quoted spaces and line ends, tells null from empty, and counts lines', () => {
  expect([...readTable('a,b\n" x\r\ny ",""\n"Big" box,').rows()]).toEqual([
    { line: 1, cells: ['a', 'b'] },
    { line: 2, cells: [' x\r\ny ', ''] },
    { line: 4, cells: ['"Big" box', null] },
  ])
})

it('names the line of a quote that is not closed', () => {
  expect(() => readCells('a,b\n1,"x\n2,y')).toThrow('opens on line 2 is never closed')
})

it('reads back every text that an export writes, and agrees with Papa Parse', async () => {
  const text = fc.string({ unit: fc.constantFrom(...'a1 ,;|\t\r\n"=-@#'.split('')), minLength: 1 })
  await fc.assert(
    fc.property(fc.array(fc.tuple(text, text)), fc.constantFrom(...CsvForm.options), (values, form) => {
      const rows = [['a', 'b'], ...values]
      const csv = rows.map((cells) => cells.map((cell) => formatCsvText(cell, form)).join(',')).join('\r\n')
      const tableRows = [...readTable(csv).rows()]
      expect(tableRows.map((row) => [cellText(row, 0), cellText(row, 1)])).toEqual(rows)
      expect(tableRows.map(({ cells }) => cells)).toEqual(
        Papa.parse(csv, { delimiter: ',', newline: '\r\n' }).data,
      )
    }),
    { seed: 1, numRuns: 300 },
  )
})
