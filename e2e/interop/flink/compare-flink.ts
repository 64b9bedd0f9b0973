/** Runs queries on the built-in engine and their translations on Apache Flink, and compares the final results. */
import fs from 'node:fs'
import path from 'node:path'
import { KafkaClient } from '#broker/client'
import { systemRuntime } from '#broker/system'
import { ConnectionInput, NO_CONNECTION_SECURITY } from '#contract/app/connections'
import { ConnectionId } from '#contract/values'
import { CALL_CONTEXT, type CopyFixture, openCopyFixture } from '../../../electron/testing/copy-fixture.ts'
import { CheckFailure, expectEqual, expectText } from '../checks.ts'
import type { Program, RunContext } from '../program.ts'
import { checkFailures } from './check-failures.ts'
import { createEditorSession, type EditorSession, waitFor } from './editor-session.ts'
import { createRecords, DECLARATIONS, PERSISTENT_QUERIES, QUERIES } from './query-cases.ts'
import { type RunningFlink, startFlink } from './start-flink.ts'

const RECORDS = createRecords()

export const flinkProgram: Program = {
  name: 'Run on Flink',
  toolchain: 'flink',
  package: 'flink',
  checksDescription: `${Object.keys(QUERIES).length + PERSISTENT_QUERIES.length} translated queries with functions, windows, joins and sinks give the same final results on Loupe and on Flink; jobs are listed and stopped, and failures of statements, jobs and the gateway are explained`,
  timeoutMs: 600_000,
  isSingleBroker: true,
  run: async (run) => {
    const dataDirectory = path.join(run.folder, 'app')
    fs.mkdirSync(dataDirectory)
    const { app, services } = await openCopyFixture(dataDirectory)
    try {
      const [flink] = await Promise.all([startFlink(run), produceRecords(run)])
      const editor = await connect(services, run, flink)
      await editor.execute(DECLARATIONS)
      const failures: string[] = []
      const check = (name: string, attempt: Promise<void>) =>
        attempt.catch((error: unknown) => {
          if (!(error instanceof CheckFailure)) throw error
          failures.push(`${name}: ${error.message}`)
          run.commands.log(`\nMISMATCH ${failures.at(-1)}\n`)
        })
      for (const [name, query] of Object.entries(QUERIES)) await check(name, compareQuery(editor, query))
      for (const query of PERSISTENT_QUERIES) await check(`CREATE ${query.kind}`, compareSink(editor, query))
      await check('failures', checkFailures(editor, flink))
      if (failures.length > 0) throw new CheckFailure(`${failures.length} checks failed. ${failures[0]}`)
    } finally {
      await app.dispose()
    }
  },
}

async function produceRecords({ bootstrap }: RunContext): Promise<void> {
  const client = new KafkaClient({
    bootstrapServers: [bootstrap],
    clientId: 'flink-cases',
    runtime: systemRuntime,
  })
  try {
    const topics = new Set([...RECORDS.map(({ topic }) => topic), 'STREAM_RESULT', 'TABLE_RESULT'])
    await client.admin.createTopics(
      [...topics].map((name) => ({
        name,
        partitionCount: 1,
        replicationFactor: 1,
        configs: new Map([['retention.ms', '-1']]),
      })),
    )
    const producer = client.producer()
    await Promise.all(
      RECORDS.map(({ key, value, ...record }) =>
        producer.send({
          ...record,
          key: Buffer.from(key),
          value: value === null ? null : Buffer.from(value),
        }),
      ),
    )
    await producer.close()
  } finally {
    await client.close()
  }
}

async function connect(services: CopyFixture['services'], { bootstrap }: RunContext, flink: RunningFlink) {
  const security = { ...NO_CONNECTION_SECURITY, flinkUrl: flink.gatewayUrl, flinkWebUrl: flink.webUrl }
  const input = ConnectionInput.parse({
    name: 'Flink',
    guard: 'open',
    color: 1,
    environment: 'development',
    bootstrapServers: bootstrap,
    security,
  })
  let details = ''
  for await (const { step, detail } of services.connections.test(input, CALL_CONTEXT))
    details += `${step}: ${detail}\n`
  expectText(details, /^flink: Apache Flink 2.*\nflinkWeb: 4 of 4 task slots/m)
  return createEditorSession(
    services,
    ConnectionId.parse((await services.connections.save(input, CALL_CONTEXT)).id),
  )
}

/** The only change to a translation: its sources end with their last records, so that Flink closes all windows and the job ends. */
function bounded(sql: string): string {
  return sql.replaceAll("'read_committed'", "'read_committed',\n  'scan.bounded.mode' = 'latest-offset'")
}

function selectOnLoupe(editor: EditorSession, query: string) {
  const topics = [...query.matchAll(/(?:FROM|JOIN) (\w+)/g)].map(([, name]) =>
    name === 'placed' ? 'orders' : name,
  )
  return editor.select(query, { recordCount: RECORDS.filter(({ topic }) => topics.includes(topic)).length })
}

async function compareQuery(editor: EditorSession, select: string): Promise<void> {
  const query = select.includes(' EMIT ') ? select : `${select} EMIT CHANGES`
  const sql = await editor.translate(query)
  const [expected, actual] = await Promise.all([
    selectOnLoupe(editor, query),
    editor.select(bounded(sql), { server: 'flink' }),
  ])
  expectSameRows(actual, expected)
}

async function compareSink(
  editor: EditorSession,
  { kind, select, columns }: (typeof PERSISTENT_QUERIES)[number],
) {
  const name = `${kind}_RESULT`
  const [message = ''] = await editor.execute(
    bounded(await editor.translate(`CREATE ${kind} ${name} AS ${select}`)),
    'flink',
  )
  const job = await waitFor('the job to end', async () =>
    (await editor.jobs()).find(
      ({ id, stopStatement, problem }) =>
        message.includes(id) && (stopStatement === null || problem !== null),
    ),
  )
  expectEqual('the job', [job.name, job.state, job.problem], [`flink-${name}`, 'FINISHED', null])
  await editor.execute(
    `CREATE SOURCE ${kind} ${name} (${columns}) WITH (KAFKA_TOPIC = '${name}', VALUE_FORMAT = 'JSON')`,
  )
  expectSameRows(
    await editor.select(`SELECT * FROM ${name}`, {}),
    await selectOnLoupe(editor, `${select} EMIT CHANGES`),
  )
}

function expectSameRows(actual: readonly unknown[], expected: readonly unknown[]): void {
  if (expected.length < 2) throw new CheckFailure('Loupe has no rows, so the comparison proves nothing')
  const index = expected.findIndex((row, at) => row !== actual[at])
  if (index >= 0 || actual.length !== expected.length)
    throw new CheckFailure(
      `Loupe has ${expected.length - 1} rows and Flink ${actual.length - 1}. The first difference: ${String(expected[index])} and ${String(actual.at(index))}`,
    )
}
