import { Readable } from 'node:stream'
import { expect, it } from 'vitest'
import { SeededRandom } from '#broker/base/random'
import { listSeeds } from '#broker/testing/case-counts'
import { readLines } from './read-input.ts'

it.each(listSeeds(30))('reads the same lines wherever the chunks end (seed %i)', async (seed) => {
  const random = new SeededRandom(seed)
  const lines = [
    ...Array.from({ length: 60 }, () => ['', 'a', 'é😀', '\ufeffb', 'c\rd'][random.below(6)] ?? null),
    'z',
  ]
  const bytes = Buffer.concat([
    Buffer.from('\ufeff'),
    ...lines.flatMap((line) => [
      line === null ? Buffer.of(0xc3) : Buffer.from(line),
      Buffer.from(['\n', '\r\n'][random.below(line === 'z' ? 3 : 2)] ?? ''),
    ]),
  ])
  const chunks: Buffer[] = []
  for (let start = 0; start < bytes.length; start += chunks.at(-1)?.length ?? 0)
    chunks.push(bytes.subarray(start, start + 1 + random.below(seed)))
  const result: (string | null)[] = []
  for await (const part of readLines(Readable.from(chunks), new AbortController().signal))
    result.push(...part)
  expect(result).toEqual(lines)
})
