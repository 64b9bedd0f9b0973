/** Checks the HTTP routes, the tools for assistants, and the fields of JSON that the released manual names. */
import path from 'node:path'
import { Client } from '@modelcontextprotocol/client'
import { StdioClientTransport } from '@modelcontextprotocol/client/stdio'
import { afterAll, beforeAll, expect } from 'vitest'
import { scaleTimeout } from '#broker/testing/time-limits'
import { describeManual, itKeeps, listSpans, readPage } from './manual.ts'
import { LOUPE_SCRIPT, UserShell } from './user-shell.ts'

const SETUP_TIMEOUT_MS = scaleTimeout(120_000)
/** The default port of the server that a page describes. */
const PORTS_BY_PAGE = {
  'reference/control-port': 8080,
  'reference/schema-registry': 8081,
  'guides/rest-proxy': 8082,
  'reference/kafka-connect': 8083,
  'reference/streaming-sql': 8088,
}

/** In `POST /brokers/{id}/start`, `/stop`, the second route has the method and the folder of the first. */
function listRoutes(page: string): Record<'text' | 'method' | 'route', string>[] {
  if (page === 'reference/streaming-sql')
    return listSpans(/^\/[\w/-]+$/, [page]).map(({ text }) => ({ text, method: '', route: text }))
  const lists = readPage(page).matchAll(/`(GET|POST|PUT|DELETE) (\/[^`]+)`((?:, `\/\w+`)*)/g)
  const routes = [...lists].flatMap(([, method = '', route = '', others = '']) => [
    { text: `${method} ${route}`, method, route },
    ...(others.match(/\/\w+/g) ?? []).map((text) => ({
      text,
      method,
      route: path.posix.dirname(route) + text,
    })),
  ])
  return [...new Map(routes.map((each) => [each.text, each])).values()]
}

/** Defines a test for each of the `names`, which the page must name. `read` runs once, and returns JSON or lines of it. */
function itHasFields(page: string, names: string, read: () => Promise<string>): void {
  let whenRead: Promise<string> | undefined
  for (const text of names.split(' '))
    itKeeps('finds', { page, text }, async () => {
      expect(readPage(page)).toMatch(new RegExp(`[\`"{ ]${text}[\`",}]`))
      whenRead ??= read()
      expect(await whenRead).toMatch(new RegExp(`(?<!\\\\)"${text}":`))
    })
}

describeManual('the HTTP routes and the JSON of the released manual', () => {
  const [shell, secured] = [new UserShell(), new UserShell()]
  const lines: object[] = []
  const urlOf = (port: number, route: string) => shell.localize(`localhost:${port}`) + route
  const control = async (route: string, body?: object) => {
    const response = await fetch(urlOf(8080, route), body && { method: 'POST', body: JSON.stringify(body) })
    const text = await response.text()
    return response.ok ? text : expect.fail(text)
  }

  beforeAll(async () => {
    const login = 'org.apache.kafka.common.security.plain.PlainLoginModule required'
    const flags = `--security sasl_plaintext --listener OTHER:SASL_PLAINTEXT --config 'sasl.jaas.config=${login} user_shop="pw";'`
    const [plainLine, securedLine] = await Promise.all([
      shell.startCluster('--brokers 1 --keep-requests'),
      secured.startCluster(`--brokers 1 ${flags}`),
    ])
    lines.push(plainLine, securedLine)
    secured.project.write(
      'shop.properties',
      `bootstrap.servers=${securedLine.bootstrap}\nsecurity.protocol=SASL_PLAINTEXT\nsasl.mechanism=PLAIN
      sasl.jaas.config=${login} username="shop" password="pw";`,
    )
    await secured.read(`loupe topics create orders --yes
      loupe acls add --principal User:shop --operation Describe --topic orders --yes`)
    await control('/topics', { topic: 'orders', partitions: 1 })
    const records = [
      { key: '7', value: '"text"', headers: [['source', 'web']] },
      { key: 'base64:/w==', value: 'base64:/wA=', binaryParts: ['key', 'value'] },
      { key: 'c-1', value: '{\n  "id": 1, "email": "ann@example.org"\n}' },
    ]
    await control('/topics/orders/records', { records })
    await shell.read('loupe groups reset billing --topic orders --to earliest --yes')
  }, SETUP_TIMEOUT_MS)

  for (const [page, port] of Object.entries(PORTS_BY_PAGE))
    for (const { text, method, route } of listRoutes(page))
      itKeeps('finds', { page, text }, async () => {
        // No route has this method, so nothing changes, and the response lists the methods of the path.
        const response = await fetch(urlOf(port, route.replaceAll(/\{\w+\}/g, '1')), { method: 'PROPFIND' })
        await response.body?.cancel()
        expect(response.headers.get('allow') ?? expect.fail('the path is unknown')).toContain(method)
      })

  const page = 'reference/control-port'
  const status = 'state quorum nodes partitions rackDelayMs removal'
  itHasFields(page, `${status} id role rack fenced host port pid dataDir error diskLatencyMs cutFrom`, () =>
    control('/status'),
  )
  itHasFields(page, 'clients findings gaps', () => control('/clients'))
  itHasFields(page, 'notes hasSeenClient', () => control('/findings?all'))
  itHasFields(page, 'lines', () => control('/explanation'))
  itHasFields(page, 'hitCount warning', () =>
    control('/faults', { match: { client: 'nobody', api: 'Produce' }, effect: 'lose-answer' }),
  )
  itHasFields(page, 'faults', () => control('/faults'))
  itHasFields(page, 'records offset key value headers binaryParts', () =>
    control('/wait/records', { topic: 'orders', count: 3 }),
  )
  itHasFields(page, 'warnings', () =>
    control(`/topics/orders/records?filter=${encodeURIComponent('nothing = 1')}`),
  )
  const audit = () => control('/audit', { from: ['orders'], to: ['invoices'], waitMs: 0, graceMs: 0 })
  itHasFields(page, 'verdict summary counts partitions records', async () => {
    await control('/topics', { topic: 'invoices' })
    return audit()
  })
  itHasFields(page, 'controlPort controlToken', async () => JSON.stringify(lines))
  const services = 'schemaRegistry connect ksql restProxy'
  itHasFields(
    'reference/cluster',
    `bootstrap clusterId readyMs brokers id host port pid dataDir metrics ${services} clientProperties listeners`,
    async () => JSON.stringify(lines),
  )

  itHasFields('reference/command', 'keyText valueText original', () =>
    shell.read('loupe consume orders --format json'),
  )
  const describeTopic = () =>
    secured.read(`loupe topics describe orders --command-config shop.properties --format json`)
  itHasFields('guides/my-access', 'caveats', describeTopic)
  const exportRecords = () =>
    shell.read('rm -f all.ndjson; loupe export-records orders all.ndjson; cat all.ndjson')
  itHasFields('reference/files', 'keyEncoding valueEncoding original', exportRecords)
  itHasFields('reference/files', 'partition offset value', exportRecords)
  itHasFields('reference/applications', 'partitions', () =>
    shell.read('loupe audit --from orders --to invoices --wait 0 --grace 0 --format json', [1]),
  )
  itHasFields('reference/schemas', 'warnings', () =>
    shell.read(`echo '"long"' > id.avsc; loupe schemas register ids id.avsc --yes
      loupe schemas check ids id.avsc --format json`),
  )
  itHasFields('reference/copies', 'unmaskedFields partlyMaskedFields keptNames maskedFields', () =>
    shell.read('loupe local-copy local --group billing --exact --to-file a.loupe --format json --yes'),
  )
})

