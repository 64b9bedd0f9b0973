import { spawnSync } from 'node:child_process'
import { MIB } from '#broker/base/units'
import { root } from '../steps.ts'

const MAX_OUTPUT_BYTES = 256 * MIB

type Fail = (message: string) => never

/** Includes uncommitted and untracked files, and both names of a moved file. Calls `fail` if git does. */
export function listChanges(commit: string, fail: Fail): string[] {
  return [
    runGit(
      ['diff', '--name-only', '-z', '--no-renames', '--merge-base', '--end-of-options', commit, '--'],
      fail,
    ),
    runGit(['ls-files', '-z', '--others', '--exclude-standard'], fail),
  ].flatMap((output) => output.split('\0').filter((file) => file !== ''))
}

/** Returns the changed lines of the product's source, as a unified diff. */
export function readSourceDiff(commit: string, fail: Fail): string {
  const paths = ['broker', 'contract', 'electron', 'renderer', ':!*.test.*', ':!*/testing/*']
  return runGit(
    ['diff', '-U0', '--no-color', '--merge-base', '--end-of-options', commit, '--', ...paths],
    fail,
  )
}

function runGit(args: readonly string[], fail: Fail): string {
  const options = { cwd: root, encoding: 'utf8', maxBuffer: MAX_OUTPUT_BYTES } as const
  const { status, stdout, stderr, error } = spawnSync('git', args, options)
  if (status !== 0) fail(`git cannot list the changes: ${error?.message ?? stderr.trim()}`)
  return stdout
}
