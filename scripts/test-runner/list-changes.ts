import { spawnSync } from 'node:child_process'
import { root } from '../steps.ts'

/** Includes uncommitted and untracked files, and both names of a moved file. Calls `fail` if git does. */
export function listChanges(commit: string, fail: (message: string) => never): string[] {
  const runGit = (...args: readonly string[]) => {
    const { status, stdout, stderr, error } = spawnSync('git', args, { cwd: root, encoding: 'utf8' })
    if (status !== 0) fail(`git cannot list the changes: ${error?.message ?? stderr.trim()}`)
    return stdout.split('\0').filter((file) => file !== '')
  }
  return [
    ...runGit('diff', '--name-only', '-z', '--no-renames', '--merge-base', '--end-of-options', commit, '--'),
    ...runGit('ls-files', '-z', '--others', '--exclude-standard'),
  ]
}
