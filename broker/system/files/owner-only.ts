/** Keeps other users of the machine out of the folders that contain records. */
import fs from 'node:fs'
import os from 'node:os'

/** The mode of such a folder. */
export const OWNER_ONLY = 0o700
const OTHER_USERS = 0o077
const STICKY = 0o1000

/**
 * Removes the permissions of the group and of other users from an existing folder. The home folder and a folder that is meant for
 * all users, such as /tmp, keep their mode. Windows uses the ACL of the parent instead.
 */
export function restrictToOwner(folder: string): void {
  if (process.platform === 'win32') return
  try {
    const { mode, uid } = fs.statSync(folder)
    if ((mode & OTHER_USERS) === 0 || (mode & STICKY) !== 0 || uid !== process.getuid?.()) return
    if (![os.homedir(), '/'].includes(fs.realpathSync(folder))) fs.chmodSync(folder, mode & OWNER_ONLY)
  } catch {
    // A mounted file system can lack modes. Its mount options then decide who can read it.
  }
}
