import { describe, expect, it } from 'vitest'
import type { Command, PaletteTarget } from '../../navigation/feature.ts'
import { routes } from '../../navigation/routes.ts'
import {
  findCommandRows,
  findTargetRows,
  joinRows,
  splitAtHighlights,
  type TargetSources,
} from './palette-model.ts'

const topicTarget = (name: string): PaletteTarget => ({
  id: name,
  label: name,
  kind: 'Topic',
  target: routes.topic('local', name),
})
const sources: TargetSources = {
  pages: [{ id: 'page:topics', label: 'Topics', kind: 'Page', target: routes.topics('local') }],
  resources: [topicTarget('orders'), topicTarget('order-lines'), topicTarget('payments')],
  recentIds: [],
}
const commands: readonly Command[] = [
  { id: 'kill', title: 'Kill broker 1', isForOneResource: true, run: () => {} },
  { id: 'create', title: 'Create topic', run: () => {} },
  { id: 'theme', title: 'Use dark theme', keywords: 'night', run: () => {} },
]
const targetLabels = (query: string, overrides: Partial<TargetSources> = {}) =>
  findTargetRows(query, { ...sources, ...overrides }).map(({ label }) => label)
const commandLabels = (query: string) => findCommandRows(query, commands).map(({ label }) => label)

describe('findTargetRows', () => {
  it('shows recent entries and pages while the query is empty', () => {
    expect(targetLabels('', { recentIds: ['payments', 'gone'] })).toEqual(['payments', 'Topics'])
  })

  it('lists recent entries before other matches', () => {
    expect(targetLabels('order')[0]).toBe('orders')
    expect(targetLabels('order', { recentIds: ['order-lines'] })[0]).toBe('order-lines')
  })

  const rank = (query: string, names: readonly string[], recentIds: readonly string[] = []) =>
    targetLabels(query, { pages: [], resources: names.map(topicTarget), recentIds })

  it('sorts the exact name first, then prefixes, words and other parts, and scattered letters last', () => {
    const names = ['order', 'orders', 'shop.order', 'reorder', 'old.reader']
    expect(rank('order', names.toReversed())).toEqual(names)
    expect(rank('order', names, ['orders'])[0]).toBe('order')
    expect(rank('led', ['level.events.dlt', 'prod.orders.cancelled'])[0]).toBe('prod.orders.cancelled')
  })

  it('finds words in any order, and keeps the order of equal matches', () => {
    const names = Array.from({ length: 9 }, (_, index) => `prod.eu-west-1.billing.invoice-paid.v${index}`)
    expect(rank('Invoice billing', [...names, 'prod.eu-west-1.billing.refunds'])).toEqual(names)
  })

  it('marks the matched letters', () => {
    const [row] = findTargetRows('ov2', { ...sources, resources: [topicTarget('orders.v2')] })
    expect(row?.positions).toEqual([0, 7, 8])
  })

  it('returns no rows when nothing matches or the query starts with ">"', () => {
    expect(targetLabels('zzzz')).toEqual([])
    expect(targetLabels('>orders')).toEqual([])
  })
})

describe('findCommandRows', () => {
  it('finds commands by their title and keywords', () => {
    expect(commandLabels('topic')).toEqual(['Create topic'])
    expect(commandLabels('night')).toEqual(['Use dark theme'])
  })

  it('lists all commands for the query ">", and none for an empty query', () => {
    expect(commandLabels('>')).toEqual(['Create topic', 'Use dark theme', 'Kill broker 1'])
    expect(commandLabels('> night')).toEqual(['Use dark theme'])
    expect(commandLabels('')).toEqual([])
  })
})

it('lists a command with the words of the query before names with its scattered letters', () => {
  const resources = [topicTarget('dead-parking'), topicTarget('darkroom')]
  const rows = joinRows('dark', {
    targets: findTargetRows('dark', { ...sources, resources }),
    commands: findCommandRows('dark', commands),
  })
  expect(rows.map(({ label }) => label)).toEqual(['darkroom', 'Use dark theme', 'dead-parking'])
})

describe('splitAtHighlights', () => {
  it('groups adjacent characters into highlighted and plain parts', () => {
    expect(
      splitAtHighlights('orders', [0, 1, 4]).map(({ part, isHighlighted }) =>
        isHighlighted ? `[${part}]` : part,
      ),
    ).toEqual(['[or]', 'de', '[r]', 's'])
    expect(splitAtHighlights('orders', [])).toEqual([{ start: 0, part: 'orders', isHighlighted: false }])
  })
})
