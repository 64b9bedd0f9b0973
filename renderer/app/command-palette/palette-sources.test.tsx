import { expect, it } from 'vitest'
import { renderWithClient } from '../../testing/render-with-client.tsx'
import { findCommandRows, findGuideRows, findTargetRows } from './palette-model.ts'
import { type PaletteSources, usePaletteSources } from './use-palette-sources.ts'

it('finds each page, action, workload and guide of the features by its name and its keywords', async () => {
  let sources: PaletteSources = { pages: [], resources: [], guides: [], commands: [] }
  const Component = () => {
    sources = usePaletteSources()
    return null
  }
  const workloads = (['connector', 'mirror', 'query'] as const).map((page) => ({
    page,
    id: page,
    name: `my-${page}`,
  }))
  await renderWithClient(<Component />, {
    health: { services: async () => ({ items: [], caveats: [], workloads, isLoading: false }) },
  })
  await expect
    .poll(
      () =>
        sources.guides.length > 0 && sources.resources.filter(({ label }) => label.startsWith('my-')).length,
      { timeout: 30_000 },
    )
    .toBe(workloads.length)
  const { pages, resources, guides, commands } = sources
  const find = (query: string) =>
    [
      ...findTargetRows(query, { pages, resources, recentIds: [] }),
      ...findCommandRows(query, commands),
      ...findGuideRows(query, guides),
    ].map(({ label }) => label)
  const entries = [
    ...pages,
    ...resources,
    ...guides,
    ...commands.map((command) => ({ ...command, label: command.title })),
  ]
  const misses = entries.flatMap(({ label, keywords = '' }) =>
    [label, ...keywords.split(' ')]
      .filter((word) => word.length > 2 && !find(word).includes(label))
      .map((word) => `${word}: ${label}`),
  )
  expect(misses).toEqual([])
  const firstRows = {
    rebalance: 'Balance the brokers',
    backup: 'Local clusters',
    snapshot: 'Local clusters',
    tier: 'Local clusters',
    cdc: 'Connect',
    trace: 'Data flow',
    flink: 'Streams',
    'create topic': 'New topic',
  }
  expect(Object.keys(firstRows).map((word) => find(word)[0])).toEqual(Object.values(firstRows))
  expect(find('docs')).toContain('Check the health of a cluster, and get alerts')
})
