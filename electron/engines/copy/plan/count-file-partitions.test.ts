import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { MIB } from '#broker/base/units'
import { countFilePartitions } from './count-file-partitions.ts'

const toLine = (partition: number, value = ''): string =>
  `{"partition":${partition},"offset":0,"value":"${value}"}\n`

function count(text: string, partition = 'partition'): Promise<number | null> {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'loupe-test-'))
  onTestFinished(() => fs.rmSync(folder, { recursive: true }))
  const filePath = path.join(folder, 'export.ndjson')
  fs.writeFileSync(filePath, text)
  return countFilePartitions(filePath, {
    columns: { key: null, value: 'value', headers: null, timestamp: null, partition },
  })
}

it.for([0, 1, 13, 14, 31])(
  'finds a partition whose line starts %i bytes before the end of a chunk',
  async (gapBytes) => {
    const first = toLine(0, 'x'.repeat(MIB - gapBytes - toLine(0).length))
    expect(await count(first + toLine(41) + toLine(2))).toBe(42)
  },
)

it('reads a last line without a line break', async () => {
  expect(await count(`${toLine(0)}\n${toLine(7).trim()}`)).toBe(8)
})

it('leaves an edited line, and another column of partitions, to the parser', async () => {
  expect(await count(`${toLine(0)}{"offset":0,"partition":9}\n`)).toBeNull()
  expect(await count(toLine(0), 'shard')).toBeNull()
})
