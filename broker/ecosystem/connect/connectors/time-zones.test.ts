import { describe, expect, it } from 'vitest'
import { ManualClock } from '../../../base/clock.ts'
import { Struct } from '../../../data/serde/model/schema.ts'
import { findTimeZone } from '../../../data/serde/values/time-zone.ts'
import { BUILT_IN_PLUGINS } from '../catalog.ts'
import type { OffsetFields, SinkRecord, SourceContext } from '../plugin.ts'
import { type Config, Settings } from '../settings.ts'
import { findConnector } from '../tasks/pipeline.ts'
import { toFieldReader } from './jdbc/field-readers.ts'
import { openSqliteDatabase } from './jdbc/sqlite-database.ts'
import { TablePoller } from './jdbc/table-poller.ts'
import { toParquetLine } from './storage/parquet-file.ts'
import { createPartitioner } from './storage/partitioners.ts'

const STEP_MS = 7 * 60_000
const toSettings = (name: string, config: Config) =>
  new Settings(findConnector(BUILT_IN_PLUGINS, { 'connector.class': name }).config, config)
// The cast is safe, because the tested code reads only the given parts.
const toContext = (parts: Partial<SourceContext>) => ({ clock: new ManualClock(), ...parts }) as SourceContext

/** Writes a row and polls every few minutes, for the hours around a change of the clocks. */
async function pollAround(change: string, { zone = '', writerZone = '', restarts = false }) {
  const sqlite = openSqliteDatabase(':memory:', 'write')
  await sqlite.run('CREATE TABLE t (id int NOT NULL, changed timestamp NOT NULL)')
  let nowMs = Date.parse(change) - 30 * STEP_MS
  let offset: OffsetFields | null = null
  const warnings: string[] = []
  const source = {
    database: Object.assign(sqlite, { now: async () => new Date(nowMs).toISOString() }),
    settings: toSettings('io.confluent.connect.jdbc.JdbcSourceConnector', {
      'connection.url': 'jdbc:sqlite:t',
      mode: 'timestamp',
      'timestamp.column.name': 'changed',
      'db.timezone': zone,
    }),
    context: toContext({ storedOffset: () => offset, warn: (text) => warnings.push(text) }),
  }
  let poller = new TablePoller(source, ['t'])
  const ids: number[] = []
  for (let id = 0; id < 60; id += 1) {
    await sqlite.run(
      `INSERT INTO t VALUES (${id}, '${new Date(nowMs).toLocaleString('sv', { timeZone: writerZone || zone })}')`,
    )
    nowMs += STEP_MS
    if (restarts) poller = new TablePoller(source, ['t'])
    for await (const batch of poller.poll()) {
      offset = batch.offset ?? null
      for (const { value } of batch.records)
        if (value.value instanceof Struct) ids.push(Number(value.value.get('id')))
    }
  }
  await sqlite.close()
  return { rowCount: ids.length, distinctCount: new Set(ids).size, warnings: warnings.join() }
}

describe('the JDBC source', () => {
  it.each([
    ['Europe/Berlin', '2025-10-26T01:00Z'],
    ['America/New_York', '2025-11-02T06:00Z'],
    ['Australia/Lord_Howe', '2025-04-05T15:00Z'],
    ['Antarctica/Troll', '2025-10-26T01:00Z'],
  ])('reads each row once while the clocks of %s go back, and warns', async (zone, change) => {
    for (const restarts of [false, true])
      expect(await pollAround(change, { zone, restarts })).toEqual({
        rowCount: 60,
        distinctCount: 60,
        warnings: expect.stringContaining('skip or repeat'),
      })
  })

  it('loses no row after a time that the clocks skip', async () => {
    const [change, zone, writerZone] = ['2025-03-30T01:00Z', 'Europe/Berlin', 'Africa/Lagos']
    expect(await pollAround(change, { zone })).toEqual({ rowCount: 60, distinctCount: 60, warnings: '' })
    expect(await pollAround(change, { zone, writerZone })).toMatchObject({ rowCount: 60, distinctCount: 60 })
    expect(await pollAround(change, { zone, writerZone, restarts: true })).toMatchObject({
      distinctCount: 60,
    })
  })

  it.each([
    ['connect_logical', 1761436799123],
    ['micros_long', 1761436799123456],
    ['micros_string', '1761436799123456'],
    ['nanos_long', 1761436799123456000n],
    ['nanos_iso_datetime_string', '2025-10-26T01:59:59.123456000'],
  ])('applies the granularity %s', (granularity, value) => {
    const options = {
      granularity,
      zone: findTimeZone('Europe/Berlin'),
      numericMapping: '',
      zeroDateBehavior: '',
      onUnclearTime: () => {},
    }
    const read = (text: string, isInstant: boolean) =>
      toFieldReader({ name: 't', kind: 'timestamp', isInstant }, options).read(text)
    expect([read('2025-10-26 01:59:59.123456', false), read('2025-10-25 23:59:59.123456', true)]).toEqual([
      value,
      value,
    ])
  })
})

describe('the storage sinks', () => {
  function folderOf(timezone: string, time: string) {
    const settings = toSettings('FolderSink', {
      timezone,
      folder: 'out',
      'flush.size': '1',
      'partitioner.class': 'io.confluent.connect.storage.partitioner.HourlyPartitioner',
      'timestamp.extractor': 'RecordField',
    })
    const record: Partial<SinkRecord> = { value: { schema: null, value: new Map([['timestamp', time]]) } }
    // The cast is safe, because this partitioner reads only the value.
    return createPartitioner(settings, toContext({})).folderOf(record as SinkRecord)
  }

  it.each([
    ['Europe/Berlin', '2025-10-26T00:30:00Z', 'day=26/hour=02'],
    ['Europe/Berlin', '2025-10-26T02:30:00.123456+0100', 'day=26/hour=02'],
    ['Asia/Kolkata', '2025-10-26 22:29:59+00', 'day=27/hour=03'],
    ['Asia/Tokyo', '2025-10-26T23:30:00', 'day=26/hour=23'],
    ['America/New_York', '2025-10-26', 'day=26/hour=00'],
  ])('in %s put %s into %s', (zone, time, folder) => {
    expect(folderOf(zone, time)).toBe(`year=2025/month=10/${folder}`)
  })

  it.each(['order 12', '03/04/2025'])('refuse %s as a time', (text) => {
    expect(() => folderOf('UTC', text)).toThrow('ISO 8601')
  })

  it('name the fields that differ only in case', () => {
    const fields = ['Name', 'name'].map((name) => ({ name, schema: { type: 'string' } as const }))
    expect(() => toParquetLine(new Struct({ type: 'struct', fields }, ['a', 'b']))).toThrow(
      '"Name" and "name"',
    )
  })
})
