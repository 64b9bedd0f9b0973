/** The types and tables of PostgreSQL's manual. Values that Debezium's events cannot hold have their own tests. */
import { quoteIdentifier } from '../../connectors/postgres/postgres-client.ts'
import { COLUMN_NAMES, type Dialect, RANDOM, type SqlType, sqlType, type TableKind } from './dialect.ts'

const isCaptureOnly = true
const manyOf = (item: string) => `=ARRAY(SELECT ${item} FROM generate_series(1, 900) i)`

/** Creates the types that the server does not have by itself. */
export const POSTGRES_SETUP = `CREATE TYPE mood AS ENUM ('sad', 'a,b', 'it''s'); CREATE TYPE pair AS (a int, b text);
  CREATE DOMAIN price AS numeric(8,2); CREATE DOMAIN pause AS interval; CREATE TYPE floatrange AS RANGE (subtype = float8)`

const TYPES: readonly SqlType[] = [
  sqlType('boolean', 't | f'),
  sqlType('smallint', '-32768 | 32767 | 0', { key: '#' }),
  sqlType('integer', '-2147483648 | 2147483647', { key: '0 - #', random: RANDOM.decimal(9, 0) }),
  sqlType('integer DEFAULT 7', '1'),
  sqlType('bigint', '-9223372036854775808 | 9223372036854775807', {
    key: '9007199254740992 + #',
    random: RANDOM.decimal(18, 0),
  }),
  sqlType('oid', '0 | 4294967295'),
  sqlType('real', 'NaN | -Infinity | 3.4028235e38 | 1e-45 | -0 | 0.1', {
    key: '# + 0.1',
    random: RANDOM.float(37),
  }),
  sqlType('double precision', 'NaN | Infinity | 1.7976931348623157e308 | 5e-324 | -0', {
    random: RANDOM.float(307),
  }),
  sqlType('numeric(40,10)', '0 | -0.0000000001', { key: '1e25 + #', random: RANDOM.decimal(30, 10) }),
  sqlType('numeric(5,-2)', '1200 | -9999900'),
  sqlType('numeric', '0 | 100 | 1.50 | 1e-300 | =7::numeric ^ 9000', {
    key: '#.5',
    show: 'trim_scale(#)',
    random: RANDOM.decimal(50, 30),
  }),
  sqlType('money', '-92233720368547758.08 | 0.01 | 1234.5'),
  sqlType('text', ' | NULL | é😀', { key: `'é "#'`, random: RANDOM.text }),
  sqlType('text', `=repeat('long ', 30000)`, { random: RANDOM.largeHex }),
  sqlType('varchar(60)', 'a ', { random: RANDOM.text }),
  sqlType('char(7)', ' | ab', { key: `'#'` }),
  sqlType('"char"', 'x'),
  sqlType('name', 'a name'),
  sqlType('bytea', ' | \\x00ff5c', {
    key: 'int4send(#)',
    random: (random) => `decode(${RANDOM.largeHex(random)}, 'hex')`,
  }),
  sqlType('date', '1969-12-31 | 0001-01-01 | 1582-10-10 | 4713-01-01 BC | 5874897-12-31', {
    key: `date '1969-12-25' + #`,
  }),
  sqlType('date', 'infinity | -infinity', { isCaptureOnly }),
  sqlType('time', '00:00 | 24:00 | 23:59:59.999999', { isCaptureOnly }),
  sqlType('time(3)', '00:00:00.001 | 23:59:59.999'),
  sqlType('time(0)', '12:00:01'),
  sqlType('timetz', '01:02:03.456789+05:30 | 23:00-08', { show: `# AT TIME ZONE 'UTC'` }),
  sqlType(
    'timestamp',
    'infinity | -infinity | 1969-12-31 23:59:59.999999 | 0044-03-15 12:00 BC | 290000-01-01 00:00:00.000001',
    { isCaptureOnly, key: `timestamp '2300-01-01' + # * interval '1 us'`, random: RANDOM.timestamp(6) },
  ),
  sqlType('timestamp(3)', '1969-12-31 23:59:59.999 | 0044-03-15 12:00 BC | 294276-12-31 23:59:59.999', {
    random: RANDOM.timestamp(3),
  }),
  sqlType(
    'timestamptz',
    'infinity | -infinity | 2024-02-29 12:00:00.5+05:45 | 294276-12-31 23:59:59.999999+00',
    { isCaptureOnly, key: 'to_timestamp(#)', random: RANDOM.timestamp(6) },
  ),
  sqlType('timestamptz(0)', '0001-01-01 BC | 0044-03-15 BC | 12345-01-01', { random: RANDOM.timestamp(0) }),
  sqlType('interval', '0 | -0.000001 s | 3 days -04:05:06.7 | 99999999 days', {
    key: `interval '# s'`,
    show: 'extract(epoch FROM #)',
    random: RANDOM.duration(6),
  }),
  sqlType('bit(1)', '0 | 1'),
  sqlType('bit(17)', '00000000000000000 | 00000000100000010 | 10000000000000001', { key: '#::bit(17)' }),
  sqlType('varbit', ' | 1 | 100000000'),
  sqlType('uuid', '00000000-0000-0000-0000-000000000000', { key: `md5('#')::uuid` }),
  sqlType('json', '{"a": 1.0,  "a": 12345678901234567890123} | null | "x"'),
  sqlType('jsonb', '{"__proto__": [1e400, 0.10]} | []', {
    random: (random) => `to_jsonb(${RANDOM.largeHex(random)}::text)`,
  }),
  sqlType('jsonpath', '$.a[*] ? (@ > 1)'),
  sqlType('xml', '<a b="c">é</a>'),
  sqlType('inet', '10.0.0.1 | ::1/64', { key: `inet '10.0.0.0' + #` }),
  sqlType('cidr', '10.0.0.0/8'),
  sqlType('macaddr', '08:00:2b:01:02:03'),
  sqlType('macaddr8', '08:00:2b:01:02:03:04:05'),
  sqlType('point', '(1.5,-2) | (1e300,0)'),
  sqlType('line', '{1,-2.5,3}'),
  sqlType('lseg', '[(1,2),(3,4)]'),
  sqlType('box', '(3,4),(1,2)'),
  sqlType('path', '[(1,2),(3,4),(5,0)] | ((1,2),(3,4),(5,0))'),
  sqlType('polygon', `((0,0),(1,1),(2,0)) | ((1,1)) | =polygon(400, circle '<(1,2),3>')`),
  sqlType('circle', '<(1,2),3.5>'),
  sqlType('tsvector', 'a:1 fat:2B'),
  sqlType('tsquery', 'fat & !rat'),
  ...['int4range', 'int8range', 'numrange', 'floatrange'].map((name) =>
    sqlType(name, 'empty | [1,5) | (,3]'),
  ),
  ...['daterange', 'tsrange', 'tstzrange'].map((name) => sqlType(name, '[2024-01-01,infinity)')),
  sqlType('int4multirange', '{} | {[1,3),[5,9)}'),
  sqlType('pg_lsn', '16/B374D848'),
  sqlType('pg_snapshot', '10:20:14'),
  sqlType('xid8', '42'),
  sqlType('tid', '(1,2)'),
  sqlType('regclass', 'pg_class'),
  sqlType('int2vector', '1 2'),
  sqlType('mood', `sad | a,b | it's`),
  sqlType('pair', '(1,"a b") | (,)'),
  sqlType('price', '-999999.99'),
  sqlType('pause', '2 s'),
  sqlType('integer[]', `{} | {1,NULL,-3} | ${manyOf('hashint4(i)')}`, { key: 'ARRAY[#, 1]' }),
  sqlType('text[]', `{"",NULL,"NULL","a\\\\\\"b,{}"} | ${manyOf('md5(i::text)')}`, {
    random: (random) => `ARRAY[${RANDOM.text(random)}]`,
  }),
  sqlType('float8[]', `{NaN,0.1} | ${manyOf('hashint4(i) / 7.0')}`),
  sqlType('uuid[]', manyOf('md5(i::text)::uuid')),
  sqlType('boolean[]', '{t,f,NULL}'),
  sqlType('bytea[]', '{"\\\\x00ff",NULL}'),
  sqlType('numeric(6,2)[]', '{1.50,-2}'),
  sqlType('date[]', '{2024-02-29}'),
  sqlType('timestamp[]', '{"2024-02-29 01:02:03.456789"}'),
  sqlType('timestamptz[]', '{"2024-02-29 01:02:03+02"}'),
  sqlType('interval[]', '{"2 s"}'),
  sqlType('jsonb[]', '{"{\\"a\\": 1}"}'),
  sqlType('mood[]', '{sad,"a,b"}'),
  sqlType('pair[]', '{"(1,x)"}'),
  sqlType('box[]', '{(3,4),(1,2);(1,1),(0,0)}'),
]

