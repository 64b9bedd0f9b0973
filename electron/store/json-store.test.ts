import fs from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import { z } from 'zod'
import { silentLogger } from '#broker/base/logger'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { JsonStore } from './json-store.ts'
import { listSetAsideFiles } from './set-aside.ts'

function load(text: string) {
  const directory = createTemporaryFolder()
  const file = path.join(directory, 'settings.json')
  fs.writeFileSync(file, text)
  const schema = z.object({ limit: z.number() })
  const store = new JsonStore({
    file,
    schema,
    initialValue: { limit: 0 },
    migrations: [],
    logger: silentLogger,
  })
  return { value: store.value, setAsideFiles: listSetAsideFiles(directory) }
}

it('reads a file that an editor saved with a BOM', () => {
  expect(load('\uFEFF{"version":0,"data":{"limit":5}}')).toEqual({ value: { limit: 5 }, setAsideFiles: [] })
})

it.each([
  ['{"version":0,"data":{"limit":', /JSON/],
  ['{"version":0,"data":{"limit":"5"}}', /^limit is not valid/],
  ['{"version":1,"data":{"limit":5,"added":1}}', /newer version/],
])('sets %s aside unchanged', (text, reason) => {
  const { value, setAsideFiles } = load(text)
  expect(value).toEqual({ limit: 0 })
  expect(setAsideFiles).toMatchObject([{ name: 'settings.json', reason: expect.stringMatching(reason) }])
  expect(fs.readFileSync(setAsideFiles[0]?.path ?? '', 'utf8')).toBe(text)
})
