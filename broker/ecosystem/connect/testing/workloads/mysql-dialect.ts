/** The types and tables of the manuals of MySQL and MariaDB. Zero dates have their own test. */
import { quoteMysqlName } from '../../connectors/mysql/mysql-client.ts'
import { COLUMN_NAMES, type Dialect, RANDOM, type SqlType, sqlType, type TableKind } from './dialect.ts'

const isCaptureOnly = true
const labels = (count: number) => Array.from({ length: count }, (_, index) => `'v${index}'`).join(',')
const shape = (name: string, ...texts: string[]) =>
  sqlType(name, texts.map((text) => `=ST_GeomFromText('${text}')`).join(' | '))

const TEXTS_BY_CHARACTER_SET = {
  latin1: 'é€ÿ',
  latin2: 'łő',
  cp1251: 'жЯ',
  koi8r: 'жЯ',
  greek: 'Ωλ',
  cp850: 'é░',
  swe7: 'åÄ',
  ascii: 'a~',
  utf8mb3: '漢é',
  ucs2: '漢é',
  utf16: '😀a',
  utf16le: '😀a',
  utf32: '😀a',
  sjis: '漢〜ｱa',
  cp932: '①漢',
  ujis: '漢丂ｱ',
  gbk: '汉字',
  big5: '漢字',
  euckr: '한글',
}

