import { useState } from 'react'
import { useLocalClusters } from '../../domain/local-cluster/local-cluster-context.tsx'
import { RemoveDemoDialog } from '../../domain/local-cluster/remove-demo-dialog.tsx'
import { Button } from '../../ui/button.tsx'
import { Notice } from '../../ui/notice.tsx'

/** Offers to remove the demo when one of the user's applications uses a topic of it. */
export function DemoVisitorBanner() {
  const clusters = useLocalClusters()
  const [isDismissed, setIsDismissed] = useState(false)
  const [removedId, setRemovedId] = useState<string | null>(null)
  const visited = clusters.find(({ demo }) => demo.visitor !== undefined)
  const removed = clusters.find(({ connectionId }) => connectionId === removedId)
  return (
    <>
      {visited !== undefined && !isDismissed && (
        <Notice tone="neutral" role="status" onDismiss={() => setIsDismissed(true)}>
          <span className="fill">{visited.demo.visitor}</span>
          <Button isSmall onClick={() => setRemovedId(visited.connectionId)}>
            Remove the demo…
          </Button>
        </Notice>
      )}
      {removed !== undefined && <RemoveDemoDialog status={removed} onClose={() => setRemovedId(null)} />}
    </>
  )
}
