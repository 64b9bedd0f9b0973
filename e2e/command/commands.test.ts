/**
 * Runs the cluster CLI and the headless app as child processes. Checks their exit codes after signals, and their error
 * messages when they cannot start.
 */
import { type ChildProcess, spawn, spawnSync } from 'node:child_process'
import fs from 'node:fs'
import net from 'node:net'
import path from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { REQUIRES_LINUX } from '#broker/testing/requirements'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { scaleTimeout } from '#broker/testing/time-limits'
import { createClientRoutes } from '../../electron/control/client-routes.ts'
import { createTestRoutes } from '../../electron/control/test-routes.ts'
import { commandScript } from '../../electron/testing/command-script.ts'

const repositoryRoot = path.resolve(import.meta.dirname, '../..')
const CLUSTER_SCRIPT = commandScript('cluster')
const HEADLESS_SCRIPT = commandScript('headless')
const RESPONSE_TIMEOUT_MS = scaleTimeout(15_000)

/** A script that starts a command like `scripts/bootstrap.mjs` does, but skips the install and build steps. */
const BOOTSTRAP_SCRIPT = `
  import { runProgram } from ${JSON.stringify(path.join(repositoryRoot, 'electron/launcher/run-program.mjs'))}
  runProgram(process.execPath, process.argv.slice(1), { cwd: process.cwd(), onError: (error) => { throw error } })
`

