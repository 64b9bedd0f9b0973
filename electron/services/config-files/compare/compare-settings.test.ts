import { expect, it } from 'vitest'
import { diffBrokerConfigs } from './compare-settings.ts'

type Values = Record<string, string | null | undefined>

const diff = (source: Values, target: Values) =>
  diffBrokerConfigs({ source: new Map(Object.entries(source)), target: new Map(Object.entries(target)) })
const retention = (ms: string | null, hours: string) => ({
  'log.retention.ms': ms,
  'log.retention.hours': hours,
})

it('compares the retention in effect, whatever its unit', () => {
  expect(diff(retention(null, '1'), retention('3600000', '168')).differences).toEqual([])
  expect(diff(retention(null, '1'), retention(null, '-1')).differences).toMatchObject([
    { property: 'log.retention.ms', source: '3600000', target: '-1' },
  ])
})

it('does not take a hidden value for one that is not set', () => {
  expect(diff({ 'super.users': 'User:a' }, { 'super.users': undefined })).toEqual({
    differences: [],
    oneSidedCount: 1,
  })
})

it('leaves out the configs of a node or a vendor, and counts those of one side', () => {
  const of = (value: string) =>
    Object.fromEntries(['node.id', 'broker.rack', 'log.dirs', 'vendor.key'].map((name) => [name, value]))
  expect(diff({ ...of('1'), 'num.partitions': '3' }, of('2'))).toEqual({ differences: [], oneSidedCount: 1 })
})
