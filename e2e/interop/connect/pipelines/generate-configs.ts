/** Generates the configs of whole connectors: settings that both sides declare, removed and misplaced ones, and chains of transforms. */
import { type Random, SeededRandom } from '../../../../broker/base/random.ts'
import type { Config, SettingDefinition } from '../../../../broker/ecosystem/connect/settings.ts'
import { SPACE } from './shop-tables.ts'

const KAFKA = 'org.apache.kafka.connect'
const JSON_CONVERTER = `${KAFKA}.json.JsonConverter`
const CUSTOMERS = `${SPACE}.customers`

/** They decide whether the comparison can see the end, or need a server that it does not have. */
const FIXED_SETTINGS =
  /^(database\.|publication\.|plugin\.name|signal\.|skipped\.operations|snapshot\.(mode|locking|isolation)|include\.schema\.changes)/

/** Values for the settings that have no list of choices. A former name gets them too. */
const SAMPLES: Readonly<Record<string, readonly string[]>> = {
  'table.exclude.list': [`${SPACE}.orders`, `${SPACE}.(addresses|products)`],
  'column.exclude.list': [`${CUSTOMERS}.bio`, `.*\\.photo,${SPACE}.orders.total`],
  'message.key.columns': [`${SPACE}.addresses:street`, `${SPACE}.addresses:street,id`],
  'topic.delimiter': ['_', '-'],
  'skipped.operations': ['u', 'd', 'none'],
  'snapshot.mode': ['no_data', 'when_needed', 'schema_only'],
  'column.mask.with.5.chars': [`${CUSTOMERS}.email`, `${CUSTOMERS}.(bio|status)`, `${CUSTOMERS}.born`],
  'column.mask.with.0.chars': [`${SPACE}.addresses.street`],
  'column.truncate.to.4.chars': [`${CUSTOMERS}.(bio|photo)`, '.*\\.name'],
  'column.truncate.to.25.chars': ['.*\\.(name|email)'],
  'column.mask.hash.SHA-256.with.salt.CzQMA0cB5K': [`${CUSTOMERS}.(bio|name)`, `${CUSTOMERS}.email`],
  'column.mask.hash.v2.MD5.with.salt.pepper': [`${CUSTOMERS}.(bio|name)`, `${SPACE}.orders.name`],
  'column.mask.hash.v2.SHA-512.with.salt.a.b': [`${CUSTOMERS}.email`],
}

type Step = readonly [className: string, settings: Config]

