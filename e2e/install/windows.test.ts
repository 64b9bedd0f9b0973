/** Runs the installed package with Windows' Node under Wine, with spaces and accents in its paths. */
import { execFileSync, spawnSync } from 'node:child_process'
import fs from 'node:fs'
import net from 'node:net'
import path from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { skipUnless } from '#broker/testing/requirements'
import { scaleTimeout } from '#broker/testing/time-limits'
import { LOCAL_CONNECTION_ID as connectionId } from '#contract/values'
import { toPowerShell } from '#logic/shell/powershell-command'
import { formatShellCommand } from '#logic/shell/shell-command'
import { finishJob, type Installation, runJourneyStep, WORKER_STEPS } from './installed-journey.ts'
import { toWindowsPath, WINE, WineMachine } from './wine-machine.ts'

/** The code that touches real files, processes and ports. */
const UNIT_TESTS = [
  'broker/server/cluster/',
  'broker/system/ports/',
  'broker/system/http/',
  'broker/system/runtime/node-disk',
  'broker/system/runtime/port-listener',
  'broker/server/log/directories/log-manager',
  'electron/store/database',
  'electron/store/json-store',
  'electron/platform/',
]
const START = { timeout: scaleTimeout(90_000) }

describe(
  'under Wine',
  skipUnless(fs.existsSync(WINE) && process.arch === 'x64', "Debian's wine64 is not installed"),
  () => {
    let machine: WineMachine
    let installation: Installation
    const toArgs = (words: string[]) => [
      machine.node,
      machine.command,
      ...words,
      `--data-dir=${toWindowsPath(installation.dataDirectory)}`,
    ]
    const startApp = async () => {
      const addressFile = path.join(installation.dataDirectory, 'local-address.json')
      fs.rmSync(addressFile, { force: true })
      const app = machine.start(toArgs(['app', '--headless', '--brokers=1', '--cluster-port=0', '--no-demo']))
      await expect
        .poll(
          () => (fs.existsSync(addressFile) ? fs.readFileSync(addressFile, 'utf8') : app.read().join()),
          START,
        )
        .toMatch(/"bootstrapServers":\s*\[?\s*"127/)
    }

    beforeAll(async () => {
      machine = new WineMachine()
      await machine.install()
      const dataDirectory = path.join(machine.project.folder, 'Zoë Roe')
      installation = { dataDirectory, loupe: (...words) => machine.run(toArgs(words), dataDirectory) }
    }, scaleTimeout(400_000))

    afterAll(async () => {
      await machine.kill()
      fs.rmSync(machine.project.parentFolder, { recursive: true, force: true })
    })

    it('starts the app', startApp)

    it.each(Object.entries(WORKER_STEPS))('runs the worker %s', (_, step) =>
      runJourneyStep(installation, step),
    )

    it('restores a snapshot', () =>
      runJourneyStep(installation, async ({ client, loupe }) => {
        await finishJob(client, client.localCluster.saveSnapshot({ connectionId, name: 'déjà vu' }))
        await loupe('topics', 'delete', 'Aux', '--yes', '--confirm=Aux')
        const [snapshot] = await client.localCluster.snapshots({ connectionId })
        await finishJob(
          client,
          client.localCluster.restoreSnapshot({ connectionId, snapshotId: snapshot?.id ?? '' }),
        )
        expect(await loupe('consume', 'Aux')).toContain('Zoë')
      }))

    it('has all records after a kill', async () => {
      await installation.loupe('import', 'café list.csv', 'aux', '--yes')
      await machine.kill()
      await startApp()
      expect((await installation.loupe('consume', 'aux', '--format=raw')).split('\n')).toHaveLength(4)
    })

    it('freezes a broker that is a process, and lets it continue', async () => {
      await machine.kill()
      const cluster = machine.start([
        machine.node,
        machine.command,
        'cluster',
        '--data-dir=processes',
        '--brokers=1',
        '--port=0',
        '--isolation=process',
        '--control-port=0',
      ])
      await expect.poll(() => cluster.read().join(), START).toContain('"bootstrap"')
      const { bootstrap, controlPort } = JSON.parse(cluster.read()[0] ?? '')
      const post = async (action: string) =>
        (await fetch(`http://127.0.0.1:${controlPort}/brokers/1/${action}`, { method: 'POST' })).status
      // A running broker closes a connection that sends an impossible size.
      const isAnswered = () =>
        new Promise((resolve) => {
          const socket = net
            .connect(Number(bootstrap.split(':')[1]), '127.0.0.1')
            .on('error', () => {})
            .on('close', () => resolve(true))
          socket
            .setTimeout(2_000, () => {
              resolve(false)
              socket.destroy()
            })
            .resume()
            .write(Buffer.alloc(4, 0xff))
        })
      await expect.poll(isAnswered).toBe(true)
      expect(await post('freeze')).toBe(200)
      await expect.poll(isAnswered).toBe(false)
      expect(await post('thaw')).toBe(200)
      await expect.poll(isAnswered).toBe(true)
    })

    it(
      'passes the unit tests of files, processes and ports',
      async () => {
        await machine.kill()
        const { folder, flag } = await machine.copySources()
        Object.assign(machine.project.env, { NODE_OPTIONS: flag, LOUPE_BUNDLED_WORKERS: '1' })
        const args = [
          'node_modules/vitest/vitest.mjs',
          'run',
          '--project=unit',
          '--maxWorkers=1',
          '--no-color',
          ...UNIT_TESTS,
        ]
        expect(await machine.run([machine.node, ...args], folder)).toMatch(/Tests +\d{3} passed/)
      },
      scaleTimeout(600_000),
    )
  },
)

it(
  'copies commands whose words PowerShell passes on unchanged',
  skipUnless(spawnSync('which', ['pwsh']).status === 0, 'pwsh is not installed'),
  () => {
    const parts = [
      'a',
      '-',
      '--x',
      '.',
      ',',
      '@',
      '$HOME',
      '$(1)',
      '`',
      "'",
      '’',
      '"',
      '“',
      ' ',
      '\n',
      '\\',
      ';',
      '&',
      '|',
      '#',
      '=',
      ':',
      '007',
      '1e3',
      '{',
      '%',
    ]
    const words = parts.flatMap((first) => parts.map((second) => first + second))
    const command = toPowerShell(
      formatShellCommand(['node', '-p', 'JSON.stringify(process.argv.slice(2))', 'first', ...words]),
    )
    const encoded = Buffer.from(command, 'utf16le').toString('base64')
    const env = { ...process.env, POWERSHELL_TELEMETRY_OPTOUT: '1', POWERSHELL_UPDATECHECK: 'Off' }
    expect(
      JSON.parse(execFileSync('pwsh', ['-NoProfile', '-EncodedCommand', encoded], { encoding: 'utf8', env })),
    ).toEqual(words)
  },
)
