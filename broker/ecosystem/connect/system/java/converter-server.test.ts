import { createHash } from 'node:crypto'
import fs from 'node:fs'
import { expect, it } from 'vitest'
import { CONVERTER_SOURCE_HASH } from './converter-classes.ts'

it('has the classes of the current Java source', () => {
  const source = fs
    .readFileSync(new URL('RegistryConverter.java', import.meta.url), 'utf8')
    .replaceAll('\r', '')
  expect(CONVERTER_SOURCE_HASH, 'Run scripts/compile-java-converters.ts.').toBe(
    createHash('sha256').update(source).digest('hex'),
  )
})
