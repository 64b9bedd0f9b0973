/** Finds the mechanisms, users, TLS settings and authorizer of a broker's definition. */
import { splitJaas } from '#broker/data'
import { DEPLOYMENT_ADMIN } from '#broker/launch'
import { readPlainUsers } from '#broker/security'
import {
  brokerConfigs,
  type ListenerLogins,
  type ListenerTls,
  type SecurityProtocol,
  usesSasl,
  usesTls,
} from '#broker/server'
import type { BrokerDefinition } from './broker-definition.ts'
import type { Notes } from './notes.ts'

const AUTHORIZER = 'org.apache.kafka.metadata.authorizer.StandardAuthorizer'
const KNOWN_AUTHORIZER = /(Standard|\.Acl|SimpleAcl|ConfluentServer)Authorizer$/
const TLS_VERSIONS = ['TLSv1.2', 'TLSv1.3'] as const
/** The settings of a listener that refuse no client which Loupe would accept. Any other unused one closes it. */
const LENIENT_CONFIG =
  /^ssl\.(key|trust|endpoint\.|protocol$|provider|secure\.random|allow\.)|^sasl\.(login|client|kerberos|oauthbearer|mechanism|jaas)|^num\.network\.threads$/

/** Variables do not keep the separators in a listener's name. */
const flatten = (text: string) => text.toLowerCase().replaceAll(/[._-]+/g, '.')

/** Returns the security of one broker's listener, or the cause for which it must stay closed. */
export function planAccess(
  broker: BrokerDefinition,
  { name, protocol }: { readonly name: string; readonly protocol: SecurityProtocol },
  notes: Notes,
) {
  const logins = usesSasl(protocol) ? planLogins(broker, name, notes) : undefined
  if (logins?.mechanisms.length === 0) return 'Loupe can offer none of its mechanisms'
  const tls = usesTls(protocol) ? planTls(broker, { name, hasSasl: logins !== undefined }, notes) : undefined
  if (typeof tls === 'string') return tls
  const prefix = flatten(`listener.name.${name}.`)
  const strictNames = broker.properties.listUnused().filter(([each]) => {
    const isOwn = flatten(each).startsWith(prefix)
    const config = isOwn ? flatten(each).slice(prefix.length) : each
    if (
      config.startsWith('ssl.')
        ? tls === undefined
        : config.startsWith('sasl.')
          ? logins === undefined || !isOwn
          : !isOwn
    )
      return false
    return brokerConfigs.has(config) ? !LENIENT_CONFIG.test(config) : config.endsWith('.reauth.ms')
  })
  if (strictNames.length > 0)
    return `Loupe cannot apply ${strictNames.map(([each]) => each).join(', ')}, which may restrict access`
  return { logins, tls }
}

/** Marks the settings of a listener that the report names as closed, or that only the nodes use. */
export function dropListenerConfigs(
  { properties }: BrokerDefinition,
  listener: string,
  otherNames: readonly string[],
): void {
  const isOf = (name: string, config: string) => flatten(config).startsWith(flatten(`listener.name.${name}.`))
  properties.useWhere(
    (config) =>
      isOf(listener, config) &&
      !otherNames.some((name) => name.length > listener.length && isOf(name, config)),
  )
}

/** Returns the configs that replace the defaults of a secured local cluster. */
export function planSecurityConfigs(
  brokers: readonly BrokerDefinition[],
  notes: Notes,
): Record<string, string> {
  // Another value on another broker stays unmarked.
  const read = (name: string) => {
    const value = brokers.map(({ properties }) => properties.all.get(name)).find(Boolean)
    for (const { properties } of brokers)
      properties.useWhere((key, each) => key === name && each === (value ?? ''))
    if (value && brokers.some(({ properties }) => !properties.all.get(name)))
      notes.leaveOut(`${name}: It differs between the brokers. Loupe uses the first value for all of them.`)
    return value ?? ''
  }
  const authorizer = read('authorizer.class.name')
  const superUsers = read('super.users').split(';').filter(Boolean)
  const allowsEveryone =
    brokers
      .map(({ properties }) => properties.all.get('allow.everyone.if.no.acl.found'))
      .find(Boolean)
      ?.toLowerCase() === 'true'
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
  }
}

function readOwnConfig({ properties }: BrokerDefinition, listener: string, name: string) {
  return properties
    .useWhere((each) => flatten(each) === flatten(`listener.name.${listener}.${name}`))
    .at(-1)?.[1]
}

/** Returns the config of a listener, or else the broker's. */
function readConfig(broker: BrokerDefinition, listener: string, name: string) {
  const shared = broker.properties.use(name)
  return readOwnConfig(broker, listener, name) ?? shared
}

