import { describe, expect, it } from 'vitest'
import { pageRoutes, routes } from '../../navigation/routes.ts'
import { findConnectUrl, findLinkObstacle, formatLink, parseLink, toRecordSearch } from './app-link.ts'

const PIECES = [
  'a',
  'Z',
  ' ',
  '/',
  '?',
  '#',
  '%',
  '%2F',
  '&',
  '=',
  '+',
  '"',
  ')',
  '$topic',
  'é',
  '😀',
  '1.50',
  'true',
  '\n',
  '-.',
]

describe('a link', () => {
  it('keeps every pair of difficult characters in a cluster id, a name and a filter', () => {
    for (const text of PIECES.flatMap((first) => PIECES.map((second) => first + second))) {
      const link = formatLink(
        routes.group('mine', text, { q: text, dialog: 'reproduce', since: 'offset 1' }),
        text,
      )
      expect(new URL(link).href).toBe(link)
      const target = {
        route: { name: 'link', path: pageRoutes.group.path },
        params: { groupId: text },
        search: { q: text },
      }
      expect(parseLink(` ${link}\r\n`)).toEqual({ clusterId: text, target, record: null })
    }
  })

  it('names a record with its exact offset', () => {
    const record = { topic: 'orders', topicId: 'a-b_c', partition: 12, offset: Number.MAX_SAFE_INTEGER }
    expect(parseLink(formatLink(routes.topic('mine', 'orders', toRecordSearch(record)), 'id'))).toMatchObject(
      {
        record,
        target: { search: { since: 'offset 9007199254740991', parts: '12' } },
      },
    )
  })

  it('selects only a saved Connect cluster, and contains no login', () => {
    const url = 'https://me:canary@connect.test/a'
    const link = formatLink(routes.connector('mine', 'sink', { url }), 'id')
    expect(link).not.toContain('canary')
    expect(findConnectUrl(['https://other.test', url], new URL(link).searchParams.get('url'))).toBe(url)
    expect(findConnectUrl([url], 'https://connect.test')).toBeUndefined()
  })

  it('exists for no page that acts when it opens, and for no unknown cluster', () => {
    const blockedPages = Object.values(pageRoutes).filter(({ path }) => findLinkObstacle(path, 'id') !== null)
    expect(blockedPages.map(({ name }) => name)).toEqual(['newStream', 'sqlExample'])
    expect(findLinkObstacle(pageRoutes.topics.path, null)).toContain('does not know the id')
  })

  it('is read as a browser passes it on', () => {
    expect(parseLink('LOUPE://app/settings/')).toMatchObject({
      clusterId: null,
      target: { route: { path: '/settings' } },
    })
  })

  it.each([
    ['loupe://', 'does not have the form'],
    ['loupe://localhost:9092/topics', 'does not have the form'],
    ['loupe://cluster//topics', 'does not have the form'],
    ['loupe://cluster/id/topics/a b', 'does not have the form'],
    ['loupe://cluster/id/topics/a%C3', 'damaged'],
    ['loupe://cluster/id/topics?q=%', 'damaged'],
    ['loupe://cluster/id/sql-example?statement=1', 'The link points to a page'],
    ['loupe://cluster/id/streams/new/orders', 'The link points to a page'],
    ['loupe://cluster/id/groups/%2E%2E', 'The link points to a page'],
    ['loupe://app/local-cluster?open=copy&file=a.loupe', '“open”'],
    ['loupe://cluster/id/topics/a?dia%6Cog=delete', '“dialog”'],
    [
      'loupe://cluster/id/topics/a?record=0-9007199254740993',
      'in the link must be a partition and an offset',
    ],
    ['loupe://cluster/id/groups/a?record=0-1', 'in the link must be a partition and an offset'],
    [`loupe://app/settings?q=${'a'.repeat(8_000)}`, 'longer than 8000'],
  ])('is refused with a reason (%#)', (text, reason) => {
    expect(parseLink(text)).toEqual({ problem: expect.stringContaining(reason) })
  })
})
