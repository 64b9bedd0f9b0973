/** A copy or an export writes exactly what was selected, without what the user hides, or it is refused. */
import fs from 'node:fs'
import path from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { listChoices } from '#contract/errors'
import type { CopyRule, CopySpecInput } from '#contract/kafka/copy'
import { CALL_CONTEXT, readPartitions } from '../../electron/testing/copy-fixture.ts'
import { DEFAULT_SCAN_INPUT } from '../../electron/testing/scan-fixture.ts'
import { createTopic, json, openTwoClusters } from '../../electron/testing/two-clusters.ts'

const pair = await openTwoClusters()
const { fixture, folder, laptop, fill, toLaptop, valuesOf, writeFile } = pair

afterAll(async () => {
  await fixture.app.dispose()
  await pair.stop()
})

const mask = (name: string): CopyRule => ({ action: 'mask', target: { type: 'field', path: [name] } })
const toFile = (name: string) => ({ type: 'file', path: path.join(folder, name), format: 'ndjson' }) as const
const refusalOf = (spec: CopySpecInput) =>
  fixture.start(spec).then(
    () => expect.fail('The copy has started.'),
    (error: Error) => ({
      message: error.message,
      choices: listChoices(error).map(({ option, value }) => `${option} ${value}`),
    }),
  )

const source = await fill('signups', [
  { key: Buffer.from('a'), value: json({ plan: 'gold', customer: { email: 'ann@example.org' } }) },
  { key: Buffer.from('b'), value: json({ plan: 'free' }) },
])

it('refuses a mask that matches nothing, unless only the filter keeps it from its field', async () => {
  const file = writeFile('signups.ndjson', '{"customer":{"email":"ann@example.org"}}\n')
  for (const ends of [
    { source, target: toFile('typo.ndjson') },
    { source, target: toLaptop('typo') },
    { source: file, target: toLaptop('typo') },
  ])
    expect(await refusalOf({ ...ends, rules: [mask('emial')] })).toEqual({
      message: expect.stringContaining('Did you mean customer.email?'),
      choices: ['allow unused-rules'],
    })
  const spec = {
    source,
    target: toLaptop('free'),
    rules: [mask('email')],
    predicate: 'value.plan === "free"',
  }
  expect(await fixture.run(spec)).toMatchObject({ state: 'done', counts: { written: 1 } })
})

it('refuses to mask the keys of a compacted topic', async () => {
  await createTopic(laptop, 'table', { configs: { 'cleanup.policy': 'compact' } })
  const rules: CopyRule[] = [{ action: 'mask', target: { type: 'key' } }]
  expect(await refusalOf({ source, target: toLaptop('table'), rules })).toMatchObject({
    choices: ['allow merged-keys'],
  })
})

it('hashes a key that repeats a masked field, also in its tombstone', async () => {
  const key = Buffer.from('kim@example.org')
  const users = await fill('users', [{ key, value: json({ email: 'kim@example.org' }) }, { key }])
  await fixture.run({ source: users, target: toLaptop('users'), rules: [mask('email')] })
  const keys = (await readPartitions(laptop, 'users')).flat().map((record) => String(record.key))
  expect(keys).toEqual([expect.stringMatching(/^[\da-f]{32}$/), keys[0]])
})

it('omits the notes that describe a single key', async () => {
  await createTopic(laptop, 'stock')
  await fixture.run({ source, target: toLaptop('stock') })
  const deletions = writeFile('deletions.ndjson', '{"key":"gone","value":null}\n')
  const { warnings, rows } = await fixture.plan({ source: deletions, target: toLaptop('stock') })
  expect(rows).toMatchObject([{ after: { key: 'gone', value: null } }])
  expect(warnings).toEqual([expect.stringContaining('already has records')])
})

