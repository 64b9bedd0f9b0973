/** Counts needless refusals: it does the everyday writes on each topic that real producers have written. */
import fs from 'node:fs'
import path from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import type { RunningCluster } from '#broker/launch'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { scaleTimeout } from '#broker/testing/time-limits'
import { createTestClient } from '../../electron/testing/copy-fixture.ts'
import { loadRealData, type RealData } from '../../electron/testing/real-data/real-data.ts'
import { runInProcess } from '../../electron/testing/run-in-process.ts'

const MAX_REFUSED_SHARE = 0.02
const folder = createTemporaryFolder()
let cluster: RunningCluster
let data: RealData

beforeAll(async () => {
  cluster = await startTestCluster({ brokers: 1, schemaRegistry: true })
  const client = createTestClient(cluster.bootstrap)
  data = await loadRealData(client, cluster.schemaRegistry ?? '')
  await client.close()
})
afterAll(() => cluster.stop())

it('refuses less than 2 % of the everyday writes', { timeout: scaleTimeout(240_000) }, async ({
  annotate,
}) => {
  const address = [
    '-b',
    cluster.bootstrap,
    '--schema-registry',
    cluster.schemaRegistry ?? '',
    '--data-dir',
    folder,
  ]
  const failures: string[] = []
  let count = 0
  const write = async (...args: string[]) => {
    const { exitCode, stderr } = await runInProcess([...args, ...address])
    count += 1
    if (exitCode !== 0) failures.push(`${args.join(' ')}: ${stderr}`)
  }
  const save = (name: string, text: string) => {
    fs.writeFileSync(path.join(folder, name), text)
    return path.join(folder, name)
  }
  for (const topic of Object.keys(data.topics)) {
    const file = path.join(folder, `${topic}.ndjson`)
    await write('export-records', topic, file)
    await write('import', file, `${topic}.restored`, '--yes')
    await write('import', file, topic, '--yes')
    await write('copy', topic, `${topic}.copy`, '--yes')
    await write('copy', topic, `${topic}.copy`, '--yes')
    await write('copy', topic, `${topic}.small`, '--partitions', '2', '--yes')
    const { stdout } = await runInProcess(['consume', topic, '--format', 'json', ...address])
    const line =
      stdout.split('\n').findLast((each) => each !== '' && JSON.parse(each).value !== null) ??
      expect.fail(topic)
    await write('import', save('printed.ndjson', line), topic, '--timestamps', 'now', '--yes')
    const { key, keyEncoding, value, valueEncoding, headers } = JSON.parse(line)
    const toText = (part: unknown) => (typeof part === 'string' ? part : JSON.stringify(part))
    // Nobody types bytes.
    if (keyEncoding !== undefined || valueEncoding !== undefined) continue
    const keyFlags = key === null ? [] : ['--key', toText(key)]
    const eventFlags = (headers ?? []).flatMap((header: { key: string; value: string }) =>
      header.key.startsWith('ce_') ? ['--header', `${header.key}=${header.value}`] : [],
    )
    await write('produce', topic, save('value.json', toText(value)), ...keyFlags, ...eventFlags, '--yes')
    if (key !== null) await write('produce', topic, save('empty', ''), ...keyFlags, '--tombstones', '--yes')
  }
  await annotate(`${failures.length} of ${count} ordinary writes were refused or failed.`)
  expect(failures.length, failures.join('\n')).toBeLessThan(MAX_REFUSED_SHARE * count)
})
