import { describe, expect, it } from 'vitest'
import { draftOf, problemsOf, shownProblems, withPasted } from './connection-form.ts'

describe('problemsOf', () => {
  it('returns a problem for each invalid field', () => {
    const problems = problemsOf({ ...draftOf(null), name: ' ', bootstrapServers: 'no-port' })
    expect(Object.keys(problems).sort()).toEqual(['bootstrapServers', 'name'])
  })

  it('returns no problems for a complete form', () => {
    expect(problemsOf({ ...draftOf(null), name: 'Staging', bootstrapServers: 'a:9092' })).toEqual({})
  })
})

it('keeps form values that the pasted text does not set', () => {
  const draft = { ...draftOf(null), name: 'Shop', bootstrapServers: 'a:1', secrets: { password: 'old' } }
  const pasted = { bootstrapServers: null, schemaRegistry: null, secrets: {}, unused: [] }
  const changed = withPasted(draft, { ...pasted, security: { protocol: 'SSL' } })
  expect(changed).toEqual({ ...draft, security: { ...draft.security, protocol: 'SSL' } })
})

describe('shownProblems', () => {
  const draft = { ...draftOf(null), bootstrapServers: 'garbage' }

  it('returns no problems before the first test or save', () => {
    expect(shownProblems(draft, 'nothing')).toEqual({})
  })

  it('does not report a missing name after a test', () => {
    expect(Object.keys(shownProblems(draft, 'test'))).toEqual(['bootstrapServers'])
    expect(shownProblems({ ...draft, bootstrapServers: 'a:9092' }, 'test')).toEqual({})
  })

  it('returns all problems after a save', () => {
    expect(Object.keys(shownProblems(draft, 'save')).sort()).toEqual(['bootstrapServers', 'name'])
  })

  it.each(['127.0.0.1:99999', 'a:9092,b:0', 'a:65536', '[::1]:123456'])(
    'reports the invalid port in %s',
    (servers) => {
      const problems = shownProblems({ ...draft, bootstrapServers: servers }, 'test')
      expect(problems.bootstrapServers).toMatch(/^The port must be a number from 1 to 65535, not \d+\.$/)
    },
  )

  it('accepts the lowest and the highest port', () => {
    expect(shownProblems({ ...draft, bootstrapServers: 'a:1,b:65535' }, 'test')).toEqual({})
  })
})
