import { useQuery } from '@tanstack/react-query'
import { useLayoutEffect } from 'react'
import { useClient } from '../../bridge/client-context.tsx'
import { useCurrentPage } from '../../navigation/navigation.tsx'
import { sqlQueries } from './queries.ts'
import { FLINK_WORDS, initializeTabState, useQueryState } from './query-tabs.ts'
import { SnapshotTab } from './snapshot-tab.tsx'
import { StreamingTab } from './streaming/streaming-tab.tsx'

/** A saved query is a plain file, so its words decide its engine. */
const STREAMING_WORDS =
  /\bEMIT\s+(CHANGES|FINAL)\b|\bCREATE\s+(OR\s+REPLACE\s+)?(SOURCE\s+)?STREAM\b|\bKAFKA_TOPIC\s*=/i

export function SqlPage() {
  const { path, params } = useCurrentPage()
  const name = params['name']
  useLayoutEffect(() => initializeTabState(path, name), [path, name])
  const savedText = useQuery(sqlQueries.saved(useClient())).data?.find((query) => query.name === name)?.text
  const state = useQueryState()
  const engine =
    state.engine ??
    ([STREAMING_WORDS, FLINK_WORDS].some((words) => words.test(savedText ?? '')) ? 'streaming' : 'snapshot')
  const Tab = engine === 'streaming' ? StreamingTab : SnapshotTab
  return (
    <Tab
      key={path}
      path={path}
      name={name}
      engine={engine}
      savedText={savedText}
      text={state.draft ?? savedText ?? ''}
    />
  )
}
