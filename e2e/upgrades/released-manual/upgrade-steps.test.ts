import { execFileSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import { ROOT } from '../git-history.ts'
import { describeManual, readPage } from './manual.ts'
import { RELEASE_COMMIT, UPGRADE_STEPS } from './upgrade-steps.ts'

const FILES = ['CHANGELOG.md', 'docs/upgrading.md']

const flatten = (text: string) => text.replaceAll(/\s+/g, ' ')

describeManual('an example that no longer works', () => {
  it('is in the released manual', () => {
    expect(UPGRADE_STEPS.filter(({ page, example }) => !readPage(page).includes(example))).toEqual([])
  })

  it('has a new upgrade step in the changelog or on the page of upgrades', () => {
    const objects = FILES.map((file) => `${RELEASE_COMMIT}:${file}`)
    const released = flatten(execFileSync('git', ['show', ...objects], { cwd: ROOT, encoding: 'utf8' }))
    const current = flatten(FILES.map((file) => fs.readFileSync(path.join(ROOT, file), 'utf8')).join())
    expect(UPGRADE_STEPS.filter(({ step }) => !current.includes(step) || released.includes(step))).toEqual([])
  })
})
