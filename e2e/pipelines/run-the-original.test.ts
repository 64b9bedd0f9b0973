/** A config that only Java can run works after the one offer that Loupe makes. */
import { expect, it, onTestFinished } from 'vitest'
import { addJavaPlugin, JavaFolder } from '#broker/ecosystem/connect/index'
import { openConnectFixture } from '#broker/ecosystem/connect/testing/connect-fixture'
import { MYSQLD, startMysql } from '#broker/ecosystem/connect/testing/mysql-server'
import { useQuickJava } from '#broker/ecosystem/connect/testing/quick-java'
import { skipUnless } from '#broker/testing/requirements'
import { scaleTimeout } from '#broker/testing/time-limits'
import { withSettings } from '#logic/connect/connector-secrets'
import { offerOriginal } from '../../electron/services/connect/find-offers.ts'

const FOLDER = process.env['LOUPE_JAVA_PLUGINS']
const SOON = { timeout: scaleTimeout(120_000), interval: 500 }

useQuickJava()

it('captures a default MySQL with a transform of Debezium, and keeps a column hidden', {
  ...skipUnless(
    FOLDER !== undefined && MYSQLD !== undefined,
    'LOUPE_JAVA_PLUGINS or LOUPE_MYSQLD is not set',
  ),
  timeout: scaleTimeout(600_000),
}, async () => {
  const folder = new JavaFolder(FOLDER ?? '')
  const [mysql, connect] = await Promise.all([
    startMysql('MySql'),
    openConnectFixture({ java: { folder: folder.path } }),
  ])
  onTestFinished(() => connect.close().finally(mysql.stop), SOON.timeout)
  await mysql.query(
    'SET GLOBAL binlog_row_metadata = MINIMAL',
    'CREATE TABLE people (id int PRIMARY KEY, ssn text)',
    "INSERT INTO people VALUES (1, 'secret')",
  )
  const draft = {
    ...mysql.captureConfig,
    'database.server.id': '9',
    'topic.prefix': 'a',
    'column.blacklist': '.*[.]ssn',
  }
  const { body } = await connect.call('PUT /connectors/people/config', draft)
  const [, error = ''] = String(body.message).split('\n')
  expect(error).toContain('Run SET PERSIST binlog_row_metadata = FULL.')
  const validation = await connect.call('PUT /connector-plugins/MySqlConnector/config/validate', {
    ...draft,
    name: 'people',
  })
  expect(JSON.stringify(validation.body)).toContain('"unsupported":{"original_class":null}')
  const config = {
    ...draft,
    transforms: 'h',
    'transforms.h.type': 'io.debezium.transforms.ExtractChangedRecordState',
    'transforms.h.header.changed.name': 'changed',
  }
  const offer = offerOriginal(config, {
    converters: {},
    javaClasses: [],
    bootstrapServers: connect.cluster.bootstrap,
  })
  for (const source of offer.plugins ?? []) await addJavaPlugin(folder, source)
  await connect.put('people', withSettings(config, offer.settings))
  const readRows = async () =>
    (await connect.read('a.shop.people')).map(({ value }) => JSON.parse(value ?? '').payload.after)
  await expect.poll(readRows, SOON).toEqual([{ id: 1 }])
  await mysql.query('INSERT INTO people VALUES (2, 2)')
  await expect.poll(readRows, SOON).toEqual([{ id: 1 }, { id: 2 }])
})
