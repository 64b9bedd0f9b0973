import { expect, it } from 'vitest'
import { readStored } from '../../../lib/local-store.ts'
import { addFiles, draftStore, listOutdatedEdits, mayContainSecret, mergeFiles } from './files-draft.ts'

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

it.each([
  ['db.password:\n  hunter22', true],
  ['url: >-\n  postgres://me:hunter22@db/x', true],
  ["sql: |\n  WITH ('connection.password'='hunter22')", true],
  ['# db.password=hunter22', true],
  ['password:\n  valueFrom:\n    secretKeyRef: { name: shop, key: pw }', false],
  ['authorization:\r\n  type: simple', false],
  ['db.password:\n  ${env:LOUPE_SECRET_DB}', false],
])('finds a password in %j: %s', (text, expected) => {
  expect(mayContainSecret(text)).toBe(expected)
})

it('warns about an edit only if its file has changed or is not open', () => {
  const onDisk = [{ path: '/a', name: 'a', text: 'saved', hash: '1' }]
  const warn = (id: string, hash: string | null) =>
    listOutdatedEdits(onDisk, [{ id, name: 'a', text: 'edited', hash }]).join()
  expect([warn('/a', '1'), warn('new', null)]).toEqual(['', ''])
  expect(warn('/a', '0')).toContain('Another program')
  expect(warn('/b', '1')).toContain('not among the files that')
})
