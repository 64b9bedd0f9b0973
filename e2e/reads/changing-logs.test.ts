/**
 * Each record that was written is delivered once, or lies in a topic whose gap was reported. The callers of the scan read 1 to 200
 * topics of a mock cluster, while logs are restored, reset, truncated, re-created and cleaned, and brokers restart.
 */
import { assert, expect, it } from 'vitest'
import { SeededRandom } from '#broker/base/random'
import { listSeeds } from '#broker/testing/case-counts'
import type { Caveat } from '#contract/caveat'
import type { ScanInput, TopicsScan } from '#contract/kafka/messages'
import { AUTOMATIC_FORMATS } from '#contract/payload-formats'
import { createSearchFilter } from '#contract/types/record-filter'
import { continueScan } from '#logic/records/scan-topics'
import { cutPage } from '../../electron/cli/records/cut-page.ts'
import { followRecords } from '../../electron/cli/records/follow-records.ts'
import { formatCursor, parseCursor } from '../../electron/cli/records/page-cursor.ts'
import { trace } from '../../electron/services/flow/trace.ts'
import { ChangingCluster } from '../../electron/testing/changing-cluster.ts'
import { DEFAULT_SCAN_INPUT } from '../../electron/testing/scan-fixture.ts'
import { collect } from '../../electron/testing/surfaces.ts'
import {
  applyEvents,
  EMPTY_SCAN,
  modelForResuming,
} from '../../renderer/features/messages/scan/scan-model.ts'

const VALUE = { value: Buffer.from('{"orderId":"order-77"}') }
const { topic: _, ...SCAN } = DEFAULT_SCAN_INPUT
const FILTERS = [createSearchFilter('order-77')]

function createWorld(seed: number, topicCounts = [1, 2, 7, 200]) {
  const random = new SeededRandom(seed)
  const pick = <Item>(items: readonly Item[]) => items[random.below(items.length)] as Item // no list is empty
  const cluster = new ChangingCluster()
  const names = Array.from(
    { length: topicCounts[seed % topicCounts.length] ?? 1 },
    (_, index) => `shop.t${index}.`,
  )
  const logsOf = (name: string) => cluster.topics.get(name)?.logs ?? []
  const write = (name: string) => {
    for (const log of logsOf(name))
      for (let count = random.below(4); count > 0; count -= 1) cluster.write(log, 1 + random.below(4), VALUE)
  }
  const create = (name: string) => {
    cluster.create(name, 1 + random.below(3))
    write(name)
  }
  names.forEach(create)
  const restore = cluster.snapshot()
  names.forEach(write)
  const busyNames = names.slice(0, 5)
  /** The topics that have lost records. */
  const changed = new Set<string>()
  const cut = (name: string, keptShare: number) => {
    for (const log of logsOf(name)) {
      const keptCount = Math.floor(keptShare * log.batches.length)
      Object.assign(log, {
        batches: log.batches.slice(0, keptCount),
        leaderEpoch: log.leaderEpoch + 1,
        leaderId: random.below(3),
      })
      log.startOffset = Math.min(log.startOffset, log.batches.at(-1)?.baseOffset ?? 0)
    }
    changed.add(name)
  }
  const events: Record<string, (name: string) => unknown> = {
    write: () => busyNames.forEach(write),
    restart: async () => {
      const brokerId = random.below(3)
      cluster.downBrokers.add(brokerId)
      await cluster.run(pick([300, 2_000, 7_000]))
      cluster.downBrokers.delete(brokerId)
    },
    restore: () => {
      restore()
      for (const name of names) changed.add(name)
    },
    reset: (name) => cut(name, 0),
    uncleanElection: (name) => cut(name, random.next()),
    recreate: async (name) => {
      cluster.topics.delete(name)
      changed.add(name)
      await cluster.run(pick([0, 500, 6_000]))
      create(name)
    },
    retention: (name) => {
      for (const log of logsOf(name)) log.startOffset = log.batches.at(-1)?.baseOffset ?? 0
      changed.add(name)
    },
  }
  // A snapshot from before a re-creation brings the old topic back, whose records then come again.
  const kindsBySeed = [
    ['restart', 'write'],
    ['restore', 'write', 'restore', 'uncleanElection'],
    ['recreate', 'write', 'restart', 'reset', 'uncleanElection', 'retention'],
  ]
  const kinds = kindsBySeed[seed % kindsBySeed.length] ?? []
  const disturb = async (pausesMs: readonly number[]) => {
    for (let step = 0; step < 8; step += 1) {
      if (step > 0) await cluster.run(pick(pausesMs))
      const name = pick(busyNames)
      await events[step === 0 ? (kinds[0] ?? '') : pick(kinds)]?.(name)
      // The log can grow beyond the reader's position before its next fetch.
      for (let count = pick([0, 1, 6]); count > 0; count -= 1) busyNames.forEach(write)
    }
  }
  const listIds = (name: string) => cluster.list(name).map(({ id }) => id)
  const controller = new AbortController()
  return { cluster, random, pick, names, changed, disturb, listIds, controller, ...cluster.openServices() }
}

