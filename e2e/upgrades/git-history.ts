/** Reads the files of a release from the history of the repository, which a shallow clone or a source archive lacks. */
import { execFileSync, spawnSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'

export const ROOT = path.resolve(import.meta.dirname, '../..')

export function hasCommit(commit: string): boolean {
  return spawnSync('git', ['cat-file', '-e', commit], { cwd: ROOT }).status === 0
}

/** Writes the files of a commit that match the `pathspecs` of git into `folder`. */
export function extractFiles(commit: string, pathspecs: readonly string[], folder: string): void {
  fs.mkdirSync(folder, { recursive: true })
  const archive = ['archive', '--output', path.join(folder, 'source.tar'), commit, ...pathspecs]
  execFileSync('git', archive, { cwd: ROOT })
  execFileSync('tar', ['-xf', 'source.tar'], { cwd: folder })
}
