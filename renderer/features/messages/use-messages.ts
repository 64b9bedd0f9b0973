/** State of the message browser: filter and range settings, the running scan, and the histogram. */
import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { useCallback, useEffect, useMemo, useRef } from 'react'
import { type Histogram, MAX_KEY_SAMPLES, type PayloadFormat, type ScanInput } from '#contract/messages'
import { useClient } from '../../bridge/client-context.tsx'
import { useConnectionId } from '../../domain/connection-context.tsx'
import { connectionKey } from '../../domain/queries.ts'
import { useSettings } from '../../domain/settings-context.tsx'
import { nowMs } from '../../lib/now.ts'
import type { MessagesTabProps } from '../../navigation/feature.ts'
import { useCurrentPage, useSearchState } from '../../navigation/navigation.tsx'
import { storePageState, usePageState } from '../../navigation/page-state.ts'
import { keepTabOpen } from '../../navigation/tab-store.ts'
import { type TopicFormats, useTopicFormats } from './payload-formats.ts'
import { requestOf, requiredKey } from './scan/scan-request.ts'
import { type Scan, useScan } from './scan/use-scan.ts'
import { DEFAULT_VIEW, MessagesLink, type MessagesView, parseView, viewOfLink } from './view.ts'

export interface MessageBrowserState extends TopicFormats {
  readonly view: MessagesView
  readonly change: (change: Partial<MessagesView>) => void
  readonly scan: Scan
  readonly refresh: () => void
  /** False for a live tail that the user has stopped, although its records are still listed. */
  readonly isLiveOn: boolean
  readonly toggleLive: () => void
  /** The reason why the view is not valid, or null. */
  readonly problem: string | null
  /** Null while it is loading, and for a live tail. */
  readonly histogram: Histogram | null
}

/** Name of the view in the page state. */
const VIEW_STATE = 'messages'

export function useMessages({ topic, partitionCount, endOffsets }: MessagesTabProps): MessageBrowserState {
  const connectionId = useConnectionId()
  const { settings } = useSettings()
  const [view, setView] = usePageState(VIEW_STATE, DEFAULT_VIEW, parseView)
  const [refreshCount, setRefreshCount] = usePageState('messages.refreshed', 0)
  const isApplyingLink = useDeepLink(setView)
  const { formats, setFormats } = useTopicFormats(topic)
  const keyPartitionLookup = useKeyPartition(topic, view, formats.key)
  const request = useMemo(() => {
    // Leave `scope` out of the request key, so that changing it does not restart the scan.
    const { scope: _, ...viewWithoutScope } = view
    const range = { ...viewWithoutScope, conditions: [], isCaseSensitive: false, predicate: '' }
    const scanRequest = requestOf(view, {
      connectionId,
      topic,
      partitionCount,
      rowLimit: settings.scanLimit,
      timeZone: settings.timeZone,
      nowMs: nowMs(),
      keyPartition: keyPartitionLookup.partition,
      formats,
    })
    const otherKeyParts = [refreshCount, settings.scanLimit, settings.timeZone, formats]
    return {
      ...scanRequest,
      key: JSON.stringify([viewWithoutScope, keyPartitionLookup.partition, ...otherKeyParts]),
      rangeKey: JSON.stringify([range, ...otherKeyParts]),
    }
  }, [
    view,
    refreshCount,
    connectionId,
    topic,
    partitionCount,
    settings,
    keyPartitionLookup.partition,
    formats,
  ])
  const isWaiting = !request.isReady || keyPartitionLookup.isPending || isApplyingLink
  const scan = useScan(useMemo(() => (isWaiting || !request.isReady ? null : request), [isWaiting, request]))
  const histogram = useHistogram(request.isReady ? request.input : null, { refreshCount, scan })
  const restart = useCallback(() => setRefreshCount(refreshCount + 1), [refreshCount, setRefreshCount])
  useRefreshWhenRecordsArrive(scan, endOffsets, restart)
  return {
    ...useViewActions(view, scan, { setView, restart }),
    view,
    scan,
    problem: request.isReady ? null : request.problem,
    histogram,
    formats,
    setFormats,
  }
}

/**
 * The actions that change the view or read it again. A stopped live tail keeps its records until the next action or
 * reload. After that, the page reads the range.
 */
function useViewActions(
  view: MessagesView,
  scan: Scan,
  { setView, restart }: { readonly setView: (view: MessagesView) => void; readonly restart: () => void },
): Pick<MessageBrowserState, 'change' | 'refresh' | 'isLiveOn' | 'toggleLive'> {
  const { path } = useCurrentPage()
  const isStopped = view.isLive && scan.state === 'ended' && scan.input?.from.type === 'live'
  const isLiveOn = view.isLive && !isStopped
  useEffect(() => {
    if (view.isLive) storePageState(path, VIEW_STATE, { ...view, isLive: isLiveOn })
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
    refresh: isStopped ? () => change({}) : restart,
    toggleLive: isStopped ? restart : () => change({ isLive: !isLiveOn }),
  }
}

/** Refreshes an empty result when its partitions receive records. */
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
  const isEmpty = isWholeLog && state === 'ended' && model.end === 'end' && model.scannedRecords === 0
  useEffect(() => {
    if (!isEmpty || endOffsetSum === lastEndOffsetSum.current) return
    lastEndOffsetSum.current = endOffsetSum
    refresh()
  }, [isEmpty, endOffsetSum, refresh])
}

