/** Checks that the commands still print every released JSON field. */
import { beforeAll, expect, it } from 'vitest'
import { createCommandFixture } from '../../electron/testing/command-fixture.ts'
import { JSON_FIELDS } from './released-commands.ts'
import { DESCRIBE_FAILURE, listFields, writeInputFiles } from './released-output.ts'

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
  const ask = () => loupe.run([...line.split(' '), '--format', 'json'], 'x\n')
  if (line === DESCRIBE_FAILURE) await expect.poll(async () => (await ask()).stdout).toContain('FAILED')
  const { status, stdout, stderr } = await ask()
  // A command without fields prepares the next one.
  if (fields.length === 0) return expect(status, stderr).toBe(0)
  expect(stdout, stderr).not.toBe('')
  expect(listFields(stdout)).toEqual(expect.arrayContaining(fields))
})
