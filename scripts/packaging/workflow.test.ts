import { spawnSync } from 'node:child_process'
import { expect, it } from 'vitest'
import { skipUnless } from '#broker/testing/requirements'
import { root } from '../steps.ts'

const hasActionlint = spawnSync('actionlint', ['-version']).status === 0

it('has a valid GitHub workflow', skipUnless(hasActionlint, 'actionlint is not on the PATH'), () => {
  const result = spawnSync('actionlint', ['.github/workflows/build.yml'], { cwd: root, encoding: 'utf8' })
  expect(result).toMatchObject({ status: 0, stdout: '' })
})
