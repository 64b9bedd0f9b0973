/** Runs generated sequences of requests on Apache Kafka and on Loupe, and counts the equal responses. */
import { isObject } from '#broker/base/objects'
import { findCoordinator } from '#broker/protocol/generated/find-coordinator'
import { initProducerId } from '#broker/protocol/generated/init-producer-id'
import { offsetCommit } from '#broker/protocol/generated/offset-commit'
import { readShareGroupStateSummary } from '#broker/protocol/generated/read-share-group-state-summary'
import { apis } from '#broker/protocol/generated/table'
import { brokerHandlerTable } from '#broker/server/handlers/table'
import { cleanUp, readState } from './cluster-state.ts'
import { compareExchanges } from './compare-exchanges.ts'
import { createTopic, DESCRIBE, DESCRIBE_CONFIGS, grantRights, READ } from './fixtures.ts'
import { listErrors, NAME_START, normalize } from './normalize.ts'
import { type Listeners, Peer, waitUntil } from './peer.ts'
import { type Coordinators, type Exchange, listVersions, SCHEMAS, Sequence } from './sequence.ts'
import { THEMES } from './themes.ts'

export interface ComparisonOptions {
  readonly kafka: Listeners
  readonly loupe: Listeners
  readonly seeds: readonly number[]
  /** Is part of every name. A second comparison on the same clusters needs another label. */
  readonly label?: string
  /** Receives every compared request. */
  readonly trace?: (line: string) => void
}

export interface Report {
  comparedCount: number
  equalCount: number
  /** The number of responses with each known difference, by its text. */
  readonly knownCounts: Map<string, number>
  readonly failures: { readonly seed: number; readonly text: string }[]
  /** The versions that were never compared, such as `Fetch v4`. */
  readonly missingVersions: Set<string>
}

/** The sweeps of each theme: every version as a super user, and then every action with each of these ACL operations. */
const SWEEP_OPERATIONS = [null, [DESCRIBE], [READ, DESCRIBE_CONFIGS]]

/** All other seeds pick their requests at random. */
export const SWEEP_SEEDS = Array.from({ length: THEMES.length * SWEEP_OPERATIONS.length }, (_, seed) => seed)

const STEP_COUNT = 40
const PARALLEL_SEQUENCES = 4
const MAX_SHOWN_FIELDS = 4
const MAX_SHOWN_CHARACTERS = 300

interface Side {
  readonly listeners: Listeners
  readonly coordinators: Coordinators
}

export async function runComparison(options: ComparisonOptions): Promise<Report> {
  const { seeds, label = '' } = options
  const sides = await Promise.all(
    [options.kafka, options.loupe].map((listeners) => prepare(listeners, label)),
  )
  const clientApis = apis.filter(
    ({ key }) => brokerHandlerTable.has(key) && SCHEMAS.get(key)?.internal !== true,
  )
  const report: Report = {
    comparedCount: 0,
    equalCount: 0,
    knownCounts: new Map(),
    failures: [],
    missingVersions: new Set(
      clientApis.flatMap((api) => listVersions(api).map((version) => `${api.name} v${version}`)),
    ),
  }
  const queue = seeds.values()
  const work = async () => {
    for (const seed of queue) {
      const [kafka = [], loupe = []] = await Promise.all(sides.map((side) => runSequence(side, seed, label)))
      compareTranscripts({ seed, kafka, loupe }, report, options.trace)
    }
  }
  await Promise.all(Array.from({ length: PARALLEL_SEQUENCES }, work))
  return report
}

/** Creates the internal topics, and waits for their coordinators. */
async function prepare(listeners: Listeners, label: string): Promise<Side> {
  const peer = new Peer(listeners)
  const s = new Sequence(peer, `${NAME_START}${label}-`, { group: 1, transaction: 1, sharedCommit: {} })
  await s.settle('anonymous') // the brokers must know the users
  const { name, topicId } = await createTopic(s, 'first')
  const find = async (keyType: number, key: string) => {
    const ask = () => s.call(findCoordinator, { keyType, coordinatorKeys: [key] })
    await waitUntil('there is a coordinator', async () => listErrors(await ask()).length === 0)
    return (await ask()).coordinators[0]?.nodeId ?? 1
  }
  const [group, transaction, share] = [
    await find(0, name),
    await find(1, name),
    await find(2, `${name}:${topicId}:0`),
  ]
  const sharedCommit = { topics: [{ topicId, partitions: [{ committedOffset: 0 }] }] }
  const requests = [
    // All sequences share the group with the empty id, so it exists from the start.
    [offsetCommit, group, sharedCommit],
    [initProducerId, transaction, { transactionalId: name, transactionTimeoutMs: 1_000 }],
    [
      readShareGroupStateSummary,
      share,
      { groupId: name, topics: [{ topicId, partitions: [{ partition: 0 }] }] },
    ],
    ...peer.brokerIds.map((brokerId) => [initProducerId, brokerId, { transactionalId: null }] as const),
  ] as const
  for (const [api, brokerId, request] of requests)
    await waitUntil(
      `${api.name} succeeds`,
      async () => listErrors(await s.call<unknown>(api, request, { brokerId })).length === 0,
    )
  peer.close()
  return { listeners, coordinators: { group, transaction, sharedCommit } }
}

