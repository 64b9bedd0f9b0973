import { expect, it } from 'vitest'
import { parse } from 'yaml'
import type { AccessLimit } from '#contract/kafka/access'
import { formatAccessRequest } from './access-text.ts'

const LIMITS: AccessLimit[] = [
  {
    id: 'a',
    title: 'Lag',
    effect: '',
    right: { operation: 'Describe', resourceType: 'group', name: '*', isPrefix: false },
  },
  {
    id: 'b',
    title: 'Records',
    effect: '',
    right: { operation: 'Read', resourceType: 'topic', name: 'pay.', isPrefix: true },
  },
]

it('quotes what a shell would expand, and keeps names inside their comment', () => {
  const text = formatAccessRequest(LIMITS, {
    format: 'kafka-acls',
    principal: 'User:a b',
    clusterName: 'x\ny',
  })
  expect(text).toContain("--allow-principal 'User:a b'")
  expect(text).toContain("--operation Describe --group '*'\n")
  expect(text).toContain('--topic pay. \\\n  --resource-pattern-type prefixed')
  expect(text).toMatch(/^# x y: lag\n/)
})

it('writes the ACLs of a KafkaUser', () => {
  expect(
    parse(formatAccessRequest(LIMITS, { format: 'strimzi', principal: null, clusterName: 'x' })),
  ).toEqual([
    { resource: { type: 'group', name: '*', patternType: 'literal' }, operations: ['Describe'] },
    { resource: { type: 'topic', name: 'pay.', patternType: 'prefix' }, operations: ['Read'] },
  ])
})
