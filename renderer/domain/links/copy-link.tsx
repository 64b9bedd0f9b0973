/** Copy link, for a tab or a record. It also works for a tab that is not in front, so it reads the state of the page. */
import { useCallback, useEffect } from 'react'
import { formatInteger, plural } from '#broker/data'
import type { RecordPreview } from '#contract/kafka/messages'
import type { PayloadFormats } from '#contract/payload-formats'
import { MAX_LINK_CHARACTERS } from '#logic/app-links'
import { copyText } from '../../lib/clipboard.ts'
import { createStore, useStore } from '../../lib/create-store.ts'
import { nowMs } from '../../lib/now.ts'
import { useCurrentPage } from '../../navigation/navigation.tsx'
import { readPageState } from '../../navigation/page-state.ts'
import { type PageSearch, pageRoutes, type Target } from '../../navigation/routes.ts'
import { splitTopics } from '../../navigation/topic-set.ts'
import { Notice } from '../../ui/notice.tsx'
import { useSettings } from '../app-state/settings-context.tsx'
import { useClusterIds } from '../connection/cluster-ids.ts'
import { ARRANGEMENT_STATE, READ_STATE, TAB_FORMATS_STATE, VIEW_STATE } from '../records/messages-state.ts'
import { TRACE_STATE_NAME, type TracedValue } from '../records/request-trace.ts'
import { findTabFormats } from '../records/tab-formats.ts'
import { readTopicFormats } from '../records/topic-formats.ts'
import { formatLink, toRecordSearch } from './app-link.ts'
import { toLinkedSearch } from './linked-search.ts'

/** What the sender of the last link must know, or null. */
const noteStore = createStore<{ readonly title: string; readonly text: string } | null>(null)

/** A tab, and the record to name in place of its selected one. */
interface LinkSource {
  readonly target: Target
  readonly path: string
  readonly record?: RecordPreview
}

interface LinkContent {
  readonly parameters: PageSearch
  readonly notes: readonly string[]
  /** What the link contains that masking would hide in a record. */
  readonly privateText: string | null
}

export function useCopyLink(): (source: LinkSource) => void {
  const { timeZone, isMasking } = useSettings().settings
  const clusterIds = useClusterIds()
  return useCallback(
    (source) => {
      const { target } = source
      const { parameters, notes, privateText } = readContent(source, timeZone)
      const link = formatLink(
        { ...target, search: { ...target.search, ...parameters } },
        clusterIds.get(target.params['connectionId'] ?? '')?.clusterId ?? null,
      )
      const refuse = (text: string) => noteStore.set({ title: 'No link was copied.', text })
      if (link.length > MAX_LINK_CHARACTERS)
        return refuse(
          `The link would be longer than ${formatInteger(MAX_LINK_CHARACTERS)} characters. Shorten the filter, or ${splitTopics(target.params['topic'] ?? '') ? 'read fewer topics' : 'save it as a view and export that'}.`,
        )
      const masking =
        isMasking && privateText !== null ? [`The link contains ${privateText} without masking.`] : []
      const text = [...notes, ...masking].join(' ')
      void copyText(link).then((isCopied) => {
        if (isCopied) noteStore.set(text === '' ? null : { title: 'The link is copied.', text })
        else refuse('Loupe does not have permission to write to the clipboard.')
      })
    },
    [timeZone, isMasking, clusterIds],
  )
}

export function CopiedLinkBanner() {
  const note = useStore(noteStore)
  const { path } = useCurrentPage()
  useEffect(() => noteStore.set(null), [path])
  if (note === null) return null
  return (
    <Notice role="status" onDismiss={() => noteStore.set(null)}>
      <span className="fill">
        <strong>{note.title}</strong> {note.text}
      </span>
    </Notice>
  )
}

function readContent({ target, path, record }: LinkSource, timeZone: string): LinkContent {
  const { connectionId = '', topic = '' } = target.params
  const plain = { parameters: {}, notes: [], privateText: null }
  if (target.route.path === pageRoutes.dataFlow.path) {
    const trace = readPageState<{ request: TracedValue } | null>(path, TRACE_STATE_NAME, { initial: null })
    if (trace === null) return plain
    const { value, fromMs } = trace.request
    const since = fromMs === null ? undefined : new Date(fromMs).toISOString()
    return { ...plain, parameters: { trace: value, traceSince: since }, privateText: 'the traced id' }
  }
  if (target.route.path !== pageRoutes.topic.path || (target.search['tab'] ?? 'messages') !== 'messages')
    return plain
  const view = readPageState(path, VIEW_STATE.name, VIEW_STATE)
  const read = readPageState(path, READ_STATE.name, READ_STATE)
  const { parameters, notes } = toLinkedSearch({
    view,
    formats:
      readPageState(path, ARRANGEMENT_STATE.name, ARRANGEMENT_STATE)?.formats ??
      readTopicFormats(connectionId, topic),
    rows: read?.rows ?? [],
    nowMs: read?.startedAtMs ?? nowMs(),
    timeZone,
  })
  const topics = splitTopics(topic)
  const own = readPageState(path, TAB_FORMATS_STATE.name, TAB_FORMATS_STATE)
  const chosen = (topics ?? [])
    .map((name) => ({ topic: name, ...findTabFormats(own, { connectionId, topic: name }) }))
    .filter(({ key, value }) => key !== 'auto' || value !== 'auto')
  const toName = (format: PayloadFormats['key']) => (typeof format === 'string' ? format : 'auto')
  const topicFormats = chosen.map((each) => ({ ...each, key: toName(each.key), value: toName(each.value) }))
  const fileCount = chosen.filter(
    ({ key, value }) => typeof key !== 'string' || typeof value !== 'string',
  ).length
  if (fileCount > 0)
    notes.push(`The link omits the decoders or schema files of ${plural(fileCount, 'topic')}.`)
  const linkedRecord = record ?? read?.openRow
  return {
    parameters: {
      ...(linkedRecord && toRecordSearch(linkedRecord)),
      ...(topics === null ? parameters : { search: parameters['search'] }),
      ...(topicFormats.length > 0 && { topicFormats }),
    },
    notes,
    privateText: view.conditions.length > 0 ? 'the text of the filter' : null,
  }
}
