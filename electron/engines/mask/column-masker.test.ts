import { expect, it } from 'vitest'
import { Masker } from '#broker/data/masking/masker'
import { MASK } from '#broker/data/text/mask'
import { ColumnMasker } from './column-masker.ts'

const masker = new Masker({ fields: ['iban', 'card*', 'authorization'], patterns: [] })
const sources = Object.entries({
  ORDERS: `CREATE STREAM orders (id INT, iban STRING, payer STRUCT<city STRING, iban STRING>, tags MAP<STRING, STRING>,
    login BYTES HEADER('authorization'), h ARRAY<STRUCT<key STRING, value BYTES>> HEADERS) WITH (KAFKA_TOPIC='o');`,
  RENAMED: 'CREATE STREAM renamed AS SELECT id, LCASE(iban) account FROM orders;',
  UNRELATED: 'CREATE STREAM unrelated AS SELECT iban AS id FROM orders;',
}).map(([name, sql]) => ({ name, sql, columns: [] }))
const open = (sql: string) => new ColumnMasker(masker, sql, { sources, queries: [] })

it.each([
  ['* FROM orders o JOIN renamed ON o.id = renamed.id', 'O_IBAN O_LOGIN RENAMED_ACCOUNT', 'O_ID O_PAYER'],
  ['iban AS a, id AS b, SUBSTRING(iban, 1, 4), id + 1 c FROM orders', 'A KSQL_COL_0', 'B C'],
  ['iban, COUNT(*) FROM orders GROUP BY iban', 'IBAN', 'KSQL_COL_0'],
  ["account + 'x' AS a, id FROM renamed", 'A', 'ID'],
  ['payer->iban a, UCASE(payer->city) b, CAST(payer AS STRING) c, payer d FROM orders', 'A C', 'B D'],
  ["tags['iban'] AS a, tags['city'] AS b, MAP_VALUES(tags) AS c, h[1]->value FROM orders", 'A C VALUE', 'B'],
  ["EXTRACTJSONFIELD(doc, '$.x.iban') AS a, method = 'card' AS b FROM orders", 'A', 'B'],
  ['card->* FROM orders', 'NUMBER', ''],
  ['${column} AS a FROM orders', 'A', ''],
  ['UPPER(x), y AS z FROM (SELECT iban AS x, id AS y FROM orders)', 'EXPR$0', 'z'],
])('follows the hidden fields of SELECT %s', (sql, hidden, visible) => {
  const columns = open(`SELECT ${sql};`)
  const names = `${hidden} ${visible}`.trim().split(' ')
  expect(names.filter((name) => columns.maskCell(name, 'x') === MASK).join(' ')).toBe(hidden)
})

it('hides only the headers that a rule names', () => {
  const headers = (value: string) => `[{"KEY":"authorization","VALUE":"${value}"},{"KEY":"a","VALUE":"YQ=="}]`
  expect(open('SELECT * FROM orders;').maskCell('H', headers('Yg=='))).toBe(headers(MASK))
})
