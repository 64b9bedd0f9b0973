import { X509Certificate } from 'node:crypto'
import type { ConnectionInput } from '#contract/app/connections'
import { AppError } from '#contract/errors'
import type { KubernetesSettings } from '#contract/types/kubernetes'
import { type KubectlScope, readWithKubectl } from './kubectl.ts'
import { findUserNamespace, Kafka, KafkaUser, Secret } from './resources.ts'

type Scope = KubernetesSettings & KubectlScope

/** Adds the current CA and login from Strimzi. Other settings stay as they are. @throws AppError with code `invalid-input`. */
export async function addStrimziCredentials<Settings extends Pick<ConnectionInput, 'security' | 'secrets'>>(
  settings: Settings,
  signal?: AbortSignal,
): Promise<Settings> {
  const security = { ...settings.security }
  if (!security.kubernetes?.cluster || security.needsAcceptance) return settings
  const scope = { ...security.kubernetes, signal }
  const hasOwnTrustFile = security.trustStore !== '' && !security.trustStore.includes('-----BEGIN ')
  if (security.protocol.endsWith('SSL') && !hasOwnTrustFile)
    security.trustStore = (await readAuthority(scope)) || security.trustStore
  if (scope.user === '') return { ...settings, security }
  const { username, ...secrets } = await readLogin({ ...scope, namespace: await readUserNamespace(scope) })
  return { ...settings, security: { ...security, username }, secrets: { ...settings.secrets, ...secrets } }
}

/** The status comes first, because it needs no right to read secrets. */
async function readAuthority(scope: Scope): Promise<string> {
  const { spec, status } = await readWithKubectl(
    scope,
    ['get', `kafkas.kafka.strimzi.io/${scope.cluster}`],
    Kafka,
  )
  const listener = spec.kafka.listeners.find(({ name }) => name === scope.listener)
  if (listener === undefined)
    throw new AppError(
      'invalid-input',
      `${scope.cluster} has no listener ${scope.listener}. Choose another one.`,
    )
  const pem = status.listeners.find(({ name }) => name === scope.listener)?.certificates.join('\n') ?? ''
  // A listener's own chain can end below a public CA, and then it is no trust store.
  if (listener.configuration?.brokerCertChainAndKey !== undefined) return containsRoot(pem) ? pem : ''
  if (pem !== '') return pem
  const { data } = await readWithKubectl(scope, ['get', `secrets/${scope.cluster}-cluster-ca-cert`], Secret)
  // During a renewal, the secret also contains the old CA.
  return Object.entries(data)
    .flatMap(([name, text]) => (name.endsWith('.crt') ? text : []))
    .join('\n')
}

function containsRoot(pem: string): boolean {
  return (pem.match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g) ?? [])
    .map((block) => new X509Certificate(block))
    .some(({ subject, issuer }) => subject === issuer)
}

/** A user who may read only their own login finds it beside the cluster, or gets the error of that read. */
function readUserNamespace(scope: Scope): Promise<string> {
  return readWithKubectl(scope, ['get', `kafkas.kafka.strimzi.io/${scope.cluster}`], Kafka).then(
    findUserNamespace,
    () => scope.namespace,
  )
}

async function readLogin(scope: Scope) {
  const { status } = await readWithKubectl(
    scope,
    ['get', `kafkausers.kafka.strimzi.io/${scope.user}`],
    KafkaUser,
  )
  const { data } =
    status.secret === ''
      ? Secret.parse({})
      : await readWithKubectl(scope, ['get', `secrets/${status.secret}`], Secret)
  const { password = '', 'user.key': key, 'user.crt': certificate } = data
  const clientKey = key && certificate ? `${key}\n${certificate}` : ''
  if (password === '' && clientKey === '')
    throw new AppError(
      'invalid-input',
      `The KafkaUser ${scope.user} has no password or certificate. Check that it is ready.`,
    )
  return { username: status.username || scope.user, password, clientKey }
}
