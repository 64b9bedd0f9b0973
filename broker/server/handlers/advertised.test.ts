import { describe, expect, it } from 'vitest'
import {
  API_HISTORY,
  advertisedVersions,
  KAFKA_RELEASES,
  NEWEST_RELEASE,
  parseRelease,
} from '../../model/kafka-releases.ts'
import { brokerHandlerTable } from './table.ts'

const supportedVersions = (key: number) => brokerHandlerTable.get(key)?.versions ?? { min: 0, max: 0 }

describe('API versions by Kafka release', () => {
  it('returns all versions that the broker supports for the newest release', () => {
    for (const [key, { api, versions }] of brokerHandlerTable) {
      expect(advertisedVersions(NEWEST_RELEASE, key, versions), api.name).toEqual(versions)
    }
  })

  it('never returns a lower maximum version for a newer release, except for APIs that Kafka removed', () => {
    for (const { maxVersionByRelease, name } of API_HISTORY) {
      const maxVersions = KAFKA_RELEASES.flatMap((release) => maxVersionByRelease[release] ?? []).filter(
        (version) => version >= 0,
      )
      expect(maxVersions, name).toEqual([...maxVersions].sort((a, b) => a - b))
    }
  })

  it('returns the same versions as the corresponding Apache Kafka releases', () => {
    expect(advertisedVersions('2.8', 0, supportedVersions(0))).toEqual({ min: 0, max: 9 })
    expect(advertisedVersions('3.7', 0, supportedVersions(0))).toEqual({ min: 0, max: 10 })
    expect(advertisedVersions('3.5', 1, supportedVersions(1))).toEqual({ min: 4, max: 15 })
    expect(advertisedVersions('2.8', 66, supportedVersions(66))).toBeNull()
    expect(advertisedVersions('3.0', 66, supportedVersions(66))).toEqual({ min: 0, max: 0 })
    expect(advertisedVersions('4.0', 11, supportedVersions(11))).toEqual({ min: 2, max: 9 })
    expect(advertisedVersions('4.1', 11, supportedVersions(11))).toEqual({ min: 0, max: 9 })
  })

  it('accepts a release number with or without a patch version', () => {
    expect(['3.7', '3.7.2', 'v4.0', ' 4.2.0 '].map(parseRelease)).toEqual(['3.7', '3.7', '4.0', '4.2'])
    expect(['', '2.7', '5', '3', 'latest', '3.7.x'].map(parseRelease)).toEqual([
      null,
      null,
      null,
      null,
      null,
      null,
    ])
  })
})
