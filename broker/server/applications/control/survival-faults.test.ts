import { expect, it } from 'vitest'
import { Tallies } from '../tallies.ts'
import { findGroup } from './survival-faults.ts'

it.each([
  [[], ['billing', 'billing-retry-0', 'billing-dlt'], 'billing'],
  [[], ['billing', 'shipping'], 'shipping'],
  [[], ['billing-dlt'], 'billing-dlt'],
  // After a reset, the main group has committed, but its next heartbeat is not due yet.
  [['billing'], ['billing-retry-0'], 'billing'],
  [['billing'], [], undefined],
  [['billing-server'], ['billing-server', 'nestjs-group-client'], 'billing-server'],
  [['billing-server'], ['nestjs-group-client'], 'billing-server'],
])('with commits in %j and heartbeats in %j, the group is %s', (commits, heartbeats, expected) => {
  const tallies = new Tallies()
  for (const group of commits) tallies.count('commit', group)
  for (const group of heartbeats) {
    tallies.nowMs += 1
    tallies.count('member', group)
  }
  expect(findGroup(tallies)).toBe(expected)
})