it('asks whether to mask a copy whose preview is masked', async () => {
  await fixture.services.settings.update({ isMasking: true }, CALL_CONTEXT)
  try {
    const spec = { source, target: toLaptop('asked') }
    expect(await refusalOf(spec)).toMatchObject({ choices: ['maskingRules true', 'allow unmasked'] })
    await fixture.plan({ ...spec, predicate: 'value.plan === "free"' })
    await fixture.plan({ ...spec, rules: [{ action: 'hash', target: { type: 'field', path: ['email'] } }] })
    await fixture.plan({ ...spec, rules: [{ action: 'maskingRules' }] })
    await fixture.run({ ...spec, allow: ['unmasked'] })
    expect((await valuesOf('asked'))[0]).toContain('ann@example.org')
  } finally {
    await fixture.services.settings.update({ isMasking: false }, CALL_CONTEXT)
  }
})

it('hides the copies of a value that the screen masks in an export', async () => {
  const key = Buffer.from('tk-81736450')
  const value = json({
    password: 'tk-81736450',
    note: 'set to tk-81736450',
    mail: 'to ann@example.org',
    n: 1,
  })
  const logins = await fill('logins', [{ key, value, headers: [{ key: 'ref', value: key }] }, { key }])
  await fixture.services.settings.update({ isMasking: true }, CALL_CONTEXT)
  try {
    await fixture.run({ source: logins, target: toFile('logins.ndjson') })
    const text = fs.readFileSync(path.join(folder, 'logins.ndjson'), 'utf8')
    const [first, tombstone] = text.split('\n', 2).map((line) => JSON.parse(line))
    expect(text).not.toContain('81736450')
    expect(first.value).toEqual({ password: '••••', note: 'set to ••••', mail: 'to ••••', n: 1 })
    expect([first.key, tombstone.key]).toEqual([expect.stringMatching(/^[\da-f]{32}$/), first.key])

    const scan = { ...DEFAULT_SCAN_INPUT, ...logins, topics: [{ topic: 'logins' }, { topic: 'signups' }] }
    const { filePath } = await fixture.services.messages.export(
      { scan, folder, format: 'json', csvForm: 'raw' },
      CALL_CONTEXT,
    )
    expect(fs.readFileSync(filePath, 'utf8')).not.toContain('81736450')
    expect(JSON.parse(fs.readFileSync(filePath, 'utf8'))).toContainEqual(
      expect.objectContaining({ key: '••••', headers: first.headers, value: first.value }),
    )
  } finally {
    await fixture.services.settings.update({ isMasking: false }, CALL_CONTEXT)
  }
})

it('writes the format that the name of the file says', async () => {
  for (const name of ['a.xlsx', 'a.avro', 'a.ndjson.gz'])
    expect((await refusalOf({ source, target: toFile(name) })).choices).toContain('fileFormat csv')
  await fixture.run({ source, target: toFile('a.tsv') })
  await fixture.run({ source, target: { ...toFile('a.xlsx'), hasChosenFormat: true } })
  expect(fs.readFileSync(path.join(folder, 'a.tsv'), 'utf8')).toMatch(/^partition\toffset/)
  expect(fs.readFileSync(path.join(folder, 'a.xlsx'), 'utf8')).toMatch(/^\{"partition"/)
})

it('finds a late record at the end of the log', async () => {
  const later = Array.from({ length: 45 }, () => ({ value: Buffer.alloc(900_000, 'x'), timestampMs: 9_000 }))
  const topic = await fill('late', [
    { value: json(1), timestampMs: 1_000 },
    ...later,
    { value: json(2), timestampMs: 2_000 },
  ])
  const to = { type: 'timestamp', timestampMs: 5_000 } as const
  const { counts, caveats } = await fixture.run({ source: { ...topic, to }, target: toFile('late.ndjson') })
  expect([counts.written, caveats]).toEqual([2, []])
})

it('refuses the schema ids in the output of kcat', async () => {
  const line = {
    topic: 't',
    partition: 0,
    offset: 0,
    tstype: 'create',
    ts: 1,
    broker: 1,
    key: null,
    payload: '\0\0\0\0\x07\x02a',
  }
  const file = writeFile('kcat.json', `${JSON.stringify(line)}\n`)
  expect(await refusalOf({ source: file, target: toLaptop('kcat') })).toMatchObject({
    message: expect.stringContaining('schema id 7'),
  })
})
