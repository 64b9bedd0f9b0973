import fs from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { listMessages } from '#contract/caveat'
import { openFileReader } from './file-source.ts'

const file = path.join(createTemporaryFolder(), 'a.csv')

async function read(text: string, scriptUsesTimestamp = false) {
  fs.writeFileSync(file, text)
  const options = {
    rowCount: 0,
    temporaryPath: null,
    scriptUsesTimestamp,
    signal: new AbortController().signal,
  }
  const reader = await openFileReader({ type: 'file', path: file }, options)
  const times = []
  for await (const chunk of reader.chunks()) times.push(...chunk.map(({ timestampMs }) => timestampMs))
  return { times, notes: listMessages(reader.caveats).join() }
}

it.each(['1772440200', '1772440200000', '1772440200000000', '1772440200000000000'])(
  'reads the timestamp %s in the unit that its digits tell',
  async (text) => {
    expect(await read(`key,value,timestamp\nk,v,${text}\n`)).toEqual({
      times: [1_772_440_200_000],
      notes: '',
    })
  },
)

it('reads seconds from before September 2001, which have nine digits', async () => {
  expect(await read('key,value,timestamp\nk,v,964982703\n')).toEqual({ times: [964_982_703_000], notes: '' })
})

it.each([
  ['an export', 'partition,offset,key,value,timestamp\n0,0,k,v,1772440200\n', false],
  ['a column of milliseconds', 'key,value,timestampMs\nk,v,1772440200\n', false],
  ['a script that converts them', 'key,value,timestamp\nk,v,1772440200\n', true],
])('keeps ten digits as milliseconds for %s', async (_, text, hasScript) => {
  expect(await read(text, hasScript)).toEqual({
    times: [1_772_440_200],
    notes: '',
  })
})
