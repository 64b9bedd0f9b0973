import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { silentLogger } from '#broker/base/logger'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { type ClusterEvent, MAX_RETAINED_EVENTS } from '#contract/types/cluster-map'
import { ConnectionId, LOCAL_CONNECTION_ID } from '#contract/values'
import { Database } from '../../store/database.ts'
import { EventStore } from './event-store.ts'

let dataDirectory: string
let database: Database

const openStore = () => {
  database = new Database({ dataDirectory, logger: silentLogger })
  return new EventStore({ database, logger: silentLogger })
}

const killedEvent = (sequence: number): ClusterEvent => ({
  sequence,
  timeMs: 1_000 + sequence,
  what: { kind: 'node', nodeId: 3, change: 'killed' },
})

beforeEach(() => {
  dataDirectory = createTemporaryFolder()
})

afterEach(async () => {
  await database.close()
})

describe('EventStore', () => {
  it('returns the events of an earlier app run, renumbered so that the last one has sequence 0', async () => {
    const firstStore = openStore()
    firstStore.add(LOCAL_CONNECTION_ID, killedEvent(1))
    firstStore.add(LOCAL_CONNECTION_ID, killedEvent(2))
    await firstStore.close()
    await database.close()
    expect(await openStore().load(LOCAL_CONNECTION_ID)).toEqual([
      { ...killedEvent(1), sequence: -1 },
      { ...killedEvent(2), sequence: 0 },
    ])
  })

  it('separates clusters, and gives rows without a connection to `local`', async () => {
    const store = openStore()
    const otherId = ConnectionId.parse('local-0000000a')
    await database.run('INSERT INTO local_events (event) VALUES ($1)', [JSON.stringify(killedEvent(1))])
    store.add(otherId, killedEvent(2))
    await store.close()
    expect(await store.load(otherId)).toMatchObject([{ timeMs: killedEvent(2).timeMs }])
    await store.remove(otherId)
    expect(await store.load(otherId)).toEqual([])
    expect(await store.load(LOCAL_CONNECTION_ID)).toMatchObject([{ timeMs: killedEvent(1).timeMs }])
  })

  it('keeps only the newest events', async () => {
    const store = openStore()
    for (let sequence = 1; sequence <= MAX_RETAINED_EVENTS; sequence++)
      store.add(LOCAL_CONNECTION_ID, killedEvent(sequence))
    await store.close()
    for (let sequence = 1; sequence <= 5; sequence++)
      store.add(LOCAL_CONNECTION_ID, killedEvent(MAX_RETAINED_EVENTS + sequence))
    await store.close()
    const [countRow] = await database.run('SELECT count(*)::DOUBLE AS count FROM local_events')
    expect(countRow).toEqual({ count: MAX_RETAINED_EVENTS })
    const events = await store.load(LOCAL_CONNECTION_ID)
    expect(events[0]?.timeMs).toBe(killedEvent(6).timeMs)
  })
})
