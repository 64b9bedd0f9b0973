import { Plus } from 'lucide-react'
import { useState } from 'react'
import { Button } from '../../ui/button.tsx'
import { revealField } from '../../ui/fields/reveal-field.ts'
import { TextField } from '../../ui/fields/text-field.tsx'
import { NEW_KUBERNETES_SETTINGS } from './connection-form.ts'
import { EngineFields } from './engine-fields.tsx'
import { SecretField, type SecurityFieldsProps } from './secret-field.tsx'
import { ServiceLoginFields } from './service-login-fields.tsx'

/**
 * The fields for the schema registry, Kafka Connect, the proxy and address overrides. Rarely used fields are hidden until the user
 * clicks a button.
 */
export function NetworkFields(props: SecurityFieldsProps) {
  const { draft, problems, onChange } = props
  const { schemaRegistry, security } = draft
  const hasProxyOrOverrides = security.proxy !== '' || Object.keys(security.addresses).length > 0
  const [isExpanded, setIsExpanded] = useState(hasProxyOrOverrides)
  return (
    <>
      <TextField
        label="Schema registry (optional)"
        value={schemaRegistry ?? ''}
        onChange={(url) => onChange({ schemaRegistry: url.trim() === '' ? null : url })}
        placeholder="http://registry-1:8081, http://registry-2:8081"
        help={
          schemaRegistry === null
            ? undefined
            : 'If a registry has several servers, separate them with commas. If one server fails, Loupe tries the next.'
        }
        error={problems.schemaRegistry}
        isData
      />
      {schemaRegistry !== null && <ServiceLoginFields {...props} service="registry" />}
      <TextField
        label="Kafka Connect (optional)"
        value={security.connectUrls ?? ''}
        onChange={(connectUrls) => onChange({ security: { ...security, connectUrls } })}
        placeholder="http://connect.example.org:8083"
        error={problems.connectUrls}
        isData
      />
      {Boolean(security.connectUrls) && <ServiceLoginFields {...props} service="connect" />}
      <EngineFields {...props} />
      {isExpanded || hasProxyOrOverrides ? (
        <>
          <div className="form-columns">
            <TextField
              label="Proxy or SSH tunnel"
              help="socks5://host:port, http://host:port or ssh://user@host"
              value={security.proxy}
              onChange={(proxy) => onChange({ security: { ...security, proxy: proxy.trim() } })}
              placeholder="socks5://proxy.example.org:1080"
              error={problems.proxy}
              isData
            />
            {/^ssh:/i.test(security.proxy) ? (
              <p className="muted">
                Loupe runs ssh with your keys, your agent and ~/.ssh/config. All broker connections go through
                this SSH server.
              </p>
            ) : (
              <SecretField {...props} name="proxyPassword" label="Proxy password" />
            )}
          </div>
          <AddressOverrideList {...props} />
        </>
      ) : (
        <div className="row">
          <Button
            icon={<Plus size={14} aria-hidden="true" />}
            onClick={(event) => revealField(event.currentTarget, () => setIsExpanded(true))}
          >
            Use a proxy or an SSH tunnel
          </Button>
          {!security.kubernetes && (
            <Button
              icon={<Plus size={14} aria-hidden="true" />}
              onClick={(event) =>
                revealField(event.currentTarget, () =>
                  onChange({ security: { ...security, kubernetes: NEW_KUBERNETES_SETTINGS } }),
                )
              }
            >
              Use kubectl
            </Button>
          )}
        </div>
      )}
    </>
  )
}

/**
 * Lists the addresses that Loupe uses instead of the advertised ones. The user adds an override from a failed step of
 * the connection test.
 */
function AddressOverrideList({ draft, onChange }: SecurityFieldsProps) {
  const { security } = draft
  const addressOverrides = Object.entries(security.addresses)
  if (addressOverrides.length === 0) return null
  return (
    <ul className="address-list" aria-label="Replaced addresses">
      {addressOverrides.map(([advertised, address]) => (
        <li key={advertised}>
          <span className="mono">
            {advertised} → {address}
          </span>
          <Button
            variant="quiet"
            onClick={() => {
              const addresses = Object.fromEntries(addressOverrides.filter(([name]) => name !== advertised))
              onChange({ security: { ...security, addresses } })
            }}
          >
            Remove
          </Button>
        </li>
      ))}
    </ul>
  )
}
