/**
 * `loupe://` links. A link names its cluster by the cluster id, so that it works on another person's machine. It comes from other
 * people, so it can name only pages and parameters that show something, and none that run, change or contact anything.
 */
import { defaultParseSearch, defaultStringifySearch } from '@tanstack/react-router'
import { z } from 'zod'
import type { RecordPreview } from '#contract/kafka/messages'
import { LINK_SCHEME, MAX_LINK_CHARACTERS } from '#logic/app-links'
import { linkTo, type PageSearch, type Target } from '../../navigation/routes.ts'
import { splitTopics } from '../../navigation/topic-set.ts'
import type { TracedValue } from '../records/request-trace.ts'
import { LINKED_SEARCH } from './linked-search.ts'

const CLUSTER_PREFIX = '/c/$connectionId'

const CLUSTER_PAGES = [
  'overview',
  'data-flow',
  'brokers',
  'metrics',
  'acls',
  'my-access',
  'configuration',
  'sql',
  'topics',
  'topics/$topic',
  'topics/$topic/dead-letters',
  'groups',
  'groups/$groupId',
  'clients',
  'clients/$client',
  'schemas',
  'schemas/$subject',
  'streams',
  'streams/$queryId',
  'connect',
  'connect/$connector',
  'mirrors/$connector',
]
const APP_PAGES = ['welcome', 'local-cluster', 'experiments', 'activity', 'settings', 'manual/$guide']

/** `url` only selects one of the Connect clusters that the connection already has (`findConnectUrl`). */
const PARAMETERS: ReadonlySet<string> = new Set([
  'tab',
  'view',
  'q',
  'type',
  'version',
  'broker',
  'focus',
  'internal',
  'section',
  'setting',
  'url',
  'record',
  'recordTopic',
  'topicId',
  ...Object.keys(LINKED_SEARCH),
  'trace',
  'traceSince',
])

const LinkedSearch = z.object(LINKED_SEARCH)

export interface LinkedRecord {
  readonly topic: string
  /** A topic that was created again has other records at the same offsets. */
  readonly topicId: string | null
  readonly partition: number
  readonly offset: number
}

export interface AppLink {
  /** Null for a page that belongs to no cluster. */
  readonly clusterId: string | null
  /** The page, without the parameter `connectionId`. */
  readonly target: Target
  readonly record: LinkedRecord | null
  /** True if the link's search includes uncommitted records. */
  readonly hasUncommitted?: boolean
  readonly trace?: TracedValue
}

export type ParsedLink = AppLink | { readonly problem: string }

/** Returns why there can be no link to this page, or null. */
export function findLinkObstacle(pagePath: string, clusterId: string | null): string | null {
  const isClusterPage = pagePath.startsWith(CLUSTER_PREFIX)
  if (!(isClusterPage ? CLUSTER_PAGES : APP_PAGES).includes(toPattern(pagePath)))
    return 'This page exists only in your app.'
  return isClusterPage && clusterId === null ? 'Loupe does not know the id of this cluster.' : null
}

/** Leaves out the parameters that a link cannot have, such as an open dialog. Check `findLinkObstacle` first. */
export function formatLink({ route, params, search }: Target, clusterId: string | null): string {
  const start = route.path.startsWith(CLUSTER_PREFIX) ? `cluster/${encode(clusterId ?? '')}` : 'app'
  const page = toPattern(route.path).replace(/\$(\w+)/g, (_, name: string) => encode(params[name] ?? ''))
  const entries = Object.entries(search)
    .filter(([name]) => PARAMETERS.has(name))
    .map(([name, value]) => [name, name === 'url' ? withoutLogin(String(value)) : value])
  return `${LINK_SCHEME}://${start}/${page}${defaultStringifySearch(Object.fromEntries(entries))}`
}

/** The parameters of the topic page in a link to one record. Only a row of several topics has `topic`; see `savedView` for the tilde. */
export function toRecordSearch({
  topic,
  topicId,
  partition,
  offset,
}: Pick<RecordPreview, keyof LinkedRecord>): PageSearch {
  return {
    record: `${partition}-${offset}`,
    ...(topic !== undefined && { recordTopic: `~${topic}` }),
    ...(topicId === null ? {} : { topicId }),
  }
}

