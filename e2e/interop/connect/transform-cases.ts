/** Generates records, and for each a config of one of Kafka's transforms. */
import type { Random } from '../../../broker/base/random.ts'
import type { Config } from '../../../broker/ecosystem/connect/settings.ts'

/** The key and the value are envelopes of JsonConverter. */
export interface TransformCase {
  readonly name: string
  readonly config: Config
  readonly record: {
    readonly topic: string
    readonly key: string | null
    readonly value: string | null
    readonly headers: readonly (readonly [string, string])[]
  }
}

/** A schema and a value, as JSON text, so that 64-bit numbers stay exact. */
interface Sample {
  readonly schema: string
  readonly payload: string
}

const PACKAGE = 'org.apache.kafka.connect.transforms'
const MAX_DEPTH = 2
const NAMES = ['a', 'b', 'c', 'größe']
const CAST_TYPES = ['int8', 'int16', 'int32', 'int64', 'float32', 'float64', 'boolean', 'string']
const DATE_PATTERNS = ['yyyy-MM-dd', "yyyy-MM-dd'T'HH:mm:ss.SSSXXX", 'yyyyMMddHH', 'EEE, d MMM yy hh:mm a Z']
const logical = (type: string, name: string) =>
  `"type":"${type}","name":"org.apache.kafka.connect.data.${name}","version":1`
/** The start of each schema, with values at the limits of its type. */
const PRIMITIVES: readonly (readonly [schema: string, payloads: readonly string[]])[] = [
  ['"type":"int8"', ['0', '-128', '127']],
  ['"type":"int16"', ['1', '-32768', '300']],
  ['"type":"int32"', ['7', '-2147483648', '70000']],
  ['"type":"int64"', ['-1', '-1500', '1709212455123', '1709212455', '9007199254740993']],
  ['"type":"float"', ['0.5', '-1.1', '1.5E7', '2.0']],
  ['"type":"double"', ['0.1', '-300.75', '1.0E21', '5.0']],
  ['"type":"boolean"', ['true', 'false']],
  [
    '"type":"string"',
    ['""', '"12"', '"-1.5"', '"TRUE"', '"Zoë \\"😀\\""', '"2024-02-29"', '"2024-02-29T13:14:15.123+02:00"'],
  ],
  ['"type":"bytes"', ['""', '"AP8="']],
  [`${logical('bytes', 'Decimal')},"parameters":{"scale":"2"}`, ['"AA=="', '"MDk="', '"z8c="']],
  [logical('int32', 'Date'), ['0', '19782', '-365']],
  [logical('int32', 'Time'), ['0', '47655123']],
  [logical('int64', 'Timestamp'), ['1709212455123', '1709164800000', '-1500']],
]

/** Each of the `count` rounds has one or two cases for each transform and each predicate. */
export function generateCases(random: Random, count: number): TransformCase[] {
  const generator = new CaseGenerator(random)
  return Array.from({ length: count }, () => generator.nextCases()).flat()
}

class CaseGenerator {
  readonly #random: Random

  constructor(random: Random) {
    this.#random = random
  }

