import { useEffect } from 'react'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { useCurrentPage, useOpenPage } from '../../navigation/navigation.tsx'
import { closeOpenTab } from '../../navigation/tab-store.ts'
import { newQueryLink } from './query-tabs.ts'

const DRAFT =
  'SELECT method, count(*) AS payments, sum(amount) AS total\nFROM payments\nGROUP BY method\nORDER BY payments DESC;'

/** The welcome page links here. It opens a query tab, which runs a query on the demo shop. */
export function ExamplePage() {
  const { path } = useCurrentPage()
  const connectionId = useConnectionId()
  const openPage = useOpenPage()
  useEffect(() => {
    if (!path.endsWith('/sql-example')) return
    closeOpenTab(path)
    openPage(newQueryLink(connectionId, { engine: 'snapshot', draft: DRAFT, runsAtOnce: true }), {
      replaces: true,
    })
  }, [path, connectionId, openPage])
  return null
}
