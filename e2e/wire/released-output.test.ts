/** Checks that the commands still print every released JSON field. */
import { beforeAll, expect, it } from 'vitest'
import { createCommandFixture } from '../../electron/testing/command-fixture.ts'
import { JSON_FIELDS } from './released-names.ts'
import { listFields, writeInputFiles } from './released-output.ts'

const loupe = createCommandFixture()

beforeAll(async () => {
  writeInputFiles(loupe.dataDirectory)
  const app = await loupe.startApp()
  await app.startLocalCluster()
  return async () => {
    await app.dispose()
    loupe.remove()
  }
})

it.each(Object.entries(JSON_FIELDS))('prints the released fields: %s', async (line, fields) => {
  const { stdout, stderr } = await loupe.run([...line.split(' '), '--format', 'json'], 'x\n')
  expect(stdout, stderr).not.toBe('')
  expect(listFields(stdout)).toEqual(expect.arrayContaining(fields))
})
