import { describe, expect, it } from 'vitest'
import { formatPartitions, parsePartitions } from './partition-text.ts'

describe('partition list text', () => {
  it('parses numbers and ranges in any order', () => {
    expect(parsePartitions('7-9, 3', 10)).toEqual([3, 7, 8, 9])
    expect(parsePartitions(' 3 3,3 ', 10)).toEqual([3])
    expect(parsePartitions('', 10)).toEqual([])
  })

  it('rejects partitions that do not exist, invalid ranges and text that is not a number', () => {
    expect(parsePartitions('10', 10)).toBeNull()
    expect(parsePartitions('3-12', 10)).toBeNull()
    expect(parsePartitions('5-2', 10)).toBeNull()
    expect(parsePartitions('three', 10)).toBeNull()
    expect(parsePartitions('3-', 10)).toBeNull()
  })

  it('formats three or more consecutive partitions as a range', () => {
    expect(formatPartitions([3, 7, 8, 9, 10, 11, 12])).toBe('3, 7-12')
    expect(formatPartitions([1, 2])).toBe('1, 2')
    expect(formatPartitions([])).toBe('')
  })
})
