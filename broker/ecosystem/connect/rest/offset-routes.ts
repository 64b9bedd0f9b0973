/** Reads, alters and resets the offsets of a connector (KIP-875). */

import { getJsonProperty, parseJsonNode } from '../../../data/index.ts'
import { HttpError, type HttpRoute, jsonReply } from '../../../system/index.ts'
import type { OffsetFields } from '../plugin.ts'
import { withSourceStore } from '../runtime/source-store.ts'
import type { ConnectWorker } from '../runtime/worker.ts'
import { readOffsetFields, toOffsetKey, toPartitionId, writeOffsetFields } from '../tasks/offset-json.ts'
import { findConnector } from '../tasks/pipeline.ts'
import { sinkGroupId } from '../tasks/sink-task.ts'
import { typeOfConnector } from './connector-routes.ts'
import { readBody } from './rest-body.ts'

/** An offset of null removes the stored one. */
interface OffsetChange {
  readonly partition: OffsetFields
  readonly offset: OffsetFields | null
}

const PATH = '/connectors/{name}/offsets'

/** Returns the routes. */
export function offsetRoutes(worker: ConnectWorker): HttpRoute[] {
  const change = (name: string, verb: string, readChanges: () => Promise<readonly OffsetChange[]>) => {
    worker.configOf(name)
    return worker.change(async () => {
      if (worker.parts.topics.targetStateOf(name) !== 'STOPPED')
        throw new HttpError(
          400,
          `Stop the connector before you change its offsets: PUT /connectors/${name}/stop.`,
        )
      const write = (await typeOfConnector(worker, name)) === 'sink' ? writeSinkOffsets : writeSourceOffsets
      await write(worker, name, await readChanges())
      return jsonReply({ message: `The offsets for this connector have been ${verb} successfully` })
    })
  }
  return [
    {
      method: 'GET',
      path: PATH,
      handle: async (request) => {
        const offsets = (await readOffsets(worker, request.param('name'))).map(
          ([partition, offset]) => `{"partition":${partition},"offset":${offset}}`,
        )
        return { ...jsonReply({}), body: `{"offsets":[${offsets.join(',')}]}\n` } // as text, so that 64-bit numbers stay exact
      },
    },
    {
      method: 'PATCH',
      path: PATH,
      handle: async (request) => {
        const list = getJsonProperty(await readBody(request), 'offsets')
        if (list?.kind !== 'array' || list.items.length === 0)
          throw new HttpError(400, 'The body needs a list of offsets.')
        const changes = list.items.map((item) => {
          const offset = getJsonProperty(item, 'offset')
          return {
            partition: readOffsetFields(getJsonProperty(item, 'partition')),
            offset: offset?.kind === 'null' ? null : readOffsetFields(offset),
          }
        })
        return change(request.param('name'), 'altered', async () => changes)
      },
    },
    {
      method: 'DELETE',
      path: PATH,
      handle: (request) => {
        const name = request.param('name')
        return change(name, 'reset', async () =>
          (await readOffsets(worker, name)).map(([partition]) => ({
            partition: readOffsetFields(parseJsonNode(partition)),
            offset: null,
          })),
        )
      },
    },
  ]
}

/** Returns null for a Java connector. */
async function findBuiltIn(worker: ConnectWorker, name: string) {
  const config = worker.configOf(name)
  return worker.java.catalog.isNeededBy(config)
    ? null
    : findConnector((await worker.parts.plugins.load()).plugins, config)
}

async function readOffsets(
  worker: ConnectWorker,
  name: string,
): Promise<(readonly [partition: string, offset: string])[]> {
  const { client } = worker.parts
  const type = await typeOfConnector(worker, name)
  if (type !== 'sink') {
    const config = worker.configOf(name)
    const connector = type === 'source' ? await findBuiltIn(worker, name) : null
    return withSourceStore(worker.parts, { connector, config }, ({ topics }) => topics.readOffsets(name))
  }
  const [group] = await client.admin.listGroupOffsets([sinkGroupId({ ...worker.configOf(name), name })])
  if (group?.error && group.error.errorName !== 'GROUP_ID_NOT_FOUND') throw group.error
  return (group?.partitions ?? [])
    .filter(({ offset }) => offset >= 0)
    .map(({ topic, partition, offset }) => [
      JSON.stringify({ kafka_partition: partition, kafka_topic: topic }),
      `{"kafka_offset":${offset}}`,
    ])
}

async function writeSourceOffsets(
  worker: ConnectWorker,
  name: string,
  changes: readonly OffsetChange[],
): Promise<void> {
  const config = worker.configOf(name)
  const connector = await findBuiltIn(worker, name)
  if (connector === null) await worker.java.saveOffsets()
  for (const { partition, offset } of changes)
    if (offset !== null && connector?.type === 'source') connector.checkOffset?.(partition, offset)
  await withSourceStore(worker.parts, { connector, config }, async ({ topics }) => {
    await topics.createOffsetTopic()
    // A stored partition keeps its bytes, whatever the order of the fields in the request.
    const storedPartitions = new Map(
      (await topics.readOffsets(name)).map(([text]) => [
        toPartitionId(readOffsetFields(parseJsonNode(text))),
        text,
      ]),
    )
    await topics.offsets.write(
      changes.map(({ partition, offset }) => [
        toOffsetKey(name, storedPartitions.get(toPartitionId(partition)) ?? writeOffsetFields(partition)),
        offset && writeOffsetFields(offset),
      ]),
    )
  })
}

async function writeSinkOffsets(
  worker: ConnectWorker,
  name: string,
  changes: readonly OffsetChange[],
): Promise<void> {
  const { admin } = worker.parts.client
  const groupId = sinkGroupId({ ...worker.configOf(name), name })
  const rows = changes.map(({ partition: { kafka_topic: topic, kafka_partition: partition }, offset }) => {
    const toCount = (value: unknown) => (/^\d{1,15}$/.test(String(value)) ? Number(value) : null)
    const [index, position] = [toCount(partition), toCount(offset?.['kafka_offset'])]
    if (typeof topic !== 'string' || index === null || (offset !== null && position === null))
      throw new HttpError(
        400,
        'A sink offset needs kafka_topic and kafka_partition in its partition, and a kafka_offset of 0 or more.',
      )
    return { topic, partition: index, offset: position }
  })
  const commits = rows.flatMap(({ offset, ...row }) => (offset === null ? [] : { ...row, offset }))
  const deletions = rows.filter(({ offset }) => offset === null)
  const outcomes = [
    ...(commits.length === 0 ? [] : await admin.alterGroupOffsets(groupId, commits)),
    ...(deletions.length === 0 ? [] : await admin.deleteGroupOffsets(groupId, deletions)),
  ]
  const failures = outcomes.flatMap(({ topic, partition, error }) =>
    error === null ? [] : `${topic}-${partition}: ${error.message}`,
  )
  if (failures.length > 0)
    throw new HttpError(500, `${failures.length} of ${rows.length} offsets were not changed. ${failures[0]}`)
}
