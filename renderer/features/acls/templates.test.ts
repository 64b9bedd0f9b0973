import { describe, expect, it } from 'vitest'
import { resourceText, toKafkaCliName } from '#contract/kafka/acls'
import { createRules, TEMPLATES } from './templates.ts'

function describeTemplateRules(id: string, fieldValues: Readonly<Record<string, string>>): readonly string[] {
  const template = TEMPLATES.find((candidate) => candidate.id === id)
  const createdRules = template?.rulesFor((field) => fieldValues[field] ?? '') ?? []
  return createdRules.map((rule) => `${toKafkaCliName(rule.operation)} ${resourceText(rule)}`)
}

describe('templates', () => {
  it('give a consumer access to its topics and its group', () => {
    expect(describeTemplateRules('consumer', { topics: 'orders, shop.*', groups: 'billing' })).toEqual([
      'Read topic orders',
      'Read topics shop.*',
      'Read group billing',
    ])
  })

  it('give a Streams application access to its internal topics', () => {
    expect(
      describeTemplateRules('streams', { application: 'totals', inputs: 'orders', outputs: 'sums' }),
    ).toEqual([
      'Read topic orders',
      'Write topic sums',
      'All topics totals-*',
      'Read group totals',
      'Write transactional ids totals-*',
    ])
  })

  it('create no rules if all fields are empty', () => {
    for (const { id } of TEMPLATES) expect(describeTemplateRules(id, {}), id).toEqual([])
  })
})

it('treats a lone `*` as the wildcard for all resources, not as a prefix', () => {
  expect(createRules(['READ'], 'TOPIC', ' * ')).toEqual([
    { operation: 'READ', resourceType: 'TOPIC', pattern: 'LITERAL', resourceName: '*' },
  ])
})
