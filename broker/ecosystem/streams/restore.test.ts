/** A task that is restored from its changelogs or checkpoints must go on as if it had never stopped. */
import fs from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import { silentLogger } from '../../base/logger.ts'
import { SeededRandom } from '../../base/random.ts'
import { createNodeDisk } from '../../system/runtime/node-disk.ts'
import { systemClock } from '../../system/runtime/system-clock.ts'
import { listSeeds } from '../../testing/case-counts.ts'
import { createTemporaryFolder } from '../../testing/temporary-folder.ts'
import { readCheckpoint, writeCheckpoint } from './runner/checkpoint.ts'
import { type ChangelogRecord, StateStore, type StoreSpec } from './state/state-store.ts'
import { AsyncCalls } from './task/async-calls.ts'
import { Task } from './task/task.ts'
import { StepCounts, type WrittenRecord } from './task/task-context.ts'
import { buildTopology } from './testing/build-topology.ts'
import { generateCases, type Operator, type TopologyCase } from './testing/topology-cases.ts'
import type { TopologyLayout } from './topology.ts'

const folder = createTemporaryFolder()
const file = path.join(folder, 'store.checkpoint')
const run = {
  logger: silentLogger,
  signal: new AbortController().signal,
  checkStateSize: () => {},
  options: { runtime: { clock: systemClock, random: new SeededRandom(1), disk: createNodeDisk() } },
}
const save = (store: StateStore) =>
  writeCheckpoint(run, file, { store, header: { topicId: 'id', offset: 1, writtenAtMs: 0 } })
const load = (store: StateStore) => readCheckpoint(run, file, { store, isUsable: () => true })

class Application {
  readonly output: string[] = []
  readonly stores = new Map<StoreSpec, StateStore>()
  readonly #changelogs = new Map<StoreSpec, ChangelogRecord[]>()
  readonly #layout: TopologyLayout
  readonly #pending: (Omit<WrittenRecord, 'partition'> & { topic: string })[] = []
  #tasks: Task[] = []

  constructor(operators: readonly Operator[]) {
    this.#layout = buildTopology(operators).layout
    for (const spec of this.#layout.nodes.flatMap(({ stores }) => stores)) {
      this.stores.set(spec, new StateStore(spec))
      this.#changelogs.set(spec, [])
    }
    this.#start()
  }

  /** The records of internal topics come after all of these. */
  commit(records: TopologyCase['records']): void {
    const toBytes = (text: string | null) => (text === null ? null : Buffer.from(text))
    for (const record of records)
      this.#pending.push({ ...record, key: toBytes(record.key), value: toBytes(record.value), headers: [] })
    for (let record = this.#pending.shift(); record !== undefined; record = this.#pending.shift()) {
      if (record.topic === 'out')
        this.output.push(`${record.key?.toString('hex')} ${record.value?.toString()} ${record.timestampMs}`)
      for (const task of this.#tasks) {
        const input = task.inputs.find(({ topic }) => topic.name === record.topic)
        input?.add([{ ...record, partition: 0, offset: 0 }])
        if (input !== undefined) task.process(input)
      }
    }
    for (const [spec, store] of this.stores) {
      this.#changelogs.get(spec)?.push(...store.changelog(0))
      store.commit()
    }
  }

  async restart(from: 'changelog' | 'checkpoint'): Promise<void> {
    for (const [spec, previous] of this.stores) {
      const store = new StateStore(spec)
      if (from === 'checkpoint') await save(previous).then(() => load(store))
      else for (const record of this.#changelogs.get(spec) ?? []) store.restore(record)
      store.commit()
      this.stores.set(spec, store)
    }
    this.#start()
  }

  #start(): void {
    this.#tasks = [this.#layout.global, ...this.#layout.subtopologies].map(({ nodes }, index) => {
      const task = new Task(nodes, {
        partition: 0,
        calls: new AsyncCalls(systemClock),
        isCacheEnabled: false,
        trace: undefined,
        onDrop: undefined,
        onRecordError: undefined,
        monotonicMs: () => 0,
        nowMs: () => 0,
        counts: () => new StepCounts(),
        store: (spec) => this.stores.get(spec) ?? expect.unreachable(),
        output: ({ name }) => ({
          partitionCount: 1,
          write: (record) => void this.#pending.push({ ...record, topic: name }),
        }),
      })
      // The runner keeps this time with the committed offsets.
      task.context.streamTimeMs = this.#tasks[index]?.context.streamTimeMs ?? -1
      return task
    })
  }
}

it.each(listSeeds(10))(
  'gives the uninterrupted output for every kind of topology (seed %i)',
  async (seed) => {
    const random = new SeededRandom(seed)
    for (const { kind, operators, records } of generateCases(random, 1)) {
      const [steady, restarted] = [new Application(operators), new Application(operators)]
      for (const rest = [...records]; rest.length > 0;) {
        const batch = rest.splice(0, 1 + random.below(4))
        for (const application of [steady, restarted]) application.commit(batch)
        if (random.below(3) === 0)
          await restarted.restart(random.below(10) === 0 ? 'checkpoint' : 'changelog')
      }
      expect(restarted.output, kind).toEqual(steady.output)
    }
  },
)

const parse = (...lines: string[]) =>
  lines
    .map((line) => line.split(' '))
    .map(([topic = '', key = '', value = '', time = '0']) => ({
      topic,
      key,
      value,
      timestampMs: Number(time),
    }))
const valuesOf = ({ output }: Application) => output.map((line) => line.split(' ')[1])

it('ignores a checkpoint in which any byte has changed', async () => {
  const application = new Application([{ name: 'table', topic: 'a', hasStore: true }])
  application.commit(parse('a k v'))
  const [store = expect.unreachable()] = application.stores.values()
  await save(store)
  expect(await load(new StateStore(store.spec))).toMatchObject({ offset: 1 })
  const bytes = fs.readFileSync(file)
  for (const [index, byte] of bytes.entries()) {
    fs.writeFileSync(file, bytes.with(index, byte ^ 1))
    expect(await load(new StateStore(store.spec)), `byte ${index}`).toBeNull()
  }
})

it('joins a row whose foreign key has changed before its answer came', () => {
  const tables = ['a', 'b'].map((topic) => ({ name: 'table', topic, hasStore: true }) as const)
  const application = new Application([...tables, { name: 'foreignKeyJoin', type: 'inner' }])
  application.commit(parse('b x ex', 'b y why'))
  application.commit(parse('a k x1', 'a k y2'))
  expect(valuesOf(application)).toEqual(['x1&ex', 'y2&why'])
})

it('keeps an early record out of a later session', () => {
  const application = new Application([
    { name: 'stream', topic: 'a' },
    { name: 'windows', type: 'session', sizeMs: 5, advanceMs: 0, graceMs: 100, isFinal: false },
  ])
  application.commit(parse('a k late 50', 'a k early 10'))
  expect(valuesOf(application)).toEqual(['1+late', '1+early'])
})
