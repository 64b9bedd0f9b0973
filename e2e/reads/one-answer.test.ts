/** The window, the command, SQL and an assistant get the same data and the same kinds of caveat. */
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest'
import { WAIT_TIMEOUT_MS } from '#broker/testing/time-limits'
import type { Caveat } from '#contract/caveat'
import { type ConnectionId, LOCAL_CONNECTION_ID } from '#contract/values'
import { loadCommands } from '../../electron/cli/commands.ts'
import { TOOLS } from '../../electron/cli/mcp/server.ts'
import { KAFKA_TABLES } from '../../electron/engines/sql/kafka-tables.ts'
import { EXCUSED, QUESTIONS, type Question, SCHEMA } from '../../electron/testing/answers/questions.ts'
import { createTestClient } from '../../electron/testing/copy-fixture.ts'
import {
  fillCluster,
  grant,
  saveConnection,
  startLoupeListeners,
  TEAM_RULES,
} from '../../electron/testing/rights/shared-cluster.ts'
import { type Surfaces, startSurfaces } from '../../electron/testing/surfaces.ts'

const resources = new AsyncDisposableStack()
const ids = new Map<string, ConnectionId>([['the local cluster', LOCAL_CONNECTION_ID]])
const questions = Object.entries(QUESTIONS)
let app: Surfaces

beforeAll(async () => {
  const listeners = resources.adopt(await startLoupeListeners(), async (each) => {
    await each.stop()
  })
  const owner = resources.adopt(await fillCluster(listeners), (each) => each.close())
  await grant(owner, 'developer', [
    ...TEAM_RULES,
    ...(['CREATE', 'ALTER_CONFIGS'] as const).map((each) => ['ALLOW', each, 'TOPIC', 'team.'] as const),
    ...(['ALTER', 'ALTER_CONFIGS'] as const).map(
      (each) => ['ALLOW', each, 'CLUSTER', 'kafka-cluster'] as const,
    ),
  ])
  app = await startSurfaces(resources, 1_000)
  ids.set(
    'all rights',
    await saveConnection(app.client, 'Owner', { bootstrap: listeners.open, addresses: {} }),
  )
  const secured = { bootstrap: listeners.secured, addresses: {} }
  ids.set('few rights', await saveConnection(app.client, 'Team', secured, 'developer'))
  for (const id of ids.values()) await app.allowAssistants(id, 'change')

  const local = resources.adopt(createTestClient(await app.startLocalCluster()), (each) => each.close())
  await local.admin.createTopics([{ name: 'orders', partitionCount: 1, replicationFactor: 1 }])
  await local.producer().send({ topic: 'orders', key: null, value: Buffer.from('{}') })
  await local.admin.alterGroupOffsets('billing', [{ topic: 'orders', partition: 0, offset: 0 }])
  const schema = { type: 'AVRO' as const, text: SCHEMA, references: [] }
  const change = { type: 'registerSchema', subject: 'orders-value', schema } as const
  await app.client.changes.apply({ connectionId: LOCAL_CONNECTION_ID, changes: [{ change }] })
})
afterAll(() => resources.disposeAsync())

async function compare({ window, command, sql, tool, asksMore = [] }: Question, connectionId: ConnectionId) {
  const summarize = (rows: unknown[][], caveats: readonly Caveat[]) => ({
    rows: rows.map((row) => row.map(String).join(' | ')).toSorted(),
    codes: new Set(caveats.filter(({ effect }) => effect !== 'advice').map(({ code }) => code)),
  })
  // They ask together, because a reader waits a moment for the open transaction of the cluster to end.
  const [seen, ofCommand, ofTool, ofSql] = await Promise.all([
    window(app.client, { connectionId }),
    command && app.command(connectionId, command[0].split(' ')),
    tool && app.tool(connectionId, tool[0], tool[1]),
    sql === undefined ? undefined : app.tool(connectionId, 'run_sql', { query: sql, scope: 'all' }),
  ])
  const expected = summarize(seen.rows, seen.caveats ?? [])
  expect(expected.rows).not.toEqual([])
  const check = (place: (typeof asksMore)[number], rows: unknown[][], caveats: readonly Caveat[]) => {
    const answer = summarize(rows, caveats)
    if (asksMore.includes(place) && !expected.codes.has('hidden')) answer.codes.delete('hidden')
    expect(answer, place).toEqual(expected)
  }
  if (command && ofCommand) check('command', command[1](ofCommand.json), ofCommand.caveats)
  if (tool && ofTool) check('tool', tool[2](ofTool.json), ofTool.caveats)
  if (ofSql) check('sql', ofSql.json.rows, ofSql.caveats)
}

describe.each(['all rights', 'few rights', 'the local cluster'])('with %s', (login) => {
  const isLocal = login === 'the local cluster'
  it.each(questions.filter(([, question]) => (question.isLocal ?? false) === isLocal))(
    '%s',
    (_, question) => {
      const ask = () => compare(question, ids.get(login) ?? expect.fail('no connection'))
      // The first samples of the local cluster take some seconds, and more follow.
      return isLocal ? vi.waitFor(ask, { timeout: WAIT_TIMEOUT_MS, interval: 500 }) : ask()
    },
  )
})

it('asks or excuses every command, tool and table', async () => {
  const nameOf = ({ usage }: { usage: string }) => usage.split(' ')[0] ?? ''
  const commands = (await loadCommands()).flatMap((each) =>
    'commands' in each ? each.commands.map((sub) => `${nameOf(each)} ${nameOf(sub)}`) : nameOf(each),
  )
  const lines = questions.flatMap(([, { command, tool }]) => [command?.[0], tool?.[0]])
  // The statements of the table go through `run_sql`, and `loupe sql` makes the same call.
  const isAsked = (name: string) =>
    [...lines, 'sql', 'run_sql'].some((line) => `${line} `.startsWith(`${name} `))
  expect([...commands, ...TOOLS.map(({ name }) => name)].filter((name) => !isAsked(name)).toSorted()).toEqual(
    Object.values(EXCUSED)
      .join()
      .split(',')
      .map((name) => name.trim())
      .toSorted(),
  )
  const statements = questions.map(([, { sql }]) => `${sql} `).join()
  expect(KAFKA_TABLES.filter(({ name }) => !statements.includes(`kafka.${name} `))).toEqual([])
})
