/**
 * Where a connector does something else on a Java worker: Apache Kafka 4 with Debezium 3. They are listed in
 * `docs/reference/connect-settings.md`. Any other difference is a bug.
 */
import { type Config, splitList, withPrefix } from '../settings.ts'
import type { ConfigStep, ConfigView, Remark } from './config-view.ts'

/** One difference. */
export interface JavaDifference {
  /**
   * Where the user learns of it. `warning`: wherever the config is shown. `advice`: quietly, in a validation. `export`: in
   * an export, which applies every fix. `general`: quietly there, because no setting changes it. `data`: the task warns with
   * `text` when a record has it.
   */
  readonly level: 'warning' | 'advice' | 'export' | 'general' | 'data'
  readonly text: string
  readonly find?: (view: ConfigView) => readonly Remark[]
  /** What the comparison accepts because of it. It matches `PATH: LOUPE ≠ JAVA`. */
  readonly matcher?: RegExp
}

const JSON_CONVERTER = 'org.apache.kafka.connect.json.JsonConverter'
const BYTES_CONVERTER = 'org.apache.kafka.connect.converters.ByteArrayConverter'
const REPLACE_NULL = 'replace.null.with.default'
const DELETE_MODE = 'delete.tombstone.handling.mode'
const NULL_BEHAVIOR = 'table.json.payload.null.behavior'
const ARRAY_BEHAVIOR = 'table.json.payload.empty.array.behavior'
const HISTORY = 'schema.history.internal'
const MYSQL = /^(MySql|MariaDb)Connector$/
const CAPTURE = /^(Postgres|MySql|MariaDb)Connector$/
const COLUMN_SCHEMAS = /schema.{0,200}\.(default: absent ≠|optional: true ≠ false$)/
const UNWRAP = /^(ExtractNewRecordState|UnwrapFromEnvelope)$/
/** What happens on Java, by the setting that prevents it in Loupe. */
const WITHOUT_GUARD: Config = {
  'loupe.truncates=fail': 'a truncate that cannot be applied leaves a wrong copy without an error',
  'loupe.key.columns=true':
    'the fields that are only in the key are not written, and the changes of a table are appended as rows',
  'loupe.open.transactions=wait':
    'a poll misses the rows of a transaction that commits after a later id or time was read. In a mode with timestamps, set timestamp.delay.interval.ms above your longest transaction',
  'loupe.losses=fail':
    'the converter drops undeclared JSON properties and the microseconds of Protobuf times without an error',
  'loupe.recreated.topics=fail': 'the table keeps its old rows after a topic is deleted and created again',
}

type Find = NonNullable<JavaDifference['find']>

/** Checks each step of a class. Settings in the result have no prefix. */
function inSteps(
  names: RegExp,
  find: (step: ConfigStep, view: ConfigView) => readonly (Remark | false)[],
): Find {
  return (view) =>
    view.steps
      .filter(({ shortName, plugin }) => plugin !== undefined && names.test(shortName))
      .flatMap((step) =>
        find(step, view)
          .filter((remark) => remark !== false)
          .map(({ setting, message, fix }) => ({
            setting: step.prefix + setting,
            message,
            ...(fix && {
              fix: Object.fromEntries(
                Object.entries(fix).map(([name, value]) => [step.prefix + name, value]),
              ),
            }),
          })),
      )
}

const isSetTo = (value: string | undefined, wanted: string) => value?.toLowerCase() === wanted
const ignored = (setting: string, reason: string) => `On Java, the setting ${setting} is ignored${reason}.`

/** A setting that Java needs, or gives another default. */
function needs(own: Config, [setting, value]: readonly [string, string], message: string): Remark | false {
  return own[setting] === undefined && { setting, message, fix: { [setting]: value } }
}

/** Returns the settings that give a connector the converter that it gets from its worker. */
export function nameConverter({ config, connector, workerConverters }: ConfigView, setting: string): Config {
  if (config[setting] !== undefined) return {}
  const inherited = Object.entries(workerConverters).filter(
    ([name]) => name.startsWith(setting) && !config[name],
  )
  if (connector.shortName.startsWith('Mirror')) return { [setting]: BYTES_CONVERTER }
  const standard =
    setting === 'header.converter' ? 'org.apache.kafka.connect.storage.SimpleHeaderConverter' : JSON_CONVERTER
  return { [setting]: standard, ...Object.fromEntries(inherited) }
}

