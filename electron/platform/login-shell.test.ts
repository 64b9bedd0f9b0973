import fs from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import { skipUnless } from '#broker/testing/requirements'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { adoptLoginShell } from './login-shell.ts'

it(
  'adds the folders and logins of a talkative profile, unless a terminal has started the app',
  skipUnless(process.platform !== 'win32' && fs.existsSync('/bin/bash'), 'it needs bash, and no Windows'),
  async () => {
    const home = createTemporaryFolder()
    fs.writeFileSync(
      path.join(home, '.bash_profile'),
      'echo PATH=/wrong; printf hello; export PATH="/my tools:/usr/bin" NODE_EXTRA_CA_CERTS=/ca.pem https_proxy=proxy:3128 AWS_PROFILE=shop SSH_AUTH_SOCK=/own KUBECONFIG=/k EDITOR=vi',
    )
    const read = async (more = {}) => {
      const environment = { HOME: home, SHELL: '/bin/bash', PATH: '/usr/bin:/bin', ...more }
      await adoptLoginShell(environment)
      return environment.PATH
    }
    const variables: NodeJS.ProcessEnv = { HOME: home, SHELL: '/bin/bash', SSH_AUTH_SOCK: '/of-launchd' }
    expect(await adoptLoginShell(variables)).toBeNull()
    expect(variables).toMatchObject({ AWS_PROFILE: 'shop', SSH_AUTH_SOCK: '/own', KUBECONFIG: '/k' })
    expect(variables).not.toHaveProperty('EDITOR')
    expect(variables).toMatchObject({ NODE_EXTRA_CA_CERTS: '/ca.pem', LOUPE_SHELL_https_proxy: 'proxy:3128' })
    expect(variables).not.toHaveProperty('https_proxy')
    expect(await read()).toBe('/my tools:/usr/bin:/bin')
    expect(await read({ TERM: 'xterm' })).toBe('/usr/bin:/bin')
    expect(await read({ SHELL: '/no/such/shell' })).toBe('/usr/bin:/bin')
    expect(await adoptLoginShell({ SHELL: '/no/such/shell' })).toContain('did not print')
    fs.writeFileSync(path.join(home, '.bash_profile'), 'export PATH=/other; exec /bin/sh')
    expect(await read()).toBe('/other:/usr/bin:/bin')
    const tcsh = path.join(home, 'tcsh')
    fs.writeFileSync(tcsh, '#!/bin/sh\n[ "$*" = -l ] && PATH=/tcsh exec /bin/sh', { mode: 0o755 })
    expect(await read({ SHELL: tcsh })).toBe('/tcsh:/usr/bin:/bin')
    fs.writeFileSync(path.join(home, '.bash_profile'), 'exec sleep 30')
    expect(await adoptLoginShell({ HOME: home, SHELL: '/bin/bash' }, 100)).toContain('more than 0.1 s')
  },
)
