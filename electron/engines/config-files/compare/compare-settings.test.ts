import { expect, it } from 'vitest'
import { diffBrokerConfigs } from './compare-settings.ts'

type Values = Record<string, string | null | undefined>

const toBrokers = (brokers: Values[]) =>
  brokers.map((values, index) => ({
    brokerId: index + 1,
    values: new Map(Object.entries(values)),
    ownNames: [],
    readOnlyNames: [],
  }))
const diff = (source: Values, ...targets: Values[]) =>
  diffBrokerConfigs({ source: toBrokers([source]), target: toBrokers(targets) })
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

it('compares every broker, and changes the default only if all are alike', () => {
  const short = retention(null, '1')
  const long = retention(null, '2')
  expect(diff(short, short, long).differences).toMatchObject([
    { name: 'broker 2', change: { brokerId: 2, value: '3600000' } },
  ])
  expect(diff(short, long, long).differences).toMatchObject([{ name: 'brokers', change: { brokerId: null } }])
})
