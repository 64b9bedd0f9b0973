/** Reads ordinary data through the default masking of a release, and copies that data with masks and hashes. */
import fs from 'node:fs'
import path from 'node:path'
import { assert } from '#broker/base/assert'
import { loadRealData } from '../../../electron/testing/real-data/real-data.ts'
import { words } from '../released-names.ts'
import {
  type Answer,
  type CallTool,
  type ReleaseCluster,
  ROOT,
  run,
  withCluster,
  withTools,
  writeHashKey,
} from './ask-release.ts'
import { connectTo, writeTopics } from './fill-cluster.ts'
import { ORDER_ID, ORDINARY_RECORDS } from './ordinary-records.ts'
import { parseExactJson } from './parse-exact-json.ts'

const PAGE_SIZE = 5
const MAX_PAGES = 20
const MAX_LIMIT = 200

/** Each fits into one result. */
const PAGED_SEARCHES = [
  { topic: 'shop.events' },
  { topic: 'spring.orders', order: 'oldest' },
  { topic: 'spring.orders', filters: ['total > 100'] },
  { topic: 'logs.ecs' },
]

const CALLS = [
  ['get_record', { topic: 'cdc.public.invoices', partition: 0, offset: 0 }],
  ['get_record', { topic: 'shop.events', partition: 0, offset: 0 }],
  ['get_record', { topic: 'shop.texts', partition: 0, offset: 0 }],
  ['trace_key', { value: ORDER_ID, topics: ['shop.texts'] }],
  ...['c-2', 'c-4', 'hunter2-a'].map((value) => ['trace_key', { value, topics: ['shop.events'] }] as const),
  ...['password = hunter2-a', 'hunter2-a', 'ann@example.org'].map(
    (filter) => ['search_records', { topic: 'shop.events', filters: [filter] }] as const,
  ),
  ...[
    'SELECT _key, _headers, data.customer AS customer, iban, password FROM "shop.events" ORDER BY _timestamp',
    `SELECT count(*) FROM "shop.events" WHERE password LIKE 'h%' OR body LIKE '%hunter2%'`,
    'SELECT id, name, email, phone, iban, zip, hash, token FROM "business.customers" ORDER BY id',
    'SELECT op, after FROM "cdc.public.invoices" ORDER BY _partition, _offset',
    'SELECT _key, id, total FROM "spring.orders" ORDER BY _timestamp',
  ].map((query) => ['run_sql', { query }] as const),
] as const

const COPIES = [
  'shop.events --hash key --hash orderId --hash email --hash iban --hash card.number --hash header:order-id',
  'shop.events --mask email --mask password --mask total --mask card --remove note',
  'shop.texts --hash value --mask header:*',
  'business.customers --hash key --hash id --hash email --hash phone --hash zip --mask iban --mask terms',
  'spring.orders --hash key --hash id --hash total --hash paidAt --mask callback',
  'cdc.public.invoices --hash id --hash email --hash total --mask due',
  'avro.parcels --hash value',
  'cdc.avro --hash id --mask price',
].map(words)

/** The flags of each exact copy, by the name of its file. */
const EXACT_COPIES = { 'default.loupe': [], 'all.loupe': ['--mask-all'] }
/** Chance does not replace a word of this length with itself. */
const LONG_WORD = /[\w-]{7,}/g

type Entry = readonly [question: string, answer: Answer]
type Place = Readonly<Record<'topic' | 'partition' | 'offset', string | number>>

