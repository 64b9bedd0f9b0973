/** Sends many lines through `loupe produce` and `loupe consume --format raw`, with and without the app. */
import { execFileSync, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import fs from 'node:fs'
import path from 'node:path'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { SeededRandom } from '#broker/base/random'
import { MASK } from '#broker/data/text/mask'
import type { RunningCluster } from '#broker/launch'
import { pickSeed } from '#broker/testing/case-counts'
import { skipUnless } from '#broker/testing/requirements'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { createCommandFixture } from '../testing/command-fixture.ts'
import { commandScript } from '../testing/command-script.ts'

const HAS_SIGNALS = skipUnless(process.platform !== 'win32', 'Windows has no SIGINT for a child process')
const REDIRECTS_FOLDERS = skipUnless(process.platform !== 'win32', 'Windows cannot redirect a folder')

const loupe = createCommandFixture()
let cluster: RunningCluster
const toArguments = (line: string) => [...line.split(' '), '-b', cluster.bootstrap]
const run = (line: string, input?: string) => loupe.call(toArguments(line), input)
const read = async (line: string) => (await run(`consume ${line}`)).stdout.split('\n').slice(0, -1)

beforeAll(async () => {
  cluster = await startTestCluster({ brokers: 1 })
  await run('topics create own app large endless --partitions 3 --yes')
})
afterAll(async () => {
  await cluster.stop()
  loupe.remove()
})

it('writes no line after one that is too large', async () => {
  const { stderr } = await run('produce large --yes', `a\n${'x'.repeat(1_100_000)}\nb\n`)
  expect(stderr).toMatch(/Line 2: .* Written to large: 1 record\./)
})

it('refuses a folder as stdin', REDIRECTS_FOLDERS, () => {
  for (const line of ['produce large --yes', 'import - large --yes', 'sql -']) {
    const folder = fs.openSync(loupe.dataDirectory, 'r')
    const args = [commandScript('loupe'), ...toArguments(line)]
    const { status, stderr } = spawnSync(process.execPath, args, { env: loupe.env, stdio: [folder] })
    fs.closeSync(folder)
    expect(String(stderr), line).toContain('Standard input is a directory.')
    expect(status, line).toBeGreaterThan(0)
  }
})

it('runs if the temporary folder cannot be written', () => {
  const env = { ...loupe.env, TMPDIR: import.meta.filename }
  const args = [commandScript('loupe'), ...toArguments('topics list')]
  expect(execFileSync(process.execPath, args, { env, encoding: 'utf8' })).toContain('endless')
})

it('counts exactly the written lines after Ctrl-C', HAS_SIGNALS, async () => {
  const { child, result } = loupe.start(toArguments('produce endless -p 0 --yes --format json'))
  const lines = Array.from({ length: 20_000 }, (_, index) => String(index).padEnd(400, 'x'))
  child.stdin.write(lines.join('\n'), () => child.kill('SIGINT'))
  const { status, stdout } = await result
  expect(status).toBe(130)
  expect(await read('endless --format raw')).toEqual(lines.slice(0, JSON.parse(stdout)[0].written))
})

it.each(['lz4', 'zstd', 'gzip', 'snappy'])('finds each match in large %s batches', async (codec) => {
  const random = new SeededRandom(pickSeed())
  const lines = Array.from({ length: 20_000 }, (_, index) => `${index} ${random.below(2 ** 30)} `.repeat(5))
  await run(`topics create ${codec} --partitions 1 --yes`)
  await run(`produce ${codec} --compression ${codec} --yes`, lines.join('\n'))
  expect(await read(`${codec} --filter 777 --format raw`)).toEqual(
    lines.filter((line) => line.includes('777')),
  )
})

describe.each(['own', 'app'])('with the services: %s', (topic) => {
  beforeAll(async () => {
    const app = topic === 'app' ? await loupe.startApp() : null
    return () => app?.dispose()
  })

  it('writes a file without keys to all partitions, each in the order of the lines', async () => {
    const random = new SeededRandom(pickSeed())
    const lines = Array.from(
      { length: 12_000 },
      (_, index) => `${index} ${(random.below(9) ? '"x' : 'é').repeat(random.below(300))}`,
    )
    const file = path.join(loupe.dataDirectory, 'lines.txt')
    fs.writeFileSync(file, lines.join('\r\n'))
    // The broker refuses the first batches, so the producer must split them.
    await run(`topics create ${topic}-file --partitions 3 --config max.message.bytes=200000 --yes`)
    const input = fs.openSync(file, 'r')
    const args = [commandScript('loupe'), ...toArguments(`produce ${topic}-file --yes`)]
    await once(spawn(process.execPath, args, { env: loupe.env, stdio: [input, 'ignore', 'ignore'] }), 'exit')
    fs.closeSync(input)
    const byNumber = (left: string, right: string) => Number.parseInt(left, 10) - Number.parseInt(right, 10)
    const partitions = await Promise.all(
      [0, 1, 2].map((index) => read(`${topic}-file -p ${index} --format raw`)),
    )
    for (const values of partitions) expect(values.length).toBeGreaterThan(0)
    for (const values of partitions) expect(values).toEqual(values.toSorted(byNumber))
    expect(partitions.flat().sort(byNumber)).toEqual(lines)
  })

  it('keeps all lines, and prints raw values in the order of the other formats', async () => {
    const random = new SeededRandom(pickSeed())
    const lines = Array.from(
      { length: 8_000 },
      (_, index) => `k${index}:${(['x', 'é', 'y:'][random.below(3)] ?? '').repeat(random.below(400))}`,
    )
    expect((await run(`produce ${topic} -K : --tombstones --yes`, lines.join('\n'))).status).toBe(0)
    // With a limit, this is no bulk read.
    const records = (await read(`${topic} -n 9000 --format json`)).map((line) => JSON.parse(line))
    expect(records.map(({ key, value }) => `${key}:${value}`).sort()).toEqual(
      lines.map((line) => line.replace(/^k\d+:$/, '$&null')).sort(),
    )
    const values = records.map(({ value }) => value ?? '')
    const { stdout, stderr } = await run(`consume ${topic} --format raw`)
    expect(stdout.split('\n')).toEqual([...values, ''])
    const { offset, partition } = records.find(({ value }) => value === null)
    expect(stderr.match(/offset \d+ of partition \d/g)).toEqual([
      `offset ${offset} of partition ${partition}`,
    ])
    expect(await read(`${topic} --format raw -n 1234 --follow`)).toEqual(values.slice(0, 1_234))
  })
})

it('masks raw values, which otherwise stay bytes', async () => {
  const app = await loupe.startApp()
  onTestFinished(() => app.dispose())
  await run('topics create masked --partitions 1 --yes')
  await run('produce masked --yes', '{"pin":"4711","id":1}')
  const maskingRules = { fields: ['pin'], patterns: [] }
  await app.services.settings.update(
    { isMasking: true, maskingRules },
    { signal: new AbortController().signal },
  )
  expect(await read('masked --format raw')).toEqual([`{"pin":"${MASK}","id":1}`])
})
