import { describe, expect, it } from 'vitest'
import { conversionHint, readableConfigValue, toRawConfigValue } from '#logic/changes/config-units'
import { configCategory } from './config-text.ts'

describe('readableConfigValue', () => {
  it.each([
    ['retention.ms', '604800000', '7 d'],
    ['retention.ms', '-1', 'no limit'],
    ['segment.bytes', '1073741824', '1.0 GiB'],
    ['flush.ms', '9223372036854775807', 'never'],
    ['offsets.retention.minutes', '10080', '7 d'],
    ['local.retention.ms', '-2', 'same as retention.ms'],
  ])('formats %s=%s as %s', (name, value, expectedText) => {
    expect(readableConfigValue(name, value)).toBe(expectedText)
  })

  it.each([
    ['min.insync.replicas', '2'],
    ['segment.jitter.ms', '0'],
    ['some.ms', '99999999999999999999'],
    ['compression.gzip.level', '-1'],
    ['cleanup.policy', 'compact'],
  ])('returns null for %s=%s', (name, value) => {
    expect(readableConfigValue(name, value)).toBeNull()
  })
})

describe('toRawConfigValue', () => {
  it.each([
    ['retention.ms', ' 2 d ', '172800000'],
    ['retention.ms', 'no limit', '-1'],
    ['segment.bytes', '1 GiB', '1073741824'],
    ['max.message.bytes', '2MB', '2000000'],
    ['retention.ms', '1,5 d', '129600000'],
    ['retention.ms', '1,000', '1000'],
    ['log.retention.hours', '1 week', '168'],
    ['retention.ms', '9223372036854775807', '9223372036854775807'],
  ])('converts %s=%j to %s', (name, text, value) => {
    expect(toRawConfigValue(name, text)).toBe(value)
  })

  it.each([
    ['retention.ms', 'soon'],
    ['log.retention.hours', '90 m'],
    ['segment.bytes', '2 d'],
    ['min.insync.replicas', '2 d'],
    ['cleanup.policy', 'no limit'],
  ])('does not change %s=%j', (name, text) => {
    expect(toRawConfigValue(name, text)).toBe(text)
  })
})

describe('conversionHint', () => {
  it('converts input with a unit to the raw value, and a raw number to readable units', () => {
    expect(conversionHint('retention.ms', '2 d')).toBe('= 172800000 ms')
    expect(conversionHint('segment.bytes', '1 GiB')).toBe('= 1073741824 B')
    expect(conversionHint('retention.ms', 'forever')).toBe('= -1 (no limit)')
    expect(conversionHint('retention.ms', '172800000')).toBe('2 d')
    expect(conversionHint('retention.ms', '30')).toBe('30 ms')
    expect(conversionHint('retention.ms', '1,5 d')).toBe('= 129600000 ms (1 d 12 h)')
    expect(conversionHint('retention.ms', 'soon')).toBeNull()
  })
})

describe('configCategory', () => {
  it.each([
    ['retention.ms', 'Retention and cleanup'],
    ['min.compaction.lag.ms', 'Compaction'],
    ['min.insync.replicas', 'Durability'],
    ['segment.ms', 'Segments'],
    ['ssl.keystore.password', 'Security'],
    ['something.else', 'Other'],
  ])('returns the category of %s: %s', (name, category) => {
    expect(configCategory(name)).toBe(category)
  })
})