export function askMasked(folder: string): Promise<Map<string, Answer>> {
  return withCluster(folder, async (cluster) => {
    const { script, home, env, bootstrap, schemaRegistry } = cluster
    const client = connectTo(bootstrap)
    const realData = await loadRealData(client, schemaRegistry).finally(() => client.close())
    await writeTopics(bootstrap, ORDINARY_RECORDS)
    const loupe = async (...args: string[]) => {
      const { status, stdout, stderr } = await run([script, ...args], { env, cwd: home })
      assert(status === 0, 'the command succeeds', { args, stderr })
      return stdout
    }
    writeHashKey(home)
    await loupe('connections', 'add', 'Shop', '-b', bootstrap, '--schema-registry', schemaRegistry, '--yes')
    const [{ id }] = JSON.parse(fs.readFileSync(path.join(home, 'connections.json'), 'utf8')).data
    // Without rules in the file, each release uses its own default rules.
    const save = (isMasking: boolean) =>
      fs.writeFileSync(
        path.join(home, 'settings.json'),
        JSON.stringify({ version: 0, data: { isMasking, assistantAccess: { [id]: 'read' } } }),
      )

    save(true)
    const entries = toEntries('consume', await consume(cluster, '[^_].*'))
    save(false)
    const topics = [...Object.keys(realData.topics), ...Object.keys(ORDINARY_RECORDS)]
    const pageSize = folder === ROOT ? PAGE_SIZE : MAX_LIMIT
    entries.push(...(await withTools(folder, home, (call) => askAssistant(call, { topics, pageSize }))))

    for (const [index, [topic = '', ...rules]] of COPIES.entries()) {
      const args = ['copy', topic, `copy-${index}.${topic}`, ...rules, '-c', 'Shop', '--yes']
      const { status } = await run([script, ...args], { env, cwd: home })
      entries.push([args.join(' '), { status }])
    }
    entries.push(...toEntries('copy', renumber(await consume(cluster, 'copy-.*'))))
    for (const [name, flags] of Object.entries(EXACT_COPIES)) {
      const topicFlags = Object.keys(ORDINARY_RECORDS).map((topic) => `--whole=${topic}`)
      await loupe('local-copy', 'Shop', '--exact', `--to-file=${name}`, ...topicFlags, ...flags, '--yes')
      const read = (copy: ReleaseCluster) => consume(copy, 'shop.*')
      const copies = await withCluster(folder, read, [`--from=${path.join(home, name)}`])
      entries.push(...toEntries(['exact copy', ...flags].join(' '), copies, listWords))
    }
    return new Map(entries)
  })
}

/** Each record is an answer of its own. */
function toEntries(
  way: string,
  records: readonly Place[],
  toJson = (record: Place): unknown => record,
): Entry[] {
  return records.map((record) => [`${way}: ${describePlace(record)}`, { status: 0, json: toJson(record) }])
}

/** A copy reads its partitions at once, so chance decides the offsets of records whose keys have changed. */
function renumber(records: readonly Place[]): Place[] {
  const texts = records.map((record) => JSON.stringify({ ...record, offset: 0 }))
  return texts.sort().map((text, offset) => ({ ...JSON.parse(text), offset }))
}

/** Each exact copy draws its own placeholders. So its answer says which words of the source are kept. */
function listWords(copy: Place): Record<string, 'kept' | 'replaced'> {
  const sources = Object.entries(ORDINARY_RECORDS).find(([topic]) => topic === copy.topic)?.[1]
  const source = sources?.[Number(String(copy.offset).slice(1))]
  assert(source !== undefined, 'the copy has only records of the source', { copy })
  const sourceWords =
    [source.key, source.value, ...Object.values(source.headers)].join(' ').match(LONG_WORD) ?? []
  const text = JSON.stringify(copy)
  return Object.fromEntries(sourceWords.map((word) => [word, text.includes(word) ? 'kept' : 'replaced']))
}

function describePlace({ topic, partition, offset }: Place): string {
  return `${topic}-${partition}@${offset}`.replaceAll('#', '')
}

async function consume(cluster: ReleaseCluster, pattern: string): Promise<Place[]> {
  const { script, home, env, bootstrap, schemaRegistry } = cluster
  const flags = ['-b', bootstrap, '--schema-registry', schemaRegistry, '--format=json']
  const { status, stdout, stderr } = await run([script, 'consume', `--topic-pattern=${pattern}`, ...flags], {
    env,
    cwd: home,
  })
  assert(status === 0, 'the records can be read', { pattern, stderr })
  return parseExactJson(stdout)
}

/** The pages of this version must add up to the single list of the release. */
async function askAssistant(
  callTool: CallTool,
  { topics, pageSize }: { readonly topics: readonly string[]; readonly pageSize: number },
): Promise<Entry[]> {
  const call: CallTool = (name, input) => callTool(name, { connection: 'Shop', ...input })
  const entries: Entry[] = []
  for (const topic of topics) {
    const { status, json } = await call('search_records', { topic, limit: MAX_LIMIT })
    const records: Place[] = json.records.map((record: Place) => ({ ...record, topic }))
    entries.push([
      `search_records ${topic}`,
      { status, json: { ...json, records: records.map(describePlace) } },
    ])
    entries.push(...toEntries('search_records', records))
  }
  for (const input of PAGED_SEARCHES) {
    const records: unknown[] = []
    let cursor: string | undefined
    for (let count = 0; count === 0 || cursor !== undefined; count += 1) {
      assert(count < MAX_PAGES, 'the pages end', { input })
      const { json } = await call('search_records', { ...input, limit: pageSize, cursor })
      records.push(...json.records)
      cursor = json.nextCursor
    }
    entries.push([`the pages of ${JSON.stringify(input)}`, { status: 0, json: records }])
  }
  for (const [name, input] of CALLS)
    entries.push([`${name} ${JSON.stringify(input)}`, await call(name, input)])
  return entries
}
