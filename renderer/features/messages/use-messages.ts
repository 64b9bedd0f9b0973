/** State of the message browser: filter and range settings, the running scan, and the histogram. */

import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { useCallback, useEffect, useEffectEvent, useMemo, useRef, useState } from 'react'
import { DEFAULT_VIEW, type MessagesView, type SavedView } from '#contract/app/views'
import type { TopicsScan } from '#contract/kafka/messages'
import type { PayloadFormats } from '#contract/payload-formats'
import { type Histogram } from '#contract/types/histogram'
import { buildScanRequest } from '#logic/records/scan-request'
import { useClient } from '../../bridge/client-context.tsx'
import { connectionKey } from '../../bridge/contract-requests.ts'
import { useSettings } from '../../domain/app-state/settings-context.tsx'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import type { LinkedRecord } from '../../domain/links/app-link.ts'
import { useDataVersion } from '../../domain/local-cluster/local-cluster-context.tsx'
import { VIEW_STATE } from '../../domain/records/messages-state.ts'
import { REFRESH_STATE_NAME } from '../../domain/records/refresh-messages.ts'
import { useTabFormats } from '../../domain/records/tab-formats.ts'
import { useViews } from '../../domain/views/use-views.ts'
import { nowMs } from '../../lib/now.ts'
import type { MessagesTabProps } from '../../navigation/feature.ts'
import { useCurrentPage, useSearchState } from '../../navigation/navigation.tsx'
import { persistPageState, usePageState } from '../../navigation/page-state.ts'
import { keepTabOpen } from '../../navigation/tab-store.ts'
import { countNewerOffsets } from './scan/scan-model.ts'
import { type Scan, useScan } from './scan/use-scan.ts'
import { linkToView, MessagesLink } from './view.ts'
import { type Arrangement, useArrangement } from './views/use-arrangement.ts'

/** Why an action on the filtered records is unavailable while `problem` is set. */
export const INVALID_FILTER_REASON = 'First correct the filter or the range.'

export interface MessageBrowserState extends Arrangement {
  /** Replaces the filter, the range and the arrangement. Null shows all records. */
  readonly openView: (view: SavedView | null) => void
  readonly view: MessagesView
  readonly change: (change: Partial<MessagesView>) => void
  readonly scan: Scan
  readonly refresh: () => void
  /** Reads the time range again, and searches the whole rest of the log for its late records. */
  readonly readToLogEnd: () => void
  /**
   * True during a live tail. It becomes false when the user stops the tail, even though `view.isLive` is still true.
   */
  readonly isLiveOn: boolean
  readonly toggleLive: () => void
  /** The validation error in the filter or range settings, or null. */
  readonly problem: string | null
  /** Null while the histogram is loading, and during a live tail. */
  readonly histogram: Histogram | null
  /** Number of offsets that were written after the scan had found the end of the log. */
  readonly newerRecordCount: number
  /** The time to which the scan's relative times refer. */
  readonly startedAtMs: number
  /** The link that the scan has come from, until `endLink` says that its record is selected. */
  readonly link: OpenedLink | null
  readonly endLink: () => void
}

interface OpenedLink {
  readonly view: MessagesView
  readonly record: LinkedRecord | null
}

/** All lists of several topics share the layout that is stored under this name, which no topic can have. */
const SEVERAL_TOPICS = 'several topics'

