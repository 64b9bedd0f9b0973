import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { pickSeed } from '../../testing/case-counts.ts'
import { readOtlpValues } from './otlp-values.ts'

const lengthDelimitedField = (fieldNumber: number, ...parts: Buffer[]) =>
  Buffer.concat([Buffer.of(fieldNumber * 8 + 2, Buffer.concat(parts).length), ...parts])
const dataPoint = (value: number) =>
  lengthDelimitedField(1, Buffer.of(4 * 8 + 1), Buffer.from(Float64Array.of(value).buffer))
const metric = (name: string, typeFieldNumber: number) =>
  lengthDelimitedField(
    2,
    lengthDelimitedField(1, Buffer.from(name)),
    lengthDelimitedField(typeFieldNumber, dataPoint(2), dataPoint(5)),
  )
const PUSH_PAYLOAD = lengthDelimitedField(
  1,
  lengthDelimitedField(2, metric('latency.max', 5), metric('sent.total', 7), metric('bad name', 5)),
)

it('returns the largest data point of a Gauge metric, and the total of the data points of a Sum metric', () => {
  expect(Object.fromEntries(readOtlpValues(PUSH_PAYLOAD))).toEqual({ 'latency.max': 5, 'sent.total': 7 })
})

it('ignores the malformed parts of a push', async () => {
  await fc.assert(
    fc.property(fc.nat(PUSH_PAYLOAD.length - 1), fc.nat(255), (index, byte) =>
      [...readOtlpValues(Buffer.from(PUSH_PAYLOAD).fill(byte, index, index + 1)).values()].every(
        Number.isFinite,
      ),
    ),
    { seed: pickSeed(), numRuns: 500 },
  )
})
