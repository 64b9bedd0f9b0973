/** Exports records to files, and imports them into another real cluster. */
import fs from 'node:fs'
import path from 'node:path'
import * as fc from 'fast-check'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { partitionForKey } from '#broker/client'
import { pickSeed } from '#broker/testing/case-counts'
import { contract } from '#contract'
import { type CopyPlan, CopySpec, type FileTarget } from '#contract/kafka/copy'
import { CALL_CONTEXT, readPartitions, wholeTopic } from '../../electron/testing/copy-fixture.ts'
import { createTopic, json, numbered, openTwoClusters } from '../../electron/testing/two-clusters.ts'

const pair = await openTwoClusters()
const { folder, shop, laptop, shopId, fill, toLaptop, valuesOf, writeFile } = pair
const { fixture } = pair

afterAll(async () => {
  await fixture.app.dispose()
  await pair.stop()
})

describe('files', () => {
  const trickyText = fc.constantFrom(
    'null',
    '"a"',
    ' 1',
    '{\n "a": 1.50\r\n}',
    '=1+2',
    "'=x",
    '-5',
    '007',
    'TRUE',
    'a;b\tc',
    '\ufeffx',
    ' ',
    'Total',
    '\ufffd',
    '"',
    '\r',
    '"\\ud800"',
  )
  const bytes = fc.oneof(
    fc.constant(null),
    fc.uint8Array().map((array) => Buffer.from(array)),
    fc.oneof(trickyText, fc.json(), fc.string({ unit: 'binary' })).map((text) => Buffer.from(text)),
  )
  const record = fc.record({
    key: bytes,
    value: bytes,
    headers: fc.array(fc.record({ key: fc.string({ unit: 'grapheme' }), value: bytes }), { maxLength: 3 }),
    timestampMs: fc.oneof(fc.constant(-1), fc.integer({ min: 0, max: 1_700_000_000_000 })),
  })
  beforeAll(async () => {
    await fill('random', await fc.sample(record, { seed: pickSeed(35), numRuns: 1_500 }), 3)
  })

  it.each<Pick<FileTarget, 'format' | 'csvForm'>>([
    { format: 'ndjson', csvForm: 'raw' },
    { format: 'json', csvForm: 'raw' },
    { format: 'csv', csvForm: 'raw' },
    { format: 'csv', csvForm: 'spreadsheet' },
    { format: 'parquet', csvForm: 'raw' },
  ])('imports any export as the same records: $format, $csvForm', async (form) => {
    const name = `${form.csvForm}.${form.format}`
    const file = { type: 'file', path: path.join(folder, name) } as const
    await fixture.run({ source: wholeTopic(shopId, 'random'), target: { ...file, ...form } })
    expect(await fixture.run({ source: file, target: toLaptop(name) })).toMatchObject({
      state: 'done',
      skipped: [],
    })
    expect(await readPartitions(laptop, name)).toEqual(await readPartitions(shop, 'random'))
  })

  it('stops at a broken line, and continues without a duplicate if it may skip', async () => {
    const source = writeFile('broken.ndjson', '{"n":1}\n{"n":\n{"n":3}\n')
    const { id, state, message } = await fixture.run({ source, target: toLaptop('broken'), maxSkipped: 0 })
    expect([state, message]).toEqual(['failed', expect.stringMatching(/^Stopped at line 2\.(?!.*written)/)])
    await fixture.services.copy.adjust({ id, maxSkipped: 1 }, CALL_CONTEXT)
    await fixture.services.copy.control({ id, action: 'resume' }, CALL_CONTEXT)
    expect((await fixture.waitForEnd(id)).progress.counts).toEqual({
      read: 3,
      written: 2,
      filtered: 0,
      skipped: 1,
    })
    expect(await valuesOf('broken')).toEqual(['{"n":1}', '{"n":3}'])
  })

  it('stops at a late apostrophe, and continues with a choice', async () => {
    const rows = `${'a'.repeat(200)},b\n`.repeat(16_000)
    const source = { ...writeFile('late.csv', `id,text\n${rows}z,'=1\n`), hasHeader: true }
    const id = await fixture.start({ source, target: toLaptop('late') })
    const { choices } = await fixture.waitForEnd(id)
    await fixture.services.copy.adjust({ id, choice: choices?.[1] }, CALL_CONTEXT)
    await fixture.services.copy.control({ id, action: 'resume' }, CALL_CONTEXT)
    await fixture.waitForEnd(id)
    expect((await valuesOf('late')).slice(16_000)).toEqual([`{"id":"z","text":"'=1"}`])
  })

  it('stops at a record that the broker refuses, and tells it from others in its line', async () => {
    const configs = { 'segment.bytes': '1048576', 'max.message.bytes': '3000000' }
    await createTopic(laptop, 'segment', { configs })
    const source = writeFile('one-line.json', json([{ n: 1 }, { n: 'x'.repeat(1_100_000) }, { n: 3 }]))
    const { id, message } = await fixture.run({ source, target: toLaptop('segment'), maxSkipped: 0 })
    expect(message).toMatch(/^Stopped at line 1\. The broker refused/)
    await fixture.services.copy.adjust({ id, maxSkipped: 1 }, CALL_CONTEXT)
    await fixture.services.copy.control({ id, action: 'resume' }, CALL_CONTEXT)
    expect((await fixture.waitForEnd(id)).progress.counts).toMatchObject({ written: 2, skipped: 1 })
    expect(await valuesOf('segment')).toEqual(['{"n":1}', '{"n":3}'])

    const target = { ...toLaptop('segment'), usesTransactions: false }
    expect((await fixture.run({ source, target })).message).toMatch(/1 skipped\.$/)
    expect(await valuesOf('segment')).toEqual(['{"n":1}', '{"n":3}', '{"n":1}', '{"n":3}'])
  })

  it('moves the keys of an export to their partitions in a wider topic', async () => {
    const rows = numbered(20).map(({ key }) => `${partitionForKey(key, 2)},${String(key)},1\n`)
    const source = writeFile('two.csv', `partition,key,value\n${rows.join('')}`)
    const plan = (partitionCount: number) =>
      fixture.plan({ source, target: { ...toLaptop('two'), partitionCount } })
    expect((await plan(2)).topic?.partitioning).toBe('same')
    expect((await plan(6)).topic?.partitioning).toBe('key')
  })

  it('refuses a file that has changed since its preview', async () => {
    const target = toLaptop('changed')
    const spec = CopySpec.parse({ source: writeFile('changed.ndjson', '{"n":1}\n'), target })
    const { copy } = fixture.services
    const start = ({ sourceId }: CopyPlan) =>
      copy.start(
        contract.copy.start.input.parse({
          ...spec,
          connectionId: target.connectionId,
          plannedSourceId: sourceId,
        }),
        CALL_CONTEXT,
      )
    const seenPlan = await copy.plan(spec, CALL_CONTEXT)
    writeFile('changed.ndjson', '{"n":2}\n{"n":3}\n')
    await expect(start(seenPlan)).rejects.toThrow('changed.ndjson has changed since the preview.')
    await fixture.waitForEnd((await start(await copy.plan(spec, CALL_CONTEXT))).id)
    expect(await valuesOf('changed')).toEqual(['{"n":2}', '{"n":3}'])
  })

  it('previews a new topic with the limits of its broker', async () => {
    const source = writeFile('large.ndjson', `{"n":1}\n${json({ n: 'x'.repeat(1_100_000) }).toString()}\n`)
    expect(await fixture.plan({ source, target: toLaptop('not-yet') })).toMatchObject({
      recordCount: { value: 1 },
      skipped: [{ offset: 2, reason: expect.stringContaining('max.message.bytes') }],
    })
  })

  it('leaves a valid file after a cancel, never overwrites one, and masks it while masking is on', async () => {
    const source = await fill(
      'secret',
      Array.from({ length: 500 }, () => ({
        value: Buffer.from('{"pin":\n"hidden"}'),
        headers: [{ key: 'PIN', value: Buffer.from('hidden') }],
      })),
    )
    const target = { type: 'file', path: path.join(folder, 'stopped.json'), format: 'json' } as const
    await fixture.services.settings.update(
      { isMasking: true, maskingRules: { fields: ['pin'], patterns: [] } },
      CALL_CONTEXT,
    )
    const id = await fixture.start({ source, target, speed: { type: 'rate', recordsPerSecond: 20 } })
    await fixture.services.settings.update({ isMasking: false }, CALL_CONTEXT)
    await fixture.waitFor(id, ({ progress }) => progress.counts.written > 0)
    await fixture.services.copy.control({ id, action: 'cancel' }, CALL_CONTEXT)
    const { progress } = await fixture.waitForEnd(id)
    const text = fs.readFileSync(target.path, 'utf8')
    expect(JSON.parse(text)).toHaveLength(progress.counts.written)
    expect(text).not.toMatch(/hidden|original/)
    await expect(fixture.start({ source, target })).rejects.toThrow('The file already exists.')
    await expect(
      fixture.start({ source, target: { ...target, path: path.join(folder, 'missing/') } }),
    ).rejects.toThrow('The folder does not exist.')
  })

  it('copies a SQL result', async () => {
    const text =
      "SELECT 'k' AS _key, TIMESTAMP '2024-03-04 10:00:00' AS _timestamp, 9007199254740993 AS id, 12.50 AS price, [1] AS list"
    const input = { connectionId: shopId, text, scope: 'all', parameters: {} } as const
    let runId = ''
    for await (const event of fixture.services.sql.run(input, CALL_CONTEXT))
      if ('id' in event) runId = event.id
    await fixture.run({ source: { type: 'sql', runId }, target: toLaptop('result') })
    expect((await readPartitions(laptop, 'result')).flat()).toEqual([
      {
        key: Buffer.from('k'),
        value: Buffer.from('{"id":9007199254740993,"price":12.50,"list":[1]}'),
        headers: [],
        timestampMs: Date.UTC(2024, 2, 4, 10),
      },
    ])
  })
})
