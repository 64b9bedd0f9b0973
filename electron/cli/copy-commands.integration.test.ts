import fs from 'node:fs'
import path from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import type { RunningCluster } from '#broker/launch'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { WAIT_TIMEOUT_MS } from '#broker/testing/time-limits'
import { createCommandFixture } from '../testing/command-fixture.ts'
import { createTestClient, readPartitions } from '../testing/copy-fixture.ts'

const loupe = createCommandFixture()
let cluster: RunningCluster
const argsOf = (line: string) => [...line.split(' '), '-b', cluster.bootstrap, '--format', 'json']
const run = (line: string) => loupe.call(argsOf(line))
const fileOf = (name: string) => path.join(loupe.dataDirectory, name)
const resumeIdOf = (stderr: string) => /--resume (\S+)/.exec(stderr)?.[1]

beforeAll(async () => {
  cluster = await startTestCluster({ brokers: 1 })
})
afterAll(async () => {
  await cluster.stop()
  loupe.remove()
})

it('imports, copies and exports, and resumes after a bad line and after a kill', async () => {
  const rows = Array.from({ length: 500 }, (_, id) => (id === 100 ? 'a;b;c' : `${id};secret`))
  fs.writeFileSync(fileOf('people.csv'), `\ufeffid;name\r\n${rows.join('\r\n')}\r\n`)
  const importLine = 'import people.csv people --key-column ID --partitions 2 --yes'
  const stopped = await run(importLine)
  expect(stopped).toMatchObject({ status: 1, stderr: expect.stringContaining('Stopped at line 102') })
  const changed = await run(`${importLine} --mask name --resume ${resumeIdOf(stopped.stderr)}`)
  expect(changed).toMatchObject({ status: 1, stderr: expect.stringContaining('changed rule') })
  const resumed = await run(`${importLine} --max-skipped 1 --resume ${resumeIdOf(stopped.stderr)}`)
  expect(JSON.parse(resumed.stdout)).toMatchObject([{ state: 'done', read: 500, written: 499, skipped: 1 }])

  const killed = loupe.start(argsOf('copy people people.copy --rate 20 --yes'))
  const client = createTestClient(cluster.bootstrap)
  const countCopied = () =>
    readPartitions(client, 'people.copy').then(
      (partitions) => partitions.flat().length,
      () => 0,
    )
  await expect.poll(countCopied, { timeout: WAIT_TIMEOUT_MS }).toBeGreaterThan(0)
  await expect.poll(() => killed.output.stderr, { timeout: WAIT_TIMEOUT_MS }).toContain('--resume')
  killed.child.kill('SIGKILL')
  const id = resumeIdOf((await killed.result).stderr)
  expect(await run(`copy people people.copy --yes --resume ${id}`)).toMatchObject({ status: 0 })
  expect(await readPartitions(client, 'people.copy')).toEqual(await readPartitions(client, 'people'))
  await client.close()

  expect(
    await run(
      'export-records people.copy out.json --filter key=7 --mask name --mask mial --allow unused-rules --set header:by=me',
    ),
  ).toMatchObject({
    status: 0,
    stderr: expect.stringContaining('field mial'),
  })
  expect(JSON.parse(fs.readFileSync(fileOf('out.json'), 'utf8'))).toMatchObject([
    { key: 7, value: { id: 7, name: '••••' }, headers: [{ key: 'by', value: 'me' }] },
  ])
})

it('prints look-alike records differently, imports them exactly, and counts formulas in CSV', async () => {
  const input = '42|=1+2\n"c-1"|-5\nc-1| {"a": 1}\n@k|null\n@k|\n'
  await loupe.call(argsOf('topics create texts --partitions 1 --yes'))
  await loupe.call(argsOf('produce texts -K | --tombstones -H n=null --yes'), input)
  const { stdout } = await run('consume texts')
  const records: unknown[] = stdout
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line))
  expect(records).toMatchObject([
    { key: 42, keyText: '42', headers: [{ value: null, valueText: 'null' }] },
    { key: 'c-1', keyText: '"c-1"' },
    { key: 'c-1', value: { a: 1 } },
    { value: null, valueText: 'null' },
    { value: null },
  ])
  expect(records[4]).not.toHaveProperty('valueText')
  expect(await loupe.call(argsOf('import - texts.back --yes'), stdout)).toMatchObject({ status: 0 })
  expect(fs.readdirSync(fileOf('copies/files'))).toEqual([])
  const client = createTestClient(cluster.bootstrap)
  expect(await readPartitions(client, 'texts.back')).toEqual(await readPartitions(client, 'texts'))
  await client.close()
  await run('export-records texts texts.csv')
  await run('export-records texts raw.csv --raw-text')
  const countFormulas = (name: string) =>
    fs.readFileSync(fileOf(name), 'utf8').match(/,"?[=+@]/g)?.length ?? 0
  expect([countFormulas('texts.csv'), countFormulas('raw.csv') > 0]).toEqual([0, true])
})

it('imports a pipe through the app, resumes it, and fails if it finds no record', async () => {
  const app = await loupe.startApp()
  try {
    const line = 'import /dev/stdin piped --file-format csv --yes'
    const stopped = await loupe.run(argsOf(line), 'id,name\n1,a\n2,b,c\n3,d\n')
    expect(stopped.stderr).toMatch(/line 1 names the columns.*id=number, name=text.*Stopped at line 3/s)
    const resumed = await run(`${line} --max-skipped 1 --resume ${resumeIdOf(stopped.stderr)}`)
    expect(JSON.parse(resumed.stdout)).toMatchObject([{ state: 'done', written: 2 }])
    expect(await loupe.run(argsOf(line), 'Ann,Oslo\n')).toMatchObject({
      status: 1,
      stderr: expect.stringContaining('no record was found'),
    })
  } finally {
    await app.dispose()
  }
})
