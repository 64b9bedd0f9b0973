import { expect, it } from 'vitest'
import { SeededRandom } from '../../../base/random.ts'
import type { Assignment } from '../../../model/applications/application.ts'
import type { TallyKind } from '../../../model/applications/messages.ts'
import { listSeeds } from '../../../testing/case-counts.ts'
import { createIdentity } from '../../../testing/client-identity.ts'
import { applyAssignment } from '../control/assignments.ts'
import { listFixes } from '../findings/fixes.ts'
import { Ledger } from './ledger.ts'

const BROKER = {}

/** One connection: its client id, what the broker knows of it, and its counters as `kind subject detail`. */
type Client = readonly [id: string, traits: Parameters<typeof createIdentity>[1], ...facts: string[]]

const java = (login = 'ANONYMOUS', anchor = '') => ({ software: 'apache-kafka-java', login, anchor })
const member = (group: string, topic: string) => [
  `member ${group}`,
  `subscribed ${group} ${topic}`,
  `read ${topic}`,
]

/** Each program is one application, whatever else is connected. */
const PROGRAMS: Readonly<Record<string, (name: string) => Client[]>> = {
  spring: (name) => [
    [`${name}-admin-0`, java()],
    [`${name}-producer-1`, java(), `write ${name}.out`],
    [`consumer-${name}-1`, java(), ...member(name, 'orders'), 'read orders'],
    [`consumer-${name}-retry-1000-2`, java(), ...member(`${name}-retry-1000`, 'orders-retry-1000')],
    [`consumer-${name}-dlt-3`, java(), ...member(`${name}-dlt`, 'orders-dlt')],
  ],
  'java with a login': (name) => [
    ['producer-1', { ...java(), login: null }],
    ['producer-1', java(name, `writes ${name}.out`), `write ${name}.out`],
    ['adminclient-1', java(name)],
    [`consumer-${name}-1`, java(name), ...member(name, 'orders')],
  ],
  'java with transactions': (name) => [
    [`producer-tx${name}`, java(), `transaction tx${name}`, `transactionCommit ${name}`, `write ${name}.out`],
    [`consumer-${name}-1`, java(), ...member(name, 'orders')],
  ],
  'two ids in one group': (name) => [
    [`${name}-blue`, {}, ...member(name, 'orders'), `write ${name}.out`],
    [`${name}-green`, {}, ...member(name, 'orders')],
  ],
  'in a group of others': (name) => [[name, {}, ...member('default', `${name}.in`), `write ${name}.out`]],
  'the super user': (name) => [[name, { login: 'admin' }, `write ${name}.out`]],
  'a default id': (name) => [
    ['kafkajs', { anchor: `group ${name}` }, ...member(name, `${name}.in`)],
    ['kafkajs', { anchor: `reads ${name}.in` }, `read ${name}.in`],
    ['kafkajs', { anchor: `transactional id ${name}` }, `transactionCommit ${name}`, `write ${name}.out`],
  ],
  'a default id with a login': (name) => [
    ['rdkafka', { login: null }],
    ['rdkafka', { login: name, anchor: `writes ${name}.out` }, `write ${name}.out`],
    ['rdkafka', { login: name }],
  ],
}

function createLedger() {
  const assignments = new Map<string, string>()
  const ledger = new Ledger(assignments)
  let nowMs = 0
  const report = ([id, traits, ...facts]: Client, connectionCount = 1) => {
    nowMs += 1
    const tallies = facts.map((fact) => {
      const [kind, subject = '', detail = ''] = fact.split(' ')
      // The tests name only kinds that exist.
      return {
        kind: kind as TallyKind,
        subject,
        detail,
        count: 1,
        amount: 1,
        firstAtMs: nowMs,
        lastAtMs: nowMs,
      }
    })
    const rest = { connectionCount, tallies, isIncomplete: false, keys: [], reads: [], commits: [] }
    ledger.add(
      BROKER,
      { clients: [{ identity: createIdentity(id, traits), ...rest }], observations: [] },
      nowMs,
    )
  }
  const assign = (assignment: Assignment) => {
    const next = applyAssignment(assignments, assignment, ledger.applications)
    assignments.clear()
    for (const [name, application] of next) assignments.set(name, application)
    ledger.applications.regroup()
  }
  const listWrites = () =>
    Object.fromEntries(
      ledger.applications.all.map(({ name, tallies }) => [name, tallies.total('write').amount]),
    )
  return { applications: ledger.applications, report, assign, listWrites }
}