/** The types of each extension. */
export const EXTENSION_TYPES: Readonly<Record<string, readonly SqlType[]>> = {
  hstore: [
    sqlType(
      'hstore',
      ` | a=>NULL,"b \\" =>"=>"" | =(SELECT hstore(array_agg(md5(i::text))) FROM generate_series(1, 400) i)`,
    ),
  ],
  citext: [sqlType('citext', 'MiXed')],
  ltree: [sqlType('ltree', 'a.b.c')],
  vector: [
    sqlType('vector', `[1,-0.1,3e20] | ${manyOf('hashint4(i)')}::vector`),
    sqlType('halfvec(2)', '[0.1,2]'),
    sqlType('sparsevec', '{1:0.5,7:-2}/9 | {}/3'),
  ],
  postgis: [
    sqlType('geometry', 'POINT(1 2) | SRID=3857;LINESTRING Z(1 2 3,4 5 6) | POLYGON EMPTY'),
    sqlType('geography', 'POINT(13.4 52.5)'),
  ],
}

const table = (constraint: string) =>
  `CREATE TABLE @ (k KEY_TYPE NOT NULL, n int NOT NULL, …${constraint && `, ${constraint}`})`
const FULL = 'ALTER TABLE @ REPLICA IDENTITY FULL'

const KINDS: readonly TableKind[] = [
  { name: 'plain', create: [table('PRIMARY KEY (k)')] },
  { name: 'full', create: [table('PRIMARY KEY (k)'), FULL] },
  { name: 'composite', create: [table('PRIMARY KEY (n, k)')] },
  { name: 'covering', create: [table('PRIMARY KEY (k) INCLUDE (n)')] },
  { name: 'unique', create: [table('UNIQUE (k)'), FULL] },
  {
    name: 'indexed',
    create: [table('CONSTRAINT @_key UNIQUE (k)'), 'ALTER TABLE @ REPLICA IDENTITY USING INDEX @_key'],
  },
  {
    name: 'deferrable',
    create: [table('PRIMARY KEY (k) DEFERRABLE'), FULL],
    createCopy: [table('PRIMARY KEY (k)')],
  },
  { name: 'keyless', create: [table(''), FULL], createCopy: [table('PRIMARY KEY (n)')] },
  {
    name: 'generated',
    create: [
      table(
        'twice int GENERATED ALWAYS AS (n * 2) STORED, id int GENERATED ALWAYS AS IDENTITY, PRIMARY KEY (id)',
      ),
    ],
    refuses: /TYPE bigint/,
  },
  {
    name: 'inheriting',
    create: ['CREATE TABLE @_parent (extra int)', `${table('PRIMARY KEY (k)')} INHERITS (@_parent)`],
  },
  {
    name: 'partitioned',
    key: '#',
    create: [
      'CREATE TABLE @ (k int PRIMARY KEY, n int, …) PARTITION BY RANGE (k)',
      'CREATE TABLE @_low PARTITION OF @ FOR VALUES FROM (0) TO (4)',
      'CREATE TABLE @_rest PARTITION OF @ DEFAULT PARTITION BY HASH (k)',
      ...[0, 1].map(
        (rest) => `CREATE TABLE @_${rest} PARTITION OF @_rest FOR VALUES WITH (MODULUS 2, REMAINDER ${rest})`,
      ),
    ],
  },
]

/** Returns the dialect of a server that has these extensions. */
export function postgresDialect(extensions: readonly string[]): Dialect {
  return {
    types: [...TYPES, ...extensions.flatMap((name) => EXTENSION_TYPES[name] ?? [])],
    kinds: KINDS,
    columnNames: COLUMN_NAMES,
    quote: quoteIdentifier,
    show: '#',
    localTimeType: 'timestamp',
    maintenance: ['VACUUM FULL @', 'CREATE INDEX @_i# ON @ (n)', 'ALTER TABLE @ ALTER n TYPE bigint'],
    sessionSettings: [
      `SET TimeZone = 'America/St_Johns'`,
      'SET session_replication_role = replica',
      `SET bytea_output = 'escape'`,
    ],
    specialChanges: [
      ['BEGIN', 'DELETE FROM @ WHERE n = #', `PREPARE TRANSACTION 'x'`, `COMMIT PREPARED 'x'`],
      ['BEGIN', 'DELETE FROM @', `PREPARE TRANSACTION 'x'`, `ROLLBACK PREPARED 'x'`],
    ],
  }
}
