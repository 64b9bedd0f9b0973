/** Writes one record under generated CEL conditions, with Confluent's Python serializer and with Loupe. */
import { expect, it } from 'vitest'
import { SeededRandom } from '#broker/base/random'
import { withConditions } from '#broker/client/registry/write-rules'
import { openSchemaCodec } from '#broker/data/serde/open-schema-codec'
import { pickSeed } from '#broker/testing/case-counts'
import { REQUIRES_PYTHON, runPython } from '../clients/external-clients.ts'

const SCHEMA = JSON.stringify({
  type: 'record',
  name: 'Item',
  fields: [
    { name: 'count', type: 'long' },
    { name: 'price', type: { type: 'bytes', logicalType: 'decimal', precision: 9, scale: 2 } },
  ],
})
/** Prints the text of each expression, or null if it has none. */
const PROGRAM = `
import decimal, json, sys
from confluent_kafka.schema_registry import *
from confluent_kafka.schema_registry.avro import AvroSerializer
from confluent_kafka.schema_registry.rule_registry import RuleRegistry
from confluent_kafka.schema_registry.rules.cel.cel_executor import CelExecutor
from confluent_kafka.serialization import MessageField, SerializationContext
class Recorder(CelExecutor):
    def transform(self, context, message):
        results[-1] = str(super().transform(context, message))
        return True
results, rules = [], RuleRegistry()
rules.register_executor(Recorder())
client = SchemaRegistryClient.new_client({'url': 'mock://'})
for index, expression in enumerate(json.loads(sys.argv[2])):
    results.append(None)
    rule = Rule('r', '', RuleKind.CONDITION, RuleMode.WRITE, 'CEL', None, None, expression, None, 'NONE', False)
    client.register_schema(f'{index}-value', Schema(sys.argv[1], 'AVRO', [], None, RuleSet(None, [rule])))
    write = AvroSerializer(client, None, conf={'auto.register.schemas': False, 'use.latest.version': True}, rule_registry=rules)
    write({'count': 7, 'price': decimal.Decimal('12.50')}, SerializationContext(str(index), MessageField.VALUE))
print(json.dumps(results))
`
const LITERALS = [
  '0',
  '0.00',
  '1',
  '-1.5',
  '2.50',
  '0.125',
  '-0.005',
  '144',
  '1e3',
  '9007199254740993.1',
  'x',
]
const OTHERS = [
  ...['/items/7', 'https://example.org/a?b#c', 'a b#c'].map((text) => `"${text}".isUriRef() ? "yes" : "no"`),
  ...[0, 3, 6, 4].map((digits) => `string(int(timestamp(1700000000000 / 1000, ${digits})))`),
  'message.price == decimal("12.5") && message.price in [decimal(12.5)] ? "yes" : "no"',
  'string(decimal(b"\\x04\\xe2", 2))',
]

function generate(random: SeededRandom): string {
  const pick = (items: readonly string[]) => items[random.below(items.length)] ?? ''
  const term = (depth: number): string =>
    [
      () => `decimal("${pick(LITERALS)}")`,
      () =>
        pick([
          'message.price',
          'decimal(message.price)',
          'decimal(message.count)',
          'decimal(0.1)',
          'decimal(2.0)',
        ]),
      () => `decimals.${pick(['neg', 'abs', 'round', 'trunc', 'floor', 'ceil', 'sqrt'])}(${term(depth - 1)})`,
      () => `decimals.${pick(['round', 'trunc'])}(${term(depth - 1)}, ${random.below(5) - 1})`,
      () =>
        `decimals.${pick(['add', 'sub', 'mul', 'div', 'div', 'mod', 'greatest', 'least'])}(${term(depth - 1)}, ${term(depth - 1)})`,
    ][depth === 0 ? random.below(2) : 2 + Math.min(2, random.below(4))]?.() ?? ''
  if (random.below(4) > 0) return `string(${term(1 + random.below(2))})`
  return `decimals.${pick(['eq', 'lt', 'le', 'gt', 'ge'])}(${term(1)}, ${term(0)}) ? "yes" : "no"`
}

it('computes what the Python executor computes, and fails where it fails', REQUIRES_PYTHON, async () => {
  const random = new SeededRandom(pickSeed())
  const expressions = [...OTHERS, ...Array.from({ length: 300 }, () => generate(random))]
  const output = await runPython(['-c', PROGRAM, SCHEMA, JSON.stringify(expressions)])
  const results: (string | null)[] = JSON.parse(/^\[.*\]$/m.exec(output)?.[0] ?? output)
  const differences: string[] = []
  for (const [index, result] of results.entries()) {
    const expr = `(${expressions[index]}) == "${result}"`
    const rule = { name: 'r', type: 'CEL', kind: 'CONDITION', mode: 'WRITE', expr }
    const schema = { type: 'AVRO', text: SCHEMA, references: [], ruleSet: { domainRules: [rule] } } as const
    const codec = await withConditions(openSchemaCodec(schema), schema)
    const outcome = await Promise.resolve()
      .then(() => codec.encode('{"count":7,"price":12.5}'))
      .then(() => 'equal', String)
    if (!outcome.includes(result === null ? 'cannot be evaluated' : 'equal'))
      differences.push(`${expr}: ${outcome.slice(0, 60)}`)
  }
  expect(differences).toEqual([])
  expect(results.filter((result) => result !== null).length).toBeGreaterThan(results.length / 2)
})
