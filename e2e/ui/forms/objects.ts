/** Steps that create the objects of a recipe behind the page's back. */
import fs from 'node:fs'
import type { ClusterChange } from '#contract/kafka/changes'
import type { Bench } from './bench.ts'
import type { Step } from './recipe.ts'
import { expect, SLOW } from './waits.ts'

/** A topic with two records. */
export function topic(name = '$', values = ['{"id":1}', '{"id":2}']): Step {
  return (bench) =>
    bench.stock.createTopic(
      bench.expand(name),
      values.map((value) => ({ value })),
    )
}

/** The group `$`, which has read the first record of the topic `$`. */
export const group: Step = apply({
  type: 'groupOffsets',
  groupId: '$',
  offsets: [{ topic: '$', partition: 0, offset: 1, metadata: '', expectedOffset: null }],
})

export function avroRecord(...fields: readonly object[]): string {
  return JSON.stringify({ type: 'record', name: 'Order', fields })
}

export const subject: Step = ({ stock, name }) =>
  stock.callRegistry(`/subjects/${name}/versions`, 'POST', { schema: avroRecord() })

/** Applies a change with the contract client. */
export function apply(change: ClusterChange): Step {
  return async (bench) => {
    const changes = [
      {
        change: JSON.parse(JSON.stringify(change), (_, value) =>
          typeof value === 'string' ? bench.expand(value) : value,
        ),
      },
    ]
    const results = await bench.client.changes.apply({ connectionId: 'local', changes })
    expect(results).toMatchObject([{ state: 'done' }])
  }
}

export function file(path: string, text: string): Step {
  return (bench) => fs.promises.writeFile(bench.expand(path), bench.expand(text))
}

/** Saves a connection that reaches the first local cluster as a remote one, and returns its id. */
export async function saveConnection(
  bench: Bench,
  change: { bootstrapServers?: string; guard?: 'typed' } = {},
): Promise<string> {
  const { bootstrapServers } = await bench.waitForCluster()
  const input = {
    name: bench.name,
    bootstrapServers,
    color: 1,
    environment: 'development',
    guard: 'open',
  } as const
  return (await bench.client.connections.save({ ...input, ...change })).id
}

/** Selects the first local cluster again, and removes all other connections and clusters. */
export const removeConnections: Step = async ({ page, client }) => {
  await page.evaluate(() => void (location.hash = '#/c/local/groups'))
  await expect(page.getByRole('button', { name: 'Connection: Local cluster' })).toBeVisible(SLOW)
  for (const { id, name, kind } of await client.connections.list({})) {
    if (kind === 'remote') await client.connections.remove({ connectionId: id })
    else if (id !== 'local') await client.localCluster.remove({ connectionId: id, confirmation: name })
  }
}

export const waitForJobs: Step = (bench) => bench.waitForJobs()

export const closeStagedChanges: Step = ({ page }) =>
  page.getByRole('button', { name: /^\d+ staged/, pressed: true }).click()
