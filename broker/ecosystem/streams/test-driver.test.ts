import { describe, expect, it } from 'vitest'
import {
  type KStream,
  type RecordError,
  type StoreDefinition,
  StreamsBuilder,
  serdes,
  TestDriver,
  type TestDriverOptions,
  type TraceEvent,
  type Windowed,
} from './index.ts'

const TEXT = { key: serdes.string, value: serdes.string }

/** Runs records of the form `topic key value time`, where `-` is null. Returns `key=value@time` for each result. */
function run<K extends string | Windowed<string>, V>(
  define: (builder: StreamsBuilder) => KStream<K, V>,
  records: readonly string[],
  options?: TestDriverOptions,
): string[] {
  const builder = new StreamsBuilder()
  const results: string[] = []
  define(builder).foreach((key: string | Windowed<string>, value, { timestampMs }) => {
    const name = typeof key === 'string' || key === null ? key : `${key.key}[${key.startMs},${key.endMs}]`
    results.push(`${name}=${String(value)}@${timestampMs}`)
  })
  const driver = new TestDriver(builder.build(), options)
  for (const record of records) {
    const [topic, key, value, time] = record.split(' ').map((field) => (field === '-' ? null : field))
    driver.input(topic ?? '', TEXT).pipe(key ?? null, value ?? null, Number(time))
  }
  return results
}

const pair = (left: string | null, right: string | null) => `${left}+${right}`

describe('streams', () => {
  it('sends a record to the first branch that accepts it', () => {
    const define = (builder: StreamsBuilder) => {
      const { short, any } = builder
        .stream('a', TEXT)
        .branch({ short: (_, value) => value.length < 2, any: () => true })
      return short
        .mapValues((value) => value.toUpperCase())
        .merge(any.flatMapValues((value) => value.split('')))
    }
    expect(run(define, ['a k x 1', 'a k yz 2'])).toEqual(['k=X@1', 'k=y@2', 'k=z@2'])
  })

  it('repartitions before it aggregates by a new key', () => {
    const define = (builder: StreamsBuilder) =>
      builder
        .stream('a', TEXT)
        .groupBy((_, value) => value)
        .count()
        .toStream()
    expect(run(define, ['a k x 5', 'a l x 2', 'a l - 3'])).toEqual(['x=1@5', 'x=2@5'])
  })

  it('takes the time from the value, and drops a negative time', () => {
    const define = (builder: StreamsBuilder) =>
      builder.stream('a', { ...TEXT, timestamp: (_, value) => Number(value) })
    expect(run(define, ['a k 7 1', 'a k -7 2'])).toEqual(['k=7@7'])
  })
})

describe('windows', () => {
  const grouped = (builder: StreamsBuilder) => builder.stream('a', TEXT).groupByKey()

  it('drops a record only for its closed windows, and says why', () => {
    const events: TraceEvent[] = []
    const span = { start: 3, end: 9 }
    const define = (builder: StreamsBuilder) =>
      grouped(builder)
        .windowedBy({ type: 'time', sizeMs: 10, advanceMs: 5, graceMs: 1 })
        .count({ name: 'n', span })
        .toStream()
    const results = run(define, ['a k x 11', 'a k x 7'], { trace: (event) => events.push(event) })
    expect(results).toEqual(['k[5,15]=1@11', 'k[10,20]=1@11', 'k[5,15]=2@11'])
    expect(events.filter(({ type }) => type === 'drop')).toMatchObject([
      {
        step: 'n',
        span,
        origin: { topic: 'a', offset: 1 },
        reason: { type: 'late', windowEndMs: 10, graceMs: 1, streamTimeMs: 11 },
      },
    ])
  })

  it('deletes the sessions that a record merges', () => {
    const define = (builder: StreamsBuilder) =>
      grouped(builder).windowedBy({ type: 'session', gapMs: 5, graceMs: 20 }).reduce(pair).toStream()
    expect(run(define, ['a k x 0', 'a k y 10', 'a k z 5']).slice(2)).toEqual([
      'k[0,0]=null@0',
      'k[10,10]=null@10',
      'k[0,10]=x+y+z@10',
    ])
  })

  it('creates a sliding window for each set of records', () => {
    const define = (builder: StreamsBuilder) =>
      grouped(builder).windowedBy({ type: 'sliding', differenceMs: 5 }).reduce(pair).toStream()
    expect(run(define, ['a k x 10', 'a k y 12'])).toEqual(['k[5,10]=x@10', 'k[11,16]=y@12', 'k[7,12]=x+y@12'])
  })

  it('emits one final result per window, with either method', () => {
    const windowed = (builder: StreamsBuilder) => grouped(builder).windowedBy({ type: 'time', sizeMs: 10 })
    const records = ['a l x 1', 'a k x 2', 'a k x 9', 'a k x 500']
    const results = ['k[0,10]=2@9', 'l[0,10]=1@1']
    expect(run((builder) => windowed(builder).count({ emit: 'final' }).toStream(), records)).toEqual(results)
    expect(
      run((builder) => windowed(builder).count().suppress({ until: 'window-closes' }).toStream(), records),
    ).toEqual(results)
  })
})

