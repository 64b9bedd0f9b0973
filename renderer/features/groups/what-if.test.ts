import { describe, expect, it } from 'vitest'
import { secondsToCatchUp } from './what-if.ts'

describe('secondsToCatchUp', () => {
  const group = {
    lagRecords: 600,
    writtenPerSecond: 10,
    readPerSecond: 20,
    memberCount: 2,
    partitionCount: 4,
  }
  const currentConditions = { memberCount: 2, outageSeconds: 0 }

  it('divides the lag by the difference between the read rate and the write rate', () => {
    expect(secondsToCatchUp(group, currentConditions)).toBe(60)
  })

  it('adds the records that are written during an outage to the lag', () => {
    expect(secondsToCatchUp(group, { ...currentConditions, outageSeconds: 7_200 })).toBe(7_260)
  })

  it('limits the number of reading members to the number of partitions', () => {
    expect(secondsToCatchUp(group, { ...currentConditions, memberCount: 4 })).toBe(20)
    expect(secondsToCatchUp(group, { ...currentConditions, memberCount: 9 })).toBe(20)
  })

  it('returns null if the members read more slowly than records are written', () => {
    expect(secondsToCatchUp(group, { ...currentConditions, memberCount: 1 })).toBeNull()
  })
})
