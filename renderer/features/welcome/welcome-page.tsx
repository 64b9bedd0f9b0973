import { Plug } from 'lucide-react'
import { useEffect, useRef } from 'react'
import { LOCAL_CONNECTION_ID } from '#contract/values'
import { useSettings } from '../../domain/app-state/settings-context.tsx'
import { useConnections } from '../../domain/connection/connection-context.tsx'
import { openConnectionDialog } from '../../domain/connection/connection-dialog-store.ts'
import { useLocalClusters } from '../../domain/local-cluster/local-cluster-context.tsx'
import { linkToGuide } from '../../navigation/guide-link.ts'
import { PageLink } from '../../navigation/navigation.tsx'
import { Button } from '../../ui/button.tsx'
import { DemoTour } from './demo-tour.tsx'
import { StartCard } from './start-card.tsx'
import './welcome.css'

/** The page of the first start: the local cluster, a way to other clusters, and six jobs to try on the demo. */
export function WelcomePage() {
  const { update } = useSettings()
  const [status] = useLocalClusters()
  const { select } = useConnections()
  // The links to the page Local clusters, and the code for clients, follow the current connection.
  useEffect(() => select(LOCAL_CONNECTION_ID), [select])
  const latestUpdate = useRef(update)
  latestUpdate.current = update
  // Mark the welcome page as seen on unmount, because the user can also leave it through the side bar or a link.
  useEffect(() => () => void latestUpdate.current({ hasSeenWelcome: true }), [])
  return (
    <div className="welcome" role="group" aria-label="Welcome" tabIndex={0}>
      <div className="welcome-content">
        <h1>Welcome to Loupe</h1>
        <p className="secondary">
          A workbench for Kafka with its own cluster. It does not require an account and does not send data to
          other servers. The <PageLink to={linkToGuide('tutorial')}>tutorial</PageLink> takes ten minutes.
        </p>
        <div className="welcome-grid">
          {status !== undefined && <StartCard status={status} />}
          <section className="welcome-box">
            <h2>Already have a cluster?</h2>
            <Button
              icon={<Plug size={14} />}
              onClick={() => {
                void update({ hasSeenWelcome: true })
                openConnectionDialog(null)
              }}
            >
              Connect to your cluster
            </Button>
            <p className="secondary">Paste properties, a kcat command or a Compose file.</p>
          </section>
        </div>
        {status !== undefined && <DemoTour status={status} />}
      </div>
    </div>
  )
}