describe('joins', () => {
  it.each([
    ['at-close', ['k=x+y@3', 'l=z+null@2']],
    ['at-once', ['k=x+null@1', 'l=z+null@2', 'k=x+y@3']],
  ] as const)('emits unmatched records %s', (emitUnmatched, results) => {
    const window = { beforeMs: 0, afterMs: 5, emitUnmatched }
    const define = (builder: StreamsBuilder) =>
      builder.stream('a', TEXT).leftJoin(builder.stream('b', TEXT), pair, { window })
    expect(run(define, ['a k x 1', 'a l z 2', 'b k y 3', 'b l y 8'])).toEqual(results)
  })

  it('looks up the current row of a filtered table and of a global table', () => {
    const define = (builder: StreamsBuilder) =>
      builder
        .stream('a', TEXT)
        .leftJoinTable(
          builder.table('b', TEXT).filter((_, value) => value !== 'hidden'),
          pair,
        )
        .joinGlobal(builder.globalTable('g', TEXT), pair, { lookupKey: () => 'all' })
    const records = ['a k w 0', 'g all G 0', 'b k y 1', 'a k x 2', 'b k hidden 3', 'a k x 4']
    expect(run(define, records)).toEqual(['k=x+y+G@2', 'k=x+null+G@4'])
  })

  it('updates a join of tables from both sides', () => {
    const define = (builder: StreamsBuilder) =>
      builder.table('a', TEXT).outerJoin(builder.table('b', TEXT), pair).toStream()
    expect(run(define, ['a k x 5', 'b k y 2', 'a k - 6', 'b k - 7'])).toEqual([
      'k=x+null@5',
      'k=x+y@5',
      'k=null+y@6',
      'k=null@7',
    ])
  })

  it('follows a foreign key when either side changes', () => {
    const define = (builder: StreamsBuilder) =>
      builder
        .table('a', TEXT)
        .joinOnForeignKey(builder.table('b', TEXT), pair, { foreignKey: (value) => value })
        .toStream()
    expect(run(define, ['a k p 1', 'a l p 2', 'b p 1 3', 'a k q 4', 'b p 2 5'])).toEqual([
      'k=p+1@3',
      'l=p+1@3',
      'k=null@4',
      'l=p+2@5',
    ])
  })

  it('subtracts the old row when it regroups a table', () => {
    const define = (builder: StreamsBuilder) =>
      builder
        .table('a', TEXT)
        .groupBy((key, value) => [value, key])
        .count()
        .toStream()
    expect(run(define, ['a k x 1', 'a k x 2', 'a k y 3'])).toEqual(['x=1@1', 'x=1@2', 'x=0@3', 'y=1@3'])
  })
})

describe('processors', () => {
  it('keep state, and run timers of both kinds', () => {
    const latest: StoreDefinition<string, string> = { name: 'latest', ...TEXT }
    const builder = new StreamsBuilder()
    builder
      .stream('a', TEXT)
      .process<string, string>(
        (context) => {
          const store = context.store(latest)
          for (const time of ['stream', 'wall-clock'] as const)
            context.schedule({ intervalMs: 10, time }, () =>
              context.forward(time, [...store.rows()].map(({ value }) => value).join()),
            )
          return (key, value) => store.put(key, value)
        },
        { stores: [latest] },
      )
      .to('out', TEXT)
    const driver = new TestDriver(builder.build())
    for (const [key, timestampMs] of [
      ['b', 3],
      ['a', 9],
      ['c', 45],
      ['d', 49],
    ] as const)
      driver.input('a', TEXT).pipe(key, key, timestampMs)
    driver.advanceWallClock(25)
    expect(
      driver
        .output('out', TEXT)
        .read()
        .map(({ key, value, timestampMs }) => `${key}=${value}@${timestampMs}`),
    ).toEqual(['stream=b@3', 'stream=a,b,c@45', 'wall-clock=a,b,c,d@25'])
    expect(driver.store('latest').get('c')).toBe('c')
    expect(() => driver.store('lates')).toThrow('Its stores are latest')
  })
})

