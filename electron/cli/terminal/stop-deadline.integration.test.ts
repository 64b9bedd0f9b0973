/** Sends a signal to commands that would never end by themselves. */
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import fs from 'node:fs'
import path from 'node:path'
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest'
import type { RunningCluster } from '#broker/launch'
import { skipUnless } from '#broker/testing/requirements'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { scaleTimeout, WAIT_TIMEOUT_MS } from '#broker/testing/time-limits'
import { createCommandFixture } from '../../testing/command-fixture.ts'
import { commandScript } from '../../testing/command-script.ts'

const HAS_SIGNALS = skipUnless(process.platform !== 'win32', 'Windows has no SIGINT for a child process')

/**
 * Plants a catastrophic pattern, which no time limit guards, in the first write to stdout. The watchdog does not see a signal
 * that comes before its thread has started, so it reports its start.
 */
const FREEZE = `import { syncBuiltinESMExports } from 'node:module'
import threads from 'node:worker_threads'
threads.Worker = class extends threads.Worker {
  constructor(program, options) {
    super(options?.eval ? program + ";require('node:fs').writeSync(2, 'watching')" : program, options)
  }
}
syncBuiltinESMExports()
process.stdout.write = () => {
  process.stderr.write('frozen')
  while (!/^(a+)+$/.test('a'.repeat(99) + '!'));
}`
const CUT_OFF = 'Quit without finishing.'

interface Case {
  readonly name: string
  readonly args: readonly string[]
  /** Code that runs before the command. */
  readonly preload: string
  /** The output that shows that the command is stuck. */
  readonly stuckAt: string
  readonly signal: NodeJS.Signals
  readonly lastWords: string
}

const CASES: readonly Case[] = [
  ...(['SIGINT', 'SIGTERM'] as const).map((signal) => ({
    name: 'a pattern keeps the main thread busy',
    args: ['consume', 'lines', '--filter', 'x'],
    preload: FREEZE,
    stuckAt: 'frozen',
    signal,
    lastWords: CUT_OFF,
  })),
  {
    name: 'nobody reads the output',
    args: ['consume', 'lines', '--format', 'raw'],
    preload: `const timer = setInterval(() => process.stdout.writableLength && (process.stderr.write('full'), clearInterval(timer)), 20)`,
    stuckAt: 'full',
    signal: 'SIGTERM',
    lastWords: CUT_OFF,
  },
  {
    name: 'a thread of the pool waits for a named pipe',
    args: ['topics', 'list', '--command-config', 'pipe'],
    preload: `import fs from 'node:fs'
      const { open } = fs
      fs.open = (file, ...rest) => (open(file, ...rest), file.endsWith('pipe') && process.stderr.write('opening'))`,
    stuckAt: 'opening',
    signal: 'SIGINT',
    lastWords: CUT_OFF,
  },
  {
    name: 'the answer to a change never comes',
    args: ['topics', 'create', 'late', '--yes'],
    preload: `import net from 'node:net'
      const { write } = net.Socket.prototype
      let hasPlan = false
      net.Socket.prototype.write = function (data, ...rest) {
        hasPlan ||= String(data).startsWith('Plan for')
        return hasPlan && this.remotePort ? process.stderr.write('dropped') : write.call(this, data, ...rest)
      }`,
    stuckAt: 'dropped',
    signal: 'SIGTERM',
    lastWords: 'The change may be only partly applied.',
  },
]

describe('a stuck command', HAS_SIGNALS, () => {
  const loupe = createCommandFixture()
  let cluster: RunningCluster

  beforeAll(async () => {
    cluster = await startTestCluster({ brokers: 1 })
    await loupe.run(['topics', 'create', 'lines', '--yes', '-b', cluster.bootstrap])
    await loupe.run(
      ['produce', 'lines', '--yes', '-b', cluster.bootstrap],
      `${'x'.repeat(999)}\n`.repeat(2_000),
    )
    execFileSync('mkfifo', [path.join(loupe.dataDirectory, 'pipe')])
  })
  afterAll(async () => {
    await cluster.stop()
    loupe.remove()
  })

  it.concurrent.each(CASES)('ends at $signal while $name', async (each) => {
    const temporaryFolder = fs.mkdtempSync(path.join(loupe.dataDirectory, 'tmp-'))
    const preload = `--import=data:text/javascript,${encodeURIComponent(each.preload)}`
    const child = spawn(
      process.execPath,
      [preload, commandScript('loupe'), ...each.args, '-b', cluster.bootstrap],
      {
        cwd: loupe.dataDirectory,
        env: { ...loupe.env, TMPDIR: temporaryFolder, LOUPE_STOP_TIMEOUT_MS: String(scaleTimeout(1_500)) },
      },
    )
    const whenEnded = Promise.all([once(child, 'exit'), once(child.stderr, 'end')])
    let stderr = ''
    child.stderr.on('data', (bytes) => (stderr += String(bytes)))
    try {
      await vi.waitFor(() => expect(stderr).toContain(each.stuckAt), WAIT_TIMEOUT_MS)
      if (each.preload === FREEZE) await vi.waitUntil(() => stderr.includes('watching'), WAIT_TIMEOUT_MS)
      child.kill(each.signal)
      await vi.waitUntil(() => (child.signalCode ?? child.exitCode) !== null, WAIT_TIMEOUT_MS)
    } finally {
      child.kill('SIGKILL')
      child.stdout.destroy()
      await whenEnded
    }
    expect(child.signalCode, stderr).toBe('SIGINT')
    expect(stderr).toContain(each.lastWords)
    expect(fs.readdirSync(temporaryFolder).filter((name) => name.startsWith('loupe-command'))).toEqual([])
  })
})