/** The list of mechanisms is empty if Loupe can offer none of them. */
function planLogins(broker: BrokerDefinition, listener: string, notes: Notes): ListenerLogins {
  const withoutComments = splitJaas(broker.jaasText)
    .map(({ text }) => text)
    .join(' ')
  const sections = new Map(
    [
      ...withoutComments.matchAll(/(?<![\w.-])([\w.-]+)\s*\{((?:"(?:\\.|[^"\\])*"|'[^']*'|[^"'}])*)(\})?/g),
    ].flatMap(([, name = '', body = '', end]) =>
      end === undefined ? [] : [[name.toLowerCase(), body] as const],
    ),
  )
  const readJaas = (mechanism: string) =>
    readOwnConfig(broker, listener, `${mechanism}.sasl.jaas.config`) ??
    sections.get(`${listener.toLowerCase()}.kafkaserver`) ??
    sections.get('kafkaserver') ??
    broker.properties.use('sasl.jaas.config') ??
    ''
  const mechanisms = (readConfig(broker, listener, 'sasl.enabled.mechanisms') ?? 'GSSAPI')
    .split(',')
    .map((name) => name.trim().toUpperCase())
    .filter((name) => {
      const hasOwnCheck =
        readOwnConfig(broker, listener, `${name}.sasl.server.callback.handler.class`) !== undefined ||
        readJaas(name).includes('unsecuredValidator')
      const isOffered = /^(PLAIN|SCRAM-SHA-(256|512)|OAUTHBEARER)$/.test(name) && !hasOwnCheck
      if (!isOffered)
        notes.leaveOut(
          `The mechanism ${name} of the listener ${listener}: ${hasOwnCheck ? 'the file configures its own login validation' : 'it needs another server'}.`,
        )
      return isOffered
    })
  const users = mechanisms.includes('PLAIN') ? { ...broker.users, ...readPlainUsers(readJaas('plain')) } : {}
  // Java fills in its system properties, and Kafka the values of its config providers.
  const unknownNames = Object.keys(users).filter((name) => /\$\{.{1,1000}\}/.test(users[name] ?? ''))
  for (const name of unknownNames)
    notes.leaveOut(
      `The PLAIN user ${name}: its password has a placeholder that only a running broker fills in.`,
    )
  return {
    mechanisms,
    plainUsers: Object.fromEntries(Object.entries(users).filter(([name]) => !unknownNames.includes(name))),
  }
}

function planTls(
  broker: BrokerDefinition,
  { name: listener, hasSasl }: { readonly name: string; readonly hasSasl: boolean },
  notes: Notes,
): ListenerTls | string {
  const read = (name: string) => readConfig(broker, listener, `ssl.${name}`)
  const wantedAuth = read('client.auth')
  // With SASL, only the listener's own setting counts (KIP-684).
  const authText = (
    (hasSasl ? readOwnConfig(broker, listener, 'ssl.client.auth') : wantedAuth) ?? 'none'
  ).toLowerCase()
  const clientAuth = (['none', 'requested', 'required'] as const).find((each) => each === authText)
  if (clientAuth === undefined) return `its ssl.client.auth is "${authText}"`
  const versions = TLS_VERSIONS.filter((version) => read('enabled.protocols')?.includes(version) ?? true)
  if (versions.length === 0) return `Loupe offers only ${TLS_VERSIONS.join(' and ')}`
  const [keyStoreName, trustStoreName] = [read('keystore.location'), read('truststore.location')]
  const [keyStore = null, trustStore = null] = [keyStoreName, trustStoreName].map((name) =>
    name ? broker.findFile(name) : null,
  )
  const [keyStorePassword = '', keyPassword = '', trustStorePassword = ''] = [
    'keystore',
    'key',
    'truststore',
  ].map((name) => read(`${name}.password`))
  if (keyStore !== null) notes.take(`The key store ${keyStore}.`)
  else
    notes.leaveOutOf(
      keyStoreName ?? broker.name,
      "The key store is not on this machine. Loupe uses its own certificate, so clients must trust security/ca.pem in the cluster's folder.",
    )
  if (trustStore === null && clientAuth !== 'none')
    notes.leaveOut(
      `The trust store of the listener ${listener}: it is not on this machine, so Loupe accepts only the certificates of its own CA.`,
    )
  return {
    clientAuth,
    versions,
    principalMappingRules: read('principal.mapping.rules') ?? 'DEFAULT',
    stores: {
      ...(keyStore !== null && { keyStore, keyStorePassword, keyPassword }),
      ...(trustStore !== null && { trustStore, trustStorePassword }),
    },
  }
}