it.each(listSeeds(200))(
  'finds generated programs and their records in any order of reports, seed %i',
  (seed) => {
    const random = new SeededRandom(seed)
    const kinds = Object.values(PROGRAMS)
    const programs = Array.from({ length: 1 + random.below(6) }, (_, index) => {
      const name = `app${'abcdef'[index]}`
      return {
        name,
        clients: kinds[random.below(kinds.length)]?.(name) ?? [],
        repeatCount: 1 + random.below(3),
      }
    })
    const reports = programs.flatMap(({ clients, repeatCount }) =>
      Array.from({ length: repeatCount }, () => clients).flat(),
    )
    const { applications, report } = createLedger()
    while (reports.length > 0)
      for (const client of reports.splice(random.below(reports.length), 1)) report(client)

    expect(applications.all).toHaveLength(programs.length)
    for (const { name, clients, repeatCount } of programs) {
      const owners = clients
        .map(([id, traits]) => createIdentity(id, traits))
        .flatMap(({ login, part }) => (login === null ? [] : applications.parts.get(part)?.application))
      expect(new Set(owners).size, name).toBe(1)
      expect(owners[0]?.logins).toHaveLength(1)
      expect(owners[0]?.tallies.list('write')).toMatchObject([
        { subject: `${name}.out`, amount: repeatCount },
      ])
      expect(
        owners[0]?.timeline.read({ toMs: 999, periodMs: 1_000, maxCount: 1 }).steps[0]?.writtenCount,
      ).toBe(repeatCount)
      expect(owners[0]?.name).toMatch(new RegExp(`^${name}$|^(kafkajs|rdkafka)( \\(${name}\\))?$`))
    }
  },
)

it('makes one application of a Connect worker, and gives it the settings of Connect', () => {
  const { applications, report, listWrites } = createLedger()
  report(['adminclient-1', java()])
  for (const id of ['configs', 'offsets', 'statuses', 'shared-admin']) report([`pipes-${id}`, java()])
  report(['connect-127.0.0.1:8083', java(), 'worker pipes', 'member pipes'])
  report(['connector-producer-files-0', java(), 'write lines'])
  report(['connector-consumer-archive-0', java(), ...member('connect-archive', 'lines')])
  expect(listWrites()).toEqual({ pipes: 1 })
  expect(applications.find('connector-producer-files').flatMap((each) => listFixes('acks-1', each))).toEqual([
    { library: 'Kafka Connect', setting: 'producer.override.acks=all', minVersion: '2.3' },
  ])
})

it('does not join applications through a tool that has set their offsets', () => {
  const { report, listWrites } = createLedger()
  for (const name of ['billing', 'shipping']) {
    report(['setup', {}, `member ${name}`, `subscribed ${name} orders`, 'write orders'])
    report([name, {}, ...member(name, 'orders')])
  }
  expect(listWrites()).toEqual({ setup: 2, billing: 0, shipping: 0 })
})

it('gives the writes of a default id to a group only if no other group can have made them', () => {
  const { report, listWrites } = createLedger()
  const reader = (group: string, topic: string): Client => [
    'sarama',
    { anchor: `group ${group}` },
    ...member(group, topic),
  ]
  report(reader('first', 'orders'), 0)
  report(reader('second', 'orders'))
  report(['sarama', { anchor: 'writes invoices' }, 'write invoices'])
  expect(listWrites()).toEqual({ sarama: 1 })
  report(reader('third', 'payments'))
  expect(listWrites()).toEqual({ 'sarama (first)': 0, 'sarama (third)': 0, 'sarama (no group)': 1 })
})

