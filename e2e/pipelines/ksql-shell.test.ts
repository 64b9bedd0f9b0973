/** The shell of `loupe ksql`, in a pseudo-terminal. */
import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { stripVTControlCharacters } from 'node:util'
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import type { RunningCluster } from '#broker/launch'
import { skipUnless } from '#broker/testing/requirements'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { scaleTimeout } from '#broker/testing/time-limits'
import { createCommandFixture } from '../../electron/testing/command-fixture.ts'
import { commandScript } from '../../electron/testing/command-script.ts'

const HAS_PTY = skipUnless(
  spawnSync('python3', ['-c', 'import pty']).status === 0,
  'Python has no module pty',
)
const IN_TERMINAL = 'import os, pty, sys; sys.exit(os.waitstatus_to_exitcode(pty.spawn(sys.argv[1:])))'
const KEYS = { up: '\u001b[A', ctrlC: '\u0003', ctrlD: '\u0004' }

const loupe = createCommandFixture()
let cluster: RunningCluster

beforeAll(async () => {
  cluster = await startTestCluster({ brokers: 1, ksql: true })
})
afterAll(async () => {
  await cluster.stop()
  loupe.remove()
})

async function openShell() {
  const flags = ['-b', cluster.bootstrap, `--ksql-url=${cluster.ksql}`, '--data-dir', loupe.dataDirectory]
  const child = spawn(
    'python3',
    ['-c', IN_TERMINAL, process.execPath, commandScript('loupe'), 'ksql', ...flags],
    {
      env: { ...process.env, TERM: 'xterm', CI: '' },
    },
  )
  onTestFinished(() => void child.kill())
  const exited = once(child, 'exit')
  let output = ''
  child.stdout.on('data', (chunk) => (output += chunk))
  const type = async (keys: string, expected: RegExp) => {
    output = ''
    child.stdin.write(keys)
    await expect
      .poll(() => stripVTControlCharacters(output), { timeout: scaleTimeout(30_000) })
      .toMatch(expected)
  }
  const leave = async (keys: string) => {
    child.stdin.write(keys)
    expect(await exited).toEqual([0, null])
  }
  await type('', /ksql> $/)
  return { type, leave }
}

it('runs pasted scripts, completes names, stops a query, asks, and remembers', HAS_PTY, async () => {
  const { type, leave } = await openShell()
  await type(
    "DEFINE n = '41'; -- it's pasted\rCREATE STREAM taps (n INT)\r\tWITH (KAFKA_TOPIC = 'taps', PARTITIONS = 1, FORMAT = 'JSON');\rINSERT INTO taps VALUES (${n});\r",
    /^[^>]*Stream created[^>]*ksql> $/,
  )
  await type('SELEC 1;\rDROP STREAM taps;\r', /found SELEC.*were not run\.\s+ksql> $/s)
  await type('SELECT n + 1 FROM tap', /tap$/)
  await type('\t', /TAPS|S$/)
  await type(' EMIT CHANGES;\rDROP STREAM taps;\r', /42/)
  await type(KEYS.ctrlC, /Stopped.*were not run\.\s+ksql> $/s)
  await type('DROP STREAM taps DELETE TOPIC;\r', /\[y\/N\]/)
  await type('n\r', /ksql> $/)
  await leave(KEYS.ctrlD)

  const next = await openShell()
  await next.type(`${KEYS.up}\r`, /\[y\/N\]/)
  await next.type('y\r', /deleted its topic taps.*ksql> $/s)
  await next.leave('exit\r')
})
