import { expect, it } from 'vitest'
import { readStored } from '../../../lib/local-store.ts'
import { addFiles, draftStore, mergeFiles } from './files-draft.ts'

it('stores no draft with a password, and gives each file its own name', () => {
  const texts = [
    'db.password: ${env:LOUPE_SECRET_DB}',
    'config: {a: b, "db.password": hunter22}',
    'url: postgres://me:hunter22@db/x',
    'kind: Secret',
  ]
  addFiles(texts.map((text) => ({ name: 'a.yaml', text })))
  expect(readStored('configuration.files', (value) => value)).toMatchObject({ unsaved: [{ text: texts[0] }] })
  expect(new Set(mergeFiles([], draftStore().get().unsaved).map(({ name }) => name)).size).toBe(4)
})
