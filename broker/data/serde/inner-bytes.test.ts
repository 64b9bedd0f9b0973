import { expect, it } from 'vitest'
import { SeededRandom } from '../../base/random.ts'
import { Masker } from '../masking/masker.ts'
import { removeByteMarks } from '../paths/byte-marks.ts'
import { PayloadError } from '../payload-error.ts'
import { type BytesField, observeParts, readBytes, showBytes, withSourceForms } from './inner-bytes.ts'

const AVRO: BytesField = { name: 'data', notation: 'latin1', takesPlainUuid: false, isNumeric: false }
const PROTOBUF: BytesField = { name: 'data', notation: 'base64', takesPlainUuid: true, isNumeric: false }
const TEXTS = ['PAID', 'Zürich', 'q83vEg==', '0xab', '12', '{"a":1}', '7c9e6679-7425-40de-944b-e07fc1f90ae7']

/** Shows the values as SQL does, and reads each string for the target. A refused string is null. */
function moveValues(values: Buffer[], source: BytesField, target: BytesField) {
  const { text, innerParts } = observeParts(() =>
    JSON.stringify(values.map((each) => showBytes(each, source))),
  )
  return JSON.parse(removeByteMarks(text)).map((string: string) => {
    try {
      return withSourceForms(innerParts?.forms ?? [], () => readBytes(string, target))
    } catch (error) {
      if (error instanceof PayloadError) return null
      throw error
    }
  })
}

it.each([
  [AVRO, AVRO],
  [AVRO, PROTOBUF],
  [PROTOBUF, AVRO],
  [PROTOBUF, PROTOBUF],
])(
  'restores the bytes of strings without marks, and refuses only in a mixed field (%#)',
  (source, target) => {
    const random = new SeededRandom(1)
    const kinds = [
      () => Buffer.from(TEXTS[random.below(TEXTS.length)] ?? ''),
      () => Buffer.concat([Buffer.of(random.below(2) * 0xff), random.bytes(random.below(12))]),
      () => Buffer.from(random.bytes(16)).fill(0x80, 8, 9),
    ]
    for (let round = 0; round < 300; round += 1) {
      const usedKinds = kinds.filter(() => random.below(2) === 0)
      const values = usedKinds.flatMap((next) => [next(), next(), next()])
      const moved = moveValues(values, source, target)
      expect(usedKinds.length > 1 ? values.map((value, index) => moved[index] ?? value) : moved).toEqual(
        values,
      )
    }
  },
)

it('refuses a string with two meanings if its field has another name', () => {
  const values = [Buffer.from('PAID'), Buffer.from('{}')]
  expect(moveValues(values, PROTOBUF, { ...PROTOBUF, name: 'payload' })).toEqual([null, values[1]])
})

it.each([
  ['user_hash', Buffer.from('ann@example.org'), true],
  ['user_hash', Buffer.from('a@b.org'), true],
  ['digest', Buffer.from('\n\x0fann@example.org\x10\x01'), true],
  ['client_ip', Buffer.of(10, 0, 0, 7), true],
  ['trace_id', Buffer.from('4bf92f3577b34da6a3ce929d0e0e4736', 'hex'), false],
])('lets masking hide %s unless it looks like a hash (%#)', (name, bytes, isHidden) => {
  const masker = new Masker({ fields: [], patterns: ['{email}'] })
  for (const field of [AVRO, PROTOBUF]) {
    const shown = observeParts(() =>
      JSON.stringify({ a: showBytes(bytes, { ...field, name, isNumeric: true }) }),
    )
    expect(masker.mask(shown.text, shown).includes('••••')).toBe(isHidden)
  }
})
