import fs from 'node:fs'
import { expect, it } from 'vitest'
import { CLIENT_SOFTWARE } from './version-negotiation.ts'

it('reports the version of the package to brokers', () => {
  const packageJson: unknown = JSON.parse(
    fs.readFileSync(new URL('../../package.json', import.meta.url), 'utf8'),
  )
  expect(packageJson).toMatchObject({ version: CLIENT_SOFTWARE.clientSoftwareVersion })
})
