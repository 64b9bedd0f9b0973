import fs from 'node:fs'
import path from 'node:path'
import { describe, expect, it } from 'vitest'
import { openAvroCodec, parseAvroSchema } from '#broker/data/serde/avro/avro-codec'
import { openDuckDb, writeParquetSql } from '#broker/system/files/parquet'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { openFileReader } from './file-source.ts'
import { fitSchema } from './fit-schema.ts'

const folder = createTemporaryFolder()

async function readFirstValue(content: string | Buffer) {
  const source = { type: 'file', path: path.join(folder, 'a.csv') } as const
  fs.writeFileSync(source.path, content)
  const reader = await openFileReader(source, {
    rowCount: 0,
    temporaryPath: null,
    signal: new AbortController().signal,
  })
  for await (const [record] of reader.chunks())
    if (record) return { value: record.value()?.toString(), cell: record.details?.cells?.value }
  return null
}

describe('the schema of the target', () => {
  const recordOf = (name: string, fields: object) => ({
    type: 'record',
    name,
    fields: Object.entries(fields).map(([field, type]) => ({ name: field, type })),
  })
  async function fit(content: string | Buffer, type: unknown, editedText?: string) {
    const schema = { text: JSON.stringify(recordOf('Row', { id: 'string', a: type })), references: [] }
    const codec = openAvroCodec(schema)
    const row = await readFirstValue(content)
    const result = fitSchema(editedText ?? row?.value ?? '', row?.cell ?? null, {
      id: 1,
      codec,
      avroType: parseAvroSchema(schema),
    })
    return typeof result === 'string' ? result : JSON.parse(codec.decode(result.subarray(5))).a
  }

  it('fills a nested field from the columns with its path', async () => {
    const money = recordOf('Money', { amount: 'double', currency: 'string' })
    expect(await fit('id,a.amount,a.currency\n5,12.5,EUR\n', money)).toEqual({
      amount: 12.5,
      currency: 'EUR',
    })
    expect(await fit('id,a.amount,a.currency\n5,,\n', ['null', money])).toBeNull()
  })

  it.each([
    ['1,10', 'string', '1,10'],
    ['TRUE', ['null', 'string'], 'TRUE'],
    ['', 'string', ''],
    ['""', ['null', 'int'], null],
    ['20240304', { type: 'int', logicalType: 'date' }, expect.stringContaining('days since 1970')],
    ['19786', { type: 'int', logicalType: 'date' }, '2024-03-04'],
    ['007', 'int', 7],
    ['7.0', 'long', 7],
    ['1.250,50', 'double', 1250.5],
    ['1.250,50', 'string', '1.250,50'],
    ['0', 'boolean', false],
    ['[1]', { type: 'array', items: 'int' }, [1]],
    ['', 'int', expect.stringContaining('near ⟦null⟧')],
  ])('reads the cell %j for %j', async (cell, type, expected) => {
    expect(await fit(`id;a\n5;${cell}\n`, type)).toEqual(expected)
  })

  it('does not bring back a masked cell', async () => {
    expect(await fit('id,a\nx,4111\n', 'string', '{"id":"x","a":0}')).toBe('0')
  })

  it.each([
    ["unhex('ff01')", ['null', 'bytes'], 'ÿ\x01'],
    ["unhex('ff01')", 'string', '/wE='],
    [
      "{b: [unhex('ff')], t: 'abcd'}",
      recordOf('Item', { b: { type: 'array', items: 'bytes' }, t: 'bytes' }),
      { b: ['ÿ'], t: 'abcd' },
    ],
  ])('gets the bytes of %s for %j', async (sql, type, expected) => {
    const file = path.join(folder, 'bytes.parquet')
    const { connection, close } = await openDuckDb()
    await connection.run(writeParquetSql(`SELECT 'x' AS id, ${sql} AS a`, { file })).finally(close)
    expect(await fit(fs.readFileSync(file), type)).toEqual(expected)
  })
})
