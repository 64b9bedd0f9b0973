import protobuf from 'protobufjs'
import { expect, it } from 'vitest'
import { SeededRandom } from '../../../base/random.ts'
import { jsonSchemaFormat } from '../../../data/serde/model/json-schema-format.ts'
import { protobufFormat } from '../../../data/serde/model/protobuf-format.ts'
import type { Data } from '../../../data/serde/model/schema.ts'
import { writeReadableJson } from '../../../data/serde/model/write-json.ts'
import { Settings } from '../settings.ts'
import { guardLosses, LOSSES_SETTING } from './guard-losses.ts'

/** Both modes must agree with `isLossy`. */
function expectLoss(read: () => Data, isLossy: boolean) {
  let noteCount = 0
  const context = { isKey: false, noteChange: () => void (noteCount += 1) }
  const guard = (config: Record<string, string>) =>
    guardLosses(new Settings([LOSSES_SETTING], config), context)
  guard({})(read)
  expect(noteCount > 0).toBe(isLossy)
  const readStrictly = () => guard({ 'loupe.losses': 'fail' })(read)
  if (isLossy) expect(readStrictly).toThrow('value.converter.loupe.losses=warn')
  else readStrictly()
}

it('reports a JSON value exactly if it does not come back', () => {
  const toObject = (properties: object) => ({ type: 'object', properties })
  const schema = toObject({ a: { type: 'array', items: toObject({ b: { type: 'integer' } }) } })
  const read = jsonSchemaFormat.createReader({ type: 'JSON', text: JSON.stringify(schema), references: [] })
  const random = new SeededRandom(1)
  const extra = () => (random.below(5) === 0 ? { c: 1 } : {})
  for (let round = 0; round < 100; round += 1) {
    const text = JSON.stringify({ a: [1, 2].map((b) => ({ b, ...extra() })), ...extra() })
    const data = read(Buffer.from(text))
    expectLoss(() => read(Buffer.from(text)), writeReadableJson(data.schema, data.value) !== text)
  }
})

it('reports a Protobuf time or number exactly if Connect cannot hold it', () => {
  const text = `syntax = "proto3"; import "google/protobuf/timestamp.proto";
    message A { google.protobuf.Timestamp at = 1; uint64 id = 2; }`
  const read = protobufFormat.createReader({ type: 'PROTOBUF', text, references: [] })
  const random = new SeededRandom(1)
  for (let round = 0; round < 100; round += 1) {
    const unitNanos = [1, 1_000, 1_000_000][random.below(3)] ?? 1
    const nanos = (1 + random.below(999)) * unitNanos
    const isLarge = random.below(3) === 0
    const writer = protobuf.Writer.create().uint32(0).uint32(0x0a).fork().uint32(0x10).int32(nanos).ldelim()
    const bytes = writer
      .uint32(0x10)
      .uint64(String(2n ** 63n - (isLarge ? 0n : 1n)))
      .finish()
    expectLoss(() => read(Buffer.from(bytes)), unitNanos < 1_000_000 || isLarge)
  }
})
