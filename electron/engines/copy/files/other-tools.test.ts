import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { listSeeds } from '#broker/testing/case-counts'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { createRowReader } from '../../../testing/row-reader.ts'

const read = createRowReader(createTemporaryFolder())

describe('the output of another tool', () => {
  const TIME = '2024-03-04T11:00:00+01:00'
  const timestamp = Date.parse(TIME)
  const address = { partition: 2, offset: 5 }
  const headers = [{ key: 'h', value: 'x' }]
  const value = '{"a":1}'
  const redpanda = { partitionID: 2, offset: 5, timestamp, key: { payload: 'k', encoding: 'text' } }
  it.each([
    ['rpk', { topic: 't', key: 'k', value, headers, timestamp, ...address }],
    [
      'kaf',
      { headers: [{ Key: 'aA==', Value: 'eA==' }], key: 'k', ...address, payload: { a: 1 }, timestamp: TIME },
    ],
    ['kafkactl', { Partition: 2, Offset: 5, Headers: { h: 'x' }, Key: 'k', Value: value, Timestamp: TIME }],
    ['Kafka UI', { Value: value, Offset: 5, Key: 'k', Partition: 2, Headers: { h: 'x' }, Timestamp: TIME }],
    [
      'Kafka UI',
      { ...address, timestamp: TIME, key: 'k', headers: { h: 'x' }, content: value, valueSerde: 'String' },
    ],
    [
      'AKHQ',
      {
        results: [
          {
            topic: { name: 't' },
            ...address,
            timestamp: `${TIME}[Europe/Oslo]`,
            headers,
            key: 'k',
            value,
            exceptions: [],
          },
        ],
      },
    ],
    [
      'Confluent',
      [
        {
          ...address,
          timestamp,
          headers: [{ key: 'h', stringValue: 'x' }],
          key: 'k',
          value: { a: 1 },
          exceededFields: null,
        },
      ],
    ],
    ['Lenses', [{ key: 'k', value: { a: 1 }, headers: { h: 'x' }, metadata: { ...address, timestamp } }]],
    [
      'Redpanda Console',
      [
        {
          ...redpanda,
          headers: [{ key: 'h', value: { rawPayload: 'eA==', encoding: 'binary' } }],
          value: { payload: { a: 1 }, encoding: 'json' },
        },
      ],
    ],
    [undefined, [{ ...address, key: 'k', message: value, timestamp, headers: [{ name: 'h', value: 'x' }] }]],
  ])('gives whole records: %s', async (tool, content) => {
    expect(await read('input', JSON.stringify(content, null, 2))).toMatchObject({
      tool,
      notes: expect.not.stringContaining('Left out'),
      rows: [{ partition: 2, timestampMs: timestamp, key: 'k', value, headers: ['h=x'] }],
    })
  })

  it.each([
    [{ ...address, timestamp, value, truncated: true }, 'shortened'],
    [{ ...address, value, exceededFields: ['value'] }, 'shortened'],
    [{ ...redpanda, value: { payload: '00 ff', encoding: 'binary' } }, 'Include raw data'],
    [{ ...address, value, headers: [{ key: 'h', data: 'x' }] }, 'headers must be'],
  ])('is refused where it lacks a part of a record (%#)', async (content, reason) => {
    expect((await read('input', JSON.stringify(content))).rows[0]?.problem).toContain(reason)
  })

  it.each([
    [
      'CreateTime:5\tPartition:2\tOffset:0\th:a, b,h:null\tk\tv\tw\nProcessed a total of 1 messages\n',
      { timestampMs: 5, partition: 2, headers: ['h=a, b', 'h=undefined'], key: 'k', value: 'v\tw' },
    ],
    ['CreateTime:5 | k | null\n', { key: 'k', value: null }],
    ['a:1,b:2\t{}\n', { key: null, value: '{}', headers: ['a=1', 'b=2'] }],
    ['NO_HEADERS\tv\n', { key: null, value: 'v', headers: [] }],
    ['h:x\tnull\tv\n', { key: null, value: 'v', headers: ['h=x'] }],
    ['{"id":1}\t{"a":1}\n', { key: '{"id":1}', value }],
  ])('of the console consumer is read from %j', async (content, record) => {
    expect(await read('dump.txt', content)).toMatchObject({ format: 'console', rows: [record] })
  })

  it.each(listSeeds(1))('of kcat keeps any bytes, with seed %i', async (seed) => {
    const part = fc.oneof(
      fc.uint8Array({ maxLength: 60, size: 'max' }),
      fc.string({ unit: 'binary' }).map((text) => Buffer.from(text)),
    )
    const values = [
      Buffer.from([0, 0, 0, 0, 1, 2]),
      ...(await fc.sample(fc.array(part), { seed, numRuns: 2_000 })).map((parts) => Buffer.concat(parts)),
    ]
    // kcat escapes control characters, and writes all other bytes as they are.
    const lines = values.map((bytes, offset) =>
      JSON.stringify({
        topic: 't',
        partition: 0,
        offset,
        tstype: 'create',
        key: null,
        payload: bytes.toString('latin1'),
      }),
    )
    const { rows } = await read('dump.json', Buffer.from(lines.join('\n'), 'latin1'))
    expect(rows.map(({ hex }) => hex)).toEqual(values.map((bytes) => bytes.toString('hex')))
    expect(rows[0]?.isText).toBe(false)
  })
})