function findFormerNames({ plugin, own, prefix, shortName }: ConfigStep): Remark[] {
  const isKafkas = plugin?.name.startsWith('org.apache.kafka.') === true
  return (plugin?.config ?? []).flatMap(({ name, formerName }) => {
    const [setting, current] = isKafkas
      ? [name, name.replace(/blacklist$/, 'exclude').replace(/whitelist$/, 'include')]
      : [formerName ?? name, name]
    const value = own[setting]
    if (setting === current || value === undefined || (!isKafkas && own[current] !== undefined)) return []
    const values = shortName.startsWith('ReplaceField') ? [...splitList(own[current]), value] : [value]
    const message = ignored(prefix + setting, `, because its name is now ${current}`)
    return { setting, message, fix: { [setting]: '', [current]: values.join(',') } }
  })
}

function findFormerDeleteMode({ own, prefix }: ConfigStep, { config }: ConfigView): Remark[] {
  const names = ['delete.handling.mode', 'drop.tombstones'].filter((name) => own[name] !== undefined)
  const [setting] = names
  if (setting === undefined || own[DELETE_MODE] !== undefined) return []
  const keepsTombstones =
    isSetTo(own['drop.tombstones'], 'false') && !isSetTo(config['tombstones.on.delete'], 'false')
  const deletes = own['delete.handling.mode']?.toLowerCase() ?? 'drop'
  let mode = deletes === 'drop' && !keepsTombstones ? 'drop' : 'delete-to-tombstone'
  if (deletes === 'rewrite') mode = keepsTombstones ? 'rewrite-with-tombstone' : 'rewrite'
  const fix = { ...Object.fromEntries(names.map((name) => [name, ''])), [DELETE_MODE]: mode }
  return [{ setting, message: ignored(prefix + setting, `, because ${DELETE_MODE} has replaced it`), fix }]
}

function keepsNull(config: Config): boolean {
  const converter = config['value.converter']
  return (
    converter !== undefined &&
    (converter.includes('String') || isSetTo(config[`value.converter.${REPLACE_NULL}`]?.trim(), 'false'))
  )
}

/** True if the value converter or a transform would turn null into the default of its field. */
export function replacesNullOnJava(config: Config): boolean {
  return (
    !keepsNull(config) ||
    splitList(config['transforms']).some((alias) => {
      const className = config[`transforms.${alias}.type`] ?? ''
      if (/Flatten|EventRouter/.test(className)) return true
      return (
        /Value|NewRecordState/.test(className) &&
        !isSetTo(config[`transforms.${alias}.${REPLACE_NULL}`]?.trim(), 'false')
      )
    })
  )
}

const isCapture = ({ connector }: ConfigView) => CAPTURE.test(connector.shortName)

/** Without a matcher, the difference is left to the comparison of the types of columns. */
function general(
  text: string,
  { applies, matcher }: { applies: (view: ConfigView) => boolean; matcher: RegExp | null },
): JavaDifference {
  const find: Find = (view) => (applies(view) ? [{ setting: 'connector.class', message: text }] : [])
  return { level: 'general', text, find, ...(matcher && { matcher }) }
}

