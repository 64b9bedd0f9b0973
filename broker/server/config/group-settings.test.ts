import { describe, expect, it } from 'vitest'
import { findGroupProblems } from './group-rules.ts'
import { groupSettingsFrom } from './group-settings.ts'
import { NO_BROKER_CONFIGS } from './resolve.ts'

const findProblem = (name: string, value: string) =>
  [...findGroupProblems(new Map([[name, value]]), NO_BROKER_CONFIGS)][0] ?? null

describe('group configs', () => {
  it.each([
    ['consumer.heartbeat.interval.ms', '4999', '5000', '15001'],
    ['consumer.session.timeout.ms', '44999', '45000', '60001'],
    ['share.heartbeat.interval.ms', '4999', '5000', '15001'],
    ['share.session.timeout.ms', '44999', '45000', '60001'],
    ['share.record.lock.duration.ms', '14999', '15000', '60001'],
    ['share.delivery.count.limit', '1', '2', '11'],
    ['share.partition.max.record.locks', '99', '100', '4001'],
  ])(
    'rejects a value of %s that is outside the range that the broker configs allow',
    (name, belowMinimum, minimum, aboveMaximum) => {
      expect(findProblem(name, belowMinimum)).toContain('must be greater than or equal to')
      expect(findProblem(name, minimum)).toBeNull()
      expect(findProblem(name, aboveMaximum)).toContain('must be less than or equal to')
    },
  )

  it('rejects a session timeout that is not longer than the heartbeat interval', () => {
    const brokerConfigLayers = {
      ...NO_BROKER_CONFIGS,
      static: new Map([
        ['group.share.min.session.timeout.ms', '1000'],
        ['group.share.heartbeat.interval.ms', '5000'],
      ]),
    }
    const overrides = new Map([['share.session.timeout.ms', '5000']])
    expect([...findGroupProblems(overrides, brokerConfigLayers)].join()).toContain(
      'share.session.timeout.ms must be greater than share.heartbeat.interval.ms',
    )
  })

  it('uses the broker configs if the group has no override', () => {
    const brokerConfigLayers = {
      ...NO_BROKER_CONFIGS,
      static: new Map([['group.share.session.timeout.ms', '50000']]),
    }
    expect(groupSettingsFrom(new Map(), brokerConfigLayers)).toMatchObject({
      shareSessionTimeoutMs: 50_000,
      shareHeartbeatIntervalMs: 5_000,
    })
  })
})
