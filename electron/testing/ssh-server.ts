/** A real OpenSSH server for tests. It runs as the ProxyCommand of `ssh`, so it opens no port. */
import { execFileSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { skipUnless } from '#broker/testing/requirements'

const SSHD = process.env['LOUPE_SSHD'] ?? ''

/** Options for a test that calls `setUpSshServer`. */
export const REQUIRES_SSHD = skipUnless(SSHD !== '', 'LOUPE_SSHD is not set to the path of sshd')

/**
 * Generates a key pair and an `ssh` wrapper script in `folder`, and prepends `folder` to the PATH. The only known host
 * is `bastion`. Returns a function that restores the PATH.
 */
export function setUpSshServer(folder: string): () => void {
  const previousPath = process.env['PATH']
  const keyFile = path.join(folder, 'key')
  execFileSync('ssh-keygen', ['-q', '-t', 'ed25519', '-N', '', '-f', keyFile])
  const files = {
    hosts: [`bastion ${fs.readFileSync(`${keyFile}.pub`, 'utf8')}`],
    server: [`HostKey ${keyFile}`, `AuthorizedKeysFile ${keyFile}.pub`, 'StrictModes no'],
    client: [
      `ProxyCommand ${SSHD} -i -f ${folder}/server`,
      `IdentityFile ${keyFile}`,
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
