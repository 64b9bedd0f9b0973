/**
 * The layout, the formats and the sort of a tab. Layout and formats belong to the topic. While a saved view or a link is open,
 * the tab has its own, so that opening it changes nothing that the user has chosen for the topic.
 */
import { useCallback, useState } from 'react'
import { z } from 'zod'
import { DEFAULT_RECORD_LAYOUT, RecordLayout, RecordSort, type SavedView } from '#contract/app/views'
import type { PayloadFormats } from '#contract/payload-formats'
import { useConnectionId } from '../../../domain/connection/connection-context.tsx'
import { ARRANGEMENT_STATE } from '../../../domain/records/messages-state.ts'
import { useOpenViewName, useViews } from '../../../domain/views/use-views.ts'
import { readStored, writeStored } from '../../../lib/local-store.ts'
import { usePageState } from '../../../navigation/page-state.ts'
import { type TopicFormats, useTopicFormats } from '../use-topic-formats.ts'

const StoredLayout = RecordLayout.extend({ version: z.literal(1) })
const parseSort = (stored: unknown) => RecordSort.safeParse(stored).data ?? null

export interface Arrangement extends TopicFormats {
  readonly layout: RecordLayout
  readonly setLayout: (layout: RecordLayout) => void
  readonly sort: RecordSort | null
  readonly setSort: (sort: RecordSort | null) => void
  /** The open view as it is saved, without the edits of this tab. */
  readonly savedView: SavedView | null
  /** Takes the layout, the formats and the sort of a view, or with null those of the topic. */
  readonly arrangeAs: (view: SavedView | null) => void
  /** Takes the formats that a link names, for this tab alone. */
  readonly takeFormats: (formats: Partial<PayloadFormats>) => void
}

export function useArrangement(topic: string): Arrangement {
  const topicFormats = useTopicFormats(topic)
  const [topicLayout, setTopicLayout] = useTopicLayout(topic)
  const [name, setName] = useOpenViewName()
  const [own, setOwn] = usePageState(ARRANGEMENT_STATE.name, null, ARRANGEMENT_STATE.parse)
  const [sort, setSort] = usePageState('messages.sort', null, parseSort)
  const { views } = useViews()
  return {
    formats: own?.formats ?? topicFormats.formats,
    setFormats: own === null ? topicFormats.setFormats : (formats) => setOwn({ ...own, formats }),
    layout: own?.layout ?? topicLayout,
    setLayout: useCallback(
      (layout) => (own === null ? setTopicLayout(layout) : setOwn({ ...own, layout })),
      [own, setOwn, setTopicLayout],
    ),
    takeFormats: (linked) => {
      const formats = { ...topicFormats.formats, ...linked }
      if (formats.key !== topicFormats.formats.key || formats.value !== topicFormats.formats.value)
        setOwn({ version: 1, layout: topicLayout, formats })
    },
    sort,
    setSort,
    savedView: views.find((view) => view.topic === topic && view.name === name) ?? null,
    arrangeAs: useCallback(
      (view) => {
        setName(view?.name ?? null)
        setOwn(view && { version: 1, layout: view.layout, formats: view.formats })
        setSort(view?.sort ?? null)
      },
      [setName, setOwn, setSort],
    ),
  }
}

function useTopicLayout(topic: string): readonly [RecordLayout, (layout: RecordLayout) => void] {
  const address = `${useConnectionId()}.${topic}`
  const [layout, setLayout] = useState(
    (): RecordLayout =>
      readStored(`layout.${address}`, (stored) =>
        StoredLayout.safeParse(stored).success ? RecordLayout.parse(stored) : null,
      ) ?? {
        ...DEFAULT_RECORD_LAYOUT,
        // Version 0.2.0 stored only the added fields.
        addedFields:
          readStored(
            `columns.${address}`,
            (stored) => RecordLayout.shape.addedFields.safeParse(stored).data ?? null,
          ) ?? [],
      },
  )
  const save = useCallback(
    (next: RecordLayout) => {
      setLayout(next)
      writeStored(`layout.${address}`, { version: 1, ...next })
    },
    [address],
  )
  return [layout, save]
}
