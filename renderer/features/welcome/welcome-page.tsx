import { useEffect, useRef } from 'react'
import { useSettings } from '../../domain/app-state/settings-context.tsx'
import { openConnectionDialog } from '../../domain/connection/connection-dialog-store.ts'
import { useLocalClusters } from '../../domain/local-cluster/local-cluster-context.tsx'
import { useOpenPage } from '../../navigation/navigation.tsx'
import { routes } from '../../navigation/routes.ts'
import { Button } from '../../ui/button.tsx'
import { StartCard } from './start-card.tsx'
import { demoText, summaryText } from './welcome-text.ts'
import './welcome.css'

/**
 * The page that Loupe shows on first launch. From here, the user can start the local cluster or connect to another
 * cluster.
 */
export function WelcomePage() {
  const { update } = useSettings()
  const [status] = useLocalClusters()
  const openPage = useOpenPage()
  const latestUpdate = useRef(update)
  latestUpdate.current = update
  // Mark the welcome page as seen on unmount, because the user can also leave it through the side bar or a link.
  useEffect(() => () => void latestUpdate.current({ hasSeenWelcome: true }), [])
  const leave = (target: ReturnType<typeof routes.overview>) => {
    openPage(target)
  }
  return (
    <div className="welcome" role="group" aria-label="Welcome" tabIndex={0}>
      <div className="welcome-content">
        <h1>Loupe</h1>
        <p className="secondary">A workbench for Kafka with a built-in Kafka cluster.</p>
        <div className="welcome-cards">
          <StartCard
            status={status}
            onOpen={() => leave(routes.overview('local'))}
            onOpenLocalClusterPage={() => leave(routes.localCluster())}
          />
          <section className="welcome-card">
            <h2>Connect</h2>
            <p>Connect to an existing cluster. Loupe tests each step of the connection.</p>
            <ul className="welcome-facts">
              <li>Paste client properties, a kcat command or a Compose file, and Loupe fills in the form.</li>
              <li>TLS, SASL, AWS IAM, proxies and SSH tunnels are supported.</li>
              <li>Changes need a confirmation, or you make the connection read-only.</li>
            </ul>
            <div className="fill" />
            <Button
              onClick={() => {
                void update({ hasSeenWelcome: true })
                openConnectionDialog(null)
              }}
            >
              Connect to a cluster
            </Button>
          </section>
          <section className="welcome-card">
            <h2>About Loupe</h2>
            <p>{summaryText(status)}</p>
            <ul className="welcome-facts">
              <li>The cluster uses Kafka’s protocol and log format, so any Kafka client can use it.</li>
              <li>{demoText(status)}</li>
              <li>Kill a broker to see leader elections. Acknowledged records are not lost.</li>
              <li>Loupe sends no data to other servers. You do not need an account.</li>
            </ul>
          </section>
        </div>
      </div>
    </div>
  )
}