/** Returns the normalized transcript. If the sequence cannot continue, its last exchange contains the reason. */
async function runSequence(
  { listeners, coordinators }: Side,
  seed: number,
  label: string,
): Promise<Exchange[]> {
  const peer = new Peer(listeners)
  const s = new Sequence(peer, `${NAME_START}${label}${seed}-`, coordinators)
  try {
    await runSteps(s, seed)
    await readState(s)
  } catch (error) {
    s.transcript.push({ api: 'stop', version: 0, user: s.user, request: {}, response: String(error) })
  }
  await cleanUp(s)
  peer.close()
  return s.transcript.map((exchange) => {
    const scope = {
      api: exchange.api,
      prefix: s.prefix,
      aliases: s.aliases,
      brokerCount: peer.brokerIds.length,
    }
    const [request, response] = [exchange.request, exchange.response].map((message) =>
      normalize(message, scope),
    )
    return { ...exchange, request: isObject(request) ? request : {}, response }
  })
}

async function runSteps(s: Sequence, seed: number): Promise<void> {
  let step = 0
  const nextStep = () => s.reseed(Math.imul(seed, 0x2545_f491) + Math.imul(step++, 0x632b_e5ab))
  nextStep()
  s.isSweep = SWEEP_SEEDS.includes(seed)
  const operations = SWEEP_OPERATIONS[Math.floor(seed / THEMES.length)] ?? null
  const isGuest = s.isSweep ? operations !== null : s.chance(0.25)
  if (isGuest) await grantRights(s, operations)
  const actions = (await THEMES[seed % THEMES.length]?.(s)) ?? []
  await s.settle()
  if (s.isSweep) {
    for (const { api, run } of actions)
      for (const version of isGuest ? [api.maxVersion] : listVersions(api)) {
        nextStep()
        s.user = isGuest ? 'guest' : 'root'
        s.forcedVersion = { api, version }
        await run()
      }
    return
  }
  const weightedActions = actions.flatMap((action) =>
    Array.from({ length: action.weight ?? 1 }, () => action),
  )
  while (step <= STEP_COUNT) {
    nextStep()
    // The super user takes part, so that the guest meets things that it could not have created.
    s.user = isGuest && s.chance(0.7) ? 'guest' : 'root'
    await s.pick(weightedActions).run()
  }
}

function compareTranscripts(
  { seed, kafka, loupe }: { readonly seed: number; readonly kafka: Exchange[]; readonly loupe: Exchange[] },
  report: Report,
  trace: ComparisonOptions['trace'],
): void {
  const describe = (exchange?: Exchange) =>
    `${exchange?.api} v${exchange?.version} as ${exchange?.user} ${JSON.stringify(exchange?.request)}`
  const shorten = (text: string) => text.slice(0, MAX_SHOWN_CHARACTERS)
  let isEqualSoFar = true
  for (const [index, expected] of kafka.entries()) {
    const actual = loupe[index]
    trace?.(`${describe(expected)}\n  ${JSON.stringify(expected.response)}`)
    if (actual === undefined || expected.api === 'stop' || describe(expected) !== describe(actual)) {
      const [left, right] = [expected, actual].map((each) =>
        each?.api === 'stop' ? each.response : describe(each),
      )
      const text = `step ${index}: the sequences part\n  Kafka: ${String(left)}\n  Loupe: ${String(right)}`
      if (isEqualSoFar || expected.api === 'stop' || actual?.api === 'stop')
        report.failures.push({ seed, text })
      return
    }
    const { known, unknown, hasDiverged } = compareExchanges(expected, actual)
    report.comparedCount += 1
    report.missingVersions.delete(`${expected.api} v${expected.version}`)
    if (known.length + unknown.length === 0) report.equalCount += 1
    else isEqualSoFar = false
    for (const { text } of known) report.knownCounts.set(text, (report.knownCounts.get(text) ?? 0) + 1)
    if (unknown.length > 0) {
      const lines = unknown
        .slice(0, MAX_SHOWN_FIELDS)
        .map((field) => `  ${field.path}: Kafka ${shorten(field.kafka)}, Loupe ${shorten(field.loupe)}`)
      report.failures.push({ seed, text: [`step ${index}: ${describe(expected)}`, ...lines].join('\n') })
    }
    if (hasDiverged) return
  }
}
