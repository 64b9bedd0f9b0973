/** The forms for schemas, SQL and Kafka Connect. */
import {
  apply,
  avroRecord,
  removeConnections,
  saveConnection,
  subject,
  topic,
  waitForJobs,
} from '../objects.ts'
import { fill, findCell, press, type Recipes, type Step, write } from '../recipe.ts'
import { expect, SLOW } from '../waits.ts'

const APPLY = 'changes.apply'
const ON_SUBJECT = { setUp: [subject], route: 'schemas/$' }
const EVOLVING = { setUp: [subject], route: 'schemas/$?tab=evolve' }
const FIELD = { name: 'cents', type: 'int' }
const COMPATIBLE_DRAFT = [write(avroRecord({ ...FIELD, default: 0 }))]

const NEW_QUERY = { route: 'sql', prepare: ['New query', 'tab:Batch*', write('SELECT 1 AS id;')] }
const WITH_RESULT = { ...NEW_QUERY, prepare: [...NEW_QUERY.prepare, press('ControlOrMeta+Enter')] }

const stream: Step = async ({ client, name }) => {
  const text = `CREATE STREAM ${name} (id INT) WITH (KAFKA_TOPIC = '${name}', VALUE_FORMAT = 'JSON');`
  const script = { connectionId: 'local', text, start: 0, end: text.length, startAt: 'earliest' } as const
  expect(await client.ksql.execute(script)).toMatchObject({ problem: null })
}
const COUNT = 'CREATE TABLE $_n AS SELECT id, COUNT(*) AS n FROM $ WINDOW TUMBLING (SIZE 1 DAY) GROUP BY id;'
const STREAMING = { setUp: [topic(), stream], route: 'streams', prepare: ['New query', write(COUNT)] }
const DRY_RUN = { ...STREAMING, prepare: [...STREAMING.prepare, 'Dry run'] }

const SINK = {
  'connector.class': 'FileStreamSink',
  topics: '$',
  file: '$.txt',
  'key.converter': 'StringConverter',
  'value.converter': 'StringConverter',
}
const sink = (config = {}) =>
  apply({
    type: 'saveConnector',
    connector: '$',
    config: { name: '$', ...SINK, ...config },
    createAs: 'RUNNING',
  })
const ON_CONNECTOR = { setUp: [topic(), sink()], route: 'connect/$' }
const stopAtEnd: Step = async (bench) => {
  const connector = { connectionId: 'local', connector: bench.name }
  await expect.poll(() => bench.client.connect.offsets(connector), SLOW).toHaveLength(1)
}
const stop = apply({ type: 'connectorState', connector: '$', state: 'STOPPED' })
const pasted = (config: object) => ({
  route: 'new-connector',
  prepare: [fill('Config to paste', JSON.stringify({ name: '$', ...config })), 'Use this config'],
})
const NEW_SINK = { setUp: [topic()], ...pasted(SINK) }

/** Stands in for the Java worker, which needs a JDK and downloads. */
const JAVA_MOCKS = {
  'javaPlugins.status': () => ({
    isStarting: false,
    running: null,
    problem: null,
    plugins: [
      {
        id: 'a',
        source: 'a:b:1',
        classes: [{ name: 'a.Sink', type: 'sink' }],
        isChecked: true,
        problem: null,
        connectors: [],
      },
    ],
  }),
  'javaPlugins.setup': () => ({ settings: {}, problem: null, downloadBytes: 0 }),
  ...Object.fromEntries(
    ['add', 'control', 'configure', 'remove'].map((method) => [`javaPlugins.${method}`, () => ({})]),
  ),
}
const JAVA = { route: 'new-connector', mocks: JAVA_MOCKS }

