import fs from 'node:fs'
import { open } from 'node:fs/promises'
import os from 'node:os'
import path from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { systemRuntime } from '#broker'
import { encodeBatch } from '#broker/wire/record-batch-records'
import type { ScanInput } from '#contract/messages'
import { exportParquet } from './export-parquet.ts'
import { type ExportOptions, type ExportProgress, exportRecords } from './export-records.ts'

const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'loupe-export-'))
afterAll(() => fs.rmSync(folder, { recursive: true, force: true }))

/** Longer than a preview, with a number that a double cannot hold. */
const VALUE = `{"id":9007199254740993,"text":"${'x'.repeat(5_000)}"}`
const COUNT = 2_500

/** One partition with `COUNT` records in one batch. */
const client: ExportOptions['client'] = {
  metadata: async () =>
    ({
      topics: new Map([['t', { name: 't', error: null, partitions: [{ partition: 0, leaderId: 1 }] }]]),
    }) as never, // safe: a scan uses only these members
  admin: {
    listGroupOffsets: async () => [],
    listOffsets: async (queries) =>
      queries.map(({ topic, partition, timestampMs }) => ({
        topic,
        partition,
        offset: timestampMs === -2 ? 0 : COUNT,
        timestampMs,
        leaderEpoch: 0,
        error: null,
      })),
  },
  fetchBatches: async ({ partitions }) =>
    partitions.map(({ topic, partition }) => ({
      topic,
      partition,
      error: null,
      highWatermark: COUNT,
      lastStableOffset: COUNT,
      logStartOffset: 0,
      abortedTransactions: [],
      records: encodeBatch({
        records: Array.from({ length: COUNT }, (_, index) => ({
          key: Buffer.from(`k${index}`),
          value: index === 0 ? null : Buffer.from(VALUE),
          timestampMs: index,
        })),
      }),
    })),
}

const input: ScanInput = {
  connectionId: 'c' as ScanInput['connectionId'], // any string is a valid id
  topic: 't',
  from: { type: 'earliest' },
  to: { type: 'latest' },
  order: 'oldest',
  partitions: [],
  limit: 10,
  readLimit: 10,
  filters: [],
  predicate: '',
  isolation: 'readCommitted',
}

async function run(name: string, format: ExportOptions['format'], overrides: Partial<ExportOptions> = {}) {
  const filePath = path.join(folder, name)
  let last: ExportProgress | undefined
  const { signal } = new AbortController()
  for await (const progress of exportRecords({
    ...systemRuntime,
    client,
    input,
    signal,
    format,
    filePath,
    ...overrides,
  }))
    last = progress
  return { text: fs.readFileSync(filePath, 'utf8'), last }
}

describe('an export', () => {
  it('writes all records of the range with their whole value, one per line', async () => {
    const { text, last } = await run('all.ndjson', 'ndjson')
    const lines = text.trimEnd().split('\n')
    expect(lines).toHaveLength(COUNT)
    expect(JSON.parse(lines[0] ?? '')).toMatchObject({ key: 'k0', value: null })
    expect(lines.at(-1)).toContain(`"value":${VALUE}}`)
    expect(last).toMatchObject({ done: COUNT, total: COUNT, recordCount: COUNT, failedPartitions: [] })
  })

  it('writes valid JSON, and CSV with a header', async () => {
    expect(JSON.parse((await run('all.json', 'json')).text)).toHaveLength(COUNT)
    const csv = (await run('all.csv', 'csv')).text.split('\r\n')
    expect(csv[0]).toBe('partition,offset,timestamp,key,headers,value,keyEncoding,valueEncoding')
    expect(csv).toHaveLength(COUNT + 2)
  })

  it('writes Parquet with exact values', async () => {
    const filePath = path.join(folder, 'all.parquet')
    const { signal } = new AbortController()
    for await (const _ of exportParquet({ ...systemRuntime, client, input, signal, filePath }));
    const { DuckDBInstance } = await import('@duckdb/node-api')
    const connection = await (await DuckDBInstance.create(':memory:')).connect()
    const reader = await connection.runAndReadAll(`SELECT * FROM '${filePath}' ORDER BY "offset"`)
    const rows = reader.getRowObjects()
    connection.closeSync()
    expect(rows).toHaveLength(COUNT)
    expect(rows[0]).toMatchObject({ key: 'k0', value: null, headers: '[]', valueEncoding: null })
    expect(rows.at(-1)).toMatchObject({ offset: BigInt(COUNT - 1), value: VALUE })
    expect(fs.readdirSync(folder).filter((name) => name.includes('.records'))).toEqual([])
  })

  it('keeps a valid file after the export is stopped', async () => {
    const abort = new AbortController()
    const filePath = path.join(folder, 'stopped.json')
    const options = {
      ...systemRuntime,
      client,
      input,
      signal: abort.signal,
      format: 'json',
      filePath,
    } as const
    for await (const _ of exportRecords(options)) abort.abort()
    expect(Array.isArray(JSON.parse(fs.readFileSync(filePath, 'utf8')))).toBe(true)
  })

  it.skipIf(!fs.existsSync('/dev/full'))('reports a full disk, and removes the incomplete file', async () => {
    const filePath = path.join(folder, 'full.ndjson')
    const create = async () => {
      fs.writeFileSync(filePath, '')
      return open('/dev/full', 'w')
    }
    await expect(run('full.ndjson', 'ndjson', { create })).rejects.toMatchObject({
      code: 'invalid-input',
      message: expect.stringContaining('The disk is full.'),
    })
    expect(fs.existsSync(filePath)).toBe(false)
  })

  it('rejects an existing file and a missing folder', async () => {
    fs.writeFileSync(path.join(folder, 'mine.csv'), 'mine')
    await expect(run('mine.csv', 'csv')).rejects.toThrow('The file exists already.')
    expect(fs.readFileSync(path.join(folder, 'mine.csv'), 'utf8')).toBe('mine')
    await expect(run('missing/a.csv', 'csv')).rejects.toThrow('The folder does not exist.')
  })

  it.runIf(fs.existsSync('/dev/full'))('reports a full disk and deletes the incomplete file', async () => {
    const create = () => open('/dev/full', 'w')
    await expect(run('full.csv', 'csv', { create })).rejects.toMatchObject({
      code: 'invalid-input',
      message: expect.stringContaining('The disk is full.'),
    })
  })
})