/** All known differences. */
export const JAVA_DIFFERENCES = {
  converterSetting: {
    level: 'warning',
    text: 'Java ignores the settings of a converter, such as `value.converter.schemas.enable`, unless the connector also names the converter.',
    find: (view) =>
      Object.keys(view.config).flatMap((setting) => {
        const [converter] = /^(?:key|value|header)\.converter(?=\.(?!plugin\.version))/.exec(setting) ?? []
        if (converter === undefined || view.config[converter] !== undefined) return []
        const message = ignored(setting, `, because the connector does not name ${converter}`)
        return { setting, message, fix: nameConverter(view, converter) }
      }),
  },
  formerName: {
    level: 'warning',
    text: 'Java ignores the names that Kafka 4 and Debezium 2 have removed, such as `blacklist`, `table.whitelist` and `database.server.name`.',
    find: inSteps(/./, findFormerNames),
  },
  formerDeleteMode: {
    level: 'warning',
    text: 'Java’s `ExtractNewRecordState` ignores `delete.handling.mode` and `drop.tombstones`.',
    find: inSteps(UNWRAP, findFormerDeleteMode),
  },
  sanitizedNames: {
    level: 'warning',
    text: 'Java ignores `sanitize.field.names`.',
    find: inSteps(CAPTURE, ({ own }) => [
      isSetTo(own['sanitize.field.names'], 'true') &&
        isSetTo(own['field.name.adjustment.mode'] ?? 'none', 'none') && {
          setting: 'sanitize.field.names',
          message: ignored('sanitize.field.names', ', because field.name.adjustment.mode has replaced it'),
          fix: { 'sanitize.field.names': '', 'field.name.adjustment.mode': 'avro' },
        },
    ]),
  },
  keptNull: {
    level: 'advice',
    text: 'Java’s `Flatten` and `EventRouter` ignore `replace.null.with.default=false`.',
    matcher: /: null ≠/,
    find: inSteps(/^(Flatten|EventRouter)/, ({ own, prefix }) => [
      isSetTo(own[REPLACE_NULL], 'false') && {
        setting: REPLACE_NULL,
        message: ignored(prefix + REPLACE_NULL, ', so null becomes the default of its field'),
      },
    ]),
  },
  headerLiteral: {
    level: 'warning',
    text: 'Java guesses a type from the text of a header, so that `InsertHeader` writes `007` as `7`. Loupe keeps the text.',
    matcher: /headers/,
    find: inSteps(/^InsertHeader$/, ({ own: { 'value.literal': text = '' }, prefix }) => [
      /^([+-]?[\d.][\d.e+-]*|true|false|null|["[{].*)$/is.test(text) &&
        !/^(0|-?[1-9]\d{0,17}|true|false|\d+(\.\d+){2,9}|\d{4}-\d\d-\d\d)$/.test(text) && {
          setting: 'value.literal',
          message: `On Java, ${prefix}value.literal is read as a number or another value, so the header can get another text. Start it with a letter.`,
        },
    ]),
  },
  delimiter: {
    level: 'warning',
    text: 'On Java, `topic.delimiter` also applies to the names of schemas.',
    matcher: /schema.{0,200}\.name: /,
    find: inSteps(CAPTURE, ({ own }) => [
      (own['topic.delimiter'] ?? '.') !== '.' && {
        setting: 'topic.delimiter',
        message:
          'On Java, topic.delimiter also applies to the names of schemas. To rename only topics, use RegexRouter.',
      },
    ]),
  },
  unwrappedNull: {
    level: 'advice',
    text: 'Java’s `ExtractNewRecordState` replaces null with a default only in the modes that rewrite deletes.',
    matcher: /≠ null$|\.value\.\d+: /,
    find: inSteps(UNWRAP, ({ own }, { config }) => [
      keepsNull(config) &&
        !isSetTo(own[REPLACE_NULL], 'false') &&
        !/^rewrite/i.test(own[DELETE_MODE] ?? '') && {
          setting: REPLACE_NULL,
          message: 'On Java, this transform keeps null. In Loupe, null becomes the default of its field.',
          fix: { [REPLACE_NULL]: 'false' },
        },
    ]),
  },
  tombstoneHeaders: {
    level: 'advice',
    text: 'On Java, a tombstone that `ExtractNewRecordState` keeps has the `add.headers` of its delete, and `op` once more.',
    matcher: /\.headers: |\.headers\.\w+: absent ≠/,
    find: inSteps(UNWRAP, ({ own }) => [
      own['add.headers'] !== undefined &&
        isSetTo(own[DELETE_MODE], 'rewrite-with-tombstone') && {
          setting: 'add.headers',
          message: 'On Java, tombstones get these headers too.',
        },
    ]),
  },
  unwrappedDelete: {
    level: 'advice',
    text: 'By default, Java’s `ExtractNewRecordState` turns a delete into null with a schema, which `JsonConverter` writes as text. Loupe writes a tombstone.',
    matcher: /\.value: absent ≠/,
    find: inSteps(UNWRAP, ({ own }, { config, workerConverters }) => [
      (config['value.converter'] ?? workerConverters['value.converter'] ?? JSON_CONVERTER).includes('Json') &&
        isSetTo(
          own[DELETE_MODE] ?? (own['delete.handling.mode'] || own['drop.tombstones'] ? '' : 'tombstone'),
          'tombstone',
        ) && {
          setting: DELETE_MODE,
          message: `On Java, JsonConverter writes a delete as the text null, which is no tombstone, unless ${DELETE_MODE} is delete-to-tombstone.`,
          fix: { [DELETE_MODE]: 'delete-to-tombstone' },
        },
    ]),
  },
  schemaChanges: {
    level: 'advice',
    text: 'Java’s connectors for MySQL and MariaDB write schema changes by default. Loupe’s `tableChanges` describe a table as it is when the event is read.',
    matcher: /^[\w-]+\.records: 0 ≠/,
    find: inSteps(MYSQL, ({ own }) => [
      needs(
        own,
        ['include.schema.changes', 'false'],
        'On Java, schema changes are written to a topic by default.',
      ),
    ]),
  },
  emptyTransactions: {
    level: 'advice',
    text: 'For MySQL and MariaDB, Java also writes the start and the end of transactions that change no captured table.',
    matcher: /transaction\.records: /,
    find: inSteps(MYSQL, ({ own }) => [
      isSetTo(own['provide.transaction.metadata'], 'true') && {
        setting: 'provide.transaction.metadata',
        message: 'On Java, transactions that change no captured table get records too.',
      },
    ]),
  },
  addedSnapshot: {
    level: 'advice',
    text: 'On Java, the flag `snapshot` that `ExtractNewRecordState` adds has no default, and can be null instead of `false`.',
    matcher: /snapshot(\.default)?: "?false"? ≠|snapshot=false ≠/,
    find: inSteps(UNWRAP, ({ own }) =>
      ['add.fields', 'add.headers'].map(
        (setting) =>
          own[setting]?.includes('snapshot') === true && {
            setting,
            message: 'On Java, snapshot can be null instead of false.',
          },
      ),
    ),
  },
  outboxDefaults: {
    level: 'advice',
    text: 'By default, Java’s `EventRouter` leaves null and empty arrays out of an expanded payload. Loupe keeps them.',
    find: inSteps(/^EventRouter$/, ({ own }) =>
      (isSetTo(own['table.expand.json.payload'], 'true')
        ? ([
            [NULL_BEHAVIOR, 'optional_bytes', 'null'],
            [ARRAY_BEHAVIOR, 'optional_string', 'an empty array'],
          ] as const)
        : []
      ).map(
        ([setting, value, part]) =>
          !isSetTo(own[setting], value) && {
            setting,
            message: `On Java, ${part} is left out of a payload, unless ${setting} is ${value}.`,
            fix: { [setting]: value },
          },
      ),
    ),
  },
  formerSnapshotMode: {
    level: 'advice',
    text: 'Loupe reads the snapshot modes `never` and `schema_only` as `no_data`. Java refuses them, or reads MySQL’s whole log.',
    find: inSteps(CAPTURE, ({ own }) => [
      /^(never|schema_only)$/i.test(own['snapshot.mode'] ?? '') && {
        setting: 'snapshot.mode',
        message: 'On Java, this snapshot mode is called no_data.',
        fix: { 'snapshot.mode': 'no_data' },
      },
    ]),
  },
  className: {
    level: 'export',
    text: 'Java needs the full names of most classes, and the exact letter case of values. It has no `UnwrapFromEnvelope`, and nothing in `loupe.connect`.',
    find: ({ steps, config }) =>
      steps.flatMap(({ setting, plugin, own, prefix }): Remark[] => {
        const name = plugin?.name.replace('UnwrapFromEnvelope', 'ExtractNewRecordState')
        if (name?.startsWith('loupe.')) return [{ setting, message: `Java has no ${name}.` }]
        const spellings = (plugin?.config ?? []).map(({ name: each, choices }) => [
          prefix + each,
          choices?.find((choice) => choice.toLowerCase() === own[each]?.toLowerCase()),
        ])
        return [[setting, name], ...spellings].flatMap(([each = '', value]) =>
          value === undefined || (config[each] ?? value) === value
            ? []
            : { setting: each, message: `Java needs ${each} as ${value}.`, fix: { [each]: value } },
        )
      }),
  },
  workerDefaults: {
    level: 'export',
    text: 'A Java worker has its own default converters, and no default registry. Its sinks also read the records of aborted transactions.',
    find: (view) => {
      const { config, connector, steps } = view
      return [
        ...['key.converter', 'value.converter'].map(
          (setting) =>
            config[setting] === undefined && {
              setting,
              message: `Without ${setting}, Java takes that of its worker.`,
              fix: nameConverter(view, setting),
            },
        ),
        ...steps.map(
          ({ plugin, own, prefix }) =>
            plugin?.config.some(({ name }) => name === 'schema.registry.url') === true &&
            own['schema.registry.url'] === undefined && {
              setting: `${prefix}schema.registry.url`,
              message: `Java needs ${prefix}schema.registry.url.`,
            },
        ),
        connector.plugin?.type === 'sink' &&
          needs(
            config,
            ['consumer.override.isolation.level', 'read_committed'],
            'By default, a sink on Java also reads aborted records.',
          ),
      ].filter((remark) => remark !== false)
    },
  },
  formerHistory: {
    level: 'export',
    text: 'Java ignores the settings that start with `database.history.`, because they now start with `schema.history.internal.`.',
    find: inSteps(MYSQL, ({ own }) =>
      Object.entries(withPrefix(own, 'database.history.')).map(([name, value]) => {
        const [setting, current] = [`database.history.${name}`, `${HISTORY}.${name}`]
        return {
          setting,
          message: ignored(setting, ''),
          fix: { [setting]: '', [current]: own[current] ?? value },
        }
      }),
    ),
  },
  requiredSettings: {
    level: 'export',
    text: 'Java needs `plugin.name=pgoutput` for PostgreSQL, a schema history for MySQL and MariaDB, and both counts in `topic.creation.default`.',
    find: inSteps(/Connector$/, ({ own, shortName }) => {
      const lacksHistory = MYSQL.test(shortName) && own[HISTORY] === undefined
      const hasCreation = Object.keys(own).some((name) => name.startsWith('topic.creation.'))
      const servers = `${HISTORY}.kafka.bootstrap.servers`
      return [
        shortName === 'PostgresConnector' &&
          needs(own, ['plugin.name', 'pgoutput'], 'On Java, the default output plugin is decoderbufs.'),
        lacksHistory &&
          needs(
            own,
            [
              `${HISTORY}.kafka.topic`,
              `schema-history.${own['topic.prefix'] ?? own['database.server.name']}`,
            ],
            'Java needs a topic for the history of the schemas.',
          ),
        lacksHistory && own[servers] === undefined && { setting: servers, message: `Java needs ${servers}.` },
        ...['partitions', 'replication.factor'].map(
          (name) =>
            hasCreation &&
            needs(own, [`topic.creation.default.${name}`, '-1'], 'Java needs both counts for new topics.'),
        ),
      ]
    }),
  },
  mariaDbTls: {
    level: 'export',
    text: 'Java’s connector for MariaDB uses no TLS by default.',
    find: inSteps(/^MariaDbConnector$/, ({ own }) => [
      !/^(disable|trust|verify-)/i.test(own['database.ssl.mode'] ?? '') && {
        setting: 'database.ssl.mode',
        message: 'On Java, database.ssl.mode is disable (the default), trust, verify-ca or verify-full.',
      },
    ]),
  },
  maskedTombstone: {
    level: 'export',
    text: 'On Java, `MaskField$Value` fails the task at a tombstone.',
    find: ({ config, connector, steps }) => {
      const unwrapped = steps.find(({ shortName }) => UNWRAP.test(shortName))
      const hasTombstones =
        CAPTURE.test(connector.shortName) &&
        !isSetTo(config['tombstones.on.delete'], 'false') &&
        !['drop', 'rewrite'].includes(unwrapped?.own[DELETE_MODE] ?? '')
      const names = new Set([...splitList(config['predicates'] ?? ''), 'isTombstone'])
      return steps
        .filter(
          ({ shortName, own }) =>
            hasTombstones && shortName === 'MaskField$Value' && own['predicate'] === undefined,
        )
        .map(({ setting, prefix }) => ({
          setting,
          message:
            'On Java, MaskField fails the task at the first deleted row, unless a predicate skips tombstones.',
          fix: {
            [`${prefix}predicate`]: 'isTombstone',
            [`${prefix}negate`]: 'true',
            predicates: [...names].join(','),
            'predicates.isTombstone.type': 'org.apache.kafka.connect.transforms.predicates.RecordIsTombstone',
          },
        }))
    },
  },
  ownSettings: {
    level: 'export',
    text: 'Java ignores the settings that start with `loupe.`. **Export** says what they no longer prevent.',
    find: ({ config }) =>
      Object.entries(config)
        .filter(([setting]) => setting.startsWith('loupe.') || setting.endsWith('.loupe.losses'))
        .map(([setting, value]) => {
          const effect = WITHOUT_GUARD[`${setting.slice(setting.indexOf('loupe.'))}=${value.toLowerCase()}`]
          const message = ignored(setting, effect === undefined ? '' : `, so ${effect}`)
          return { setting, message, fix: { [setting]: '' }, isLossy: effect !== undefined }
        }),
  },
  outboxPayload: {
    level: 'data',
    text: 'On Java, an expanded payload loses its nulls and empty arrays, or stays one text if it is an array or has an array of mixed types.',
    matcher: /\.value/,
  },
  columnDefault: {
    level: 'data',
    text: 'On Java, a default that PostgreSQL computes, or any default of MySQL, replaces null. To keep null there, name value.converter, and set replace.null.with.default=false in it and in each transform.',
    matcher: /: null ≠/,
  },
  skippedKeyChange: {
    level: 'data',
    text: 'On Java, a change of the key counts as a delete and an insert for skipped.operations, so it gives other events.',
    matcher: /\.records: /,
  },
  overlappingMasks: {
    level: 'data',
    text: 'On Java, either of two masks of one kind can apply to a column that both match.',
    matcher: /\.value/,
  },
  maskedDecimal: {
    level: 'data',
    text: 'On Java, MaskField gives a decimal another scale than its schema has, and the converter then fails the task. Remove the field with ReplaceField, or give a replacement with as many decimal places as the column has.',
  },
  unavailableValue: {
    level: 'data',
    text: 'On Java, a JDBC sink overwrites a large value that did not change with Debezium’s placeholder. Set REPLICA IDENTITY FULL on the source table.',
  },
  nestedStruct: {
    level: 'data',
    text: 'On Java, a JDBC sink fails at a nested struct, which Loupe stores as JSON. Add the transform Flatten$Value, with delimiter=_.',
  },
  mariaDbServer: {
    level: 'data',
    text: 'On Java, MySqlConnector refuses MariaDB. Set connector.class=io.debezium.connector.mariadb.MariaDbConnector.',
  },
  scaledFloat: {
    level: 'data',
    text: 'On Java, a FLOAT with a scale is a float64, which has other digits.',
    matcher: /"float" ≠ "double"|: -?\d+\.\d+ ≠ -?\d+\.\d+$/,
  },
  postgresDefaults: general(
    'On Java, schemas also have the defaults that PostgreSQL computes, such as 1970 for now(), which then fill the old row of a delete.',
    { applies: ({ connector }) => connector.shortName === 'PostgresConnector', matcher: COLUMN_SCHEMAS },
  ),
  mysqlDefaults: general('On Java, schemas also have the defaults and NOT NULL constraints of all columns.', {
    applies: ({ connector }) => MYSQL.test(connector.shortName),
    matcher: COLUMN_SCHEMAS,
  }),
  columnValues: general(
    'On Java, the text of JSON columns has another layout, and a few rare values differ. The manual lists them under "Differences from Debezium".',
    { applies: isCapture, matcher: null },
  ),
  createdTables: general(
    'On Java, a JDBC sink creates other columns: they are NOT NULL for required fields, and have the defaults of their fields. Debezium’s sink also uses types such as uuid, json, timestamptz, numeric(10,2) and arrays. To get the same tables, create them yourself.',
    {
      applies: ({ connector: { shortName, own } }) =>
        shortName === 'JdbcSinkConnector' &&
        (isSetTo(own['schema.evolution'], 'basic') ||
          ['auto.create', 'auto.evolve'].some((setting) => isSetTo(own[setting], 'true'))),
      matcher: null,
    },
  ),
  sinkKeys: general(
    'On Java, a JDBC sink writes a key only as a primary key, fails at NULL in it, and can miss names in another letter case. Use AS_VALUE, COALESCE and exact names in the query.',
    { applies: ({ connector }) => connector.shortName === 'JdbcSinkConnector', matcher: null },
  ),
  tableOrder: general(
    'On Java, a snapshot reads the tables in the order of table.include.list, so other rows are marked as its first and last.',
    {
      applies: (view) => isCapture(view) && view.config['table.include.list']?.includes(',') === true,
      matcher: /snapshot: "(first|last)\w*" ≠ "(first|last)/,
    },
  ),
  structTexts: general(
    'On Java, StringConverter writes the bytes in a struct as the name of their buffer. Loupe writes base64.',
    {
      applies: (view) => isCapture(view) && view.config['value.converter']?.includes('String') === true,
      matcher: /≠ \w+=(java\.nio\.HeapByteBuffer|\[B@)/,
    },
  ),
  errorTexts: general(
    'In a dead letter, the message and the stack trace are Loupe’s own, and so is the class of an error that is not one of Connect’s.',
    {
      applies: ({ config }) => isSetTo(config['errors.deadletterqueue.context.headers.enable'], 'true'),
      matcher: /__connect\.errors\.exception\.(message:|stacktrace:|class\.name: .{0,200} ≠ java\.)/,
    },
  ),
} as const satisfies Record<string, JavaDifference>
