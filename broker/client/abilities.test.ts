import { expect, it } from 'vitest'
import { API_HISTORY } from '../model/kafka-releases.ts'
import { findConnectLack, KAFKA_ABILITIES } from './abilities.ts'

it.each(['maxTimestamp', 'diskSizes', 'localStart', 'lastTiered', 'fencedBrokers'] as const)(
  'names the release in which the API history introduces %s',
  (ability) => {
    const { apiKey, version, release } = KAFKA_ABILITIES[ability]
    expect(API_HISTORY.find(({ key }) => key === apiKey)?.maxVersionByRelease[release]).toBe(version)
  },
)

it.each([
  ['2.8.2', 'restartTasks', true],
  ['3.0.0', 'restartTasks', false],
  ['2.5.0.7.1.7.0-551', 'restartTasks', true],
  ['5.5.1-ccs', 'restartTasks', true],
  ['6.2.1-ce', 'restartTasks', true],
  ['7.0.0-ccs', 'restartTasks', false],
  ['7.4.3-ccs', 'stop', true],
  ['7.5.0-ce', 'stop', false],
  ['3.6.2', 'initialState', true],
  ['3.10.0', 'initialState', false],
  ['unknown', 'stop', false],
] as const)('finds out whether Connect %s lacks %s', (version, ability, isLacking) => {
  expect(findConnectLack(ability, version) !== null).toBe(isLacking)
})