export function useMessages({
  topic,
  topics,
  partitionCount,
  endOffsets,
}: MessagesTabProps): MessageBrowserState {
  const connectionId = useConnectionId()
  const { settings } = useSettings()
  const dataVersion = useDataVersion()
  const [view, setView] = usePageState(VIEW_STATE.name, DEFAULT_VIEW, VIEW_STATE.parse)
  const [refreshCount, setRefreshCount] = usePageState(REFRESH_STATE_NAME, 0)
  const arrangement = useArrangement(topics === undefined ? topic : SEVERAL_TOPICS)
  const { formats, arrangeAs } = arrangement
  const tabFormats = useTabFormats()
  const { path } = useCurrentPage()
  const openView = useCallback(
    (savedView: SavedView | null) => {
      setView({ ...DEFAULT_VIEW, ...savedView?.search })
      arrangeAs(savedView)
      setRefreshCount(refreshCount + 1) // a relative range starts from now
      keepTabOpen(path)
    },
    [setView, arrangeAs, refreshCount, setRefreshCount, path],
  )
  const [link, setLink] = useState<OpenedLink | null>(null)
  const isApplyingLink = useDeepLink(topic, {
    openView,
    openLink: (opened, linkedFormats, topicFormats) => {
      setView(opened.view)
      arrangement.takeFormats(linkedFormats)
      if (topics !== undefined) tabFormats.take(topicFormats)
      setLink(opened)
    },
  })
  const [fullyReadRange, setFullyReadRange] = useState<MessagesView['range'] | null>(null)
  const readsToLogEnd = fullyReadRange === view.range
  const request = useMemo(() => {
    // Leave `scope` out of the request key, so that changing it does not restart the scan.
    const { scope: _, ...viewWithoutScope } = view
    const range = { ...viewWithoutScope, conditions: [], isCaseSensitive: false, predicate: '' }
    const startedAtMs = nowMs()
    const sources = topics?.map((name) => ({ topic: name, formats: tabFormats.read(name) }))
    const scanRequest = buildScanRequest(view, {
      connectionId,
      topics: sources ?? [{ topic }],
      partitionCount,
      rowLimit: settings.scanLimit,
      timeZone: settings.timeZone,
      nowMs: startedAtMs,
      formats,
      readsToLogEnd,
    })
    const otherKeyParts = [
      refreshCount,
      dataVersion,
      settings.scanLimit,
      settings.timeZone,
      sources ?? formats,
      readsToLogEnd,
    ]
    return {
      ...scanRequest,
      startedAtMs,
      key: JSON.stringify([viewWithoutScope, ...otherKeyParts]),
      rangeKey: JSON.stringify([range, ...otherKeyParts]),
    }
  }, [
    view,
    refreshCount,
    dataVersion,
    connectionId,
    topic,
    topics,
    partitionCount,
    settings,
    formats,
    tabFormats,
    readsToLogEnd,
  ])
  const isWaiting = !request.isReady || isApplyingLink
  const scan = useScan(useMemo(() => (isWaiting || !request.isReady ? null : request), [isWaiting, request]))
  // A tab that comes to the front again keeps its earlier scan.
  const isOwnScan = request.isReady && scan.input === request.input
  const [startedAtMs, setStartedAtMs] = usePageState('messages.startedAt', request.startedAtMs)
  useEffect(() => {
    if (isOwnScan) setStartedAtMs(request.startedAtMs)
  }, [isOwnScan, request, setStartedAtMs])
  const histogram = useHistogram(request.isReady ? request.input : null, {
    refreshCount: refreshCount + dataVersion,
    scan,
  })
  const restart = useCallback(() => setRefreshCount(refreshCount + 1), [refreshCount, setRefreshCount])
  useRefreshWhenRecordsArrive(scan, endOffsets, restart)
  return {
    ...useViewActions(view, scan, { setView, restart }),
    view,
    scan,
    readToLogEnd: () => setFullyReadRange(view.range),
    problem: request.isReady ? null : request.problem,
    histogram,
    newerRecordCount: scan.input?.to.type === 'latest' ? countNewerOffsets(scan.model, endOffsets) : 0,
    ...arrangement,
    setSort: useSortOutsideLive(scan, arrangement),
    openView,
    startedAtMs,
    link: isOwnScan && link?.view === view ? link : null,
    endLink: useCallback(() => setLink(null), []),
  }
}

/** Sorting pauses a live tail, whose new rows would appear anywhere. Continuing the tail removes the sort. */
function useSortOutsideLive({ input, state, pause }: Scan, { setSort }: Arrangement): Arrangement['setSort'] {
  const isTailing = input?.from.type === 'live' && state === 'running'
  useEffect(() => {
    if (isTailing) setSort(null)
  }, [isTailing, setSort])
  return (sort) => {
    if (isTailing) pause()
    setSort(sort)
  }
}

/**
 * Returns the actions that change the filter and range settings or restart the scan. The records of a stopped live tail
 * stay visible until the next action or reload. Then the page leaves live mode and scans the selected range.
 */
function useViewActions(
  view: MessagesView,
  scan: Scan,
  { setView, restart }: { readonly setView: (view: MessagesView) => void; readonly restart: () => void },
): Pick<MessageBrowserState, 'change' | 'refresh' | 'isLiveOn' | 'toggleLive'> {
  const { path } = useCurrentPage()
  const isLiveTailStopped = view.isLive && scan.state === 'ended' && scan.input?.from.type === 'live'
  const isLiveOn = view.isLive && !isLiveTailStopped
  useEffect(() => {
    if (view.isLive) persistPageState(path, VIEW_STATE.name, { ...view, isLive: isLiveOn })
  }, [path, view, isLiveOn])
  const change = useCallback(
    (change: Partial<MessagesView>) => {
      setView({ ...view, isLive: isLiveOn, ...change })
      keepTabOpen(path) // keep a filtered tab open when the user opens another topic
    },
    [view, setView, path, isLiveOn],
  )
  return {
    change,
    isLiveOn,
    refresh: isLiveTailStopped ? () => change({}) : restart,
    toggleLive: isLiveTailStopped ? restart : () => change({ isLive: !isLiveOn }),
  }
}