type World = ReturnType<typeof createWorld>

/** What a caller has shown. */
interface Output {
  readonly ids: readonly string[]
  readonly notes: readonly string[]
}

const toNotes = (caveats: readonly Caveat[]) => caveats.map(({ message }) => message)

function check(
  { names, changed }: World,
  { ids, notes }: Output,
  listDue: (name: string, isReported: boolean) => string[],
) {
  const counts = Map.groupBy(ids, (id) => id)
  for (const name of names) {
    const isReported = notes.some((note) => note.includes(name) || names.length === 1)
    if (!changed.has(name)) expect(isReported, `a false alarm for ${name}: ${notes.join(' ')}`).toBe(false)
    const isWrong = (id: string) => (counts.get(id)?.length ?? 0) !== 1 && !(isReported && counts.has(id))
    expect(listDue(name, isReported).filter(isWrong), `${name}: ${notes.join(' ')}`).toEqual([])
  }
}

/** Runs a read with an end. Unless it reports a gap, it owes the records that were there both before and after it. */
async function checkRead(world: World, read: () => Promise<Output>) {
  const { cluster, names, listIds } = world
  const before = new Set(names.flatMap(listIds))
  let output: Output | undefined
  const whenRead = read().then(
    (result) => (output = result),
    (error: unknown) => (output = { ids: [], notes: [`${[...world.changed].join(' ')} ${String(error)}`] }),
  )
  const survivors = new Set(before)
  const timer = cluster.clock.every(20, () => {
    const present = new Set([...world.changed].flatMap(listIds))
    for (const id of survivors)
      if (!present.has(id) && world.changed.has(topicOf.get(id) ?? '')) survivors.delete(id)
  })
  const topicOf = new Map(names.flatMap((name) => listIds(name).map((id) => [id, name])))
  await world.disturb([0, 40, 100, 200])
  timer()
  await cluster.run(3_600_000, () => output !== undefined)
  check(world, await whenRead, (name, isReported) =>
    isReported ? [] : listIds(name).filter((id) => survivors.has(id)),
  )
}

it.for(listSeeds(12))('consume --follow prints each record of the final logs (seed %i)', async (seed) => {
  const world = createWorld(seed)
  const { cluster, names, messages, controller } = world
  const [ids, notes]: [string[], string[]] = [[], []]
  const input = {
    ...SCAN,
    namesTopics: true,
    topics: names.map((topic) => ({ topic })),
    limit: Number.MAX_SAFE_INTEGER,
  }
  const whenScanned = collect(messages.read(input, controller))
  let isScanned = false
  void whenScanned.then(() => (isScanned = true))
  await cluster.run(60_000, () => isScanned)
  const events = await whenScanned
  const print = async (records: readonly { key: { text: string } }[]) =>
    ids.push(...records.map(({ key }) => key.text)) >= 0
  for (const event of events) if (event.type === 'records') await print(event.records)
  // A new topic makes the command start its tail again.
  const findNew = async () =>
    world.random.below(20) === 0 ? [{ name: names[0] ?? '', partitionCount: 1 }] : []
  const terminal = { note: (note: string) => note.includes('Waiting') || notes.push(note) }
  const call = { backend: { client: { messages } }, terminal, options: controller }
  const tail = { choice: { names, findNew }, toInput: async () => input, print }
  // The casts are safe, because the loop uses only these parts of a command.
  const whenFollowed = followRecords(
    call as never,
    tail as never,
    events.findLast((event) => event.type === 'progress') ?? null,
  )
  await world.disturb([0, 100, 700, 2_500])
  await cluster.run(12_000)
  controller.abort()
  await cluster.run(500) // the mock does not cancel its lookups
  await whenFollowed
  check(world, { ids, notes }, world.listIds)
})