export function parseLink(text: string): ParsedLink {
  if (text.length > MAX_LINK_CHARACTERS)
    return { problem: `The link is longer than ${MAX_LINK_CHARACTERS} characters.` }
  // Windows and some browsers add a slash at the end of the path.
  const [, clusterText, path, query = ''] =
    /^loupe:\/\/(?:cluster\/([^\s/?#]+)|app)\/([^\s?#]+?)\/?(\?[^\s#]*)?$/i.exec(text.trim()) ?? []
  if (path === undefined)
    return { problem: 'The link does not have the form loupe://cluster/CLUSTER-ID/PAGE.' }
  const names = decodeAll([clusterText ?? '', ...path.split('/')])
  if (names === null || decodeAll([query]) === null) return { problem: 'The link is damaged or incomplete.' }
  const [clusterId = '', ...segments] = names
  const pattern = (clusterText === undefined ? APP_PAGES : CLUSTER_PAGES)
    .map((page) => page.split('/'))
    .find(
      (parts) =>
        parts.length === segments.length && parts.every((part, index) => matches(part, segments[index])),
    )
  if (pattern === undefined)
    return { problem: 'The link points to a page that this version of Loupe cannot open from a link.' }
  const unknownName = [...new URLSearchParams(query).keys()].find((name) => !PARAMETERS.has(name))
  if (unknownName !== undefined)
    return {
      problem: `This version of Loupe does not support the link parameter “${unknownName.slice(0, 40)}”.`,
    }
  const params = Object.fromEntries(
    pattern.flatMap((part, index) => (part.startsWith('$') ? [[part.slice(1), segments[index] ?? '']] : [])),
  )
  const {
    record: recordText,
    recordTopic,
    topicId,
    trace: _,
    traceSince: __,
    ...search
  }: PageSearch = defaultParseSearch(query)
  const topics = splitTopics(params['topic'] ?? '')
  const topic = topics === null ? params['topic'] : topics.find((name) => `~${name}` === recordTopic)
  const record = recordText === undefined ? null : parseRecord(topic, { recordText, topicId })
  if (record === undefined)
    return { problem: 'The record in the link must be a partition and an offset of a topic, such as 0-42.' }
  const route = {
    name: 'link',
    path: `${clusterText === undefined ? '' : CLUSTER_PREFIX}/${pattern.join('/')}`,
  } as const
  const linked = LinkedSearch.safeParse(search).data
  if (linked === undefined)
    return {
      problem:
        'The search or the formats in the link are not valid in this version of Loupe. A link cannot contain JavaScript or a decoder.',
    }
  const trace = parseTrace(query)
  if (trace === undefined || (trace !== null && pattern[0] !== 'data-flow'))
    return {
      problem:
        'A trace link must point to Data flow and contain an id and a time, such as 2026-03-01T09:15:00Z.',
    }
  const range = record &&
    topics === null &&
    linked.search === undefined && { since: `offset ${record.offset}`, parts: String(record.partition) }
  const selection = record && { tab: 'messages', select: record }
  return {
    clusterId: clusterId || null,
    target: linkTo(route, params, { ...search, ...range, ...selection }),
    record,
    ...(linked.search?.hasUncommitted && { hasUncommitted: true }),
    ...(trace && { trace }),
  }
}

/** Returns the saved address that the `url` of a link means, or undefined. */
export function findConnectUrl(savedUrls: readonly string[], url: unknown): string | undefined {
  return savedUrls.find((savedUrl) => withoutLogin(savedUrl) === url)
}

function parseRecord(
  topic: string | undefined,
  { recordText, topicId }: PageSearch,
): LinkedRecord | undefined {
  const [, partition, offset] = /^(\d{1,9})-(\d{1,16})$/.exec(String(recordText)) ?? []
  if (topic === undefined || !Number.isSafeInteger(Number(offset))) return undefined
  return {
    topic,
    topicId: typeof topicId === 'string' ? topicId : null,
    partition: Number(partition),
    offset: Number(offset),
  }
}

/** Returns null if the link has no trace, and undefined if that is not valid. */
function parseTrace(query: string): TracedValue | null | undefined {
  const { trace, traceSince: since }: PageSearch = defaultParseSearch(query)
  if (trace === undefined) return since === undefined ? null : undefined
  // The router would round an id of many digits.
  const value = typeof trace === 'string' ? trace : new URLSearchParams(query).get('trace')
  if (!value) return undefined
  if (since === undefined) return { value, fromMs: null }
  const fromMs =
    typeof since === 'string' && /^\d{4}-\d\d-\d\dT[\d:.]+Z$/.test(since) ? Date.parse(since) : Number.NaN
  return fromMs >= 0 ? { value, fromMs } : undefined
}

function toPattern(pagePath: string): string {
  return pagePath.replace(CLUSTER_PREFIX, '').slice(1)
}

/** The router would resolve a name of one or two dots to another page. */
function matches(part: string, segment = ''): boolean {
  return part.startsWith('$') ? !/^\.{0,2}$/.test(segment) : part === segment
}

/** Chat programs end a link at some characters that `encodeURIComponent` keeps. */
function encode(name: string): string {
  return encodeURIComponent(name).replace(
    /[!'()*]|\.$/g,
    (mark) => `%${mark.charCodeAt(0).toString(16).toUpperCase()}`,
  )
}

function decodeAll(texts: readonly string[]): string[] | null {
  try {
    return texts.map(decodeURIComponent)
  } catch {
    return null // a % has no valid code after it
  }
}

function withoutLogin(url: string): string {
  return url.replace(/\/\/[^/]*@/, '//')
}
