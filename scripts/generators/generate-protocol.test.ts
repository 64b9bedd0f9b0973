import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, describe, expect, it } from 'vitest'
import { AssertionError } from '../../broker/base/assert.ts'
import {
  array,
  type Fields,
  int32,
  parseVersionRange,
  string,
  struct,
} from '../../broker/protocol/schema/schema-dsl.ts'
import { findStaleFiles, writeFiles } from './generate-files.ts'
import { generateProtocol } from './generate-protocol.ts'
import { renderCodecs } from './generate-protocol-codec.ts'
import { buildMessageModel } from './generate-protocol-model.ts'

const root = join(import.meta.dirname, '../..')
const temporaryFolders: string[] = []

function createModel(fields: Fields, flexible = '2+'): ReturnType<typeof buildMessageModel> {
  return buildMessageModel({ name: 'Sample', doc: 'A sample.', versions: '0-3', flexible, fields })
}

afterEach(() => {
  for (const folder of temporaryFolders.splice(0)) rmSync(folder, { recursive: true })
})

describe('the protocol generator', () => {
  it('returns the same text as the generated files in the repository', async () => {
    expect(findStaleFiles(root, await generateProtocol(root))).toEqual([])
  })

  it('generates no version check for a field that exists in all versions', () => {
    const text = renderCodecs(createModel({ id: int32('0+', 'An id.') }, 'none'))
    expect(text).not.toContain('if (')
    expect(text).toContain('writer.int32(id)')
  })

  it('generates a version check for a field that exists only in some versions', () => {
    const text = renderCodecs(createModel({ id: int32('1-2', 'An id.', { default: -1 }) }, 'none'))
    expect(text).toContain('version >= 1 && version <= 2 ? reader.int32() : -1')
    expect(text).toContain("throw unsupportedField('id', version)")
  })

  it.each<[string, () => unknown]>([
    ['a field without a description', () => createModel({ id: int32('0+') })],
    ['a field that exists in no version', () => createModel({ id: int32('7+', 'An id.') })],
    [
      'a tagged field in a version that is not flexible',
      () => createModel({ id: int32('0+', 'An id.', { tag: 0 }) }),
    ],
    [
      'an untagged field after a tagged one',
      () => createModel({ id: int32('2+', 'An id.', { tag: 0 }), name: string('0+', 'A name.') }),
    ],
    [
      'two structs with the same name',
      () =>
        createModel({
          topics: array(struct({ id: int32('0+', 'An id.') }), '0+', 'Topics.'),
          topic: struct({ id: int32('0+', 'An id.') }, '0+', 'A topic.'),
        }),
    ],
    ['an invalid version range', () => parseVersionRange('1..2')],
  ])('rejects %s', (_, createInvalidSchema) => {
    expect(createInvalidSchema).toThrow(AssertionError)
  })
})

describe('generated files', () => {
  it('are written if they have changed, and deleted if they are no longer generated', () => {
    const folder = mkdtempSync(join(tmpdir(), 'loupe-generate-'))
    temporaryFolders.push(folder)
    const generation = { files: [{ path: 'out/a.ts', text: 'a' }], ownedFolders: ['out'] }
    expect(writeFiles(folder, generation)).toEqual(['out/a.ts'])
    expect(writeFiles(folder, generation)).toEqual([])
    writeFileSync(join(folder, 'out/a.ts'), 'edited')
    writeFileSync(join(folder, 'out/b.ts'), 'left over')
    expect(findStaleFiles(folder, generation)).toEqual(['out/a.ts', 'out/b.ts'])
    writeFiles(folder, generation)
    expect(findStaleFiles(folder, generation)).toEqual([])
  })
})