it.for(listSeeds(12))(
  'Live lists each record of the final logs once, and no removed one (seed %i)',
  async (seed) => {
    const world = createWorld(seed)
    const { cluster, names, messages, controller } = world
    const ranges = names.flatMap((topic) =>
      (cluster.topics.get(topic)?.logs ?? []).map((_, partition) => ({
        topic,
        partition,
        from: 0,
        to: Number.MAX_SAFE_INTEGER,
      })),
    )
    const input: TopicsScan = {
      ...SCAN,
      topics: names.map((topic) => ({ topic })),
      from: { type: 'live' },
      ranges,
    }
    let model = EMPTY_SCAN
    const notes = new Set<string>()
    let whenResumed: Promise<unknown> = Promise.resolve()
    const whenEnded = (async () => {
      for await (const event of messages.scan(input, controller)) {
        model = applyEvents(model, [event], input)
        if (event.type === 'progress') for (const note of toNotes(event.caveats)) notes.add(note)
        await whenResumed
      }
    })()
    await cluster.run(1_000)
    const whenDisturbed = world.disturb([0, 100, 700, 2_500])
    // A paused list sees no fetch fail.
    if (seed % 2 === 0) whenResumed = whenDisturbed.then(() => cluster.run(2_500))
    await Promise.all([whenDisturbed, whenResumed])
    await cluster.run(12_000)
    controller.abort()
    await cluster.run(500) // the mock does not cancel its lookups
    await whenEnded
    // The rows of a deleted topic stay, and a note counts them.
    const rows = model.rows.filter(
      ({ topic = names[0] ?? '', topicId }) => topicId === cluster.topics.get(topic)?.topicId,
    )
    check(world, { ids: rows.map(({ key }) => key.text), notes: [...notes] }, world.listIds)
    const idAt = ({ topic = names[0] ?? '', partition, offset }: (typeof rows)[number]) =>
      cluster.topics.get(topic)?.logs[partition]?.batches.flatMap(({ records }) => records)[offset]?.id
    expect(rows.filter((row) => idAt(row) !== row.key.text)).toEqual([])
  },
)

it.for(listSeeds(12))('consume prints each record (seed %i)', async (seed) => {
  const world = createWorld(seed)
  const topics = world.names.map((topic) => ({ topic }))
  await checkRead(world, async () => {
    const events = await collect(
      world.messages.read({ ...SCAN, topics, limit: Number.MAX_SAFE_INTEGER }, world.controller),
    )
    return {
      ids: events.flatMap((event) =>
        event.type === 'records' ? event.records.map(({ key }) => key.text) : [],
      ),
      notes: toNotes(events.findLast((event) => event.type === 'progress')?.caveats ?? []),
    }
  })
})

