import { expect, it } from 'vitest'
import { SeededRandom } from '../../../base/random.ts'
import { listSeeds } from '../../../testing/case-counts.ts'
import { StreamsBuilder, serdes } from '../index.ts'
import { StateStore } from '../state/state-store.ts'
import { AsyncCalls } from '../task/async-calls.ts'
import type { InputRecord } from '../task/input-record.ts'
import { Task } from '../task/task.ts'
import { StepCounts } from '../task/task-context.ts'

/** Runs a join with the cache. The records of its internal topics wait until the test delivers them. */
function startJoin(method: 'joinOnForeignKey' | 'leftJoinOnForeignKey') {
  const builder = new StreamsBuilder()
  const text = { value: serdes.string }
  const right = builder.table('right', text).filter((_, value) => value !== 'c')
  builder
    .table('left', text)
    [method](right, (one, other) => `${one}-${other}`, {
      foreignKey: (value) => (value === 'c' ? null : value.toLowerCase()),
    })
    .toStream()
    .to('out', text)
  const { nodes } = builder.build().layout
  const stores = new Map(nodes.flatMap((node) => node.stores).map((spec) => [spec, new StateStore(spec)]))
  const result = new Map<string, string>()
  const waiting: (() => void)[] = []
  const pipe = (topic: string, { key, value }: Pick<InputRecord, 'key' | 'value'>) => {
    const input = task.inputs.find((each) => each.topic.name === topic)
    input?.add([{ topic, key, value, timestampMs: 0, headers: [], partition: 0, offset: 0 }])
    if (input !== undefined) task.process(input)
    else if (value === null) result.delete(String(key))
    else result.set(String(key), String(value))
  }
  const task = new Task(nodes, {
    partition: 0,
    calls: new AsyncCalls({ after: () => expect.unreachable() }),
    isCacheEnabled: true,
    trace: undefined,
    onDrop: undefined,
    onRecordError: undefined,
    monotonicMs: () => 0,
    nowMs: () => 0,
    counts: () => new StepCounts(),
    store: (spec) => stores.get(spec) ?? expect.unreachable(),
    output: ({ name }) => ({
      partitionCount: 1,
      write: (record) => void waiting.push(() => pipe(name, record)),
    }),
  })
  const commit = () => {
    task.flush()
    for (const store of stores.values()) store.commit()
  }
  return { pipe, commit, waiting, result }
}

it.each(listSeeds(4))('joins the last rows, whenever the cache is flushed (seed %i)', (seed) => {
  const random = new SeededRandom(seed)
  for (let round = 0; round < 300; round += 1) {
    const isLeftJoin = round % 4 === 0
    const { pipe, commit, waiting, result } = startJoin(
      isLeftJoin ? 'leftJoinOnForeignKey' : 'joinOnForeignKey',
    )
    const tables = { left: new Map<string, string | null>(), right: new Map<string, string | null>() }
    for (let count = 0; count < 12; count += 1) {
      const topic = random.below(2) === 0 ? 'left' : 'right'
      const key = 'ab'.charAt(random.below(2))
      const value = 'aAbc'[random.below(6)] ?? null
      tables[topic].set(key, value)
      pipe(topic, { key: Buffer.from(key), value: value === null ? null : Buffer.from(value) })
      for (const deliver of waiting.splice(0, random.below(3))) deliver()
      if (random.below(3) === 0) commit()
    }
    for (commit(); waiting.length > 0; commit()) waiting.shift()?.()
    const expected = new Map<string, string>()
    for (const [key, value] of tables.left) {
      const row = tables.right.get(value?.toLowerCase() ?? '') ?? null
      const partner = row === 'c' ? null : row
      if (value !== null && (isLeftJoin || partner !== null)) expected.set(key, `${value}-${partner}`)
    }
    expect(result).toEqual(expected)
  }
})
