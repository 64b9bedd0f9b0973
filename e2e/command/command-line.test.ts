/** The `loupe` command with bad input, signals, other processes and a secured cluster. */
import { spawnSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest'
import type { RunningCluster } from '#broker/launch'
import { skipUnless } from '#broker/testing/requirements'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { scaleTimeout } from '#broker/testing/time-limits'
import { createCommandFixture } from '../../electron/testing/command-fixture.ts'
import { commandScript } from '../../electron/testing/command-script.ts'

const WAIT = { timeout: scaleTimeout(30_000) }
const HAS_SIGNALS = skipUnless(process.platform !== 'win32', 'Windows has no SIGINT for a child process')

const loupe = createCommandFixture()
let cluster: RunningCluster
const toArgs = (line: string) => [...line.split(' '), '-b', cluster.bootstrap]
const run = (line: string, input?: string | Buffer) => loupe.call(toArgs(line), input)

beforeAll(async () => {
  cluster = await startTestCluster({ brokers: 1 })
  await run('topics create numbers --partitions 3 --yes')
  await run('produce numbers --yes', Array.from({ length: 50_000 }, (_, index) => index).join('\n'))
})
afterAll(async () => {
  await cluster.stop()
  loupe.remove()
})

describe('bad input', () => {
  it.each([
    ['topcs list', 2, 'Did you mean topics?'],
    ['topics lst', 2, 'Did you mean list?'],
    ['topics list --formt json', 2, 'Did you mean --format?'],
    ['topics list --format xml', 2, 'table, json, csv'],
    ['topics list --connection local', 2, 'either --connection'],
    ['topics list --command-config missing.properties', 1, 'no such file'],
    ['consume numbrs', 1, 'Did you mean numbers?'],
    ['consume numbers --from soon', 2, 'not a time'],
    ['topics create numbers --yes', 1, 'already exists'],
    ['topics alter numbers --config retention.ms=1 --partitions 2 --yes', 1, 'Nothing was changed'],
    ['groups reset g --to earliest --topic numbers:7 --yes', 1, 'numbers:7 does not exist'],
    ['acls list', 1, 'no authorizer'],
  ])('answers %s with one line', async (line, status, text) => {
    const result = await run(line)
    expect(result).toMatchObject({ status, stdout: '', stderr: expect.stringMatching(/^loupe: [^\n]+\n$/) })
    expect(result.stderr).toContain(text)
  })

  it('names the line that is not UTF-8', async () => {
    const { status, stderr } = await run('produce numbers --dry-run', Buffer.from('a\nb\xe9\n', 'latin1'))
    expect([status, stderr]).toEqual([
      1,
      expect.stringMatching(/Line 2 is not UTF-8.* 1 record can be encoded/),
    ])
  })

  it('refuses an app of another version', async () => {
    const file = path.join(loupe.dataDirectory, 'local-address.json')
    const app = { port: 1, token: '', version: '9.9.9' }
    fs.writeFileSync(
      file,
      JSON.stringify({ bootstrapServers: '', schemaRegistry: null, app, pid: process.pid }),
    )
    const result = await run('topics list')
    fs.rmSync(file)
    expect(result).toMatchObject({
      status: 1,
      stderr: expect.stringContaining('The running app is version 9.9.9'),
    })
  })

  it('reads, but changes nothing, if the data directory cannot be written', async () => {
    // Below a file, not even root can create a directory.
    fs.writeFileSync(path.join(loupe.dataDirectory, 'file'), '')
    expect(await run('topics create lost --yes --data-dir file/home')).toMatchObject({
      status: 1,
      stderr: expect.stringContaining('cannot be written'),
    })
    expect(await run('topics list --format csv --data-dir file/home')).toMatchObject({
      status: 0,
      stdout: expect.not.stringContaining('lost'),
    })
  })
})

describe('processes and signals', () => {
  it('stops when the reader of its output has ended', HAS_SIGNALS, async () => {
    const { child, result } = loupe.start(toArgs('consume numbers --follow'))
    child.stdout.once('data', () => child.stdout.destroy())
    expect(await result).toMatchObject({
      status: 141,
      stderr: 'loupe: Stopped, because the output was closed.\n',
    })
  })

  it('follows a topic without a gap or a duplicate while another command produces', HAS_SIGNALS, async () => {
    const { child, output, result } = loupe.start(toArgs('consume numbers --follow --format raw'))
    await run(
      'produce numbers --yes',
      Array.from({ length: 10_000 }, (_, index) => 50_000 + index).join('\n'),
    )
    await vi.waitFor(() => expect(output.stdout.split('\n').length).toBeGreaterThan(60_000), WAIT)
    child.kill('SIGINT')
    const { status, stdout } = await result
    expect(status).toBe(130)
    expect(
      stdout
        .trimEnd()
        .split('\n')
        .map(Number)
        .sort((a, b) => a - b),
    ).toEqual(Array.from({ length: 60_000 }, (_, index) => index))
  })

  it('says how many records it had produced at Ctrl-C', HAS_SIGNALS, async () => {
    await run('topics create partial --yes')
    const { child, result } = loupe.start(toArgs('produce partial --yes'))
    child.stdin.write('a\nb\nunfinished')
    await vi.waitFor(
      async () => expect((await run('consume partial --format raw')).stdout).toBe('a\nb\n'),
      WAIT,
    )
    child.kill('SIGINT')
    expect(await result).toMatchObject({
      status: 130,
      stderr: expect.stringContaining('Written to partial: 2 records.'),
    })
  })

  it('finishes a change that has started at Ctrl-C, and reports it', HAS_SIGNALS, async () => {
    const names = Array.from({ length: 40 }, (_, index) => `many-${index}`)
    const { child, output, result } = loupe.start(
      toArgs(`topics create ${names.join(' ')} --yes --format json`),
    )
    await vi.waitFor(() => expect(output.stderr).toContain('Creates the topic'), { ...WAIT, interval: 5 })
    child.kill('SIGINT')
    const { stdout } = await result
    expect(JSON.parse(stdout).map((row: { result: string }) => row.result)).toEqual(names.map(() => 'done'))
  })

  it('loses no connection and no activity when commands run at once', async () => {
    const names = ['one', 'two', 'three']
    const results = await Promise.all(
      names.flatMap((name, index) => [
        loupe.run(['connections', 'add', name, '-b', `127.0.0.1:${index + 1}`]),
        loupe.run(toArgs(`topics create at-once-${name} --yes`)),
      ]),
    )
    expect(results.map(({ status }) => status)).toEqual([0, 0, 0, 0, 0, 0])
    expect(JSON.parse((await loupe.call(['connections', 'list', '--format=json'])).stdout)).toHaveLength(4)
    expect(JSON.parse((await run('activity --search at-once --format json')).stdout)).toHaveLength(3)
  })
})

it('manages the ACLs of a secured cluster with --command-config', async () => {
  const secured = await startTestCluster({ brokers: 1, security: 'sasl_ssl' })
  try {
    const runSecured = (line: string) =>
      loupe.call([
        ...line.split(' '),
        '--command-config',
        secured.client?.propertiesFile ?? '',
        '-b',
        secured.bootstrap,
      ])
    const access = '--principal User:billing --operation read --topic orders'
    const check = async () => (await runSecured(`acls check ${access}`)).status
    expect(await runSecured(`acls add ${access} --yes`)).toMatchObject({ status: 0 })
    await expect.poll(check, WAIT).toBe(0)
    expect(await runSecured('undo --yes')).toMatchObject({ status: 0 })
    await expect.poll(check, WAIT).toBe(1)
  } finally {
    await secured.stop()
  }
})

it(
  'completes commands, flags and their values in bash',
  skipUnless(process.platform !== 'win32', 'needs bash'),
  () => {
    const script = `loupe() { "$NODE" "$SCRIPT" "$@"; }; eval "$(loupe completion bash)"
    try() { COMP_WORDS=(loupe "$@"); COMP_CWORD=$#; _loupe; echo "\${COMPREPLY[*]}"; }
    try top; try topics de; try topics list --form; try consume x --format r; try topics list -c Loc`
    const env = { ...loupe.env, NODE: process.execPath, SCRIPT: commandScript('loupe') }
    expect(spawnSync('bash', ['-c', script], { env, encoding: 'utf8' }).stdout).toBe(
      'topics\ndescribe delete delete-records\n--format\nraw\nLocal\\ cluster\n',
    )
  },
)
