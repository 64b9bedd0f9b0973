import fs from 'node:fs'
import { open } from 'node:fs/promises'
import os from 'node:os'
import path from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { systemRuntime } from '#broker'
import { skipUnless } from '#broker/testing/requirements'
import { encodeBatch } from '#broker/wire/record-batch-records'
import type { ScanInput } from '#contract/messages'
import { exportParquet } from './export-parquet.ts'
import { type ExportOptions, type ExportProgress, exportRecords } from './export-records.ts'

const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'loupe-export-'))
afterAll(() => fs.rmSync(folder, { recursive: true, force: true }))

/** A value that is longer than a preview, and contains a number that a double cannot represent exactly. */
const VALUE = `{"id":9007199254740993,"text":"${'x'.repeat(5_000)}"}`
const RECORD_COUNT = 2_500

/** A fake client for a topic that has one partition, with `RECORD_COUNT` records in a single batch. */
const client: ExportOptions['client'] = {
  metadata: async () =>
    ({
      topics: new Map([['t', { name: 't', error: null, partitions: [{ partition: 0, leaderId: 1 }] }]]),
    }) as never, // the cast is safe, because a scan uses only these fields
  admin: {
    listGroupOffsets: async () => [],
    listOffsets: async (queries) =>
      queries.map(({ topic, partition, timestampMs }) => ({
        topic,
        partition,
        offset: timestampMs === -2 ? 0 : RECORD_COUNT,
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
      highWatermark: RECORD_COUNT,
      lastStableOffset: RECORD_COUNT,
      logStartOffset: 0,
      abortedTransactions: [],
      records: encodeBatch({
        records: Array.from({ length: RECORD_COUNT }, (_, index) => ({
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

async function runExport(
  name: string,
  format: ExportOptions['format'],
  overrides: Partial<ExportOptions> = {},
) {
  const filePath = path.join(folder, name)
  let lastProgress: ExportProgress | undefined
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
    lastProgress = progress
  return { text: fs.readFileSync(filePath, 'utf8'), lastProgress }
}

describe('an export', () => {
  it('writes one line per record with the complete value, and ignores the limits of the scan', async () => {
    const { text, lastProgress } = await runExport('all.ndjson', 'ndjson')
    const lines = text.trimEnd().split('\n')
    expect(lines).toHaveLength(RECORD_COUNT)
    expect(JSON.parse(lines[0] ?? '')).toMatchObject({ key: 'k0', value: null })
    expect(lines.at(-1)).toContain(`"value":${VALUE}}`)
    expect(lastProgress).toMatchObject({
      done: RECORD_COUNT,
      total: RECORD_COUNT,
      recordCount: RECORD_COUNT,
      failedPartitions: [],
    })
  })

  it('writes a valid JSON file, and a CSV file with a header row', async () => {
    expect(JSON.parse((await runExport('all.json', 'json')).text)).toHaveLength(RECORD_COUNT)
    const csvLines = (await runExport('all.csv', 'csv')).text.split('\r\n')
    expect(csvLines[0]).toBe('partition,offset,timestamp,key,headers,value,keyEncoding,valueEncoding')
    expect(csvLines).toHaveLength(RECORD_COUNT + 2)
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
    expect(rows).toHaveLength(RECORD_COUNT)
    expect(rows[0]).toMatchObject({ key: 'k0', value: null, headers: '[]', valueEncoding: null })
    expect(rows.at(-1)).toMatchObject({ offset: BigInt(RECORD_COUNT - 1), value: VALUE })
    expect(fs.readdirSync(folder).filter((name) => name.includes('.records'))).toEqual([])
  })

  it('leaves a valid file if it is stopped early', async () => {
    const abortController = new AbortController()
    const filePath = path.join(folder, 'stopped.json')
    const options = {
      ...systemRuntime,
      client,
      input,
      signal: abortController.signal,
      format: 'json',
      filePath,
    } as const
    for await (const _ of exportRecords(options)) abortController.abort()
    expect(Array.isArray(JSON.parse(fs.readFileSync(filePath, 'utf8')))).toBe(true)
  })

  const requiresFullDevice = skipUnless(fs.existsSync('/dev/full'), 'this system has no /dev/full')
  it('reports a full disk, and removes the incomplete file', requiresFullDevice, async () => {
    const filePath = path.join(folder, 'full.ndjson')
    const create = async () => {
      fs.writeFileSync(filePath, '')
      return open('/dev/full', 'w')
    }
    await expect(runExport('full.ndjson', 'ndjson', { create })).rejects.toMatchObject({
      code: 'invalid-input',
      message: expect.stringContaining('The disk is full.'),
    })
    expect(fs.existsSync(filePath)).toBe(false)
  })

  it('fails if the file already exists or the folder does not exist', async () => {
    fs.writeFileSync(path.join(folder, 'mine.csv'), 'mine')
    await expect(runExport('mine.csv', 'csv')).rejects.toThrow('The file already exists.')
    expect(fs.readFileSync(path.join(folder, 'mine.csv'), 'utf8')).toBe('mine')
    await expect(runExport('missing/a.csv', 'csv')).rejects.toThrow('The folder does not exist.')
  })
})
