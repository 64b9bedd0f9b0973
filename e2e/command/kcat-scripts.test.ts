/** What scripts do with kcat, done with `loupe consume` and `loupe produce`. kcat is the judge. */
import { execFile, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import fs from 'node:fs'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { promisify } from 'node:util'
import { afterAll, afterEach, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { SeededRandom } from '#broker/base/random'
import { KafkaClient } from '#broker/client'
import { MASK } from '#broker/data/text/mask'
import type { RunningCluster } from '#broker/launch'
import { encodeBatch } from '#broker/protocol/record-batch-records'
import { int64FromJson } from '#broker/protocol/values/int64'
import { systemRuntime } from '#broker/system'
import { caseCount, pickSeed } from '#broker/testing/case-counts'
import { skipUnless } from '#broker/testing/requirements'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { createCommandFixture } from '../../electron/testing/command-fixture.ts'
import { commandScript } from '../../electron/testing/command-script.ts'
import { KCAT, killKcatProcesses, REQUIRES_KCAT, startKcatConsumer } from '../clients/kcat.ts'

const HAS_PTY = skipUnless(
  spawnSync('python3', ['-c', 'import pty']).status === 0,
  'Python has no module pty',
)
const FIRST_OFFSET = 2 ** 52
const RECORD_COUNT = 300
const TEXTS = [
  '',
  '{"a": 1.10}',
  ' "é" ',
  '\ufeffbom',
  'a,b=c\r\n',
  '\u001b[2J\u009b',
  '日本語',
  'NULL',
  '%s\\n',
]
/** They look like a schema id, a Long, UTF-16, MessagePack and a cut character. */
const BYTES = ['000000000102', '0000000000000007', 'fffe6100', '81a16101', '61c3'].map((hex) =>
  Buffer.from(hex, 'hex'),
)
const PLACEHOLDERS = '%s %S %R %k %K %T %h %t %p %o %%'.split(' ')
const LITERALS =
  String.raw`\n \r \t \\ \q \x1f \xFF \x0ff \x41B \x0x41 \65 \0101 \0x7c \321 é , a 7 \%o`.split(' ')

const random = new SeededRandom(pickSeed())
const pick = <Item>(items: readonly Item[]) => items[random.below(items.length)] as Item // no list is empty
const loupe = createCommandFixture()
let cluster: RunningCluster

const toArguments = (args: readonly string[]) => [commandScript('loupe'), ...args, '-b', cluster.bootstrap]
const readBytes = async (program: string, args: readonly string[]) =>
  (await promisify(execFile)(program, args, { env: loupe.env, encoding: 'latin1', maxBuffer: 2 ** 28 }))
    .stdout
const consume = (...args: string[]) => readBytes(process.execPath, toArguments(['consume', ...args]))
const kcat = (topic: string, ...args: string[]) =>
  readBytes(KCAT, ['-b', cluster.bootstrap, '-Ceq', '-X', 'fetch.wait.max.ms=10', '-t', topic, ...args])
/** A member of a group measures what its pipe has delivered, so it needs a process of its own. */
const run = (line: string, input?: string | Buffer) =>
  loupe[/^consume .*(-G|--group) .*--yes/.test(line) ? 'run' : 'call'](
    [...line.split(' '), '-b', cluster.bootstrap],
    input,
  )

function makePayload(): Buffer | null {
  return pick([null, Buffer.from(pick(TEXTS)), pick(BYTES), Buffer.from(random.bytes(random.below(300)))])
}

// No producer can choose an offset, so the log is written while the cluster is stopped.
beforeAll(async () => {
  const options = {
    brokers: 1,
    dataDir: path.join(loupe.dataDirectory, 'kafka'),
    configs: { 'group.initial.rebalance.delay.ms': 0 },
  }
  cluster = await startTestCluster(options)
  await run('topics create odd --partitions 2 --config retention.ms=-1 --yes')
  await cluster.stop()
  const [folder = ''] = fs.globSync(path.join(options.dataDir, '**/odd-1'))
  for (const file of fs.globSync(path.join(folder, '0*'))) fs.rmSync(file)
  const records = Array.from({ length: RECORD_COUNT }, () => ({
    timestampMs: pick([
      0,
      1_700_000_000_123,
      int64FromJson('9007199254740993'),
      int64FromJson('9223372036854775807'),
    ]),
    key: makePayload(),
    value: makePayload(),
    headers: Array.from({ length: random.below(4) }, () => ({ key: pick(TEXTS), value: makePayload() })),
  }))
  const segment = path.join(folder, `${String(FIRST_OFFSET).padStart(20, '0')}.log`)
  fs.writeFileSync(segment, encodeBatch({ records, baseOffset: FIRST_OFFSET, partitionLeaderEpoch: 0 }))
  cluster = await startTestCluster(options)
})
afterEach(killKcatProcesses)
afterAll(async () => {
  await cluster.stop()
  loupe.remove()
})

describe('consume --print', REQUIRES_KCAT, () => {
  it('prints the same bytes as kcat -f', async () => {
    expect((await kcat('odd', '-f', '%o ')).split(' ').at(-2)).toBe(String(FIRST_OFFSET + RECORD_COUNT - 1))
    for (let index = 0; index < caseCount(30); index += 1) {
      const template = [...PLACEHOLDERS, ...LITERALS, ...LITERALS]
        .map((token) => ({ token, rank: random.next() }))
        .sort((left, right) => left.rank - right.rank)
        .map(({ token }) => token)
        .join('')
      // A filter makes the read decode, and a group has its own way to the output.
      const flags =
        [[], ['--filter', 'partition = 1'], ['--group', `printers-${index}`, '--yes']][index % 3] ?? []
      expect(await consume('odd', '--print', template, ...flags), template).toBe(
        await kcat('odd', '-f', template),
      )
    }
    expect(await consume('odd', '--format', 'bytes')).toBe(await kcat('odd', '-D', ''))
  })

  it('writes no control byte to a terminal', HAS_PTY, async () => {
    const inTerminal = ['-c', 'import pty, sys; pty.spawn(sys.argv[1:])', 'env', 'CI=1', process.execPath]
    for (const flags of [
      ['--print', '%k%h%s%R'],
      ['--format', 'bytes'],
    ]) {
      const bytes = await readBytes('python3', [...inTerminal, ...toArguments(['consume', 'odd', ...flags])])
      const text = Buffer.from(bytes, 'latin1').toString()
      expect(text).toContain(String.raw`\x1b[2J\xc2\x9b`)
      expect(text).toContain('日本語')
      expect(text.replaceAll(/\r*\n|\t/g, '')).not.toMatch(/[\p{Cc}\ufffd]/u)
    }
  })

  it('masks, and says so', async () => {
    const app = await loupe.startApp()
    const update = (settings: object) =>
      app.services.settings.update(settings, { signal: new AbortController().signal })
    onTestFinished(() => update({ isMasking: false }).then(() => app.dispose()))
    await run('topics create masked --partitions 1 --yes')
    await run('produce masked -H pin=4711 --value-format messagepack --yes', '{"pin":"4711","id":1}')
    await update({ isMasking: true, maskingRules: { fields: ['pin'], patterns: [] } })
    const value = `{"pin":"${MASK}","id":1}`
    expect(await run('consume masked --print %h,%s')).toMatchObject({ stdout: `pin=${MASK},${value}` })
    expect(await run('consume masked --format bytes --group masked --yes')).toMatchObject({
      stdout: value,
      stderr: expect.stringContaining('Masking is on'),
    })
  })
})

describe('consume --group', REQUIRES_KCAT, () => {
  const numbers = Array.from({ length: 6_000 }, (_, index) => String(index))
  const toNumbers = (text: string) =>
    text
      .split('\n')
      .slice(0, -1)
      .map((line) => line.trim())
  const readRest = async (group: string) =>
    toNumbers((await run(`consume lines -G ${group} --format raw --yes`)).stdout)
  /** Unlike a member, it need not wait until the group has given up a killed one. */
  const peekRest = async (group: string) =>
    toNumbers(await consume('lines', '--from', `group:${group}`, '--format', 'raw'))

  beforeAll(async () => {
    await run('topics create lines few shared --partitions 3 --yes')
    await run('produce lines -K : --yes', numbers.map((text) => `${text}:${text.padEnd(1_000)}`).join('\n'))
  })

  it('asks first, and then continues exactly where it has stopped', async () => {
    expect(await run('consume lines --group steps')).toMatchObject({ status: 3, stdout: '' })
    expect(await run('consume lines --group steps --filter 1 --yes')).toMatchObject({ status: 2, stdout: '' })
    const printed = []
    for (const flags of ['', ' --follow']) {
      const count = 1 + random.below(2_000)
      const { stdout } = await run(`consume lines -G steps --format raw --yes -n ${count}${flags}`)
      expect(toNumbers(stdout)).toHaveLength(count)
      printed.push(...toNumbers(stdout))
    }
    expect([...printed, ...(await readRest('steps'))].sort()).toEqual(numbers.toSorted())
    expect(await peekRest('steps')).toEqual([])
  })

  it.concurrent.for(['close', 'SIGKILL', 'SIGINT'] as const)(
    'loses no record of a slow reader after %s',
    async (end, { expect, onTestFinished }) => {
      const args = toArguments(['consume', 'lines', '-G', end, '--format', 'raw', '--yes'])
      const child = spawn(process.execPath, args, { env: loupe.env, stdio: ['ignore', 'pipe', 'ignore'] })
      const whenEnded = once(child, 'exit')
      const client = new KafkaClient({
        clientId: 'watcher',
        bootstrapServers: [cluster.bootstrap],
        runtime: systemRuntime,
      })
      onTestFinished(() => client.close())
      let text = ''
      for await (const chunk of child.stdout) {
        text += String(chunk)
        await sleep(chunk.length / 1_000)
        // The worst moment is right after a commit, while the pipe is full.
        const [group] = await client.admin.listGroupOffsets([end])
        if (!group?.partitions.some(({ offset }) => offset > 0)) continue
        if (end !== 'close') child.kill(end)
        break
      }
      await whenEnded
      const rest = await peekRest(end)
      expect(rest.length).toBeGreaterThan(0)
      expect(new Set([...toNumbers(text), ...rest]).size).toBe(numbers.length)
    },
  )

  it('commits nothing that head has dropped', async () => {
    await run('produce few --yes', 'a\nb\nc')
    const args = toArguments(['consume', 'few', '-G', 'head', '--format', 'raw', '--yes'])
    await readBytes('sh', ['-c', '"$@" | head -1', 'sh', process.execPath, ...args])
    expect(toNumbers(await consume('few', '-G', 'head', '--format', 'raw', '--yes')).sort()).toEqual([
      'a',
      'b',
      'c',
    ])
  })

  it('waits for a slow reader, and commits nothing that is still in the pipe', async () => {
    const args = toArguments(['consume', 'few', '-G', 'slow', '--format', 'raw', '--yes'])
    const pipeInto = (reader: string) =>
      readBytes('sh', [
        '-c',
        `"$@" | { read -r line; sleep 0.6; ${reader}; }`,
        'sh',
        process.execPath,
        ...args,
      ])
    await pipeInto('true')
    expect(toNumbers(String(await pipeInto('cat')))).toHaveLength(2)
    expect(await consume('few', '--from', 'group:slow', '--format', 'raw')).toBe('')
  })

  it('shares the partitions with kcat, and warns of it', async () => {
    const { child, output, result } = loupe.start(
      toArguments(['consume', 'shared', '-G', 'both', '-f', '--print', '%s\\n', '--yes']).slice(1),
    )
    onTestFinished(() => void child.kill('SIGKILL'))
    await run('produce shared --yes', 'first')
    await expect.poll(() => output.stdout).toBe('first\n')
    const readLag = async () => JSON.parse((await run('groups describe both --format json')).stdout).lag
    await expect.poll(readLag).toBe(0)
    const other = startKcatConsumer(['-b', cluster.bootstrap, '-u', '-G', 'both', 'shared'])
    await expect.poll(other.log).toContain('assigned: shared')
    expect((await run('consume shared -G both --dry-run')).stderr).toContain('has 2 members')
    const lines = numbers.slice(0, 30)
    await run('produce shared -K : --yes', lines.map((text) => `${text}:${text}`).join('\n'))
    await expect
      .poll(() => [...toNumbers(output.stdout), ...other.lines].sort())
      .toEqual([...lines, 'first'].sort())
    expect(other.lines.length).toBeGreaterThan(0)
    await other.stop()
    await expect.poll(readLag).toBe(0) // Ctrl-C can leave the last records of a pipe uncommitted
    child.kill('SIGINT')
    expect(await result).toMatchObject({ status: 130 })
    expect(JSON.parse((await run('groups describe both --format json')).stdout)).toMatchObject({
      state: 'Empty',
      lag: 0,
    })
  })
})

describe('produce', REQUIRES_KCAT, () => {
  it('writes the same records as kcat -P from whole files, with a header without a value', async () => {
    const files = Array.from({ length: 40 }, (_, index) => path.join(loupe.dataDirectory, `${index}.bin`))
    // kcat skips an empty file.
    for (const file of files)
      fs.writeFileSync(
        file,
        pick([pick(TEXTS) || '\n', pick(BYTES), random.bytes(1 + random.below(200_000))]),
      )
    await run('topics create by-loupe by-kcat --partitions 1 --config retention.ms=-1 --yes')
    const args = ['-k', 'a key', '-H', 'flag', '-H', 'empty=', '-H', 'a=b=c', ...files]
    await readBytes(KCAT, ['-b', cluster.bootstrap, '-P', '-t', 'by-kcat', ...args])
    await readBytes(
      process.execPath,
      toArguments(['produce', 'by-loupe', '--timestamp', '7', '--yes', ...args]),
    )
    const isEqual =
      (await kcat('by-loupe', '-f', '%T %k %h %R%s')) === (await kcat('by-kcat', '-f', '7 %k %h %R%s'))
    expect(isEqual).toBe(true)
    expect(await run('produce by-loupe 0.bin missing.bin --yes')).toMatchObject({ status: 2, stdout: '' })
  })

  it('names the command that creates a missing topic, and says what becomes of a timestamp', async () => {
    const [, command = ''] = /run: loupe (.*)/.exec((await run('produce timed --yes', 'a')).stderr) ?? []
    await loupe.call([...command.split(' '), '--yes'])
    const old = 'produce timed --timestamp 2001-01-01T00:00Z --yes'
    expect(await run(old, 'b')).toMatchObject({
      status: 3,
      stderr: expect.stringContaining('--allow expired'),
    })
    await run(`${old} --allow expired`, 'a')
    expect(await kcat('timed', '-f', '%T %s')).toBe('978307200000 a')
    await run('topics alter timed --config message.timestamp.type=LogAppendTime --yes')
    expect((await run('produce timed --timestamp now --dry-run', 'a')).stderr).toContain(
      'replaces the timestamp',
    )
  })
})
