/** Reads the version of the app from its package.json. */
import fs from 'node:fs'
import path from 'node:path'
import { APP_ROOT } from './app-root.ts'

/** Returns a version such as `0.1.0`, or an empty string if package.json cannot be read. */
export function readVersion(): string {
  try {
    const packageJson: unknown = JSON.parse(fs.readFileSync(path.join(APP_ROOT, 'package.json'), 'utf8'))
    const version =
      typeof packageJson === 'object' && packageJson !== null && 'version' in packageJson
        ? packageJson.version
        : ''
    return typeof version === 'string' ? version : ''
  } catch {
    return '' // the app also works without a version
  }
}