describeManual('the tools for assistants of the released manual', () => {
  const page = 'guides/assistants'
  const shell = new UserShell()
  const client = new Client({ name: 'manual', version: '1' })
  let connection = ''
  const call = async (name: string, input: object) => {
    const { content, isError } = await client.callTool({
      name,
      arguments: { ...(connection && { connection }), ...input },
    })
    const text = content[0]?.type === 'text' ? content[0].text : ''
    return isError ? expect.fail(text) : text
  }
  const readInputs = async (name: string) =>
    (await client.listTools()).tools.find((tool) => tool.name === name)?.inputSchema ??
    expect.fail(`no tool ${name}`)

  beforeAll(async () => {
    const env = { LOUPE_HOME: shell.project.env['LOUPE_HOME'] ?? '' }
    await client.connect(
      new StdioClientTransport({
        command: process.execPath,
        args: [LOUPE_SCRIPT, 'mcp'],
        env,
        stderr: 'ignore',
      }),
    )
    connection = JSON.parse(await call('start_cluster', {})).connection
    await call('create_topic', { topic: 'orders', partitions: 1 })
    const records = Array.from({ length: 30 }, () => ({
      key: 'base64:/w==',
      value: 'x'.repeat(3_000),
      binaryParts: ['key'],
    }))
    await call('produce_records', { topic: 'orders', records })
  }, SETUP_TIMEOUT_MS)
  afterAll(() => client.close())

  for (const span of listSpans(/^[a-z]+(?:_[a-z]+){1,3}$/, [page]))
    itKeeps('finds', span, () => readInputs(span.text))

  itKeeps('finds', { page, text: 'dryRun' }, async () => {
    const row = /^\| change or stage .*/m.exec(readPage(page))?.[0] ?? expect.fail('the row is missing')
    for (const [name] of row.matchAll(/\b[a-z]+_[a-z_]+/g))
      expect((await readInputs(name)).properties).toHaveProperty('dryRun')
  })

  const search = (input: object = {}) => call('search_records', { topic: 'orders', limit: 1, ...input })
  itHasFields(page, 'nextCursor', search)
  itKeeps('runs', { page, text: 'cursor' }, async () => {
    const { records, nextCursor } = JSON.parse(await search())
    expect(JSON.parse(await search({ cursor: nextCursor })).records[0].offset).toBe(records[0].offset - 1)
  })
  itKeeps('runs', { page, text: 'literal' }, () =>
    call('produce_records', { topic: 'orders', records: [{ value: '••••' }], literal: true }),
  )
  itHasFields(page, 'key value headers binaryParts', async () => {
    const sent = { key: 'base64:/w==', value: { id: 1 }, headers: [['source', 'web']], binaryParts: ['key'] }
    await call('create_topic', { topic: 'lamps', partitions: 1 })
    await call('produce_records', { topic: 'lamps', records: [sent] })
    return call('get_record', { topic: 'lamps', partition: 0, offset: 0 })
  })
})