  nextCases(): TransformCase[] {
    const toCase = (name: string, config: Config, isWhole = false): TransformCase => ({
      name,
      config: { transforms: 't', ...config },
      record: {
        topic: this.#pick(['orders', 'shop.public.orders', 'a-b_1']),
        key: this.#envelope(isWhole),
        value: this.#envelope(isWhole),
        headers: this.#someNames().map((key) => [key, 'text']),
      },
    })
    const transforms = this.#transforms().map(([name, settings, isWhole]) => {
      const all = { type: `${PACKAGE}.${name}`, 'replace.null.with.default': this.#flag(), ...settings }
      return toCase(name.replace(/\$.*/, ''), addPrefix('transforms.t.', all), isWhole)
    })
    const predicates = Object.entries({
      HasHeaderKey: { name: this.#pick(NAMES) },
      RecordIsTombstone: {},
      TopicNameMatches: { pattern: this.#pick(['orders', 'shop\\..*', '\\w+', 'a|orders', '(?i)ORDERS']) },
    }).map(([name, settings]) =>
      toCase(name, {
        predicates: 'p',
        ...addPrefix('predicates.p.', { type: `${PACKAGE}.predicates.${name}`, ...settings }),
        ...addPrefix('transforms.t.', { type: `${PACKAGE}.Filter`, predicate: 'p', negate: this.#flag() }),
      }),
    )
    return [...transforms, ...predicates]
  }

  #transforms(): (readonly [name: string, settings: Config, isWhole?: boolean])[] {
    const part = this.#pick(['$Key', '$Value'])
    const [field, names] = [this.#pick(NAMES), this.#someNames()]
    const fields = names.join(',')
    const time = {
      'target.type': this.#pick(['string', 'unix', 'Date', 'Time', 'Timestamp']),
      format: this.#pick(DATE_PATTERNS),
      'unix.precision': this.#pick(['seconds', 'milliseconds', 'microseconds', 'nanoseconds']),
    }
    const inserted = this.#pick(['topic', 'partition', 'offset', 'timestamp', 'static'])
    return [
      [`Cast${part}`, { spec: `${field}:${this.#pick(CAST_TYPES)}` }],
      [`Cast${part}`, { spec: this.#pick(CAST_TYPES) }, true],
      ['DropHeaders', { headers: fields }],
      [`ExtractField${part}`, { field }],
      [`ExtractField${part}`, { field: `${field}.\`a\``, 'field.syntax.version': 'V2' }],
      ['Filter', {}],
      [`Flatten${part}`, { delimiter: this.#pick(['.', '_']) }],
      [
        `HeaderFrom${part}`,
        { fields: field, headers: this.#pick(NAMES), operation: this.#pick(['move', 'copy']) },
      ],
      [`HoistField${part}`, { field }, this.#chance(0.5)],
      [
        `InsertField${part}`,
        { [`${inserted}.field`]: this.#pick(['x', 'x!', 'x?', 'a']), 'static.value': 'text' },
      ],
      ['InsertHeader', { header: field, 'value.literal': this.#pick(['text', '12', 'true', 'two words']) }],
      [
        `MaskField${part}`,
        { fields: field, ...this.#pick<Config>([{}, {}, { replacement: '9' }, { replacement: '***' }]) },
      ],
      [
        'RegexRouter',
        {
          regex: this.#pick(['(.*)', '([^.]+)\\.(.+)', '(?<n>o)rders', '(a)|(a-.*)']),
          replacement: this.#pick(['x-$1', '$0.y', '$2', '${n}', '\\$1']),
        },
      ],
      [`ReplaceField${part}`, { [this.#pick(['include', 'exclude'])]: fields, renames: `${field}:x` }],
      [
        `SetSchemaMetadata${part}`,
        this.#pick<Config>([{ 'schema.name': 'Other' }, { 'schema.version': '9' }]),
        this.#chance(0.2),
      ],
      [`TimestampConverter${part}`, { ...time, field }],
      [`TimestampConverter${part}`, time, true],
      [
        'TimestampRouter',
        {
          'topic.format': this.#pick(['${topic}-${timestamp}', '${timestamp}']),
          'timestamp.format': time.format,
        },
      ],
      ['ValueToKey', { fields }],
    ]
  }

  #envelope(isWhole: boolean): string | null {
    if (this.#chance(0.05)) return null
    const { schema, payload } = isWhole ? this.#primitive() : this.#struct(1)
    return `{"schema":${this.#chance(0.3) ? 'null' : `{${schema}}`},"payload":${payload}}`
  }

  #struct(depth: number): Sample {
    const fields = NAMES.filter(() => this.#chance(0.9)).map((name) => ({ name, ...this.#field(depth) }))
    const schemas = fields.map(({ name, schema }) => `{${schema},"field":"${name}"}`)
    return this.#withNull({
      schema: `"type":"struct","fields":[${schemas.join()}]${this.#pick(['', ',"name":"Row","version":2,"doc":"A row"'])}`,
      payload: `{${fields.map(({ name, payload }) => `"${name}":${payload}`).join()}}`,
    })
  }

  #field(depth: number): Sample {
    if (depth < MAX_DEPTH && this.#chance(0.2)) return this.#struct(depth + 1)
    const item = this.#primitive()
    if (this.#chance(0.9)) return item
    return this.#pick([
      { schema: `"type":"array","items":{${item.schema}}`, payload: `[${item.payload}]` },
      {
        schema: `"type":"map","keys":{"type":"string"},"values":{${item.schema}}`,
        payload: `{"a":${item.payload}}`,
      },
    ])
  }

  #primitive(): Sample {
    const [schema, payloads] = this.#pick(PRIMITIVES)
    const defaultText = this.#chance(0.25) ? `,"default":${this.#pick(payloads)}` : ''
    return this.#withNull({ schema: schema + defaultText, payload: this.#pick(payloads) })
  }

  #withNull({ schema, payload }: Sample): Sample {
    const isOptional = this.#chance(0.4)
    return {
      schema: `${schema},"optional":${isOptional}`,
      payload: isOptional && this.#chance(0.3) ? 'null' : payload,
    }
  }

  #someNames(): string[] {
    return [...new Set([this.#pick(NAMES), this.#pick(NAMES)])]
  }

  #flag(): string {
    return String(this.#chance(0.5))
  }

  #chance(probability: number): boolean {
    return this.#random.next() < probability
  }

  #pick<Item>(items: readonly Item[]): Item {
    return items[Math.floor(this.#random.next() * items.length)] as Item // the index is inside the list
  }
}

function addPrefix(prefix: string, settings: Config): Config {
  return Object.fromEntries(Object.entries(settings).map(([name, value]) => [prefix + name, value]))
}
