/**
 * `npm run dev`: serves the UI with hot reload and connects it to the real back-end services. The back end runs from
 * source and restarts after a change. Vite serves the UI and proxies the WebSocket connection to the back end.
 * With `--real-data` or `--company`, the local cluster has that fixture of `electron/testing` in place of the demo.
 */
import { type ChildProcess, spawn } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { createServer } from 'vite'
import { onStopRequest } from '../electron/platform/lifetime.ts'

const root = path.resolve(import.meta.dirname, '..')
const READY_URL_PATTERN = /http:\/\/127\.0\.0\.1:(\d+)\/#token=(\S+)/

/** Debounces restarts: several file changes within this time cause only one restart. */
const RESTART_DELAY_MS = 300

const WATCHED_FOLDERS = ['contract', 'broker', 'electron', 'resources'] as const

const fixture = ['real-data', 'company'].find((name) => process.argv.includes(`--${name}`))
const fixtureDirectory = path.join(root, '.loupe', fixture ?? '')
const backEndArgs = process.argv
  .slice(2)
  .flatMap((arg) => (arg === `--${fixture}` ? ['--no-demo', `--data-dir=${fixtureDirectory}`] : arg))

let backEnd: ChildProcess | null = null
let isStopping = false

const initialEndpoint = await startBackEnd()
const appUrl = `http://127.0.0.1:${initialEndpoint.port}/#token=${initialEndpoint.token}`
const loader =
  fixture === undefined
    ? null
    : spawn(
        process.execPath,
        [
          path.join(root, 'electron/testing', fixture, 'load.ts'),
          fixture === 'company' ? appUrl : fixtureDirectory,
        ],
        { stdio: 'inherit' },
      )
const viteServer = await createServer({
  configFile: path.join(root, 'vite.renderer.config.ts'),
  server: {
    host: '127.0.0.1',
    proxy: { '/rpc': { target: `http://127.0.0.1:${initialEndpoint.port}`, ws: true, changeOrigin: false } },
  },
})
await viteServer.listen()
const pageUrl = viteServer.resolvedUrls?.local[0] ?? ''
process.stdout.write(`loupe: page with hot reload at ${pageUrl}#token=${initialEndpoint.token}\n`)
watchSources()

onStopRequest(() => {
  if (isStopping) return
  isStopping = true
  loader?.kill('SIGTERM')
  backEnd?.kill('SIGTERM')
  void viteServer.close().then(() => process.exit(0))
})

function startBackEnd(port = 0): Promise<{ readonly port: string; readonly token: string }> {
  const child = spawn(
    process.execPath,
    [path.join(root, 'electron/headless.ts'), '--headless', `--port=${port}`, ...backEndArgs],
    // When this process exits for any reason, the IPC channel closes and the back end stops.
    { cwd: root, stdio: ['ignore', 'pipe', 'inherit', 'ipc'] },
  )
  backEnd = child
  return new Promise((resolve, reject) => {
    child.stdout?.on('data', (chunk) => {
      const [, reportedPort, token] = READY_URL_PATTERN.exec(String(chunk)) ?? []
      if (reportedPort !== undefined && token !== undefined) resolve({ port: reportedPort, token })
    })
    child.on('exit', (code) => {
      if (!isStopping) reject(new TypeError(`the back end exited with code ${code}`))
    })
  })
}

function watchSources(): void {
  let timer: NodeJS.Timeout | null = null
  for (const folder of WATCHED_FOLDERS) {
    fs.watch(path.join(root, folder), { recursive: true }, (_event, name) => {
      if (name === null || /[.]test[.]ts$/.test(name) || isStopping) return
      if (timer !== null) clearTimeout(timer)
      timer = setTimeout(() => void restart(name), RESTART_DELAY_MS)
    })
  }
}

async function restart(changedFile: string): Promise<void> {
  process.stdout.write(`loupe: ${changedFile} changed, restarting the back end\n`)
  const previousBackEnd = backEnd
  if (previousBackEnd !== null) {
    previousBackEnd.removeAllListeners('exit')
    const whenExited = new Promise((resolve) => previousBackEnd.once('exit', resolve))
    previousBackEnd.kill('SIGTERM')
    await whenExited
  }
  try {
    const newEndpoint = await startBackEnd(Number(initialEndpoint.port))
    process.stdout.write(`loupe: reload with ${pageUrl}#token=${newEndpoint.token}\n`)
  } catch (error) {
    process.stdout.write(
      `loupe: ${error instanceof Error ? error.message : String(error)}; waiting for the next change\n`,
    )
  }
}
