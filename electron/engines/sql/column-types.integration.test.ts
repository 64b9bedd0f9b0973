import path from 'node:path'
import { DuckDBInstance } from '@duckdb/node-api'
import { afterAll, describe, expect, it } from 'vitest'
import { openSchemaCodec } from '#broker/data/serde/open-schema-codec'
import { withSchemaFrame } from '#broker/protocol/schema-frame'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { getFormatsStorageKey } from '#contract/payload-formats'
import { CALL_CONTEXT, openSqlFixture } from '../../testing/sql-fixture.ts'

const cluster = await startTestCluster({ brokers: 1, schemaRegistry: true })
const app = await openSqlFixture(cluster)
const queryRows = async (text: string) => (await app.run(text)).rows

afterAll(async () => {
  await app.close()
  await cluster.stop()
})

describe('column types', () => {
  // DuckDB generates the rows. The expected results come from a Parquet file that DuckDB writes directly, without
  // Loupe.
  const SOURCE_QUERY = `SELECT i AS id, [9223372036854775807, -9223372036854775808, 9007199254740993, 0][i % 4 + 1]::BIGINT AS big,
    ['99999999999999999999.999999999', '-0.000000001', '19.99'][i % 3 + 1]::DECIMAL(38,9) AS amount, i / 8 AS ratio, i % 2 = 0 AS paid,
    ['Zürich', 'a"b\\', '', '🙂', NULL][i % 5 + 1] AS city, TIMESTAMP '2024-02-28' + to_microseconds(i * 7654321123) AS placed,
    range(i % 4) AS sizes, {'zip': i % 7, 'street': 's' || i} AS address FROM range(60) r(i)`
  const QUERIES = [
    'SELECT id, big, ratio, paid, city, placed, sizes, address FROM t',
    'SELECT min(big), max(big), sum(big), count(DISTINCT big) FROM t',
    'SELECT id FROM t WHERE big = 9007199254740993 AND big <> 9007199254740992',
    'SELECT amount::VARCHAR, count(*) FROM t GROUP BY 1',
    'SELECT sum(amount::DECIMAL(38,9)), min(amount::DECIMAL(38,9)) FROM t',
    'SELECT paid, avg(ratio), median(ratio) FROM t GROUP BY ROLLUP (paid)',
    'SELECT upper(city), length(city), count(city) FROM t GROUP BY ALL',
    "SELECT date_trunc('day', placed), max(epoch_us(placed)) FROM t GROUP BY 1",
    'SELECT id, unnest(sizes) FROM t',
    'SELECT address.zip, list(address.street ORDER BY id) FROM t GROUP BY 1 HAVING count(*) > 8',
    'SELECT id, placed - lag(placed) OVER (PARTITION BY paid ORDER BY id) FROM t',
    'SELECT a.id, b.city FROM t a LEFT JOIN t b ON a.id = b.address.zip',
    'WITH w AS (SELECT id, ratio FROM t WHERE paid) FROM w WHERE ratio > (SELECT avg(ratio) FROM t)',
    'SELECT id FROM t EXCEPT SELECT list_sum(sizes) FROM t',
  ]
  const avroRecordSchema = (name: string, fields: object) => ({
    type: 'record',
    name,
    fields: Object.entries(fields).map(([field, type]: [string, unknown]) => ({ name: field, type })),
  })
  const AVRO_SCHEMA = avroRecordSchema('Row', {
    id: 'int',
    big: 'long',
    amount: { type: 'bytes', logicalType: 'decimal', precision: 38, scale: 9 },
    ratio: 'double',
    paid: 'boolean',
    city: ['null', 'string'],
    placed: { type: 'long', logicalType: 'timestamp-micros' },
    sizes: { type: 'array', items: 'long' },
    address: avroRecordSchema('Address', { zip: 'int', street: 'string' }),
  })
  const PROTOBUF_SCHEMA = `syntax = "proto3"; import "google/protobuf/timestamp.proto";
    message Row { int32 id = 1; sint64 big = 2; string amount = 3; double ratio = 4; bool paid = 5; optional string city = 6;
      google.protobuf.Timestamp placed = 7; repeated int64 sizes = 8; Address address = 9; }
    message Address { int32 zip = 1; string street = 2; }`

  async function registerAndEncode(
    topic: string,
    { type, text }: { type: 'AVRO' | 'PROTOBUF' | 'JSON'; text: string },
    jsonLines: readonly string[],
  ) {
    const response = await fetch(`${cluster.schemaRegistry}/subjects/${topic}-value/versions`, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify({ schemaType: type, schema: text }),
    })
    const id = Number(Reflect.get(Object(await response.json()), 'id'))
    const codec = openSchemaCodec({ type, text, references: [] })
    return jsonLines.map((line) => ({ value: withSchemaFrame(id, codec.encode(line)) }))
  }

  it.each([
    ['plain', null],
    ['avro', { type: 'AVRO', text: JSON.stringify(AVRO_SCHEMA) }],
    ['proto', { type: 'PROTOBUF', text: PROTOBUF_SCHEMA }],
  ] as const)(
    'returns the same results for the topic %s as DuckDB does for a Parquet file',
    async (topic, schema) => {
      const instance = await DuckDBInstance.create()
      const duckdb = await instance.connect()
      const queryDuckDb = async (text: string) => (await duckdb.runAndReadAll(text)).getRows()
      const originalFile = path.join(app.dataDirectory, `${topic}.parquet`)
      await queryDuckDb(`COPY (${SOURCE_QUERY}) TO '${originalFile}'`)
      const jsonLines = (
        await queryDuckDb(
          `SELECT to_json(r) FROM (SELECT * REPLACE (strftime(placed, '%Y-%m-%dT%H:%M:%S.%fZ') AS placed ${topic === 'proto' ? ', amount::VARCHAR AS amount' : ''}) FROM '${originalFile}') r`,
        )
      ).map(String)
      await app.fillTopic(
        topic,
        schema === null ? jsonLines : await registerAndEncode(topic, schema, jsonLines),
        2,
      )
      const { runId, notes } = await app.run(`FROM ${topic}`)
      expect(notes).toEqual([])
      const exportResult = await app.services.sql.export(
        { runId, format: 'parquet', file: `${topic}.parquet` },
        CALL_CONTEXT,
      )
      for (const query of QUERIES) {
        const queryForTable = (table: string) =>
          `SELECT COLUMNS(*)::VARCHAR FROM (${query.replace(/\bt\b/g, table)}) ORDER BY ALL`
        const { rows } = await app.run(queryForTable(topic), { scope: 'snapshot' })
        expect(rows.length, query).toBeGreaterThan(0)
        for (const file of [originalFile, exportResult.filePath])
          expect(rows, query).toEqual(await queryDuckDb(queryForTable(`'${file}'`)))
      }
      duckdb.closeSync()
      instance.closeSync()
    },
  )

  it('preserves the map, decimal and unsigned integer types that a schema declares', async () => {
    const avroSchema = avroRecordSchema('M', {
      tags: { type: 'map', values: 'double' },
      price: { type: 'bytes', logicalType: 'decimal', precision: 9, scale: 2 },
      none: ['null', 'long'],
    })
    await app.fillTopic('maps', [
      ...(await registerAndEncode('maps', { type: 'AVRO', text: JSON.stringify(avroSchema) }, [
        '{"tags":{"a":"NaN"},"price":0.10,"none":null}',
      ])),
      ...(await registerAndEncode(
        'unsigned',
        { type: 'PROTOBUF', text: 'syntax = "proto3"; message U { uint64 u = 1; }' },
        ['{"u":"18446744073709551615"}'],
      )),
    ])
    expect(await queryRows('SELECT tags[\'a\'], price * 3, typeof("none"), u - 1 FROM maps')).toEqual([
      ['nan', '0.30', 'BIGINT', null],
      [null, null, 'BIGINT', '18446744073709551614'],
    ])
  })

  it.each([
    ['AVRO', JSON.stringify(AVRO_SCHEMA)],
    ['PROTOBUF', PROTOBUF_SCHEMA],
    ['JSON', '{"properties":{"sizes":{"type":"array","items":{"type":["null","integer"]}}}}'],
  ] as const)(
    'derives the columns of an empty topic from its %s schema in the registry',
    async (type, text) => {
      await app.fillTopic(`empty_${type}`, await registerAndEncode(`empty_${type}`, { type, text }, []))
      expect(await app.run(`SELECT sizes FROM empty_${type}`)).toMatchObject({
        rows: [],
        columns: [{ type: 'BIGINT[]' }],
      })
    },
  )

  it('decodes records with the formats and .proto files that are selected in the message browser', async () => {
    await app.fillTopic('own', [{ key: Buffer.from([0, 0, 1, 0]), value: Buffer.from([0x10, 0x81, 0x01]) }])
    expect((await app.run('FROM own')).notes.join()).toContain('Select the value format')
    const formats = {
      key: 'int32',
      value: { files: [{ name: 'row.proto', text: PROTOBUF_SCHEMA }], message: 'Row' },
    }
    await app.services.workspace.write(
      { values: { [getFormatsStorageKey(app.connectionId, 'own')]: JSON.stringify(formats) } },
      CALL_CONTEXT,
    )
    expect(await app.run('SELECT _key, big + 1 FROM own', { scope: 'snapshot' })).toMatchObject({
      rows: [['256', '-64']],
      notes: [],
    })
  })

  it('loads every field that a statement refers to, directly or indirectly', async () => {
    await app.fillTopic('wide', ['{}', '{"Id":1,"a":{"b":"x"},"c":2,"_key":3}'])
    for (const [select, expected] of [
      ['a.b || c.abs() FROM wide w', 'x2'],
      ['a.b.upper() FROM w: wide', 'X'],
      ['w.ID + "value._key" FROM wide w', '4'],
      ["to_json(w) ->> 'c' FROM wide w", '2'],
      ['count(*) FROM wide w JOIN (SELECT 2 AS c) USING (c)', '1'],
    ] as const)
      expect(await queryRows(`SELECT ${select} WHERE w._offset = 1`), select).toEqual([[expected]])
  })

  it('converts the earlier records to the new type if the last record of a large topic changes a column type', async () => {
    const value = `{"n":1,"text":"${'x'.repeat(900_000)}"}`
    await app.fillTopic('large', [...Array.from({ length: 24 }, () => value), '{"n":0.5,"last":true}'])
    expect(await queryRows('SELECT sum(n), count("last"), count(text) FROM large')).toEqual([
      ['24.5', '1', '24'],
    ])
  })

  it('widens conflicting column types, keeps undecodable records as rows, and adds a note about each problem', async () => {
    await app.fillTopic('mixed.v1', [
      '{"a":1,"b":1,"_key":7}',
      '{"a":"x",\n"b":1.5,"b":1.5,"t":"2024-01-01T02:00:00+02:00"}',
      '{"b":"cut',
      { value: Buffer.from([0xff]) },
      { value: withSchemaFrame(999, Buffer.from('x')) },
      { key: Buffer.from([0, 1]), headers: [{ key: 'h', value: Buffer.from('v') }] },
    ])
    const { rows, notes } = await app.run(
      'SELECT a, b, concat(_value, _key, _headers[\'h\'], t, "value._key") FROM mixed.v1',
    )
    expect(rows).toEqual([
      ['1', '1.0', '7'],
      ['x', '1.5', '2024-01-01 00:00:00+00'],
      [null, null, '{"b":"cut'],
      [null, null, ''],
      [null, null, ''],
      [null, null, '0x0001v'],
    ])
    expect((await app.run('SELECT count(*) FROM mixed.v1')).notes.join()).not.toContain('a contains')
    expect(notes.join()).toMatch(
      /a contains numbers and text.*2 values .* cannot be decoded.*offset 3.*1 value .* JSON object/,
    )
  })
})
