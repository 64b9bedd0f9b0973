import fs from 'node:fs'
import path from 'node:path'
import type { PasswordStore } from '#broker/server'
import { replaceFileSync } from '#broker/system'

/**
 * `loupe cluster` cannot read the keychain, so a project keeps the generated passwords in its security folder, which only
 * the owner can read. Versions up to 0.9.0 kept those of the app's projects in `store`.
 */
export function moveProjectPasswords(store: PasswordStore, clusterDirectory: string): undefined {
  const file = path.join(clusterDirectory, 'security', 'passwords')
  const passwords = store.read()
  if (passwords !== null && fs.existsSync(path.dirname(file)) && !fs.existsSync(file))
    replaceFileSync(file, passwords, { mode: 0o600 })
}
