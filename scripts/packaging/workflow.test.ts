import { spawnSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import { parse } from 'yaml'
import { skipUnless } from '#broker/testing/requirements'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import packageJson from '../../package.json' with { type: 'json' }
import { root } from '../steps.ts'

const hasActionlint = spawnSync('actionlint', ['-version']).status === 0

it('has a valid GitHub workflow', skipUnless(hasActionlint, 'actionlint is not on the PATH'), () => {
  const result = spawnSync('actionlint', ['.github/workflows/build.yml'], { cwd: root, encoding: 'utf8' })
  expect(result).toMatchObject({ status: 0, stdout: '' })
})

it(
  "asks for the release of the action's own version, whatever its ref",
  skipUnless(process.platform !== 'win32', 'it needs bash'),
  () => {
    const folder = createTemporaryFolder()
    const action = path.join(root, 'kits/action')
    const [step] = parse(fs.readFileSync(path.join(action, 'action.yml'), 'utf8')).runs.steps
    const { stdout } = spawnSync('bash', ['--norc', '-ec', `gh() { echo "$@"; exit; }\n${step.run}`], {
      env: {
        PATH: process.env['PATH'],
        GITHUB_ACTION_PATH: action,
        RUNNER_OS: 'macOS',
        RUNNER_ARCH: 'ARM64',
        RUNNER_TEMP: folder,
      },
      encoding: 'utf8',
    })
    const { version } = packageJson
    expect(stdout).toBe(
      `release download v${version} --pattern loupe-${version}-macos-arm64.tar.* --clobber\n`,
    )
  },
)