const TYPES: readonly SqlType[] = [
  sqlType('year', '=0 | 1901 | 2155'),
  ...Object.entries({ tinyint: 8n, smallint: 16n, mediumint: 24n, int: 32n, bigint: 64n }).flatMap(
    ([name, bits]) => {
      const half = 2n ** (bits - 1n)
      return [
        sqlType(name, `${-half} | ${half - 1n} | 0`, bits > 8n ? { key: `${-half + 1n} + #` } : {}),
        sqlType(`${name} unsigned`, `0 | ${2n * half - 1n}`, bits > 8n ? { key: `${half} + #` } : {}),
      ]
    },
  ),
  sqlType('boolean', '0 | 1 | 5'),
  sqlType('int(5) zerofill', '42'),
  sqlType('int DEFAULT 7', '1'),
  sqlType('float', '3.402823466e38 | 1.2345678 | 1e-38', {
    show: '# * 1e0',
    key: '# + 0.1',
    random: RANDOM.float(37),
  }),
  sqlType('double', '1.7976931348623157e308 | 2.2250738585072014e-308', { random: RANDOM.float(300) }),
  sqlType('double(10,2)', '-1.25 | 0.1'),
  sqlType('decimal(65,30)', '0 | -0.000000000000000000000000000001', {
    key: '10000000000000000000000000 + #',
    random: RANDOM.decimal(35, 30),
  }),
  ...[
    [1, 0],
    [4, 4],
    [18, 9],
    [12, 5],
    [20, 0],
  ].map(([size = 0, scale = 0]) =>
    sqlType(`decimal(${size},${scale})`, '0', { random: RANDOM.decimal(size - scale, scale) }),
  ),
  sqlType('decimal(6,2) zerofill', '1.5'),
  sqlType('bit(1)', '=0 | =1'),
  sqlType('bit(17)', '=0 | =258 | =131071', { key: '#' }),
  sqlType('bit(64)', '=18446744073709551615 | =1'),
  sqlType('date', '1000-01-01 | 9999-12-31 | 1969-12-31 | 0001-01-01', {
    key: `'1969-12-25' + INTERVAL # DAY`,
  }),
  sqlType('time(3)', '00:00:00.001 | 23:59:59.999'),
  ...[0, 1, 3, 4, 6].flatMap((size) => [
    sqlType(`time(${size})`, '-838:59:59 | 838:59:59 | -00:00:00.1 | 00:00:00', {
      isCaptureOnly,
      random: RANDOM.duration(size),
    }),
    sqlType(`datetime(${size})`, '1000-01-01 | 9999-12-31 23:59:59 | 1969-12-31 23:59:59.1', {
      isCaptureOnly: size > 3,
      key: `'2024-01-01' + INTERVAL # SECOND`,
      random: RANDOM.timestamp(size),
    }),
    sqlType(`timestamp(${size}) NULL`, '1970-01-01 00:00:01 | 2038-01-19 03:14:07', {
      isCaptureOnly: size > 3,
      random: RANDOM.timestamp(size),
    }),
  ]),
  sqlType('char(7)', ' | a ', { key: `'#'` }),
  sqlType('char(255)', `=repeat('😀', 255)`, { random: RANDOM.text }),
  sqlType('varchar(60)', ' | a ', { key: `'é "#'`, random: RANDOM.text }),
  sqlType('varchar(300) COLLATE utf8mb4_bin', 'é😀', { random: RANDOM.text }),
  ...['tinytext', 'text'].map((name) => sqlType(name, ' | é', { random: RANDOM.text })),
  ...['mediumtext', 'longtext'].map((name) =>
    sqlType(name, `=repeat('long ', 30000)`, { random: RANDOM.largeHex }),
  ),
  ...Object.entries(TEXTS_BY_CHARACTER_SET).map(([name, text]) =>
    sqlType(`varchar(9) CHARACTER SET ${name}`, text),
  ),
  sqlType('char(4) CHARACTER SET utf32', 'a'),
  ...['binary(6)', 'varbinary(300)'].map((name) =>
    sqlType(name, ` | =x'00ff2000'`, { key: `concat(x'ff', '#')` }),
  ),
  ...['tinyblob', 'blob'].map((name) => sqlType(name, ` | =x'c300'`)),
  ...['mediumblob', 'longblob'].map((name) =>
    sqlType(name, `=x'ff'`, { random: (random) => `x${RANDOM.largeHex(random)}` }),
  ),
  sqlType(`enum('a,b','c''d','é','1','')`, `a,b | c'd | é | 1 | `),
  sqlType(`enum('é','ü') CHARACTER SET latin1`, 'ü'),
  sqlType(`enum(${labels(300)})`, 'v0 | v299'),
  sqlType(`set(${labels(64)})`, ' | v0,v31,v32,v63'),
  sqlType(
    'json',
    'null | "é\\n" | [] | {"__proto__": {"b": [1.0, -70000, 1e300, true]}, "10": 18446744073709551615, "9": -9223372036854775808}',
    {
      random: (random) =>
        `JSON_OBJECT(${RANDOM.text(random)}, JSON_ARRAY(${RANDOM.largeHex(random)}, ${RANDOM.decimal(9, 0)(random)}, NULL))`,
    },
  ),
  sqlType(
    'json',
    `=JSON_ARRAY(-12.5, DATE '2024-02-29', TIME '-01:02:03.5', TIMESTAMP '2024-02-29 01:02:03')`,
  ),
  sqlType('geometry', `=ST_GeomFromText('POINT(1 2)') | =ST_GeomFromText('LINESTRING(10 20,30 40)', 4326)`),
  shape('point', 'POINT(1.5 -2)'),
  shape('linestring', 'LINESTRING(0 0,1 1)'),
  shape('polygon', 'POLYGON((0 0,1 1,2 0,0 0))'),
  shape('multipoint', 'MULTIPOINT(0 0,1 1)'),
  shape('multilinestring', 'MULTILINESTRING((0 0,1 1))'),
  shape('multipolygon', 'MULTIPOLYGON(((0 0,1 1,2 0,0 0)))'),
  shape('geometrycollection', 'GEOMETRYCOLLECTION(POINT(1 1))', 'GEOMETRYCOLLECTION EMPTY'),
]

const table = (constraint: string, options = '') =>
  `CREATE TABLE @ (k KEY_TYPE NOT NULL, n int NOT NULL, …${constraint && `, ${constraint}`}) ${options}`
const PLAIN = table('PRIMARY KEY (k)')

