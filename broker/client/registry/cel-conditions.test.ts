import { expect, it, onTestFinished, vi } from 'vitest'
import { openSchemaCodec } from '../../data/serde/open-schema-codec.ts'
import { withConditions } from './write-rules.ts'

const AVRO_FIELDS = {
  id: 'long',
  price: 'double',
  note: ['null', 'string'],
  mail: ['null', 'string'],
  at: { type: 'long', logicalType: 'timestamp-millis' },
}
const SAMPLES = {
  AVRO: [
    JSON.stringify({
      type: 'record',
      name: 'A',
      fields: Object.entries(AVRO_FIELDS).map(([name, type]) => ({ name, type })),
    }),
    '{"id":9007199254740993,"price":3,"note":null,"mail":"a@example.com","at":"1969-12-31T23:59:59.500Z"}',
  ],
  JSON: ['{}', '{"n":7,"list":[1.5],"text":"a;b","none":null}'],
  PROTOBUF: [
    `syntax = "proto3"; import "google/protobuf/timestamp.proto"; enum E { X = 0; Y = 1; }
    message M { uint64 big_id = 1; string name = 2; optional int32 n = 3; M next = 4; E e = 5; map<int64, string> names = 6; repeated sint32 list = 7; google.protobuf.Timestamp at = 8; }`,
    '{"bigId":"18446744073709551615","n":0,"e":"Y","names":{"-5":"a"},"list":[-1],"at":"2020-01-01T00:00:00Z"}',
  ],
} as const

async function write(type: keyof typeof SAMPLES, expr: string, more = {}) {
  const [text, value] = SAMPLES[type]
  const schema = {
    type,
    text,
    references: [],
    ruleSet: { domainRules: [{ name: 'r', type: 'CEL', kind: 'CONDITION', mode: 'WRITE', expr, ...more }] },
  }
  return (await withConditions(openSchemaCodec(schema), schema)).encode(value)
}

it.each([
  ['AVRO', 'message.id - 9007199254740992 == 1 && message.price / 2.0 == 1.5'],
  ['AVRO', 'message.note == null && message.mail.isEmail()'],
  ['AVRO', 'message.at == timestamp("1969-12-31T23:59:59.5Z") && message.at < now'],
  ['JSON', 'message.n / 2 == 3 && message.list.all(x, x > 1.0) && message.text == "a;b"'],
  ['JSON', 'has(message.none) && !has(message.other) && message.text.matches("^a.b$")'],
  ['PROTOBUF', 'message.big_id == 18446744073709551615u && message.e == 1 && message.list == [-1]'],
  ['PROTOBUF', 'message.name == "" && !has(message.name) && has(message.n)'],
  ['PROTOBUF', '!has(message.next) && message.next.next.n == 0'],
  ['PROTOBUF', 'message.names[-5] == "a" && message.at.getFullYear() == 2020'],
] as const)('in %s, %s holds, and its opposite refuses the record', async (type, expression) => {
  await write(type, expression)
  await expect(write(type, `!(${expression})`)).rejects.toThrow('breaks the rule r')
})

it('obeys guards and the action NONE', async () => {
  await write('JSON', 'message.n == 1 ; false')
  await write('JSON', 'false', { onFailure: 'NONE' })
  await expect(write('JSON', 'message.n == 7 ; false')).rejects.toThrow('breaks')
})

it.each(['message.', 'message.other > 1', 'unknown(1)', 'message.n', 'int(message.text) > 0'])(
  'refuses the record if %s gives no answer, and quotes no value',
  async (expression) => {
    await expect(write('JSON', expression)).rejects.toThrow(/^(?!.*a;b).*cannot be evaluated/s)
  },
)

it.each([
  'int("")',
  'uint(" ")',
  'uint("-1")',
  'int("9223372036854775808")',
  'double("")',
  'double("abc")',
  'timestamp("2026-02-30T00:00:00Z")',
])('has no value for %s', async (call) => {
  await expect(write('JSON', `string(${call}) != "x"`)).rejects.toThrow('cannot be evaluated')
})

it.each([
  'int("-9007199254740993") == -9007199254740993 && uint("7") == 7u && double("-1.5e1") == -15.0',
  'timestamp(1) == timestamp("1970-01-01T00:00:01Z")',
  'timestamp("2026-03-08T02:30:00Z").getHours() == 2',
  'timestamp("2026-07-01T00:30:00Z").getDayOfYear() == 181',
  'timestamp("2026-12-31T23:59:59.9999Z").getFullYear("UTC") == 2026',
  'timestamp("2026-06-30T22:30:00Z").getDate("Europe/Berlin") == 1',
  'timestamp(0).getHours("America/St_Johns") == 20 && timestamp(0).getMinutes("-00:15") == 45',
  'duration("2h").getHours() == 2',
])('%s holds on a machine with daylight saving time', async (expression) => {
  vi.stubEnv('TZ', 'America/New_York')
  onTestFinished(() => void vi.unstubAllEnvs())
  await expect(write('JSON', expression)).resolves.toBeDefined()
})
