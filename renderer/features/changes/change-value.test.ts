import { describe, expect, it } from 'vitest'
import { editableValue, withValue } from './change-value.ts'

const configChange = { type: 'topicConfig', topic: 'orders', config: 'retention.ms', value: 'soon' } as const
const partitionCountChange = { type: 'addPartitions', topic: 'orders', partitionCount: 6 } as const
const deletion = { type: 'deleteTopic', topic: 'orders' } as const

it('editableValue returns the value as text, and null for a deletion', () => {
  expect([configChange, partitionCountChange, deletion].map(editableValue)).toEqual(['soon', '6', null])
})

describe('withValue', () => {
  it('replaces the value of a config, and converts a duration to milliseconds', () => {
    expect(withValue(configChange, ' 60000 ')).toEqual({ ...configChange, value: '60000' })
    expect(withValue(configChange, '1 min')).toEqual({ ...configChange, value: '60000' })
  })

  it.each(['', 'six', '0', '10001', '1.5'])('returns null for the partition count %j', (text) => {
    expect(withValue(partitionCountChange, text)).toBeNull()
  })

  it('replaces the partition count', () => {
    expect(withValue(partitionCountChange, '12')).toEqual({ ...partitionCountChange, partitionCount: 12 })
  })
})
