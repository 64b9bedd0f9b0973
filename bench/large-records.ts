/** The shapes of the records of `large-inputs.bench.ts`. Each record is a JSON object with `id` and `email`. */
import { createHash } from 'node:crypto'
import fs from 'node:fs'
import { range } from '../electron/testing/everyday/fill-cluster.ts'

const WIDE_FIELD_COUNT = 2_000
const DEPTH = 100
const ITEM_COUNT = 20_000

/** Returns the other fields of the record with this id. */
export type Shape = (id: number) => string

export const SHAPES: Readonly<Record<string, Shape>> = {
  small: (id) => `"amount":${id % 997}.5,"note":"${randomText(id, 75)}"`,
  '10 kB': (id) => `"body":"${randomText(id, 10_000)}"`,
  '10 MB': (id) => `"body":"${randomText(id, 10_000_000)}"`,
  wide: (id) =>
    range(WIDE_FIELD_COUNT)
      .map((index) => `"field${index}":${(id + index) % 1_000}`)
      .join(),
  'long list': (id) =>
    `"items":[${range(ITEM_COUNT)
      .map((index) => `{"email":"user${id}-${index}@example.com","n":${index}}`)
      .join()}]`,
  deep: (id) =>
    `${range(DEPTH)
      .map((level) => `"n":${id + level},"child":{`)
      .join('')}${'}'.repeat(DEPTH)}`,
}

/** Returns the number of records that fill `sizeBytes`, rounded up. */
export function countRecords(shape: Shape, sizeBytes: number): number {
  return Math.ceil(sizeBytes / toLine(shape, 100_000).length)
}

/** Writes a key, a tab and a value in each line. */
export function writeRecords(file: string, shape: Shape, count: number): void {
  const descriptor = fs.openSync(file, 'w')
  for (let id = 0; id < count; id += 1) fs.writeSync(descriptor, toLine(shape, id))
  fs.closeSync(descriptor)
}

function toLine(shape: Shape, id: number): string {
  return `order-${id}\t{"id":${id},"email":"user${id}@example.com",${shape(id)}}\n`
}

/** The text does not compress well, and no two records share it. */
function randomText(seed: number, length: number): string {
  return createHash('shake128', { outputLength: Math.ceil(length * 0.75) })
    .update(String(seed))
    .digest('base64')
}