describe('errors', () => {
  const define = (builder: StreamsBuilder) =>
    builder.stream<string, number>('a').mapValues((value) => BigInt(value), { name: 'to-bigint' })

  it('stops at a bad record, and names it', () => {
    expect(() => run(define, ['a k 1 0', 'a k { 0'])).toThrow(
      'Step source-1 could not deserialize the value of the record at offset 1 of a-0',
    )
  })

  it('continues if the handler says so', () => {
    const errors: RecordError[] = []
    const onRecordError = (error: RecordError) => (errors.push(error), 'continue' as const)
    expect(run(define, ['a k { 0', 'a k 1.5 0', 'a k 2 0'], { onRecordError })).toEqual(['k=2@0'])
    expect(errors).toMatchObject([
      { stage: 'deserialize', part: 'value' },
      { stage: 'process', step: 'to-bigint', valueBytes: Buffer.from('1.5') },
    ])
  })

  it('rejects topologies that cannot run', () => {
    const stream = () => new StreamsBuilder().stream('a')
    expect(() => stream().to('no spaces')).toThrow('not a valid name')
    expect(() => stream().merge(stream())).toThrow('different builders')
    expect(() => stream().groupByKey().windowedBy({ type: 'time', sizeMs: 5, advanceMs: 6 }).count()).toThrow(
      'cannot advance',
    )
    expect(() => stream().toTable().suppress({ until: 'window-closes' })).toThrow('windowed aggregation')
    expect(() =>
      stream()
        .peek(() => {}, { name: 'x' })
        .peek(() => {}, { name: 'x' }),
    ).toThrow('already has a step')
  })
})

it('keeps the names of internal topics when a filter is added', () => {
  const describeWith = (change: (stream: KStream<string, string>) => KStream<string, string>) => {
    const builder = new StreamsBuilder()
    change(builder.stream('a', TEXT))
      .groupBy((_, value) => value)
      .count()
      .join(builder.table('b'), () => 1)
    return builder.build().describe()
  }
  const names = ['group-1-repartition', 'aggregate-1-changelog', 'table-1-changelog']
  expect(describeWith((stream) => stream).internalTopics.map(({ name }) => name)).toEqual(names)
  expect(describeWith((stream) => stream.filter(() => true)).internalTopics.map(({ name }) => name)).toEqual(
    names,
  )
})

describe('a topic without a serde', () => {
  it('gets the result of an aggregation as JSON, and not in the format of its store', () => {
    const builder = new StreamsBuilder()
    builder
      .stream<string, number>('in')
      .groupByKey()
      .aggregate({ initial: () => ({ total: 0 }), add: ({ total }, value) => ({ total: total + value }) })
      .toStream()
      .to('out')
    const driver = new TestDriver(builder.build())
    driver.input('in').pipe('a', 5)
    expect(driver.output('out', TEXT).read()).toMatchObject([{ key: 'a', value: '{"total":5}' }])
  })
})

describe('an async function', () => {
  it('fails the record, instead of writing an empty object', () => {
    const builder = new StreamsBuilder()
    builder
      .stream('in')
      .mapValues((value): unknown => Promise.resolve(value))
      .to('out')
    expect(() => new TestDriver(builder.build()).input('in').pipe('a', 5)).toThrow(/cannot be async/)
  })

  it('is refused as a predicate', () => {
    // JavaScript has no compiler that refuses it.
    const predicate = (async () => false) as unknown as () => boolean
    const builder = new StreamsBuilder()
    expect(() => builder.stream('a').filter(predicate)).toThrow(/cannot be async/)
    expect(() => builder.stream('b').branch({ predicate })).toThrow(/cannot be async/)
    expect(() => builder.table('c').filter(predicate)).toThrow(/cannot be async/)
  })
})
