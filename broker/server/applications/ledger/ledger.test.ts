import { expect, it } from 'vitest'
import { SeededRandom } from '../../../base/random.ts'
import { DAY_MS } from '../../../base/units.ts'
import { toApplicationName } from '../../../model/applications/client-name.ts'
import type { ClientReport, GroupChange, Tally } from '../../../model/applications/messages.ts'
import { listSeeds } from '../../../testing/case-counts.ts'
import { createIdentity } from '../../../testing/client-identity.ts'
import { listFindings } from '../findings/list-findings.ts'
import { MAX_TALLIES } from '../tallies.ts'
import { MAX_PARTS } from './applications.ts'
import { listApplicationGaps } from './describe-application.ts'
import { Ledger } from './ledger.ts'

const BROKER = {}
const write = (detail: string, atMs: number, subject = 'orders'): Tally => ({
  kind: 'write',
  subject,
  detail,
  count: 1,
  amount: 1,
  firstAtMs: atMs,
  lastAtMs: atMs,
})

function createLedger() {
  const ledger = new Ledger()
  const report = (fields: Partial<ClientReport>) =>
    ledger.add(
      BROKER,
      {
        clients: [
          {
            identity: createIdentity('shop'),
            connectionCount: 0,
            tallies: [],
            isIncomplete: false,
            keys: [],
            reads: [],
            commits: [],
            ...fields,
          },
        ],
        observations: [],
      },
      0,
    )
  const change = (event: GroupChange) =>
    ledger.add(BROKER, { clients: [], observations: [{ ...event, atMs: 1 }] }, 1)
  const listKinds = () =>
    ledger.applications.all
      .flatMap((application) => listFindings({ application, ledger, nowMs: 0, periodMs: DAY_MS }))
      .map(({ kind }) => kind)
  return { ledger, report, change, listKinds }
}

it.each(listSeeds(20))(
  'counts the records that are read again like a set of offsets, with seed %i',
  (seed) => {
    const random = new SeededRandom(seed)
    const { ledger, report } = createLedger()
    const deliveries: string[] = []
    for (let index = 0; index < 30; index += 1) {
      const range = {
        topic: 'orders',
        topicId: 'id',
        partition: random.below(3),
        offset: random.below(100),
        recordCount: 6 + random.below(10),
      }
      for (let delta = 0; delta < range.recordCount; delta += 1)
        deliveries.push(`${range.partition} ${range.offset + delta}`)
      report({
        reads: [
          {
            logStartOffset: 0,
            ...range,
            endOffset: range.offset + range.recordCount,
            lastRecordOffset: 0,
            atMs: 0,
          },
        ],
      })
    }
    expect(ledger.applications.get('shop')?.tallies.total('readAgain').amount).toBe(
      deliveries.length - new Set(deliveries).size,
    )
  },
)

it('keeps a writer through 20,000 other client ids, and says what it has dropped', () => {
  const { ledger, report } = createLedger()
  report({ tallies: Array.from({ length: MAX_TALLIES + 1 }, (_, index) => write('all', 0, `topic${index}`)) })
  for (let index = 0; index < 20_000; index += 1) report({ identity: createIdentity(`random${index}`) })
  expect(ledger.applications.all).toHaveLength(MAX_PARTS)
  expect(ledger.gaps).toEqual([expect.stringContaining('forgotten')])
  expect(ledger.applications.all.flatMap(listApplicationGaps)).toEqual([
    expect.stringContaining('shop needs more'),
  ])
})

it('names the first record of a member that never commits', () => {
  const { ledger, report } = createLedger()
  const range = { topic: 'orders', topicId: 'id', partition: 2, logStartOffset: 0, recordCount: 1, atMs: 1 }
  report({
    tallies: [
      { ...write('', 1, 'g'), kind: 'member' },
      { ...write('orders', 1, 'g'), kind: 'subscribed' },
      { ...write('', 1), kind: 'read' },
    ],
    reads: [7, 8].map((offset) => ({ ...range, offset, endOffset: offset + 1, lastRecordOffset: offset })),
  })
  expect(
    ledger.applications.all.flatMap((application) =>
      listFindings({ application, ledger, nowMs: 1, periodMs: DAY_MS }),
    ),
  ).toMatchObject([{ kind: 'never-commits', evidence: expect.stringContaining('offset 7 of orders-2.') }])
})

it('clears a finding after the fix, but not while another instance still has the fault', () => {
  const { report, listKinds } = createLedger()
  report({ tallies: [write('1', 1), write('idempotent', 2)] })
  expect(listKinds()).toEqual([])
  report({ tallies: [write('1', 3), write('idempotent', 4)] })
  expect(listKinds()).toEqual(['acks-1'])
})

it.each([
  ['left', ['rebalance-loop']],
  ['removed', []],
  [null, []],
] as const)('judges six joins whose members have %s', (exit, kinds) => {
  const { report, change, listKinds } = createLedger()
  report({ tallies: [{ ...write('', 1, 'g'), kind: 'member' }] })
  for (const memberId of 'abcdef') {
    change({
      type: 'join',
      group: 'g',
      memberId,
      identity: createIdentity('shop'),
      connection: memberId,
      instanceId: null,
      generation: null,
      topics: ['orders'],
      partitionCount: 6,
      rebalanceTimeoutMs: 1_000,
      reason: '',
    })
    if (exit !== null) change({ type: exit, group: 'g', memberId, reason: '' })
  }
  expect(listKinds()).toEqual(kinds)
})

it.each([
  ['billing-2', 'billing'],
  ['s3', 's3'],
  ['-1', '-1'],
  ['', '(no client id)'],
  ['count-0f8fad5b-d9cb-469f-a165-70867728950e-StreamThread-1-producer', 'count'],
  ['count-0f8fad5b-d9cb-469f-a165-70867728950e-admin', 'count'],
  ['count-0f8fad5b-d9cb-469f-a165-70867728950e-StateUpdater-1-restore-consumer', 'count'],
  ['shop-admin', 'shop-admin'],
])('folds the client id "%s" into %s', (clientId, name) => {
  expect(toApplicationName(clientId)).toBe(name)
})