describe('a command', () => {
  let tempDirectory: string
  const children: ChildProcess[] = []
  beforeEach(() => {
    tempDirectory = createTemporaryFolder()
  })
  afterEach(() => {
    for (const child of children.splice(0)) child.kill('SIGKILL')
  })

  const dataDirectory = () => path.join(tempDirectory, 'data')
  const clusterArgs = () => [CLUSTER_SCRIPT, '--brokers', '1', '--port', '0', '--data-dir', dataDirectory()]

  const launch = (args: readonly string[], env: Record<string, string> = {}) => {
    const [program = '', ...programArgs] = args
    const child = spawn(program, programArgs, {
      stdio: ['ignore', 'pipe', 'pipe'],
      env: { ...process.env, npm_lifecycle_event: undefined, DISPLAY: undefined, ...env },
    })
    children.push(child)
    let stdout = ''
    let stderr = ''
    child.stdout.on('data', (chunk) => (stdout += String(chunk)))
    child.stderr.on('data', (chunk) => (stderr += String(chunk)))
    const whenExited = new Promise<number | NodeJS.Signals | null>((resolve) =>
      child.once('exit', (code, signal) => resolve(code ?? signal)),
    )
    const whenReady = () =>
      expect.poll(() => stdout, { timeout: RESPONSE_TIMEOUT_MS }).toMatch(/"readyMs"|ready at/)
    return { child, whenExited, whenReady, stdout: () => stdout, stderr: () => stderr }
  }
  const launchViaBootstrap = (env: Record<string, string> = {}) =>
    launch([process.execPath, '--input-type=module', '-e', BOOTSTRAP_SCRIPT, '--', ...clusterArgs()], env)

  /** Checks that the command has released the data directory and written the clean shutdown file. */
  const expectCleanStop = async () => {
    await expect
      .poll(() => fs.existsSync(path.join(dataDirectory(), 'loupe.lock')), { timeout: RESPONSE_TIMEOUT_MS })
      .toBe(false)
    expect(fs.existsSync(path.join(dataDirectory(), 'cluster/node-1/.kafka_cleanshutdown'))).toBe(true)
  }

  it.each(['SIGTERM', 'SIGINT', 'SIGHUP'] as const)(
    'forwards %s to the child process, and exits with the exit code of the child',
    async (signal) => {
      const command = launchViaBootstrap()
      await command.whenReady()
      command.child.kill(signal)
      command.child.kill(signal)
      expect(await command.whenExited).toBe(0)
      await expectCleanStop()
    },
  )

  it('generates a token for all routes of a secured cluster', async () => {
    const command = launch([process.execPath, ...clusterArgs(), '--control-port', '0', '--security', 'ssl'])
    await command.whenReady()
    const { controlPort, controlToken } = JSON.parse(command.stdout())
    const statusOf = async (route: string, headers = {}) => {
      const [method = '', path] = route.split(' ')
      return (await fetch(`http://127.0.0.1:${controlPort}${path}`, { method, headers })).status
    }
    // Only the methods and paths are read, so the routes need nothing to act on.
    const routes = [...createClientRoutes(Object.create(null)), ...createTestRoutes(() => Promise.reject())]
    for (const { method, path } of routes)
      expect.soft(await statusOf(`${method} ${path.replaceAll(/\{\w+\}/g, 'a')}`), path).toBe(401)
    expect(await statusOf('GET /clients', { authorization: `Bearer ${controlToken}` })).toBe(200)
    for (const route of ['GET /status', 'POST /brokers/1/kill']) expect(await statusOf(route)).toBe(401)
    expect(await statusOf('GET /status', { authorization: `Basic ${btoa(`any:${controlToken}`)}` })).toBe(200)
  })

  it('opens the control port with a token, and exits with code 1 if that port is already in use', async () => {
    const command = launch([
      process.execPath,
      ...clusterArgs(),
      '--control-port',
      '0',
      '--control-token',
      's3cret',
    ])
    await command.whenReady()
    const [, port] = /"controlPort":(\d+)/.exec(command.stdout()) ?? []
    for (const headers of [{}, { authorization: 'Bearer wrong' }]) {
      const refusal = await fetch(`http://127.0.0.1:${port}/brokers/1/kill`, { method: 'POST', headers })
      expect(refusal.status).toBe(401)
    }
    const status = await fetch(`http://127.0.0.1:${port}/status`, {
      headers: { authorization: 'Bearer s3cret' },
    })
    expect(status.headers.get('connection')).toBe('close')
    expect(await status.json()).toMatchObject({ state: 'running', nodes: [{ id: 101 }, { id: 1 }] })
    command.child.kill('SIGTERM')
    expect(await command.whenExited).toBe(0)
    const portBlocker = net.createServer().listen(0, '127.0.0.1')
    await new Promise((resolve) => portBlocker.once('listening', resolve))
    const address = portBlocker.address()
    const usedPort = typeof address === 'object' ? String(address?.port) : ''
    const secondCommand = launch([process.execPath, ...clusterArgs(), '--control-port', usedPort])
    expect(await secondCommand.whenExited).toBe(1)
    expect(secondCommand.stderr()).toContain(`control port ${usedPort}`)
    portBlocker.close()
  })

  it('stops cleanly when the parent process is killed', async () => {
    const command = launchViaBootstrap()
    await command.whenReady()
    command.child.kill('SIGKILL')
    expect(await command.whenExited).toBe('SIGKILL')
    await expectCleanStop()
  })

  it.each(['SIGKILL', 'SIGTERM'] as const)(
    'stops cleanly when %s terminates the npm process that started the command',
    REQUIRES_LINUX,
    async (signal) => {
      // npm starts a shell, which starts the bootstrap script and waits for it.
      const shellCommand = [
        process.execPath,
        '--input-type=module',
        '-e',
        BOOTSTRAP_SCRIPT,
        '--',
        ...clusterArgs(),
      ]
        .map((word) => `'${word}'`)
        .join(' ')
      const fakeNpmScript = `
        const { spawn } = require('node:child_process')
        const shell = spawn('sh', ['-c', process.argv[1] + '; exit $?'], { stdio: 'inherit' })
        shell.on('exit', (code) => process.exit(code))`
      const command = launch([process.execPath, '-e', fakeNpmScript, shellCommand], {
        npm_lifecycle_event: 'cluster',
      })
      await command.whenReady()
      command.child.kill(signal)
      await command.whenExited
      await expectCleanStop()
    },
  )

  it('exits with code 137 when the child process is killed', async () => {
    const command = launchViaBootstrap()
    await command.whenReady()
    const { pid } = JSON.parse(fs.readFileSync(path.join(dataDirectory(), 'loupe.lock'), 'utf8')) as {
      pid: number
    }
    process.kill(pid, 'SIGKILL')
    expect(await command.whenExited).toBe(137)
  })

  it.each([
    ['the cluster', [CLUSTER_SCRIPT], '--brokers <N>'],
    ['the app', [HEADLESS_SCRIPT], '--headless'],
  ])(
    '%s supports --version and --help, and exits with code 2 for an invalid flag',
    (_what, command, flag) => {
      const runCommand = (...args: string[]) =>
        spawnSync(process.execPath, [...command, ...args], { encoding: 'utf8', timeout: RESPONSE_TIMEOUT_MS })
      expect(runCommand('--version')).toMatchObject({ status: 0, stdout: '0.10.0\n', stderr: '' })
      const help = runCommand('--help')
      expect(help).toMatchObject({ status: 0, stderr: '' })
      expect(help.stdout).toContain(flag)
      const invalidRun = runCommand('--brokers', 'many')
      expect(invalidRun).toMatchObject({ status: 2, stdout: '' })
      expect(invalidRun.stderr).toMatch(/^loupe: --brokers .*1 to 9.*"many".*--help.*\n$/)
    },
  )

  it.each([
    ['the app', 'the cluster'],
    ['the cluster', 'the app'],
    ['the app', 'the app'],
    ['the cluster', 'the cluster'],
  ])(
    '%s locks the data directory; with the same directory, %s exits with code 1',
    async (firstCommand, secondProgram) => {
      const args = (name: string) =>
        name === 'the app'
          ? [HEADLESS_SCRIPT, '--headless', '--no-demo', '--data-dir', dataDirectory()]
          : clusterArgs()
      const lockHolder = launch([process.execPath, ...args(firstCommand)])
      await lockHolder.whenReady()
      const secondCommand = launch([process.execPath, ...args(secondProgram)])
      expect(await secondCommand.whenExited).toBe(1)
      expect(secondCommand.stdout()).toBe('')
      expect(secondCommand.stderr()).toBe(
        `loupe: The data directory ${dataDirectory()} is in use by process ${lockHolder.child.pid}. Stop that process, or choose another directory with --data-dir.\n`,
      )
      lockHolder.child.kill('SIGTERM')
      expect(await lockHolder.whenExited).toBe(0)
    },
  )

  it('reports the path and the reason if the data directory is not writable', () => {
    fs.writeFileSync(path.join(tempDirectory, 'data'), '')
    for (const args of [clusterArgs(), [HEADLESS_SCRIPT, '--headless', '--data-dir', dataDirectory()]]) {
      const { status, stdout, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8' })
      expect([status, stdout]).toEqual([1, ''])
      expect(stderr).toContain(
        `The data directory ${dataDirectory()} cannot be written: part of the path is a file`,
      )
    }
  })

  it('selects another port for the app’s local cluster if 9092 is in use, and prints and stores that port', async () => {
    const server = net.createServer()
    // Occupy the port. A listen error is fine, because it means that another program already uses the port.
    await new Promise<void>((resolve) =>
      server.once('error', () => resolve()).listen(9_092, '127.0.0.1', resolve),
    )
    const args = [HEADLESS_SCRIPT, '--headless', '--no-demo', '--brokers', '1', '--data-dir', dataDirectory()]
    const portMessagePattern = /^loupe: The port 9092 is in use[.] The local cluster listens on (\d+)[.]$/m
    const firstCommand = launch([process.execPath, ...args])
    await expect.poll(firstCommand.stderr, { timeout: RESPONSE_TIMEOUT_MS }).toMatch(portMessagePattern)
    firstCommand.child.kill('SIGTERM')
    expect(await firstCommand.whenExited).toBe(0)
    server.close()
    const storedPorts = JSON.parse(
      fs.readFileSync(path.join(dataDirectory(), 'cluster/ports.json'), 'utf8'),
    ) as unknown
    expect(storedPorts).toEqual({ firstPort: Number(portMessagePattern.exec(firstCommand.stderr())?.[1]) })
  })

  it('exits with code 1 if the port given with `--port` is in use', async () => {
    const server = net.createServer()
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
    const address = server.address()
    const port = typeof address === 'object' && address !== null ? address.port : 0
    const cluster = launch([
      process.execPath,
      CLUSTER_SCRIPT,
      '--ephemeral',
      '--brokers',
      '1',
      '--port',
      `${port}`,
    ])
    expect(await cluster.whenExited).toBe(1)
    expect(cluster.stdout()).toBe('')
    expect(cluster.stderr()).toContain(`127.0.0.1:${port}`)
    expect(cluster.stderr()).toContain('--port')
    server.close()
  })
})
