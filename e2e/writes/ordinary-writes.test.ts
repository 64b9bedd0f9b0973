/** No everyday write is refused on a topic that real producers have written, and a restored topic has the same bytes. */
import fs from 'node:fs'
import path from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { readPartitions } from '../../electron/testing/copy-fixture.ts'
import { readRealData } from '../../electron/testing/real-data/real-data.ts'
import { openRealSite } from '../../electron/testing/real-data/real-site.ts'

const { app, close } = await openRealSite()
afterAll(close)

async function run(args: readonly string[]): Promise<string> {
  const { status, stdout, stderr } = await app.command(args)
  expect(status, `${args.join(' ')}: ${stderr}`).toBe(0)
  return stdout
}

const write = (...args: string[]) => run([...args, '--yes'])
const readRecords = async (topic: string) =>
  (await readPartitions(app.client, topic))
    .flat()
    .map(({ key, value, headers }) => JSON.stringify([key, value, headers]))
    .sort()

function save(name: string, text: string): string {
  fs.writeFileSync(path.join(app.dataDirectory, name), text)
  return name
}

it.for(Object.keys(readRealData().topics))('accepts the everyday writes of %s', async (topic) => {
  const file = `${topic}.ndjson`
  await run(['export-records', topic, file])
  await write('import', file, `${topic}.restored`)
  expect(await readRecords(`${topic}.restored`)).toEqual(await readRecords(topic))
  await write('import', file, topic)
  // The first copy creates its target, and the second one is checked against the records of the first.
  for (const _ of [1, 2]) await write('copy', topic, `${topic}.copy`)
  await write('copy', topic, `${topic}.small`, '--partitions', '2')

  const lines = (await run(['consume', topic, '--format', 'json'])).split('\n')
  const line = lines.findLast((each) => each !== '' && JSON.parse(each).value !== null) ?? expect.fail(topic)
  await write('import', save('printed.ndjson', line), topic, '--timestamps', 'now')
  const { key, keyEncoding, value, valueEncoding, headers } = JSON.parse(line)
  // Nobody types bytes.
  if (keyEncoding !== undefined || valueEncoding !== undefined) return
  const toText = (part: unknown) => (typeof part === 'string' ? part : JSON.stringify(part))
  const keyFlags = key === null ? [] : ['--key', toText(key)]
  const eventFlags = (headers ?? []).flatMap((header: { key: string; value: string }) =>
    header.key.startsWith('ce_') ? ['--header', `${header.key}=${header.value}`] : [],
  )
  await write('produce', topic, save('value.json', toText(value)), ...keyFlags, ...eventFlags)
  if (key !== null) await write('produce', topic, save('empty', ''), ...keyFlags, '--tombstones')
})
