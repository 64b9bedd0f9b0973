import { expect, it } from 'vitest'
import { SeededRandom } from '#broker/base/random'
import { listSeeds } from '#broker/testing/case-counts'
import { KeyFollower } from '../../engines/write/keys/key-follower.ts'
import { planWrite } from '../../engines/write/plan-write.ts'
import { TopicFitter } from '../../engines/write/topic-fitter.ts'
import { encodeBatch } from '../../services/producing/record-feed.ts'
import { readLineBatches } from './line-batches.ts'

const fitter = new TopicFitter(
  planWrite({ topic: 'lines', partitionCount: 1, records: [], hasFailed: false }, {}),
)
const follower = new KeyFollower(fitter, {
  // The login may not read the topic, so a tombstone searches nothing.
  client: {
    metadata: async () => ({
      topics: new Map([['lines', { error: null, partitions: [], authorizedOperations: 0 }]]),
    }),
  } as never,
  schemas: null,
  signal: new AbortController().signal,
})
const LINES = ['', 'a→', 'é→😀→', '\ufeffb→b', '→c\rd', `long→${'x'.repeat(50)}`]
const FAULTS = [
  { line: Buffer.from('z→z'), reason: null },
  { line: Buffer.of(0xc3), reason: 'is not UTF-8' },
  { line: Buffer.from('z'), reason: 'has no key separator (→)' },
]

/** As `openStdin` reads a file. */
async function* reuseMemory(chunks: Buffer[]) {
  const memory = Buffer.alloc(Math.max(...chunks.map(({ length }) => length)))
  for (const chunk of chunks) yield memory.subarray(0, chunk.copy(memory.fill(0)))
}

it.each(listSeeds(60))('gives the same records wherever the chunks end (seed %i)', async (seed) => {
  const random = new SeededRandom(seed)
  const separator = seed % 2 === 0 ? '→' : undefined
  const last = FAULTS[random.below(separator ? 3 : 2)] ?? expect.unreachable()
  const lines = Array.from({ length: 60 }, () => LINES[random.below(LINES.length)] ?? '')
  const input = Buffer.concat([
    Buffer.from(`\ufeff${lines.map((line) => line + (random.below(2) ? '\n' : '\r\n')).join('')}`),
    last.line,
    Buffer.from(['\n', '\r\n'][random.below(3)] ?? ''),
  ])
  const chunks: Buffer[] = []
  for (let start = 0; start < input.length; start += chunks.at(-1)?.length ?? 0)
    chunks.push(input.subarray(start, start + 1 + random.below(seed * 4)))
  const rules = {
    signal: new AbortController().signal,
    separator,
    maxLineBytes: 50,
    window: { maxBytes: 70 },
  }
  const found: unknown[] = []
  const read = async () => {
    for await (const { bytes, lineNumbers } of readLineBatches(reuseMemory(chunks), rules)) {
      const records = {
        bytes,
        keys: separator ? { separator } : { text: null },
        keyEncoding: {},
        valueEncoding: {},
        // With a header, the records take the way through texts.
        headers: seed % 3 === 0 ? [{ key: 'h', value: { type: 'null' } }] : [],
        partition: null,
        hasTombstones: true,
      }
      const { encodedRecords } = await encodeBatch({ records } as never, null, follower)
      expect(lineNumbers.slice(0, -1).filter((number) => lines[number - 1]?.startsWith('long'))).toEqual([])
      for (const [index, { key, value }] of encodedRecords.entries())
        found.push([lineNumbers[index], key && String(key), value && String(value)])
    }
  }
  if (last.reason === null) await read()
  else await expect(read()).rejects.toThrow(`Line 61 ${last.reason}`)
  const expected = [...lines, last.reason === null ? String(last.line) : ''].flatMap((line, index) => {
    const [key, ...values] = line.split('→')
    return line === ''
      ? []
      : [separator ? [index + 1, key, values.join('→') || null] : [index + 1, null, line]]
  })
  expect(found).toEqual(expected)
})

it('refuses lines that end with CR, instead of writing them as one record', async () => {
  const { signal } = new AbortController()
  const rules = { signal, separator: undefined, maxLineBytes: 50, window: { maxBytes: 70 } }
  await expect(readLineBatches(reuseMemory([Buffer.from('a\rb\r')]), rules).next()).rejects.toThrow(
    'end with CR',
  )
})
