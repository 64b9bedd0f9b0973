/** Compares the passwords in Secrets with those of existing users. Kafka returns no credential, so only a login can tell. */

import { createClientRuntime, KafkaClient } from '#broker/client'
import { formatNames } from '#broker/data'
import { KafkaError } from '#broker/protocol'
import { refusal } from '#contract/errors'
import { type PasswordChoice, SECRET_PLACEHOLDER } from '#contract/kafka/config-files'
import { inParallel } from '../../runtime/in-parallel.ts'
import type { ClusterState } from './cluster-state.ts'
import type { LiveCluster } from './read-live-state.ts'

const MAX_PARALLEL_LOGINS = 8

const MECHANISM = 'SCRAM-SHA-512'
const LOGIN_TIMEOUT_MS = 15_000

/**
 * Returns the users whose password must be set again. `choice` applies to the passwords that cannot be compared.
 * @throws AppError with code `refused` if there is such a password, and no choice.
 */
export async function findRotatedUsers(
  cluster: LiveCluster,
  { wanted, actual }: { readonly wanted: ClusterState; readonly actual: ClusterState },
  choice: PasswordChoice | undefined,
): Promise<Set<string>> {
  const logins = [...wanted.user].flatMap(([username, { mechanisms, password }]) =>
    password !== undefined &&
    password.search(SECRET_PLACEHOLDER) < 0 &&
    mechanisms.includes(MECHANISM) &&
    actual.user.get(username)?.mechanisms.includes(MECHANISM)
      ? { username, password }
      : [],
  )
  const results = await inParallel(logins, MAX_PARALLEL_LOGINS, (login) => tryLogin(cluster, login))
  const listUsers = (result: (typeof results)[number]) =>
    logins.filter((_, index) => results[index] === result).map(({ username }) => username)
  const uncomparedUsers = listUsers('unsupported')
  if (uncomparedUsers.length > 0 && choice === undefined)
    throw refusal(
      `The files contain a password for ${formatNames(uncomparedUsers)}, which may differ from the current password. Loupe cannot compare them, because the listener of this connection does not accept ${MECHANISM} logins.`,
      [
        { label: 'Set the passwords of the Secrets', option: 'passwords', value: 'set' },
        { label: 'Keep the current passwords', option: 'passwords', value: 'keep' },
      ],
    )
  return new Set([...listUsers('rejected'), ...(choice === 'set' ? uncomparedUsers : [])])
}

/** SCRAM sends a proof, and never the password. @throws KafkaError or NetworkError if no broker answers. */
async function tryLogin(
  cluster: LiveCluster,
  login: { readonly username: string; readonly password: string },
): Promise<'accepted' | 'rejected' | 'unsupported'> {
  const { bootstrapServers, access } = cluster.access.address(cluster.connectionId)
  if (!access?.sasl) return 'unsupported'
  const client = new KafkaClient({
    bootstrapServers,
    clientId: 'loupe-password-check',
    runtime: createClientRuntime({ ...access, sasl: { mechanism: MECHANISM, ...login } }),
  })
  try {
    await client.metadata({ topics: [], signal: cluster.context.signal, timeoutMs: LOGIN_TIMEOUT_MS })
    return 'accepted'
  } catch (error) {
    const errorName = error instanceof KafkaError ? error.errorName : null
    if (errorName === 'SASL_AUTHENTICATION_FAILED') return 'rejected'
    if (errorName === 'UNSUPPORTED_SASL_MECHANISM') return 'unsupported'
    throw error
  } finally {
    await client.close()
  }
}
