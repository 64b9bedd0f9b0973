import { expect, it } from 'vitest'
import { runPipeline } from '../testing/run-pipeline.ts'
import { HiddenFields } from './hidden-fields.ts'

const PLAIN = {
  'key.converter.schemas.enable': 'false',
  'value.converter.schemas.enable': 'false',
  transforms: 't',
}
const MASK = { 'transforms.t.type': 'MaskField$Value', 'transforms.t.fields': 'ssn' }
const DROP = { 'transforms.t.type': 'ReplaceField$Value', 'transforms.t.exclude': 'ssn' }
const NEVER = {
  'transforms.t.predicate': 'p',
  predicates: 'p',
  'predicates.p.type': 'TopicNameMatches',
  'predicates.p.pattern': 'order',
}

it.for([
  [MASK, { value: '{"ssn":"1"}' }, null],
  [DROP, { value: '{"ssn":"1","other":{"ssn":"2"}}', key: '{"ssn":"1"}' }, null],
  [MASK, { value: null }, null],
  [
    MASK,
    { value: '{"after":{"ssn":"1"}}' },
    /not hidden .?after\.ssn.? in orders\. Put ExtractNewRecordState/,
  ],
  [DROP, { value: '{"people":[{"SSN":"1"}]}' }, /not hidden .?people\[\]\.SSN/],
  [DROP, { value: '{"name":"1"}' }, /not hidden ssn so far/],
  [{ ...MASK, ...NEVER }, { value: '{"ssn":"1"}' }, /not hidden ssn so far/],
  [MASK, { value: '{"ssn":"1"}', key: '{"ssn":"1"}' }, /their keys have it too/],
  [
    { 'transforms.t.type': 'DropHeaders', 'transforms.t.headers': 'token' },
    { value: '1', headers: [['Token', 'a']] },
    /not hidden .?Token/,
  ],
] as const)('reports what %j leaves in %j', async ([config, record, expected]) => {
  const warnings: string[] = []
  await runPipeline({ ...PLAIN, ...config }, record, (text) => warnings.push(text))
  expect(warnings).toEqual(expected === null ? [] : [expect.stringMatching(expected)])
})

it('withdraws the warning when another topic has the field, and remembers that after a restart', () => {
  let warnings: string[] = []
  const entries = new Map<string, string>()
  const notes = {
    entries,
    set: (key: string, value: string | null) => void entries.set(key, value ?? ''),
    withdrawWarnings: (ending: string) => void (warnings = warnings.filter((text) => !text.endsWith(ending))),
  }
  const run = (...names: string[]) => {
    const fields = new HiddenFields((text) => warnings.push(text), notes)
    const observe = fields.watch('the transform t', { part: 'value', names: ['ssn'] })
    return names.map((name) => {
      const [key, value] = [
        { schema: null, value: null },
        { schema: null, value: new Map([[name, 1]]) },
      ]
      observe({ topic: name, partition: null, timestampMs: null, key, value, headers: [] }, true)
      fields.flush()
      return warnings.length
    })
  }
  expect(run('total', 'ssn', 'total')).toEqual([1, 0, 0])
  expect(run('total')).toEqual([0])
})
