import { expect, it } from 'vitest'
import { runPipeline } from '../testing/run-pipeline.ts'

const configOf = (type: string, settings: Record<string, string>) => ({
  'value.converter.schemas.enable': 'false',
  transforms: 't',
  ...Object.fromEntries(
    Object.entries({ type, ...settings }).map(([name, value]) => [`transforms.t.${name}`, value]),
  ),
})
const value =
  '{"id":9007199254740993,"amount":41.5,"beer":"Dry Stout","items":[{"n":1},{"n":2}],"at":"2024-12-31T23:30:00"}'
const filter = (condition: string) =>
  runPipeline(configOf('Filter$Value', { 'filter.condition': condition, 'filter.type': 'include' }), {
    value,
  })

it.each([
  ['$[?(@.amount < 42)]', true],
  ['$[?(@.id == 9007199254740992)]', false],
  ['$[?(@.beer =~ /.*stout/i && !(@.amount >= 42))]', true],
  ["$[?(@['beer'] in ['Ale', 'Lager'])]", false],
  ['$.items[?(@.n == 2)]', true],
  ['$[?(@.items[0].n == 1 || @.other == 1 && @.amount > 50)]', true],
  ['$[?(@.other)]', false],
])('filters by %s', async (condition, isKept) => {
  expect((await filter(condition)) !== null).toBe(isKept)
})

it('refuses a missing field, and a condition that it cannot read', async () => {
  await expect(filter('$[?(@.other == 1)]')).rejects.toThrow('missing or null')
  await expect(filter('$[?(@.items size 2)]')).rejects.toThrow('does not support')
})

it('routes by a time or a name in the value', async () => {
  expect(
    await runPipeline(configOf('MessageTimestampRouter', { 'message.timestamp.keys': 'other,at' }), {
      value,
    }),
  ).toMatchObject({ topic: 'orders-2024.12.31' })
  expect(await runPipeline(configOf('ExtractTopic$Value', { field: 'id' }), { value })).toMatchObject({
    topic: '9007199254740993',
  })
})

it('drops values and tombstones', async () => {
  expect(await runPipeline(configOf('Drop$Value', {}), { value })).toMatchObject({ value: null })
  expect(await runPipeline(configOf('TombstoneHandler', {}), { value: null })).toBeNull()
})

it('keeps the keys of shards apart, also in a tombstone', async () => {
  const key = '{"schema":{"type":"struct","fields":[{"field":"id","type":"int32"}]},"payload":{"id":1}}'
  const config = configOf('ByLogicalTableRouter', {
    'topic.regex': String.raw`(.*)_\d+`,
    'topic.replacement': '$1',
  })
  const result = await runPipeline(config, { topic: 'db.users_7', key, value: null })
  expect(result?.topic).toBe('db.users')
  expect(JSON.parse(result?.key ?? '')).toMatchObject({
    schema: { name: 'db.users.Key' },
    payload: { id: 1, __dbz__physicalTableIdentifier: 'db.users_7' },
  })
})
