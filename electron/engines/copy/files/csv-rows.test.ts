import fs from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { CsvReader } from './csv-rows.ts'
import { openInputFile } from './input-file.ts'
import { TextReader } from './text-reader.ts'

const folder = createTemporaryFolder()

it.each([
  ['a stray quote', 'id,t\na,"big\nb,x\nc,"ok"\n', [3, 4]],
  [
    'a company named Total, subtotals and a total',
    'name,n\na,1\nTotal,7\nSum,8\nb,2\nSum,2\nGrand Total,10\n',
    [2, 3, 5],
  ],
])('finds the rows with data in a table with %s, in each reading', async (_, content, expectedLines) => {
  const file = path.join(folder, 'a.csv')
  fs.writeFileSync(file, content)
  const reader = new CsvReader(new TextReader(await openInputFile(file, new AbortController().signal)), {})
  for (let reading = 0; reading < 2; reading += 1) {
    const lines = []
    for await (const rows of reader.chunks())
      lines.push(...rows.flatMap((row) => ('cells' in row ? row.line : [])))
    expect(lines).toEqual(expectedLines)
  }
})
