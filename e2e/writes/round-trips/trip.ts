/** Puts a sample into a topic, lets a way move it to another topic, and compares the records. */
import { inspect } from 'node:util'
import { describeError } from '#broker/base/logger'
import type { RunningCluster } from '#broker/launch'
import { withSchemaFrame } from '#broker/protocol/schema-frame'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { AppError } from '#contract/errors'
import { openSqlFixture, type SqlFixture } from '../../../electron/testing/sql-fixture.ts'
import { createDescriber, type Sameness } from './describe-value.ts'
import type { Item, Sample } from './samples.ts'

export interface Site {
  readonly cluster: RunningCluster
  readonly app: SqlFixture
}

/** Both topics exist. `items` are the records of the source. */
export interface Trip extends Site {
  readonly sample: Sample
  readonly source: string
  readonly target: string
  readonly schemaId: number | undefined
  readonly items: readonly Item[]
}

/** A way out, together with its way in. */
export interface Way {
  readonly name: string
  /** The commands, tools, formats and plugins that it uses, as `round-trips.test.ts` names them. */
  readonly covers?: readonly string[]
  readonly sameness: Sameness
  /** Default: all samples but the numbers, which are binary data to most ways. */
  readonly takes?: (sample: Sample) => boolean
  /** True if it gets one topic with all samples, whose bytes it must keep. */
  readonly takesAllAtOnce?: boolean
  /** True if it registers the schema of the target itself. */
  readonly registers?: boolean
  /** The samples that it refuses or warns of, with the reason that it must give. */
  readonly refuses?: Readonly<Record<string, RegExp>>
  /** The samples that it changes because its data model cannot hold them, with the change. `docs/reference/payloads.md` lists them. */
  readonly changes?: Readonly<Record<string, RegExp>>
  /** Rejects with the reason of a refusal. */
  readonly move: (trip: Trip) => Promise<unknown>
}

export async function openSite() {
  const cluster = await startTestCluster({ brokers: 1, schemaRegistry: true, restProxy: true, ksql: true })
  await fetch(`${cluster.schemaRegistry}/config`, {
    method: 'PUT',
    headers: { 'content-type': 'application/json' },
    body: '{"compatibility":"NONE"}',
  })
  const app = await openSqlFixture(cluster)
  await app.openCommandEndpoint()
  return { cluster, app, close: () => app.close().then(() => cluster.stop()) }
}

/** Returns the text of the answer. With a body, the request is a POST. */
export async function request(
  url: string,
  body?: string | object,
  type = 'application/json',
): Promise<string> {
  const response = await fetch(
    url,
    body === undefined
      ? {}
      : {
          method: 'POST',
          headers: { 'content-type': type },
          body: typeof body === 'string' ? body : JSON.stringify(body),
        },
  )
  const text = await response.text()
  return response.ok ? text : refuse(text)
}

export function refuse(reason: string): never {
  throw new AppError('invalid-input', reason)
}

/** Returns what went differently than the way declares, or null. `topic` is a prefix that no other trip has. */
export async function checkTrip(
  site: Site,
  { way, sample, topic }: { readonly way: Way; readonly sample: Sample; readonly topic: string },
): Promise<string | null> {
  const source = `${topic}_out`
  const target = `${topic}_in`
  await site.app.client.admin.createTopics(
    [source, target].map((name) => ({ name, partitionCount: 1, replicationFactor: 1 })),
  )
  const { schemaId, items } = await registerSample(site, sample, source)
  if (way.registers !== true) await registerSample(site, sample, target)
  await site.app.produce(source, items)
  const trip = { ...site, sample, source, target, schemaId, items }
  const refusal = await way.move(trip).then(() => null, describeError)
  if (refusal !== null)
    return way.refuses?.[sample.name]?.test(refusal) ? null : `${sample.name} is refused: ${refusal}`
  const left = await describeItems(trip, items, way.sameness)
  const arrived = await describeItems(trip, await readTopic(site, target), way.sameness)
  const lost = left.filter((part) => !arrived.includes(part))
  const added = arrived.filter((part) => !left.includes(part))
  const change = way.changes?.[sample.name]
  if (lost.length + added.length === 0)
    return (change ?? way.refuses?.[sample.name])
      ? `${sample.name} arrives unchanged, unlike the table says`
      : null
  if ([...lost, ...added].every((part) => change?.test(part))) return null
  return `${sample.name} changes from ${lost.slice(0, 4).join(', ')} to ${added.slice(0, 4).join(', ')}`
}

/** Returns all samples as one, whose schemas are registered for the trip with this prefix. */
export async function mergeSamples(site: Site, samples: readonly Sample[], topic: string): Promise<Sample> {
  const items: Item[] = []
  for (const sample of samples) items.push(...(await registerSample(site, sample, `${topic}_out`)).items)
  return { name: 'all', kind: 'binary', items }
}

export async function registerSample({ cluster }: Site, { kind, schema, items }: Sample, topic: string) {
  if (schema === undefined) return { schemaId: undefined, items }
  const schemaId = Number(
    JSON.parse(
      await request(`${cluster.schemaRegistry}/subjects/${topic}-value/versions`, {
        schemaType: kind,
        schema,
      }),
    ).id,
  )
  return {
    schemaId,
    items: items.map((item) => ({ ...item, value: item.value && withSchemaFrame(schemaId, item.value) })),
  }
}

export async function readTopic({ app }: Site, topic: string): Promise<Item[]> {
  const consumer = app.client.consumer({ isolation: 'readUncommitted' })
  const items: Item[] = []
  try {
    consumer.assign([{ topic, partition: 0, offset: 'earliest' }])
    while (consumer.lag(topic, 0) !== 0) items.push(...(await consumer.poll({ maxWaitMs: 50 })))
    return items
  } finally {
    await consumer.close()
  }
}

async function describeItems(
  { cluster, sample }: Trip,
  items: readonly Item[],
  sameness: Sameness,
): Promise<string[]> {
  const describers = new Map<number | null, (bytes: Buffer) => string[]>([
    [null, createDescriber(sample, sameness)],
  ])
  const parts: string[] = []
  for (const [index, { key, value, headers }] of items.entries()) {
    const id = sample.schema === undefined || value === null ? null : value.readUInt32BE(1)
    if (!describers.has(id)) {
      const { schema } = JSON.parse(await request(`${cluster.schemaRegistry}/schemas/ids/${id}`))
      describers.set(id, createDescriber({ ...sample, schema }, sameness))
    }
    const valueParts =
      value === null ? ['tombstone'] : (describers.get(id)?.(value.subarray(id === null ? 0 : 5)) ?? [])
    // A column of headers is a map, which keeps the order only within a name.
    const ordered = sameness === 'columns' ? headers.toSorted((a, b) => a.key.localeCompare(b.key)) : headers
    const headerParts = ordered.map(
      (header, place) => `header ${place} ${header.key} = ${inspect(header.value)}`,
    )
    parts.push(...[`key = ${inspect(key)}`, ...headerParts, ...valueParts].map((part) => `#${index} ${part}`))
  }
  return parts
}