class Chooser {
  readonly #random: Random
  constructor(seed: number) {
    this.#random = new SeededRandom(seed)
  }
  pick<Item>(items: readonly Item[]): Item {
    const item = items[this.#random.below(items.length)]
    if (item === undefined) throw new RangeError('there is nothing to choose from')
    return item
  }
  oneIn(count: number): boolean {
    return this.#random.below(count) === 0
  }
  /** Each setting is set one time in `count`. */
  some(count: number, choices: Readonly<Record<string, readonly string[]>>): Config {
    return Object.fromEntries(
      Object.entries(choices).flatMap(([name, values]) =>
        this.oneIn(count) ? [[name, this.pick(values)]] : [],
      ),
    )
  }
}

const BOOLEANS = ['true', 'false']
const kafkas = (name: string, settings: Config): Step => [`${KAFKA}.transforms.${name}`, settings]

/** Returns the settings of change capture, without those of its connection. `shared` are those that Java declares too. */
export function generateCapture(seed: number, shared: readonly SettingDefinition[]): Config {
  const choose = new Chooser(seed)
  const declared = shared.flatMap(({ name, choices, type, support }) =>
    support !== undefined || FIXED_SETTINGS.test(name) || (choices === undefined && type !== 'BOOLEAN')
      ? []
      : [[name, choices ?? BOOLEANS] as const],
  )
  const samples = Object.entries(choose.some(6, SAMPLES)).map(([name, value]) => {
    const { formerName = name } = shared.find((definition) => definition.name === name) ?? {}
    return [choose.oneIn(4) ? formerName : name, value]
  })
  const isOutbox = choose.oneIn(5)
  const settings: Config = {
    ...choose.some(6, Object.fromEntries(declared)),
    ...Object.fromEntries(samples.filter(([name]) => !(isOutbox && name?.startsWith('table.')))),
    ...choose.some(12, { 'sanitize.field.names': ['true'], 'schemas.enable': ['false'] }),
    ...(isOutbox && { 'table.include.list': `${SPACE}.outboxevent` }),
    // Many transforms fail on a schema change.
    ...(shared.some(({ name }) => name === 'include.schema.changes') && {
      'include.schema.changes': 'false',
    }),
    ...generateConverters(choose),
  }
  return { ...settings, ...toChain(choose, isOutbox ? [generateOutbox(choose)] : generateEventSteps(choose)) }
}

/** Returns the settings of a sink that reads good and bad records, and has a dead letter topic. */
export function generateSink(seed: number): Config {
  const choose = new Chooser(seed)
  const converter = choose.pick([JSON_CONVERTER, 'JsonConverter', ''])
  return {
    'key.converter': `${KAFKA}.storage.StringConverter`,
    ...(converter !== '' && { 'value.converter': converter }),
    ...choose.some(3, { 'value.converter.schemas.enable': BOOLEANS }),
    'errors.tolerance': 'all',
    'errors.deadletterqueue.topic.replication.factor': '1',
    'errors.deadletterqueue.context.headers.enable': choose.pick(['true', 'true', 'false']),
    ...toChain(choose, [
      choose.pick([
        kafkas('Cast$Value', { spec: 'name:int32' }),
        kafkas('MaskField$Value', { fields: 'name' }),
        kafkas('Flatten$Value', {}),
      ]),
      kafkas('ExtractField$Value', { field: 'name' }),
    ]),
  }
}

function generateConverters(choose: Chooser): Config {
  const settings = ['key', 'value'].flatMap((part) => {
    const name = `${part}.converter`
    if (choose.oneIn(8)) return [[name, `${KAFKA}.storage.StringConverter`]]
    const own = choose.some(2, {
      'schemas.enable': BOOLEANS,
      'decimal.format': ['NUMERIC', 'base64'],
      'replace.null.with.default': ['false'],
    })
    return [
      ...(choose.oneIn(6) ? [] : [[name, choose.pick([JSON_CONVERTER, 'JsonConverter'])]]),
      ...Object.entries(own).map(([setting, value]) => [`${name}.${setting}`, value]),
    ]
  })
  return Object.fromEntries(settings)
}

function generateOutbox(choose: Chooser): Step {
  return [
    'io.debezium.transforms.outbox.EventRouter',
    {
      ...choose.some(1, { 'table.expand.json.payload': ['true', 'true', 'false'] }),
      ...choose.some(3, {
        'table.fields.additional.placement': [
          'type:header:eventType',
          'type:envelope:kind',
          'type:header,id:envelope',
        ],
        'route.topic.replacement': ['${routedByValue}.events'],
        'table.field.event.key': ['id'],
        'table.json.payload.null.behavior': ['ignore', 'optional_bytes'],
        'table.json.payload.empty.array.behavior': ['optional_string'],
      }),
    },
  ]
}

function generateEventSteps(choose: Chooser): Step[] {
  const unwrap: Step = [
    'io.debezium.transforms.ExtractNewRecordState',
    {
      ...(choose.oneIn(4)
        ? choose.some(2, { 'delete.handling.mode': ['rewrite', 'drop'], 'drop.tombstones': BOOLEANS })
        : choose.some(2, {
            'delete.tombstone.handling.mode': [
              'drop',
              'rewrite',
              'rewrite-with-tombstone',
              'delete-to-tombstone',
            ],
          })),
      ...choose.some(3, {
        'add.fields': ['op,table', 'source.ts_ms:ts_ms,db', 'op,source.snapshot'],
        'add.headers': ['op', 'table,op:kind', 'db'],
        'add.fields.prefix': ['meta_'],
        'replace.null.with.default': BOOLEANS,
      }),
    },
  ]
  const anywhere = () => [
    kafkas('RegexRouter', { regex: '.*[._-](\\w+)', replacement: 'cdc-$1' }),
    kafkas('InsertHeader', {
      header: 'origin',
      'value.literal': choose.pick(['shop', '42', '007', '1.50', '1.2.3', 'TRUE', '2024-02-29']),
    }),
    kafkas('DropHeaders', { headers: '__debezium.context.taskId' }),
    kafkas('InsertField$Value', {
      'static.field': 'region',
      'static.value': 'eu',
      ...choose.some(2, { 'topic.field': ['topic'] }),
    }),
    kafkas('ReplaceField$Value', {
      [choose.pick(['exclude', 'blacklist'])]: choose.pick(['email', 'source', 'bio,total']),
    }),
    kafkas('ReplaceField$Key', { renames: 'id:key' }),
    kafkas('Flatten$Value', choose.some(2, { delimiter: ['_'], 'replace.null.with.default': ['false'] })),
    kafkas('HoistField$Key', { field: 'row' }),
    kafkas('SetSchemaMetadata$Key', { 'schema.name': 'shop.Key' }),
    [
      'io.debezium.transforms.ByLogicalTableRouter',
      {
        'topic.regex': '(.*)(orders|products)',
        'topic.replacement': '$1all',
        ...choose.some(2, { 'key.enforce.uniqueness': ['false'] }),
      },
    ] as const,
  ]
  const onRows = () => [
    kafkas('MaskField$Value', {
      fields: choose.pick(['email', 'name,id']),
      ...choose.some(2, { replacement: ['1'] }),
    }),
    kafkas('ReplaceField$Value', {
      [choose.pick(['include', 'whitelist'])]: 'id,name,status',
      ...choose.some(2, { renames: ['name:title'] }),
    }),
    kafkas('Cast$Value', { spec: choose.pick(['id:string', 'id:int64,weight:string']) }),
    kafkas('HeaderFrom$Value', { fields: 'id', headers: 'row', operation: choose.pick(['copy', 'move']) }),
    kafkas('ValueToKey', { fields: 'id' }),
  ]
  const before = choose.oneIn(3)
    ? [choose.pick(anywhere().filter(([name]) => /Router|Header/.test(name)))]
    : []
  if (choose.oneIn(3)) return choose.oneIn(3) ? before : [choose.pick(anywhere())]
  return [
    ...before,
    unwrap,
    ...(choose.oneIn(2) ? [choose.pick(onRows())] : []),
    ...(choose.oneIn(2) ? [choose.pick(anywhere())] : []),
  ]
}

/** Java fails on a tombstone in some transforms, so those skip it, as in a real config. */
function toChain(choose: Chooser, steps: readonly Step[]): Config {
  const entries = steps.flatMap(([type, settings], index) => {
    const guard = /MaskField|HeaderFrom|ValueToKey/.test(type) ? { predicate: 'gone', negate: 'true' } : {}
    const name = type.endsWith('RegexRouter') && choose.oneIn(2) ? 'RegexRouter' : type
    return Object.entries({ type: name, ...settings, ...guard }).map(([setting, value]) => [
      `transforms.t${index}.${setting}`,
      value,
    ])
  })
  return {
    transforms: steps.map((_, index) => `t${index}`).join(','),
    ...Object.fromEntries(entries),
    predicates: 'gone',
    'predicates.gone.type': `${KAFKA}.transforms.predicates.RecordIsTombstone`,
  }
}
