import { expect, it } from 'vitest'
import { mergeDraft } from './merge-draft.ts'

it('keeps what another client has added, changed or removed, unless the draft changes that setting', () => {
  const base = { edited: '1', dropped: '1', theirs: '1', gone: '1', both: '1' }
  const draft = { edited: '2', theirs: '1', gone: '1', both: '2', mine: '1' }
  const current = { edited: '1', dropped: '1', theirs: '3', both: '3', added: '1' }
  expect(mergeDraft({ base, draft, current })).toEqual({
    config: { edited: '2', theirs: '3', both: '2', mine: '1', added: '1' },
    foreignNames: ['theirs', 'both', 'added', 'gone'],
  })
})