const KINDS: readonly TableKind[] = [
  { name: 'plain', create: [PLAIN] },
  { name: 'composite', create: [table('PRIMARY KEY (n, k)')] },
  { name: 'unique', create: [table('UNIQUE (k)')] },
  {
    name: 'nullable_keyless',
    createCopy: [table('PRIMARY KEY (n)')],
    create: ['CREATE TABLE @ (k KEY_TYPE, n int, …, UNIQUE (k))'],
  },
  { name: 'keyless', create: [table('')], createCopy: [table('PRIMARY KEY (n)')] },
  {
    name: 'prefix',
    key: `'# is a long key'`,
    create: ['CREATE TABLE @ (n int, …, k text, PRIMARY KEY (k(8)))'],
  },
  {
    name: 'generated',
    create: [table('a int AS (n * 2) VIRTUAL, b int AS (n * 3) STORED, PRIMARY KEY (k)')],
  },
  { name: 'invisible', create: [table('id int AUTO_INCREMENT INVISIBLE, PRIMARY KEY (id)')] },
  { name: 'myisam', create: [`${PLAIN} ENGINE = MyISAM`], createCopy: [PLAIN], refuses: /XA |SAVEPOINT/ },
  {
    name: 'partitioned',
    key: '#',
    create: ['CREATE TABLE @ (k int PRIMARY KEY, n int, …) PARTITION BY HASH (k) PARTITIONS 2'],
    refuses: /^geom|^\w*(point|linestring|polygon)/,
  },
]

const SHARED = {
  columnNames: COLUMN_NAMES,
  quote: quoteMysqlName,
  show: 'HEX(CAST(# AS BINARY))',
  localTimeType: 'datetime(3)',
  maintenance: [
    'ALTER TABLE @ FORCE',
    'CREATE INDEX i# ON @ (n)',
    'ALTER TABLE @ MODIFY n bigint NOT NULL FIRST',
    'FLUSH BINARY LOGS',
  ],
  specialChanges: [
    [`XA START 'x'`, 'DELETE FROM @ WHERE n = #', `XA END 'x'`, `XA PREPARE 'x'`, `XA COMMIT 'x'`],
  ],
}

/** MySQL 9. */
export const MYSQL_DIALECT: Dialect = {
  ...SHARED,
  types: [
    sqlType('vector(3)', `=STRING_TO_VECTOR('[1,-0.1,3e20]')`, { show: 'HEX(#)' }),
    sqlType('varchar(9) CHARACTER SET gb18030', '汉😀'),
    ...TYPES,
  ],
  kinds: [...KINDS, { name: 'functional', create: [table('PRIMARY KEY (k), INDEX ((n + 1))')] }],
  sessionSettings: [
    'SET binlog_transaction_compression = ON',
    'SET binlog_rows_query_log_events = ON',
    `SET binlog_row_value_options = 'PARTIAL_JSON'`,
  ],
}

/** MariaDB 10.11. */
export const MARIADB_DIALECT: Dialect = {
  ...SHARED,
  types: [
    ...TYPES,
    sqlType(
      'uuid',
      '123e4567-e89b-12d3-a456-426614174000 | 00000000-0000-0000-0000-000000000000 | 0190a6f2-7c3b-7def-8123-456789abcd00',
    ),
    sqlType('inet4', '10.0.0.0 | 255.255.255.255'),
    sqlType('inet6', ':: | ::1 | ::ffff:1.2.3.4 | ::1.2.3.4 | 2001:db8:0:1:0:0:10:0 | 1:0:2:3:4:5:6:7'),
    sqlType('varchar(9) COLLATE utf8mb4_uca1400_ai_ci', 'é😀'),
    ...['text', 'varchar(999)', 'varbinary(255)'].map((name) =>
      sqlType(`${name} COMPRESSED`, ` | é | =repeat('ab', 120)`),
    ),
  ],
  kinds: [
    ...KINDS,
    { name: 'aria', create: [`${PLAIN} ENGINE = Aria`], createCopy: [PLAIN], refuses: /XA |SAVEPOINT/ },
    { name: 'hashed', create: [table('note text, PRIMARY KEY (k), UNIQUE (note)')] },
    {
      name: 'versioned',
      create: [`${PLAIN} WITH SYSTEM VERSIONING`],
      createCopy: [PLAIN],
      refuses: /TRUNCATE|ALTER/,
    },
  ],
  sessionSettings: [
    'SET GLOBAL log_bin_compress = ON',
    'SET GLOBAL log_bin_compress = OFF',
    'SET gtid_domain_id = 3',
  ],
}
