/** Finds the mechanisms, users, key stores and authorizer of a broker's definition. */
import { type ListenerLogins } from '#broker/cluster/node-security'
import { DEPLOYMENT_ADMIN } from '#broker/launch/deployment'
import { readPlainUsers } from '#broker/security/sasl/plain-users'
import type { BrokerDefinition } from './broker-definition.ts'
import type { Notes } from './notes.ts'

const AUTHORIZER = 'org.apache.kafka.metadata.authorizer.StandardAuthorizer'
const KNOWN_AUTHORIZER = /(Standard|\.Acl|SimpleAcl|ConfluentServer)Authorizer$/
const TLS_CONFIGS = ['keystore.password', 'key.password', 'truststore.password']

/** Returns the config of a listener, or else the broker's. Variables do not keep the separators in a listener's name. */
function readListenerConfig({ properties }: BrokerDefinition, listener: string, name: string) {
  const flatten = (text: string) => text.toLowerCase().replaceAll(/[._-]+/g, '.')
  const fullName = flatten(`listener.name.${listener}.${name}`)
  return (
    [...properties].find(([each]) => flatten(each) === fullName)?.[1] ??
    properties.get(name.replace(/^\w+\.(?=sasl)/, ''))
  )
}

/** The list of mechanisms is empty if Loupe can offer none of them. */
export function planLogins(broker: BrokerDefinition, listener: string, notes: Notes): ListenerLogins {
  const read = (name: string) => readListenerConfig(broker, listener, name)
  const mechanisms = (read('sasl.enabled.mechanisms') ?? 'GSSAPI')
    .split(',')
    .map((name) => name.trim().toUpperCase())
    .filter((name) => {
      const hasOwnCheck = read(`${name}.sasl.server.callback.handler.class`) !== undefined
      const isOffered = /^(PLAIN|SCRAM-SHA-(256|512))$/.test(name) || (name === 'OAUTHBEARER' && !hasOwnCheck)
      if (!isOffered)
        notes.leaveOut(`The mechanism ${name} of the listener ${listener}: it needs another server.`)
      else if (hasOwnCheck)
        notes.leaveOut(`The class that checks ${name} logins on the listener ${listener}.`)
      return isOffered
    })
  const sections = new Map(
    [...broker.jaasText.matchAll(/([\w.-]+)\s*\{((?:"(?:\\.|[^"\\])*"|[^"}])*)\}/g)].map(
      ([, name = '', body = '']) => [name.toLowerCase(), body],
    ),
  )
  const jaas =
    read('plain.sasl.jaas.config') ??
    sections.get(`${listener.toLowerCase()}.kafkaserver`) ??
    sections.get('kafkaserver')
  const plainUsers = { ...broker.users, ...readPlainUsers(jaas ?? '') }
  return { mechanisms, plainUsers: mechanisms.includes('PLAIN') ? plainUsers : {} }
}

/** Returns the configs that replace the defaults of a secured local cluster. `tlsListener` is the first with TLS. */
export function planSecurityConfigs(
  broker: BrokerDefinition,
  tlsListener: string | undefined,
  notes: Notes,
): Record<string, string> {
  const { properties } = broker
  const authorizer = properties.get('authorizer.class.name') ?? ''
  const superUsers = properties.get('super.users')?.split(';').filter(Boolean) ?? []
  const allowsEveryone = properties.get('allow.everyone.if.no.acl.found')?.toLowerCase() === 'true'
  if (authorizer !== '') {
    notes.take(
      `The authorizer, with the super users ${superUsers.join(', ') || '(none)'}. Without an ACL, access is ${allowsEveryone ? 'allowed' : 'denied'}.`,
    )
    if (!KNOWN_AUTHORIZER.test(authorizer))
      notes.leaveOut(`The class ${authorizer}: Kafka's ACLs decide instead.`)
  }
  return {
    'authorizer.class.name': authorizer && AUTHORIZER,
    'super.users': [...superUsers, `User:${DEPLOYMENT_ADMIN}`].join(';'),
    ...(tlsListener !== undefined && planTls(broker, tlsListener, notes)),
  }
}

function planTls(broker: BrokerDefinition, listener: string, notes: Notes): Record<string, string> {
  const read = (name: string) => readListenerConfig(broker, listener, `ssl.${name}`)
  const configs: Record<string, string> = {
    'ssl.client.auth': read('client.auth')?.toLowerCase() ?? 'none',
    'ssl.principal.mapping.rules': read('principal.mapping.rules') ?? 'DEFAULT',
  }
  const [keyStore, trustStore] = ['keystore', 'truststore'].map((store) => {
    const name = read(`${store}.location`)
    return name === undefined ? null : broker.findFile(name)
  })
  if (!keyStore) {
    notes.leaveOut(
      `The key store ${read('keystore.location') ?? `of ${broker.name}`}: it is not on this machine. Loupe uses its own certificate, so clients must trust security/ca.pem in the cluster's folder.`,
    )
    return configs
  }
  notes.take(`The key store ${keyStore}, for all brokers and listeners.`)
  configs['ssl.keystore.location'] = keyStore
  if (trustStore) configs['ssl.truststore.location'] = trustStore
  else if (configs['ssl.client.auth'] !== 'none')
    notes.leaveOut('The trust store: it is not on this machine, so the certificates of clients are refused.')
  for (const name of TLS_CONFIGS) {
    const value = read(name)
    if (value !== undefined && (trustStore || !name.startsWith('trust'))) configs[`ssl.${name}`] = value
  }
  return configs
}
