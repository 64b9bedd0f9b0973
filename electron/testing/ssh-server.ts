/** A real OpenSSH server for tests. It runs as the ProxyCommand of `ssh`, so it opens no port. */
import { execFileSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'

export const NO_SSH_SERVER = 'SKIPPED: LOUPE_SSHD is not set to the path of sshd'

/**
 * Makes `ssh` use new keys in `folder`. Its known_hosts file contains only `bastion`. Returns the function that
 * restores the PATH, or null if sshd is not installed.
 */
export function useSshServer(folder: string): (() => void) | null {
  const { LOUPE_SSHD: server, PATH: previousPath } = process.env
  if (server === undefined) return null
  const key = path.join(folder, 'key')
  execFileSync('ssh-keygen', ['-q', '-t', 'ed25519', '-N', '', '-f', key])
  const files = {
    hosts: [`bastion ${fs.readFileSync(`${key}.pub`, 'utf8')}`],
    server: [`HostKey ${key}`, `AuthorizedKeysFile ${key}.pub`, 'StrictModes no'],
    client: [
      `ProxyCommand ${server} -i -f ${folder}/server`,
      `IdentityFile ${key}`,
      'IdentitiesOnly yes',
      `UserKnownHostsFile ${folder}/hosts`,
    ],
    ssh: ['#!/bin/sh', `exec /usr/bin/ssh -F ${folder}/client "$@"`],
  }
  for (const [name, lines] of Object.entries(files))
    fs.writeFileSync(path.join(folder, name), `${lines.join('\n')}\n`, { mode: 0o700 })
  process.env['PATH'] = `${folder}${path.delimiter}${previousPath}`
  return () => {
    process.env['PATH'] = previousPath
  }
}
