import type { ConnectionSecurity } from '#contract/app/connections'
import { GOOGLE_LOGIN, toAzureLogin } from '#logic/connections/token-presets'
import { revealField } from '../../ui/fields/reveal-field.ts'
import { NEW_KUBERNETES_SETTINGS } from './connection-form.ts'

interface Preset {
  readonly name: string
  readonly description: string
  readonly security: Partial<ConnectionSecurity>
}

/** Default settings for managed Kafka services. Source: the documentation of each service. */
const PRESETS: readonly Preset[] = [
  {
    name: 'Kubernetes',
    description: 'Strimzi or any service, with your kubectl',
    security: { kubernetes: NEW_KUBERNETES_SETTINGS },
  },
  {
    name: 'Confluent Cloud',
    description: 'API key and secret',
    security: { protocol: 'SASL_SSL', mechanism: 'PLAIN' },
  },
  {
    name: 'Amazon MSK with IAM',
    description: 'Profile, SSO, role or access key; port 9098 or 9198',
    security: { protocol: 'SASL_SSL', mechanism: 'AWS_MSK_IAM' },
  },
  {
    name: 'Azure Event Hubs',
    description: 'Paste the connection string',
    security: { protocol: 'SASL_SSL', mechanism: 'PLAIN', username: '$ConnectionString' },
  },
  { name: 'Azure with your login', description: 'Event Hubs, after az login', security: toAzureLogin('') },
  { name: 'Google Cloud', description: 'Managed Kafka, after gcloud auth login', security: GOOGLE_LOGIN },
  {
    name: 'Aiven',
    description: 'Client certificate, key and ca.pem',
    security: { protocol: 'SSL' },
  },
  {
    name: 'Redpanda Cloud',
    description: 'User name and password',
    security: { protocol: 'SASL_SSL', mechanism: 'SCRAM-SHA-256' },
  },
  {
    name: 'Without security',
    description: 'For example Docker on this machine',
    security: { protocol: 'PLAINTEXT' },
  },
]

/** Fills the form with the defaults of a managed service, or of a cluster without security. */
export function Presets({
  onSelect,
}: {
  readonly onSelect: (security: Partial<ConnectionSecurity>) => void
}) {
  return (
    <section className="presets" aria-label="Presets">
      <h3>Start with the defaults for your kind of cluster</h3>
      <ul>
        {PRESETS.map(({ name, description, security }) => (
          <li key={name}>
            <button
              type="button"
              onClick={(event) => revealField(event.currentTarget, () => onSelect(security))}
            >
              <span>{name}</span>
              <span className="muted">{description}</span>
            </button>
          </li>
        ))}
      </ul>
      <p className="muted">
        Click “Test” to check DNS, TCP, TLS, SASL, each broker, permissions and clock skew. The results appear
        here. The test does not save the connection.
      </p>
    </section>
  )
}
