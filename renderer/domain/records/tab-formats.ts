/** The formats of topics that are read together. Those of a link belong to its tab, so that opening it changes no topic. */
import { useMemo } from 'react'
import type { z } from 'zod'
import type { RecordPreview } from '#contract/kafka/messages'
import { AUTOMATIC_FORMATS, type PayloadFormats } from '#contract/payload-formats'
import { usePageState } from '../../navigation/page-state.ts'
import { useConnectionId } from '../connection/connection-context.tsx'
import { type LinkedFormats, TAB_FORMATS_STATE } from './messages-state.ts'
import { readTopicFormats, writeTopicFormats } from './topic-formats.ts'

interface Source {
  readonly topic: string
  readonly formats: PayloadFormats
}

export function useTabFormats() {
  const connectionId = useConnectionId()
  const [own, setOwn] = usePageState(TAB_FORMATS_STATE.name, null, TAB_FORMATS_STATE.parse)
  return useMemo(() => {
    const read = (topic: string) => findTabFormats(own, { connectionId, topic })
    return {
      read,
      write: (sources: readonly Source[]) => {
        if (own === null)
          for (const { topic, formats } of sources) writeTopicFormats(connectionId, topic, formats)
        else {
          const others = own.topics.filter((each) => sources.every(({ topic }) => topic !== each.topic))
          setOwn({ ...own, topics: [...others, ...sources] })
        }
      },
      take: (linked: z.infer<typeof LinkedFormats> | undefined) =>
        setOwn(
          linked ? { version: 1, topics: linked.map(({ topic, ...formats }) => ({ topic, formats })) } : null,
        ),
      /** Returns the topic and the formats of a row: its own in a list of several topics, and otherwise those of the list. */
      findRowSource: ({ topic }: Pick<RecordPreview, 'topic'>, list: Source): Source =>
        topic === undefined ? list : { topic, formats: read(topic) },
    }
  }, [connectionId, own, setOwn])
}

export function findTabFormats(
  own: ReturnType<typeof TAB_FORMATS_STATE.parse>,
  { connectionId, topic }: { readonly connectionId: string; readonly topic: string },
): PayloadFormats {
  if (own === null) return readTopicFormats(connectionId, topic)
  return own.topics.find((each) => each.topic === topic)?.formats ?? AUTOMATIC_FORMATS
}
