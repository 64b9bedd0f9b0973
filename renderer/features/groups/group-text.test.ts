import { describe, expect, it } from 'vitest'
import type { GroupMember } from '#contract/kafka/groups'
import { capitalize } from '#logic/health/forecast-text'
import {
  assignMemberNames,
  deletionConsequence,
  deletionProblem,
  epochText,
  groupOffsetText,
  memberEpochText,
  noMembersText,
  stateExplanation,
  stateSummary,
} from './group-text.ts'

const member = (memberId: string, clientId: string, instanceId: string | null = null): GroupMember => ({
  memberId,
  clientId,
  instanceId,
  host: '/127.0.0.1',
  assignments: [],
  modern: null,
})

describe('stateSummary', () => {
  it('returns the state, the number of members and the assignor', () => {
    const members = [member('a', 'app'), member('b', 'app')]
    expect(stateSummary({ state: 'Stable', members, protocolName: 'range' })).toBe('Stable, 2 members, range')
  })

  it('returns only the state for a group that has no members and no assignor', () => {
    expect(stateSummary({ state: 'Empty', members: [], protocolName: '' })).toBe('Empty')
  })
})

describe('texts for epochs', () => {
  it('show both epochs while the coordinator computes an assignment', () => {
    expect(epochText({ groupEpoch: 7, assignmentEpoch: 7 })).toBe('Epoch 7')
    expect(epochText({ groupEpoch: 8, assignmentEpoch: 7 })).toBe('Epoch 8, assignment for epoch 7')
  })

  it('show that a static member has left temporarily', () => {
    expect(memberEpochText(7)).toBe('epoch 7')
    expect(memberEpochText(-2)).toBe('left temporarily')
  })
})

describe('texts for share groups', () => {
  it('do not mention committed offsets', () => {
    const texts = [
      ...Object.values(groupOffsetText('share')),
      stateExplanation('Empty', 'share'),
      noMembersText('share'),
      deletionConsequence('share'),
    ]
    expect(texts.filter((label) => /commit|expire/i.test(label ?? ''))).toEqual([])
    expect(capitalize(groupOffsetText('share').name)).toBe('Start offset')
  })

  it.each(['classic', 'consumer', 'streams', 'unknown'] as const)(
    'differ from the texts for %s groups, which mention committed offsets',
    (kind) => {
      expect(groupOffsetText(kind).name).toBe('committed offset')
      expect(stateExplanation('Empty', kind)).toContain('expire')
      expect(noMembersText(kind)).toContain('committed')
      expect(deletionConsequence(kind)).toContain('committed')
    },
  )
})

describe('deletionProblem', () => {
  it('returns null for a group without members', () => {
    expect(deletionProblem('Empty', 0)).toBeNull()
    expect(deletionProblem('Empty', null)).toBeNull()
    expect(deletionProblem('Unknown', null)).toBeNull()
  })

  it('explains why a group with members cannot be deleted', () => {
    expect(deletionProblem('Stable', 2)).toContain('2 members')
    expect(deletionProblem('PreparingRebalance', null)).toContain('has members')
  })
})

describe('assignMemberNames', () => {
  it('numbers the members that have the same client id, regardless of the input order', () => {
    const members = [member('app-2', 'app'), member('web-1', 'web'), member('app-1', 'app')]
    const namesInOrder = [...assignMemberNames(members).values()].map(({ member: { memberId }, name }) => [
      memberId,
      name,
    ])
    const namesFromReversedInput = [...assignMemberNames(members.toReversed()).values()].map(
      ({ member: { memberId }, name }) => [memberId, name],
    )
    expect(namesInOrder).toEqual([
      ['app-1', 'app 1'],
      ['app-2', 'app 2'],
      ['web-1', 'web'],
    ])
    expect(namesFromReversedInput).toEqual(namesInOrder)
  })

  it('uses the hosts if all members have the same client id and different hosts', () => {
    const members = ['a', 'b'].map((id, index) => ({ ...member(id, 'app'), host: `/10.0.0.${index}` }))
    expect([...assignMemberNames(members).values()].map(({ name }) => name)).toEqual(['10.0.0.0', '10.0.0.1'])
  })

  it('uses the instance id for a static member, and the member id if the client id is empty', () => {
    const membersById = assignMemberNames([member('x', 'app', 'reader-1'), member('y', '')])
    expect(membersById.get('x')?.name).toBe('reader-1')
    expect(membersById.get('y')?.name).toBe('y')
  })
})