export const PIPELINE_RECIPES: Recipes = {
  'schemas/new-schema': { route: 'schemas', open: ['New schema'], values: { Subject: '$' } },
  'schemas/schema-editor': {
    route: 'schemas',
    prepare: ['New schema', fill('Subject', '$'), 'Write schema'],
  },
  'schemas/compatibility': {
    ...ON_SUBJECT,
    open: ['Schema actions > Change compatibility', 'radio:None*'],
    sends: APPLY,
    changes: '+ subject $ [1] NONE',
  },
  'schemas/delete': {
    ...ON_SUBJECT,
    open: ['Schema actions > Delete subject'],
    sends: APPLY,
    changes: '- subject $ [1] BACKWARD',
  },
  'schemas/restore': {
    setUp: [subject, ({ stock, name }) => stock.callRegistry(`/subjects/${name}`, 'DELETE')],
    route: 'schemas/$',
    open: ['Schema actions > Restore'],
    sends: APPLY,
    changes: '+ subject $ [2] BACKWARD',
  },
  'schemas/register': {
    ...EVOLVING,
    prepare: COMPATIBLE_DRAFT,
    open: ['Register version 2'],
    sends: APPLY,
    changes: '+ subject $ [1,2] BACKWARD',
  },
  'schemas/register-verdict': {
    ...EVOLVING,
    prepare: [write(avroRecord(FIELD))],
    open: ['Register version 2'],
  },
  'schemas/discard-draft': { ...EVOLVING, prepare: COMPATIBLE_DRAFT, open: ['Discard draft'] },
  'schemas/references-of-the-draft': { ...EVOLVING, open: ['Add references…'] },

  'sql/editor': { ...NEW_QUERY, submit: 'Run *' },
  'sql/history': { ...WITH_RESULT, open: ['History', (bench) => findCell(bench, 'SELECT 1').click()] },
  'sql/row': {
    ...WITH_RESULT,
    open: [({ page }) => page.getByRole('grid', { name: 'Result' }).getByRole('gridcell').first().dblclick()],
  },
  'sql/export': { ...WITH_RESULT, open: ['Export > CSV'], values: { File: '$.csv' }, sends: 'sql.export' },
  'sql/produce': {
    ...WITH_RESULT,
    setUp: [topic()],
    open: ['Export > Produce to a topic'],
    values: { Topic: '$' },
    sends: 'sql.produce',
    changes: '+ offsets $/0 0-3',
    tearDown: [waitForJobs],
  },
  'sql/save-query': { ...NEW_QUERY, open: ['Save'], values: { Name: '$' }, sends: 'sql.save' },
  'sql/delete-the-saved-query': {
    ...NEW_QUERY,
    prepare: [
      ...NEW_QUERY.prepare,
      'Save',
      fill('Name', '$'),
      'Save',
      ({ page, name }) => page.getByText(`${name}.sql`).waitFor(),
    ],
    open: ['More actions > Delete the saved query'],
    sends: 'sql.save',
  },
  'sql/delete-all-snapshots': {
    route: 'sql',
    open: ['More actions > Delete all snapshots'],
    sends: 'sql.deleteSnapshots',
  },
  // Without a Flink SQL Gateway, the dialog only shows the translation.
  'sql/run-on-flink': { ...STREAMING, open: ['Run on Flink…'], submit: null },
  'sql/dry-run-input': { ...DRY_RUN, open: ['Newest *'] },
  'sql/breakpoint': { ...DRY_RUN, open: ['Break on'], values: { Key: 'one' } },
  'sql/advance-time': { ...DRY_RUN, open: ['Advance stream time'] },
  'sql/review': {
    ...DRY_RUN,
    open: ['Review and apply'],
    sends: 'ksql.execute',
  },

  'connect/connector-editor': { ...NEW_SINK, submit: 'Create connector', tearDown: ['Start over'] },
  'connect/save': { ...NEW_SINK, open: ['Create connector'], sends: APPLY, changes: '+ connector $ ON' },
  'connect/connector-actions': {
    ...ON_CONNECTOR,
    open: ['Pause'],
    sends: APPLY,
    changes: '+ connector $ PAUSED',
  },
  'connect/selected-connectors': {
    ...ON_CONNECTOR,
    route: 'connect',
    prepare: [({ page, name }) => page.getByRole('row', { name }).getByRole('checkbox').click()],
    open: ['Pause…'],
    sends: APPLY,
    changes: '+ connector $ PAUSED',
  },
  'connect/change-offsets': {
    setUp: [topic(), sink({ 'offset.flush.interval.ms': '100' }), stopAtEnd, stop],
    route: 'connect/$?tab=offsets',
    open: ['Reset all'],
    sends: APPLY,
  },
  'connect/stack-trace': {
    setUp: [topic('$', ['no JSON']), sink({ 'value.converter': 'JsonConverter' })],
    route: 'connect/$',
    open: ['Stack trace'],
  },
  'connect/snapshot-tables': {
    ...ON_CONNECTOR,
    open: ['Connector menu > Snapshot tables'],
    values: { Tables: 'public.orders' },
    sends: APPLY,
    // Stands in for a connector that captures a database.
    mocks: {
      'connect.describe': (output) => ({
        ...output,
        recordsPerSec: 0,
        config: { 'connector.class': 'PostgresConnector' },
      }),
      [APPLY]: () => [{ target: 'snapshot', state: 'done', error: null, undo: null }],
    },
  },
  'connect/own-worker': {
    route: async (bench) => `/c/${await saveConnection(bench)}/connect`,
    open: ['Run connectors on this machine'],
    sends: 'javaPlugins.setOwnWorker',
    isSlow: true,
    tearDown: [removeConnections],
  },
  'connect/choose-the-plugin': {
    ...pasted({ 'connector.class': 'com.example.Sink' }),
    open: ['Add a Java plugin'],
    tearDown: ['Start over'],
  },
  'connect/add-a-java-plugin': {
    ...JAVA,
    open: ['Get MongoDB'],
    sends: 'javaPlugins.add javaPlugins.control',
  },
  'connect/add-jar': { ...JAVA, open: ['Menu of a:b:1 > Add a jar'] },
  'connect/remove-plugin': { ...JAVA, open: ['Menu of a:b:1 > Remove'], sends: 'javaPlugins.remove' },
  'connect/java-settings': { ...JAVA, open: ['Java settings'], sends: 'javaPlugins.configure' },
  'connect/log-of-the-java-worker': { ...JAVA, open: ['Log'] },
}
