import { useEffect } from 'react'
import { useConnectionId } from '../../../domain/connection/connection-context.tsx'
import { useCurrentPage, useOpenPage } from '../../../navigation/navigation.tsx'
import { closeOpenTab } from '../../../navigation/tab-store.ts'
import { newQueryLink } from '../query-tabs.ts'

/** Other features link here. It opens a query tab, which writes the CREATE statement for the topic. */
export function NewStreamPage() {
  const { path, params } = useCurrentPage()
  const connectionId = useConnectionId()
  const openPage = useOpenPage()
  const topicToDeclare = params['topic']
  useEffect(() => {
    if (topicToDeclare === undefined) return
    closeOpenTab(path)
    openPage(newQueryLink(connectionId, { engine: 'streaming', topicToDeclare }), { replaces: true })
  }, [path, connectionId, topicToDeclare, openPage])
  return null
}