it('moves the history with a correction, and never joins two logins', () => {
  const { report, assign, listWrites } = createLedger()
  assign({ application: 'billing', clients: ['producer-1'] })
  report(['consumer-billing-1', java(), ...member('billing', 'orders')])
  report(['producer-1', java('ANONYMOUS', 'writes invoices'), 'write invoices'])
  for (const id of ['shop-web', 'shop-feeder']) report([id, { login: 'shop' }, 'write orders'])
  expect(listWrites()).toEqual({ billing: 1, shop: 2 })
  assign({ application: 'feeder', parts: ['shop-feeder (login shop)'] })
  expect(listWrites()).toEqual({ billing: 1, shop: 1, feeder: 1 })
  expect(() => assign({ application: 'billing', clients: ['shop'] })).toThrow(
    'log in as shop and as ANONYMOUS',
  )
  assign({ application: null, clients: ['feeder', 'billing'] })
  expect(listWrites()).toEqual({ 'consumer-billing': 0, producer: 1, shop: 2 })
})

it('keeps an assigned name for its application, also if the rules give it to an older one', () => {
  const { report, assign, listWrites } = createLedger()
  report(['sarama', { login: 'shop', anchor: 'writes orders' }, 'write orders'])
  report(['billing', {}, 'write invoices', 'write receipts'])
  assign({ application: 'sarama (shop)', clients: ['billing'] })
  report(['sarama', { login: 'bank', anchor: 'writes payments' }, 'write payments'])
  expect(listWrites()).toEqual({ 'sarama (shop)': 2, 'sarama (shop) (2)': 1, 'sarama (bank)': 1 })
})

it('undoes the assignment of an application with a login by its client id', () => {
  const { report, assign, listWrites } = createLedger()
  report(['gateway', { login: 'admin', anchor: 'writes orders' }, 'write orders'])
  assign({ application: 'billing', clients: ['gateway'] })
  assign({ application: null, clients: ['gateway'] })
  expect(listWrites()).toEqual({ gateway: 1 })
})

it('refuses to undo a name that it does not know', () => {
  const { assign } = createLedger()
  assign({ application: 'billing', clients: ['producer-1'] })
  expect(() => assign({ application: null, clients: ['biling'] })).toThrow('named biling')
  assign({ application: null, clients: ['producer-1'] })
  expect(() => assign({ application: null, clients: ['billing'] })).toThrow('named billing')
})

it('keeps the record of a run while another program takes the same default id', () => {
  const { applications, report } = createLedger()
  report(['kafkajs', { anchor: 'group billing' }, ...member('billing', 'orders')])
  report(['kafkajs', { anchor: 'writes invoices' }, 'write invoices'])
  const tested = applications.pin(applications.find('kafkajs'))
  report(['kafkajs', { anchor: 'group check' }, ...member('check', 'invoices')])
  report(['kafkajs', { anchor: 'writes invoices' }, 'write invoices'])
  expect([tested?.name, tested?.tallies.total('write').amount]).toEqual(['kafkajs (billing)', 2])
})

it.each([
  ['aiokafka-producer-1', 'unknown', [['aiokafka', undefined]]],
  ['shop@laptop (github.com/segmentio/kafka-go)', 'unknown', [['kafka-go', '0.4']]],
  ['shop', 'sarama', [['Sarama', '1.50']]],
  ['shop-producer-1', 'apache-kafka-java', [['Spring', undefined]]],
])('advises %s in the terms of its library', (id, software, expected) => {
  const { applications, report } = createLedger()
  report([id, { software }])
  const fixes = applications.all.flatMap((application) => listFixes('split-keys', application))
  expect(fixes.map(({ library, minVersion }) => [library, minVersion])).toEqual(expected)
})
