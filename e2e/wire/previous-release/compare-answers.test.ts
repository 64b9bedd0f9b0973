import { expect, it } from 'vitest'
import { listDifferences } from './compare-answers.ts'

const [ID, OTHER_ID] = ['0b8f6c1e-52d4-4a7b-9c3e-7d1f2a6b4e90', '5115f4b3-7a02-4d43-a096-774a0f7dc6cc']

function compare(question: string, old: unknown, now: unknown): string[] {
  const toAnswers = (json: unknown) => new Map([[question, { status: 0, json }]])
  return listDifferences(toAnswers(old), toAnswers(now)).map((line) =>
    line.replace(`${question} → .json`, ''),
  )
}

it.each([
  ['loupe copy a b', [{ id: ID }], [{ id: OTHER_ID }]],
  ['loupe groups list', [{ delaySeconds: '#90000' }], [{ delaySeconds: '#90004' }]],
  ['loupe brokers list', [{ port: 40_001 }], [{ port: 40_002, rack: null }]],
  ['run_sql {}', { notes: ['One wording.'] }, { notes: ['Another wording.'] }],
])("accepts what varies in Loupe's own answer to %s", (question, old, now) => {
  expect(compare(question, old, now)).toEqual([])
})

it.each([
  ['loupe consume a', { key: ID }, { key: OTHER_ID }],
  ['loupe consume a', { value: { note: 'Ring twice' } }, { value: { note: 'Ring once' } }],
  ['loupe consume a', { value: { port: 8080 } }, { value: { port: 8081 } }],
  ['loupe consume a', { value: { id: 1 } }, { value: { id: 1, email: 'ann@example.org' } }],
  ['loupe sql SELECT', [{ id: ID }], [{ id: OTHER_ID }]],
  ['loupe sql SELECT', [{ note: 'Ring twice' }], [{ note: 'Ring once' }]],
  ['loupe groups list', [{ delaySeconds: 90_000 }], [{ delaySeconds: 0 }]],
  ['loupe groups list', [{ delaySeconds: 0 }], [{ delaySeconds: null }]],
  ['run_sql {}', { notes: ['The result is cut.'] }, { notes: [] }],
  ['get_record {}', { value: '{"id": 1}' }, { value: '{"id":1}' }],
])('reports a change in %s from %j to %j', (question, old, now) => {
  expect(compare(question, old, now)).toHaveLength(1)
})

it('reports each field of a value that is a text', () => {
  const [old, now] = ['{"pin":"••••","id":9007199254740993}', '{"pin":1,"id":9007199254740992}']
  expect(compare('get_record {}', { value: old }, { value: now })).toEqual([
    '.value.pin was "••••", and is "#1"',
    '.value.id was "#9007199254740993", and is "#9007199254740992"',
  ])
})