/** If a scan found the log empty, restarts the scan as soon as records are produced to the scanned partitions. */
function useRefreshWhenRecordsArrive(
  { state, model, input }: Scan,
  endOffsets: readonly number[],
  refresh: () => void,
): void {
  const lastEndOffsetSum = useRef(0)
  const partitions = input?.partitions ?? []
  const endOffsetSum = endOffsets
    .filter((_, partition) => partitions.length === 0 || partitions.includes(partition))
    .reduce((sum, endOffset) => sum + endOffset, 0)
  const isWholeLog = input?.from.type === 'earliest' && input.to.type === 'latest'
  const isLogEmpty = isWholeLog && state === 'ended' && model.end === 'end' && model.scannedRecords === 0
  useEffect(() => {
    if (!isLogEmpty || endOffsetSum === lastEndOffsetSum.current) return
    lastEndOffsetSum.current = endOffsetSum
    refresh()
  }, [isLogEmpty, endOffsetSum, refresh])
}

/**
 * Applies the search or the saved view of a link, and removes these parameters from the URL. Returns
 * true until the link has been applied.
 */
function useDeepLink(
  topic: string,
  {
    openLink,
    openView,
  }: Pick<MessageBrowserState, 'openView'> & {
    readonly openLink: (
      link: OpenedLink,
      formats: Partial<PayloadFormats>,
      topicFormats: MessagesLink['topicFormats'],
    ) => void
  },
): boolean {
  const [link, setLink] = useSearchState(MessagesLink)
  const { views, isPending } = useViews()
  const viewFromLink = useMemo(() => linkToView(link), [link])
  const isLink = viewFromLink !== null || link.savedView !== undefined
  const apply = useEffectEvent(() => {
    openView(views.find((view) => view.topic === topic && `~${view.name}` === link.savedView) ?? null)
    const { select, keyFormat: key, valueFormat: value } = link
    if (viewFromLink !== null)
      openLink(
        { view: viewFromLink, record: select === undefined ? null : select },
        { ...(key && { key }), ...(value && { value }) },
        link.topicFormats,
      )
    setLink(Object.fromEntries(Object.keys(MessagesLink.shape).map((name) => [name, undefined])))
  })
  const isReady = isLink && (link.savedView === undefined || !isPending)
  useEffect(() => {
    if (isReady) apply()
  }, [isReady, link])
  return isLink
}

/** Number of bars in the histogram. */
const HISTOGRAM_BUCKET_COUNT = 120

/** How long a histogram is cached. */
const HISTOGRAM_TTL_MS = 30_000

function useHistogram(
  input: TopicsScan | null,
  { refreshCount, scan }: { readonly refreshCount: number; readonly scan: Scan },
): Histogram | null {
  const client = useClient()
  const isLive = input?.from.type === 'live'
  const range = input === null ? null : toHistogramRange(input)
  // Load the histogram only after the first rows arrive, because its ListOffsets requests would delay the rows. A
  // search is the exception: it needs the histogram immediately to show its progress.
  const isSearch = input !== null && (input.filters.length > 0 || input.predicate !== '')
  const isStarting = scan.state === 'idle' || (scan.state === 'running' && scan.model.rows.length === 0)
  const { data, refetch } = useQuery({
    queryKey: [
      ...connectionKey(input?.connectionId ?? ('' as TopicsScan['connectionId'])),
      'histogram',
      range,
      refreshCount,
    ],
    queryFn: ({ signal }) => {
      if (range === null) return null
      return client.messages.histogram({ ...range, bucketCount: HISTOGRAM_BUCKET_COUNT }, { signal })
    },
    enabled: range !== null && !isLive && (isSearch || !isStarting),
    staleTime: HISTOGRAM_TTL_MS,
    retry: false,
    placeholderData: keepPreviousData,
  })
  const histogram = isLive ? null : (data ?? null)
  const isOutdated = histogram !== null && scan.state === 'ended' && hasNewerRecords(scan, histogram)
  useEffect(() => {
    if (isOutdated) void refetch({ cancelRefetch: false })
  }, [isOutdated, refetch])
  return histogram
}

/** Returns true if the scan has read records that were written after the histogram was loaded. */
function hasNewerRecords({ model }: Scan, { recordCount, toMs }: Histogram): boolean {
  const firstAndLastRows = [model.rows[0], model.rows.at(-1)]
  return (
    model.scannedRecords > recordCount || firstAndLastRows.some((row) => Number(row?.timestampMs) >= toMs)
  )
}

function toHistogramRange({ connectionId, topics, from, to, partitions, isolation }: TopicsScan) {
  return { connectionId, topics: topics.map(({ topic }) => topic), from, to, partitions, isolation }
}