it.for(listSeeds(12))('a search in the window lists each match, page by page (seed %i)', async (seed) => {
  const world = createWorld(seed)
  const topics = world.names.map((topic) => ({ topic }))
  const input: TopicsScan = {
    ...SCAN,
    topics,
    filters: FILTERS,
    likelyFirst: {},
    order: world.pick(['newest', 'oldest']),
    limit: 5 * topics.length,
  }
  await checkRead(world, async () => {
    let model = EMPTY_SCAN
    const notes: string[] = []
    for (
      let next = input;
      model.end !== 'end';
      next = continueScan(input, { ranges: model.rest, logs: model.logs })
    ) {
      const events = await collect(world.messages.scan(next, world.controller))
      model = applyEvents(modelForResuming(model), events, input)
      const progress = events.findLast((event) => event.type === 'progress')
      // A partition whose rest is known is read by the next page.
      const isOpen = progress?.partitions.every(
        ({ error, topic, partition }) =>
          error === null ||
          model.rest.some((range) => range.topic === topic && range.partition === partition),
      )
      const caveats = progress?.caveats.filter(
        ({ code }) => code !== 'unreadable' || !isOpen || model.end === 'end',
      )
      notes.push(...toNotes(caveats ?? []))
      if (progress?.waitingFor === undefined && !isOpen)
        for (const { topic = world.names[0] ?? '', error } of progress?.partitions ?? [])
          if (error !== null) world.changed.add(topic)
    }
    return { ids: model.rows.map(({ key }) => key.text), notes }
  })
})

it.for(listSeeds(12))(
  'the pages of an assistant have each match, and name their gaps (seed %i)',
  async (seed) => {
    const world = createWorld(seed, [1])
    const [topic = ''] = world.names
    const input: ScanInput = {
      ...SCAN,
      topic,
      filters: FILTERS,
      likelyFirst: {},
      order: 'newest',
      limit: world.pick([2, 5, 50]),
      readLimit: world.pick([7, 200_000]),
    }
    const timesMs = world.cluster.list(topic).map(({ timestampMs }) => timestampMs)
    await checkRead(world, async () => {
      const [ids, notes]: [string[], string[]] = [[], []]
      const unseenMs = new Set(timesMs)
      for (let next: ScanInput | null = input; next !== null;) {
        const events = await collect(world.messages.read(next, world.controller))
        const [progress, done] = events.slice(-2)
        assert(progress?.type === 'progress' && done?.type === 'done')
        const {
          records,
          rest,
          caveats: pageCaveats,
        } = cutPage(
          events.flatMap((event) => (event.type === 'records' ? event.records : [])),
          done,
          input,
        )
        ids.push(...records.map(({ key }) => key.text))
        notes.push(...toNotes(progress.caveats))
        for (const { timestampMs } of records) unseenMs.delete(Number(timestampMs))
        const lastMs = Number(records.at(-1)?.timestampMs ?? Number.POSITIVE_INFINITY)
        if (pageCaveats.length === 0 && notes.length === 0 && world.changed.size === 0)
          expect.soft([...unseenMs].filter((timeMs) => timeMs > lastMs)).toEqual([])
        if (progress.caveats.some(({ code }) => code === 'unreadable')) world.changed.add(topic) // it ended while a broker was away
        const cursor = formatCursor(topic, progress.topicId ?? null, rest)
        next = rest.length === 0 || notes.length > 0 ? null : { ...input, ...parseCursor(cursor, topic) }
      }
      return { ids, notes }
    })
  },
)

it.for(listSeeds(8))('a trace finds each record (seed %i)', async (seed) => {
  const world = createWorld(seed, [1, 2, 7, 60])
  const { cluster, records, address, names, controller } = world
  await checkRead(world, async () => {
    const context = {
      client: cluster.client as never, // safe, because no group has offsets
      read: (inputs: readonly ScanInput[], signal: AbortSignal) =>
        records.readTopics({ ...address, inputs }, { signal }),
      readGroups: async () => ({ groups: [] }) as never,
      readFormats: async () => AUTOMATIC_FORMATS,
      runtime: { clock: cluster.clock, random: world.random },
      signal: controller.signal,
    }
    const input = {
      connectionId: SCAN.connectionId,
      value: 'order-77',
      topics: names,
      fromMs: null,
      allowsLarge: true,
    }
    const topics = (await collect(trace(input, context))).filter((event) => event.type === 'topic')
    // The limits of matches are gaps that the trace reports.
    for (const { topic, caveats } of topics)
      if (caveats.some(({ code }) => code === 'limited')) world.changed.add(topic)
    return {
      ids: topics.flatMap((topic) => topic.records.map(({ key }) => key ?? '')),
      notes: topics.flatMap(({ topic, caveats }) => toNotes(caveats).map((note) => `${topic} ${note}`)),
    }
  })
})
