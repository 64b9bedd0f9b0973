import { describe, expect, it } from 'vitest'
import {
  createDraft,
  mergePastedSettings,
  suggestGuard,
  suggestName,
  validateDraft,
  visibleProblems,
} from './connection-form.ts'

describe('validateDraft', () => {
  it('returns a problem for each invalid field', () => {
    const problems = validateDraft({ ...createDraft(null), name: ' ', bootstrapServers: 'no-port' })
    expect(Object.keys(problems).sort()).toEqual(['bootstrapServers', 'name'])
  })

  it('returns no problems for a complete form', () => {
    expect(validateDraft({ ...createDraft(null), name: 'Staging', bootstrapServers: 'a:9092' })).toEqual({})
  })
})

it('keeps form values that the pasted text does not set', () => {
  const draft = { ...createDraft(null), name: 'Shop', bootstrapServers: 'a:1', secrets: { password: 'old' } }
  const pastedSettings = {
    label: '',
    bootstrapServers: null,
    schemaRegistry: null,
    secrets: {},
    unused: [],
    supplied: [],
  }
  const mergedDraft = mergePastedSettings(draft, { ...pastedSettings, security: { protocol: 'SSL' } })
  expect(mergedDraft).toEqual({ ...draft, security: { ...draft.security, protocol: 'SSL' } })
})

describe('visibleProblems', () => {
  const draft = { ...createDraft(null), bootstrapServers: 'garbage' }

  it('returns no problems until the user tests or saves the connection', () => {
    expect(visibleProblems(draft, 'nothing')).toEqual({})
  })

  it('does not report a missing name after a connection test', () => {
    expect(Object.keys(visibleProblems(draft, 'test'))).toEqual(['bootstrapServers'])
    expect(visibleProblems({ ...draft, bootstrapServers: 'a:9092' }, 'test')).toEqual({})
  })

  it('names a connection after its first server', () => {
    expect(suggestName({ ...draft, bootstrapServers: ' a:9092, b:9092' })).toBe('a:9092')
  })

  it.each(['127.0.0.1:99999', 'a:9092,b:0', 'a:65536', '[::1]:123456'])(
    'reports the invalid port in %s',
    (servers) => {
      const problems = visibleProblems({ ...draft, bootstrapServers: servers }, 'test')
      expect(problems.bootstrapServers).toMatch(/^The port must be a number from 1 to 65535, not \d+\.$/)
    },
  )

  it('accepts the lowest and the highest port', () => {
    expect(visibleProblems({ ...draft, bootstrapServers: 'a:1,b:65535' }, 'test')).toEqual({})
  })
})

it.each([
  ['localhost:9092, 127.0.0.1:9093', 'development', 'open'],
  ['localhost:9092,kafka.example.org:9092', 'development', 'ask'],
  ['localhost.example.org:9092', 'staging', 'ask'],
  ['', 'development', 'ask'],
  ['localhost:9092', 'production', 'typed'],
] as const)('suggests a write protection for "%s" in %s', (bootstrapServers, environment, guard) => {
  expect(suggestGuard({ ...createDraft(null), bootstrapServers, environment })).toBe(guard)
})
