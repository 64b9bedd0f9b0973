/** One side of a mirror is read with a login that sees only some topics. With kept names, one cluster is both sides. */

import { afterAll, beforeAll, expect, it } from 'vitest'
import type { Drill } from '#contract/kafka/mirror'
import {
  fillCluster,
  grant,
  type Listeners,
  PASSWORD,
  startLoupeListeners,
  TEAM_RULES,
} from '../../testing/rights/shared-cluster.ts'
import { type MirrorView, MirrorViews, type SideName } from './mirror-view.ts'
import { readStatus } from './read-status.ts'
import { runDrill } from './run-drill.ts'
import { verifyMirror } from './verify-mirror.ts'

const HIDDEN = 'Limited: You see only the topics'
const resources = new AsyncDisposableStack()
let listeners: Listeners

function openView(limitedSide: SideName, topics: string): MirrorView {
  const sasl = { mechanism: 'SCRAM-SHA-256', username: 'dev', password: PASSWORD } as const
  const toSide = (side: SideName) =>
    side === limitedSide
      ? {
          name: 'Limited',
          address: {
            bootstrapServers: [listeners.secured],
            access: { sasl, tls: null },
            schemaRegistry: null,
          },
        }
      : { name: 'Open', address: { bootstrapServers: [listeners.open], access: null, schemaRegistry: null } }
  const config = {
    topics,
    'source.cluster.alias': 'east',
    'target.cluster.alias': 'west',
    'replication.policy.class': 'org.apache.kafka.connect.mirror.IdentityReplicationPolicy',
  }
  const call = {
    source: toSide('source'),
    target: toSide('target'),
    config,
    storedPositions: {},
    syncsGroupOffsets: false,
  }
  const view = new MirrorViews().open(call, new AbortController().signal)
  resources.defer(() => view.memory.clients.close())
  return view
}

async function readLast<Item>(items: AsyncIterable<Item>): Promise<Item | undefined> {
  let last: Item | undefined
  for await (const item of items) last = item
  return last
}

beforeAll(async () => {
  listeners = resources.adopt(await startLoupeListeners(), async (each) => {
    await each.stop()
  })
  const owner = resources.adopt(await fillCluster(listeners), (each) => each.close())
  await grant(owner, 'dev', [
    ...TEAM_RULES,
    ...['mm2-offset-syncs.', 'east.', 'heartbeats'].map((name) => ['ALLOW', 'READ', 'TOPIC', name] as const),
  ])
})

afterAll(() => resources.disposeAsync())

it('says that topics of the source may be hidden, unless it sees all that the mirror names', async () => {
  const readCaveats = async (topics: string) =>
    JSON.stringify((await readStatus(openView('source', topics))).caveats)
  expect(await readCaveats('.*')).toContain(HIDDEN)
  expect(await readCaveats('team.orders,other.payments')).toContain(HIDDEN)
  expect(await readCaveats('team.orders, team.audit')).not.toContain(HIDDEN)
})

it('lists only the topics that it has copied while the source is down', async () => {
  const { call } = openView('source', '.*')
  const view = new MirrorViews().open(
    {
      ...call,
      source: { name: 'East', address: 'East is stopped.' },
      storedPositions: { 'team.orders/0': { offset: 1, topicIds: { source: null, target: null } } },
    },
    new AbortController().signal,
  )
  resources.defer(() => view.memory.clients.close())
  expect((await readStatus(view)).topics.map(({ topic }) => topic)).toEqual(['team.orders'])
})

it('does not call the records of a hidden copy missing', async () => {
  const report = await readLast(verifyMirror(openView('target', 'team.orders,other.payments')))
  expect(report).toMatchObject({
    topics: [{ topic: 'team.orders', equal: 6 }],
    findings: [],
    caveats: [
      {
        code: 'hidden',
        message: expect.stringMatching(/^other.payments /),
      },
    ],
  })
})

it('does not call the records of a hidden copy lost', async () => {
  const view = openView('target', 'other.payments')
  const report: Drill = {
    startMs: 0,
    isDone: false,
    hasStoppedSource: false,
    progressRatio: 0,
    steps: [],
    topics: [],
    groups: [],
    findings: [],
    caveats: [],
  }
  const result = await readLast(
    runDrill(view, { ...view.call, note: null, stoppedAtMs: null, groupIds: [], report }),
  )
  expect(result?.topics).toEqual([])
  expect(result?.caveats).toContainEqual(
    expect.objectContaining({ code: 'hidden', message: expect.stringMatching(/^other.payments /) }),
  )
})
