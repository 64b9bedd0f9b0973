import { useState } from 'react'
import type { LocalClusterStatus } from '#contract/kafka/local-cluster'
import { useClient } from '../../bridge/client-context.tsx'
import { CopyButton } from '../../ui/copy-button.tsx'
import { Dialog } from '../../ui/dialog.tsx'
import { Segmented } from '../../ui/fields/segmented.tsx'
import { forOwnShell } from '../values/shell-text.ts'
import { composeSnippet, LOOPBACK_HOST } from './compose-snippet.ts'
import { useLocalCluster, useLocalClusterId } from './local-cluster-context.tsx'
import { securedSnippets } from './secured-snippets.ts'
import { SNIPPETS, type SnippetLanguage } from './snippets.ts'
import './client-snippets.css'

/** Shows the addresses of the cluster and code examples for Kafka clients, with copy buttons. */
export function ClientSnippets({
  bootstrapServers,
  schemaRegistry,
  connect,
  ksql,
  restProxy,
  securityFolder: ownSecurityFolder,
  containers,
  opensOnCompose,
  onClose,
}: {
  readonly bootstrapServers: string
  /** The URL of the schema registry, or null if the cluster has none. */
  readonly schemaRegistry: string | null
  /** The URL of Kafka Connect, or null. */
  readonly connect: string | null
  readonly ksql: string | null
  readonly restProxy: string | null
  /** The folder with the certificates and client configs of a secured cluster. Null if security is off. */
  readonly securityFolder: string | null
  readonly containers: LocalClusterStatus['containers']
  readonly opensOnCompose: boolean
  readonly onClose: () => void
}) {
  const connectionId = useLocalClusterId()
  const [language, setLanguage] = useState<SnippetLanguage | 'compose'>(opensOnCompose ? 'compose' : 'kcat')
  const bindHost = useLocalCluster()?.settings.containerBindHost ?? LOOPBACK_HOST
  // The listeners of a Compose file have the file's logins, and not those of the folder.
  const hasComposeFile = useLocalCluster()?.settings.project !== undefined
  const securityFolder = hasComposeFile ? null : ownSecurityFolder
  const client = useClient()
  const loadPasswordCommand = async () =>
    forOwnShell(
      `export KAFKA_PASSWORD=${(await client.localCluster.adminPassword({ connectionId })).password}`,
    )
  const snippet = SNIPPETS.find(({ id }) => id === language)
  const createText = () => {
    if (language === 'compose') {
      return containers === null
        ? '# Turn on “Reachable from containers” first.'
        : composeSnippet(containers, { bindHost, securityFolder })
    }
    return securityFolder === null
      ? (snippet?.generateCode(bootstrapServers) ?? '')
      : securedSnippets(bootstrapServers, securityFolder)[language]
  }
  const text = createText()
  return (
    <Dialog
      name="local-cluster/connect-a-client"
      isOpen
      title="Connect a client"
      width={640}
      onClose={onClose}
    >
      <p className="row">
        <span className="muted">Bootstrap servers</span>
        <span className="mono truncate bootstrap">{bootstrapServers}</span>
        <CopyButton isSmall text={bootstrapServers} what="bootstrap servers" />
      </p>
      {[
        { label: 'Schema registry', url: schemaRegistry, what: 'URL of the schema registry' },
        { label: 'Kafka Connect', url: connect, what: 'URL of Kafka Connect' },
        { label: 'ksqlDB API', url: ksql, what: 'URL of streaming SQL' },
        { label: 'REST proxy', url: restProxy, what: 'URL of the REST proxy' },
      ].map(
        ({ label, url, what }) =>
          url !== null && (
            <p className="row" key={label}>
              <span className="muted">{label}</span>
              <span className="mono">{url}</span>
              <CopyButton isSmall text={url} what={what} />
              {securityFolder !== null && <span className="muted">Same user, password and CA</span>}
            </p>
          ),
      )}
      {securityFolder !== null && (
        <p className="row">
          <span className="muted">Password</span>
          <span className="mono">export KAFKA_PASSWORD=••••••••</span>
          <CopyButton isSmall text={loadPasswordCommand} what="command that sets the password" />
          <span className="muted">Run this first</span>
        </p>
      )}
      {hasComposeFile && ownSecurityFolder !== null && (
        <p className="secondary">Add the protocol and a user of your Compose file to these examples.</p>
      )}
      <Segmented
        label="Client"
        value={language}
        onChange={setLanguage}
        options={[
          ...SNIPPETS.map(({ id, label }) => ({ value: id, label })),
          { value: 'compose', label: 'Compose' },
        ]}
      />
      <div className="snippet">
        <pre className="mono" tabIndex={0}>
          {text}
        </pre>
        <CopyButton text={text} what="snippet" />
      </div>
    </Dialog>
  )
}
