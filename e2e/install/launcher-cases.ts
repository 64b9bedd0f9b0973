/** Starts the installed app as a user who is not root, on machines where Electron runs and where it does not. */
import fs from 'node:fs'
import http from 'node:http'
import path from 'node:path'
import { beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { skipUnless } from '#broker/testing/requirements'
import packageJson from '../../package.json' with { type: 'json' }
import { findElectronRuntime } from '../../scripts/test-runner/test-tools.ts'
import { adaptBuild, hasOldElectron } from '../old-runtimes/adapt-build.ts'
import { openDisplay } from '../ui/display.ts'
import type { UserProject } from './user-project.ts'

const NOBODY = 65_534
const user = process.getuid?.() === 0 ? { uid: NOBODY, gid: NOBODY } : {}

const electron = findElectronRuntime()
const REQUIRES_ELECTRON = skipUnless(electron.path !== null, electron.reason ?? '')

/** Defines the tests. `getProject` returns a project that has installed the tarball. */
export function testLauncher(getProject: () => UserProject): void {
  let project: UserProject
  beforeAll(async () => {
    project = getProject()
    project.write('bin/xdg-open', '#!/bin/sh', 0o755)
    // The user may not be allowed to read the folder of root's Node.
    fs.copyFileSync(await project.run(['node', '-p', 'process.execPath']), `${project.folder}/bin/node`)
  })

  function startApp(env: NodeJS.ProcessEnv) {
    const home = fs.mkdtempSync(path.join(project.parentFolder, 'home-'))
    fs.chmodSync(home, 0o777)
    const flags = ['--no-demo', '--brokers=1', '--cluster-port=0', `--data-dir=${home}/data`]
    const PATH = `${project.folder}/bin:/usr/bin:/bin`
    const app = project.start(['node_modules/.bin/loupe', 'app', ...flags], {
      ...user,
      env: { HOME: home, PATH, DISPLAY: 'unused', ...env },
    })
    return { ...app, home }
  }

  async function expectBrowser(app: ReturnType<typeof startApp>, reason: string): Promise<void> {
    const url = await app.waitFor(/Loupe is ready at (\S+)/)
    expect((await fetch(url)).status).toBe(200)
    expect(app.output()).toContain(reason)
  }

  /** Returns a runtime folder whose `electron` is a shell script. */
  function writeRuntime(name: string, script: string): string {
    return path.dirname(project.write(`../${name}/electron`, `#!/bin/sh\n${script}`, 0o755))
  }

  it('uses the browser if Electron is not installed', () =>
    expectBrowser(startApp({}), 'Electron is not installed. The app runs in a browser instead.'))

  it.each([
    ['crashes', 'kill -SEGV $$', 'Electron ended with SIGSEGV.'],
    ['lacks a library', 'exit 127', 'install the library named above'],
  ])('uses the browser if Electron %s', (name, script, reason) =>
    expectBrowser(startApp({ ELECTRON_OVERRIDE_DIST_PATH: writeRuntime(name, script) }), reason),
  )

  it('does not use the browser after Ctrl-C during the start', async () => {
    // The signal arrives twice, from the terminal and from the launcher, so the trap can run twice.
    const script = `sleep 60 & trap 'kill $! 2>/dev/null; exit 1' INT; echo started; wait`
    const app = startApp({ ELECTRON_OVERRIDE_DIST_PATH: writeRuntime('slow', script) })
    await app.waitFor(/started/)
    await app.stop()
    expect(app.output()).toBe('started\n')
  })

  it('downloads Electron through npm’s proxy, and shows why the download failed', async () => {
    const tunnelTargets: string[] = []
    const proxy = http.createServer().on('connect', (request, socket) => {
      tunnelTargets.push(request.url ?? '')
      socket.end('HTTP/1.1 407 Proxy Authentication Required\r\n\r\n')
    })
    await new Promise<void>((resolve) => proxy.listen(0, '127.0.0.1', resolve))
    const address = proxy.address()
    const proxyHost = `127.0.0.1:${typeof address === 'object' ? address?.port : 0}`
    await project.run(['npm', 'install', '--no-save', `electron@${packageJson.devDependencies.electron}`])
    onTestFinished(() => {
      proxy.close()
      fs.rmSync(path.join(project.folder, 'node_modules/electron'), { recursive: true })
    })
    const noProxies = ['http_proxy', 'https_proxy', 'no_proxy'].flatMap((name) => [name, name.toUpperCase()])
    const app = startApp({
      ...Object.fromEntries(noProxies.map((name) => [name, ''])),
      npm_config_https_proxy: `http://${proxyHost}`,
      ELECTRON_MIRROR: `https://${proxyHost}/`,
    })
    await expectBrowser(app, 'Electron could not be downloaded')
    expect(app.output()).toContain('407')
    expect(tunnelTargets).toContain(proxyHost)
  })

  describe('with a real Electron', REQUIRES_ELECTRON, () => {
    beforeAll(async () => {
      if (hasOldElectron()) await adaptBuild(path.join(project.folder, 'node_modules/loupe'))
    })

    /** The flag denies user namespaces to the sandbox, as Ubuntu 24.04 does. */
    async function startWithoutNamespaces(name: string, helperMode: number) {
      const display = await openDisplay('xvfbPath' in electron ? electron.xvfbPath : '')
      onTestFinished(display.close)
      const folder = writeRuntime(
        name,
        'exec "$(dirname "$0")/real" --disable-namespace-sandbox --remote-debugging-port=0 "$@"',
      )
      const filter = (file: string) => file !== path.join(electron.path ?? '', 'electron')
      fs.cpSync(electron.path ?? '', folder, { recursive: true, filter })
      fs.copyFileSync(path.join(electron.path ?? '', 'electron'), path.join(folder, 'real'))
      const helper = path.join(folder, 'chrome-sandbox')
      fs.chmodSync(helper, helperMode)
      const { DISPLAY, XAUTHORITY } = process.env
      return {
        helper,
        ...startApp({ DISPLAY, XAUTHORITY, ...display.env, ELECTRON_OVERRIDE_DIST_PATH: folder }),
      }
    }

    it('asks for a path without spaces, from which alone the sandbox can start', async () => {
      const app = await startWithoutNamespaces('with space', 0o4755)
      await expectBrowser(app, 'Electron’s sandbox cannot start from a path with spaces.')
    })

    it('uses the browser and prints the remedy if the sandbox cannot start', async () => {
      const app = await startWithoutNamespaces('ubuntu', 0o755)
      await expectBrowser(app, `sudo chown root ${app.helper} && sudo chmod 4755 ${app.helper}`)
      expect(app.output()).toContain('Electron ended with SIGTRAP.')
    })

    it(
      'opens a window after that remedy',
      skipUnless('uid' in user, 'only root can apply the remedy'),
      async () => {
        const app = await startWithoutNamespaces('ubuntu', 0o4755)
        const debugAddress = await app.waitFor(/DevTools listening on ws:[/][/]([^/]+)/)
        const listPages = async () => (await fetch(`http://${debugAddress}/json`)).json()
        await expect
          .poll(listPages)
          .toContainEqual(expect.objectContaining({ title: 'Local cluster – Loupe' }))
        await app.stop()
        expect(app.output()).not.toContain('in a browser')
      },
    )
  })
}
