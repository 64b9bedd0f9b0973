/** A capture and a sink that the command creates from the fewest settings, against a real PostgreSQL. */
import fs from 'node:fs'
import path from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import {
  POSTGRES_BIN,
  type PostgresServer,
  startPostgres,
} from '#broker/ecosystem/connect/testing/postgres-server'
import { skipUnless } from '#broker/testing/requirements'
import { WAIT_TIMEOUT_MS } from '#broker/testing/time-limits'
import { ClusterChange } from '#contract/kafka/changes'
import type { ConnectorConfig } from '#contract/kafka/connect'
import { LOCAL_CONNECTION_ID } from '#contract/values'
import { createCommandFixture } from '../../electron/testing/command-fixture.ts'
import { runInProcess } from '../../electron/testing/run-in-process.ts'
import type { App } from '../../electron/wiring/create-app.ts'

const POLL = { timeout: WAIT_TIMEOUT_MS }
const context = { signal: new AbortController().signal }
const local = { connectionId: LOCAL_CONNECTION_ID }

describe('a new connector', skipUnless(POSTGRES_BIN !== null, 'PostgreSQL is not installed'), () => {
  let fixture: ReturnType<typeof createCommandFixture>
  let postgres: PostgresServer
  let app: App

  const loupe = (args: readonly string[]) => runInProcess([...args, '--data-dir', fixture.dataDirectory])
  const captureOf = (table: string) => ({
    ...postgres.captureConfig('postgres'),
    name: table,
    'slot.name': table,
    'topic.prefix': 'shop',
    'table.include.list': `public.${table}`,
  })
  const sinkConfig = () => ({
    name: 'sink',
    'connector.class': 'io.confluent.connect.jdbc.JdbcSinkConnector',
    topics: 'shop.public.offer',
    'connection.url': `jdbc:postgresql://127.0.0.1:${postgres.port}/copy`,
    'connection.user': 'postgres',
    'connection.password': postgres.captureConfig('copy')['database.password'],
    'table.name.format': 'offer',
    transforms: 'flat',
    'transforms.flat.type': 'io.debezium.transforms.ExtractNewRecordState',
  })
  const applyFile = (config: ConnectorConfig, ...flags: string[]) => {
    const file = path.join(fixture.dataDirectory, 'connector.json')
    fs.writeFileSync(file, JSON.stringify(config))
    return loupe(['connectors', 'apply', file, '--yes', ...flags])
  }
  const change = async (value: ClusterChange) => {
    const changes = [{ change: ClusterChange.parse(value) }]
    expect(await app.services.changes.apply({ ...local, changes }, context)).toMatchObject([{ error: null }])
  }
  /** Makes the calls of the form. */
  const create = async (config: ConnectorConfig, offsets?: 'continue' | 'start-over') => {
    const { settings, startsOver } = await app.services.connect.complete(
      { ...local, config, offsets },
      context,
    )
    const connector = config['name'] ?? ''
    await change({ type: 'saveConnector', connector, config: { ...config, ...settings }, startsOver })
  }
  const readOffers = (database: string) => postgres.query('SELECT * FROM offer ORDER BY 1, 2', database)
  const expectSameRows = async () =>
    expect.poll(() => readOffers('copy'), POLL).toEqual(await readOffers('postgres'))
  const waitForOffsets = (connector: string, text: string) =>
    expect
      .poll(
        async () => JSON.stringify(await app.services.connect.offsets({ ...local, connector }, context)),
        POLL,
      )
      .toContain(text)

  beforeAll(async () => {
    fixture = createCommandFixture()
    ;[postgres, app] = await Promise.all([startPostgres(), fixture.startApp()])
    await app.startLocalCluster()
    await postgres.query('CREATE DATABASE copy')
    await postgres.query('CREATE TABLE offer (id int PRIMARY KEY, discount int)', 'copy')
    await postgres.query(`CREATE TABLE offer (id int PRIMARY KEY, discount int DEFAULT 10);
      INSERT INTO offer VALUES (1, NULL), (2, 5), (3, 7);
      CREATE TABLE guest (id int PRIMARY KEY); INSERT INTO guest VALUES (1);
      CREATE TABLE visit (hits int); INSERT INTO visit VALUES (0)`)
  })
  afterAll(async () => {
    await app.dispose()
    await postgres.stop()
    fixture.remove()
  })

  it('copies nulls, updates, deletes and changed keys', async () => {
    const { exitCode, stderr } = await applyFile(captureOf('offer'))
    expect(exitCode, stderr).toBe(0)
    expect(stderr).toMatch(/publication\.name .* offer_tables/)
    expect(stderr).not.toContain('offsets')
    await create(sinkConfig())
    await expectSameRows()
    await postgres.query(
      'UPDATE offer SET discount = NULL WHERE id = 2; DELETE FROM offer WHERE id = 3; UPDATE offer SET id = 4 WHERE id = 1',
    )
    await expectSameRows()
  })

  it('has nothing to do for the same file', async () => {
    expect((await applyFile(captureOf('offer'))).stderr).toContain('Nothing to do')
  })

  it('publishes only its own tables, beside another capture', async () => {
    await create(captureOf('guest'))
    await expect
      .poll(() => postgres.query('SELECT pubname, tablename FROM pg_publication_tables ORDER BY 1'), POLL)
      .toEqual([
        ['guest_tables', 'guest'],
        ['offer_tables', 'offer'],
      ])
    expect(await postgres.query('UPDATE visit SET hits = 1 RETURNING hits')).toEqual([['1']])
  })

  it('asks about the offsets of a deleted source, and reads the table again', async () => {
    await waitForOffsets('guest', 'lsn')
    await change({ type: 'deleteConnector', connector: 'guest' })
    const refused = await applyFile(captureOf('guest'))
    expect(refused.exitCode).not.toBe(0)
    expect(refused.stderr).toMatch(/--offsets continue .*\n.*--offsets start-over/)
    const { exitCode, stderr } = await applyFile(captureOf('guest'), '--offsets', 'start-over')
    expect(exitCode, stderr).toBe(0)
    const describeGuest = () => app.services.connect.describe({ ...local, connector: 'guest' }, context)
    await expect.poll(async () => (await describeGuest()).tasks[0]?.writtenCount, POLL).toBe(1)
  })

  it('asks about the offsets of a deleted sink, and continues or starts over', async () => {
    await change({ type: 'deleteConnector', connector: 'sink' })
    await postgres.query('TRUNCATE offer', 'copy')
    await postgres.query('INSERT INTO offer VALUES (9, 1)')
    await expect(create(sinkConfig())).rejects.toMatchObject({ code: 'refused' })
    await create(sinkConfig(), 'continue')
    await expect.poll(() => readOffers('copy'), POLL).toEqual([['9', '1']])
    await change({ type: 'deleteConnector', connector: 'sink' })
    await create(sinkConfig(), 'start-over')
    await expectSameRows()
  })

  const eventSinkOf = (table: string, name: string) => ({
    name,
    'connector.class': 'io.debezium.connector.jdbc.JdbcSinkConnector',
    topics: `shop.public.${table}`,
    'connection.url': sinkConfig()['connection.url'],
    'connection.username': 'postgres',
    'connection.password': sinkConfig()['connection.password'],
    'table.name.format': name,
    'schema.evolution': 'basic',
  })
  const readIds = (table: string) =>
    postgres.query(`SELECT id FROM ${table} ORDER BY 1`, 'copy').catch(String)
  const describeTask = async (connector: string) =>
    (await app.services.connect.describe({ ...local, connector }, context)).tasks[0]
  const waitForFailure = (connector: string, text: string) =>
    expect.poll(async () => (await describeTask(connector))?.failure?.cause, POLL).toContain(text)

  it.each([
    ['JsonConverter', false],
    ['AvroConverter', true],
    ['ProtobufConverter', false],
  ])('writes by key the changes that %s has written elsewhere (flattened: %s)', async (converter, isFlat) => {
    const { transforms: _, 'transforms.flat.type': type, ...flatSink } = sinkConfig()
    const name = converter.toLowerCase()
    const converters = { 'key.converter': converter, 'value.converter': converter }
    await create({
      ...captureOf('guest'),
      ...converters,
      name,
      'slot.name': name,
      'snapshot.mode': 'initial_only',
      transforms: isFlat ? 'flat,route' : 'route',
      ...(isFlat && { 'transforms.flat.type': type }),
      'transforms.route.type': 'RegexRouter',
      'transforms.route.regex': '.*',
      'transforms.route.replacement': name,
    })
    await waitForOffsets(name, 'lsn')
    await change({ type: 'deleteConnector', connector: name })
    const config = { ...(isFlat ? flatSink : eventSinkOf('', '')), ...converters, name: 'far', topics: name }
    const { settings } = await app.services.connect.complete({ ...local, config }, context)
    expect(settings).toMatchObject({ 'insert.mode': 'upsert', 'delete.enabled': 'true' })
  })

  it('fails a sink that appends at a change that arrives later, and says what Java does', async () => {
    await loupe(['topics', 'create', 'later', '--yes'])
    await create({ ...eventSinkOf('', 'later'), topics: 'later' })
    await loupe(['copy', 'jsonconverter', 'later', '--yes'])
    await waitForFailure('later', 'insert.mode=upsert')
    const { config } = await app.services.connect.describe({ ...local, connector: 'later' }, context)
    const { caveats } = await app.services.connect.export({ ...local, config }, context)
    expect(JSON.stringify(caveats)).toMatch(/loupe\.recreated\.topics is ignored/)
  })

  it('refuses a sink without a table, and sends no secret of the worker for a preview', async () => {
    const config = { ...sinkConfig(), name: 'lost', 'table.name.format': 'ofer' }
    const { exitCode, stderr } = await applyFile(config)
    expect(exitCode).not.toBe(0)
    expect(stderr).toMatch(/ofer does not exist.*auto\.create=true/s)
    const settings = Object.entries(config).map(([name, value]) => `'${name}' = '${value}'`)
    const created = await loupe([
      'ksql',
      `CREATE SINK CONNECTOR \`lost\` WITH (${settings.join()});`,
      '--yes',
    ])
    expect(created.stderr).toContain('ofer does not exist')
    const folder = path.join(fixture.dataDirectory, 'connect/files')
    fs.mkdirSync(folder, { recursive: true })
    fs.writeFileSync(path.join(folder, 'db.properties'), `password=${config['connection.password']}`)
    const save = ClusterChange.parse({
      type: 'saveConnector',
      connector: 'lost',
      config: { ...config, 'connection.password': '${file:db.properties:password}' },
    })
    const { changes } = app.services
    expect(await changes.preview({ ...local, changes: [save] }, context)).toMatchObject([{ problem: null }])
    const results = await changes.apply({ ...local, changes: [{ change: save }] }, context)
    expect(results).toMatchObject([
      { state: 'failed', error: expect.stringContaining('ofer does not exist') },
    ])
  })

  it('refuses a table name with the dots of a captured topic', async () => {
    const { 'table.name.format': _, ...config } = sinkConfig()
    const { stderr } = await applyFile({
      ...config,
      name: 'dotted',
      topics: 'eu.erp.orders.offer',
      'auto.create': 'true',
    })
    expect(stderr).toContain('table.name.format=offer')
  })

  it('applies a truncate, and fails a sink that flattens it or shares its table', async () => {
    await create(eventSinkOf('offer', 'events'))
    await create({ ...eventSinkOf('offer', 'merged'), topics: 'shop.public.offer,shop.public.guest' })
    await expect.poll(() => readIds('events'), POLL).toEqual([['2'], ['4'], ['9']])
    await postgres.query('TRUNCATE offer; INSERT INTO offer VALUES (20, 1)')
    await expect.poll(() => readIds('events'), POLL).toEqual([['20']])
    await waitForFailure('merged', 'the rows of other topics')
    await waitForFailure('sink', 'a flattened record cannot express')
  })

  it('refuses a second sink for a table that the first one can empty', async () => {
    const { stderr } = await applyFile({ ...eventSinkOf('guest', 'events'), name: 'second' })
    expect(stderr).toContain('truncate.enabled=false in events')
  })

  it('fails a flattened capture at a truncate, and continues as its error says', async () => {
    await postgres.query('CREATE TABLE cart (id int PRIMARY KEY); INSERT INTO cart VALUES (1)')
    const { transforms, 'transforms.flat.type': type } = sinkConfig()
    const config = { ...captureOf('cart'), transforms, 'transforms.flat.type': type }
    await create(config)
    await create(eventSinkOf('cart', 'carts'))
    await expect.poll(() => readIds('carts'), POLL).toEqual([['1']])
    await postgres.query('TRUNCATE cart; INSERT INTO cart VALUES (2)')
    await waitForFailure('cart', 'loupe.truncates=warn')
    await create({ ...config, 'loupe.truncates': 'warn' })
    await expect.poll(() => readIds('carts'), POLL).toContainEqual(['2'])
  })

  it('fails a sink at a truncate in a topic with several partitions', async () => {
    await postgres.query('CREATE TABLE wide (id int PRIMARY KEY); INSERT INTO wide VALUES (1)')
    await create({ ...captureOf('wide'), 'topic.creation.default.partitions': '2' })
    await create(eventSinkOf('wide', 'wides'))
    await expect.poll(() => readIds('wides'), POLL).toEqual([['1']])
    await postgres.query('TRUNCATE wide')
    await waitForFailure('wides', 'several partitions')
  })

  it('gets its own slot if the default slot belongs to another database, and writes readable decimals', async () => {
    await postgres.query("SELECT pg_create_logical_replication_slot('debezium', 'pgoutput')", 'copy')
    await postgres.query(
      'CREATE TABLE fee (id int PRIMARY KEY, amount numeric); INSERT INTO fee VALUES (1, 414.47)',
    )
    const { 'slot.name': _, ...capture } = captureOf('fee')
    const config = {
      ...capture,
      'value.converter': 'JsonConverter',
      'value.converter.schemas.enable': 'false',
    }
    const { exitCode, stderr } = await applyFile(config)
    expect(exitCode, stderr).toBe(0)
    expect(stderr).toMatch(/slot\.name .* debezium_fee/)
    await expect
      .poll(async () => (await loupe(['consume', 'shop.public.fee'])).stdout, POLL)
      .toContain('414.47')
    expect((await applyFile(config)).stderr).toContain('Nothing to do')
  })

  it('keeps the publication of a slot that a connector from the REST API has left', async () => {
    await postgres.query('CREATE PUBLICATION dbz_publication FOR TABLE guest')
    await postgres.query("SELECT pg_create_logical_replication_slot('old', 'pgoutput')")
    const config = { ...captureOf('guest'), name: 'old', 'slot.name': 'old' }
    const { settings } = await app.services.connect.complete({ ...local, config }, context)
    expect(settings).not.toHaveProperty(['publication.name'])
    expect(settings).toHaveProperty(['value.converter.replace.null.with.default'], 'false')
  })
})