/**
 * Applies the view that a deep link specifies, and removes its parameters from the URL. Returns true until this is
 * done.
 */
function useDeepLink(setView: (view: MessagesView) => void): boolean {
  const [link, setLink] = useSearchState(MessagesLink)
  const linked = useMemo(() => viewOfLink(link), [link])
  useEffect(() => {
    if (linked === null) return
    setView(linked)
    setLink({ since: undefined, parts: undefined })
  }, [linked, setView, setLink])
  return linked !== null
}

/**
 * Finds the partition that holds the key of a `key = …` condition. The partition is null if there is no such condition,
 * or if the partitioner is unknown.
 */
function useKeyPartition(
  topic: string,
  view: MessagesView,
  keyFormat: PayloadFormat,
): { readonly partition: number | null; readonly isPending: boolean } {
  const client = useClient()
  const connectionId = useConnectionId()
  const key = requiredKey(view)
  const { keyPartitioner } = view
  // The partition depends on the bytes of the key. They are known only if keys are decoded as text.
  const isText = keyFormat === 'auto' || keyFormat === 'text'
  const isNeeded = key !== null && keyPartitioner !== 'any' && isText
  const found = useQuery({
    queryKey: [...connectionKey(connectionId), 'partition-of-key', topic, key, keyPartitioner],
    queryFn: async ({ signal }) => {
      const samples =
        keyPartitioner === 'auto' ? await sampleKeys(client, { connectionId, topic, signal }) : []
      const partitioner = keyPartitioner === 'murmur2' || keyPartitioner === 'crc32' ? keyPartitioner : null
      return client.messages.partitionOfKey(
        { connectionId, topic, key: key ?? '', partitioner, samples: [...samples] },
        { signal },
      )
    },
    enabled: isNeeded,
    retry: false,
    staleTime: Number.POSITIVE_INFINITY,
  })
  // If the partition is unknown, all partitions are read. This is slower, but the result is the same.
  return {
    partition: isNeeded ? (found.data?.partition ?? null) : null,
    isPending: isNeeded && found.isPending,
  }
}

/** Keys of the newest records with their partitions. */
async function sampleKeys(
  client: ReturnType<typeof useClient>,
  { signal, ...address }: Pick<ScanInput, 'connectionId' | 'topic'> & { readonly signal: AbortSignal },
): Promise<readonly { readonly key: string; readonly partition: number }[]> {
  const input: ScanInput = {
    ...address,
    from: { type: 'earliest' },
    to: { type: 'latest' },
    order: 'newest',
    partitions: [],
    limit: MAX_KEY_SAMPLES,
    readLimit: null,
    filters: [],
    predicate: '',
    isolation: 'readCommitted',
  }
  const samples: { readonly key: string; readonly partition: number }[] = []
  for await (const event of client.messages.scan(input, { signal })) {
    if (event.type !== 'records') continue
    for (const { key, partition } of event.records) {
      if ((key.kind === 'text' || key.kind === 'json') && !key.isTruncated)
        samples.push({ key: key.text, partition })
    }
  }
  return samples
}

/** Number of bars in the histogram. */
const BUCKET_COUNT = 120

/** How long a histogram is cached. */
const HISTOGRAM_AGE_MS = 30_000

function useHistogram(
  input: ScanInput | null,
  { refreshCount, scan }: { readonly refreshCount: number; readonly scan: Scan },
): Histogram | null {
  const client = useClient()
  const isLive = input?.from.type === 'live'
  const range = input === null ? null : rangeOf(input)
  // Load the histogram only after the first rows arrive, because its offset lookups would delay them. A search is the
  // exception: it needs the histogram at once to show its progress.
  const isSearch = input !== null && (input.filters.length > 0 || input.predicate !== '')
  const isStarting = scan.state === 'idle' || (scan.state === 'running' && scan.model.rows.length === 0)
  const { data, refetch } = useQuery({
    queryKey: [
      ...connectionKey(input?.connectionId ?? ('' as ScanInput['connectionId'])),
      'histogram',
      range,
      refreshCount,
    ],
    queryFn: ({ signal }) => {
      if (range === null) return null
      return client.messages.histogram({ ...range, bucketCount: BUCKET_COUNT }, { signal })
    },
    enabled: range !== null && !isLive && (isSearch || !isStarting),
    staleTime: HISTOGRAM_AGE_MS,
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
  const ends = [model.rows[0], model.rows.at(-1)]
  return model.scannedRecords > recordCount || ends.some((row) => Number(row?.timestampMs) >= toMs)
}

function rangeOf({ connectionId, topic, from, to, partitions, isolation }: ScanInput) {
  return { connectionId, topic, from, to, partitions, isolation }
}
