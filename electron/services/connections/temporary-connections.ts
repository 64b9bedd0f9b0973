/**
 * The connections that commands describe with flags. They live in memory, and no list shows them. The id is a label,
 * `#` and a hash of the settings: the activity log shows the label, and the hash separates two sets of credentials.
 */
import { createHash } from 'node:crypto'
import { BoundedCache } from '#broker/base'
import type { AttachInput, ConnectionProfile, ConnectionSecrets } from '#contract/app/connections'
import { GuardMode, splitConnectUrls } from '#contract/app/connections'
import { ConnectionId, LOCAL_CONNECTION_ID, OTHER_LOGIN_MARK } from '#contract/values'
import { listServers } from '#logic/connections/list-servers'
import { findStrictestProfile } from '#logic/connections/strictest-profile'
import { separateSecrets } from './separate-secrets.ts'

/** The connection that was attached least recently is forgotten first. */
const MAX_CONNECTIONS = 100

/** Leaves room for the hash and the mark of an assistant in an id of 64 characters. */
const MAX_LABEL_CHARACTERS = 52
const MAX_CONTEXT_CHARACTERS = 24
const LOGIN_FIELDS = ['protocol', 'username', 'keyStore', 'tokenCommand', 'grantUsername'] as const

interface TemporaryConnection {
  readonly profile: ConnectionProfile
  readonly secrets: ConnectionSecrets
  readonly isScratch: boolean
  readonly ksqlUrl: string | undefined
}

export class TemporaryConnections {
  readonly #connections = new BoundedCache<ConnectionId, TemporaryConnection>(MAX_CONNECTIONS)

  get(id: ConnectionId): TemporaryConnection | undefined {
    return this.#connections.get(id)
  }

  /**
   * Adds a connection. If it shares a server with saved connections, it gets the name and the write protection of the
   * strictest one, so that `--bootstrap` is no way around that protection. A shared Connect URL passes on only the protection.
   */
  attach(input: AttachInput, savedProfiles: readonly ConnectionProfile[]) {
    const { secrets, isLocal, isScratch, isReadOnly, ksqlUrl, ...settings } = separateSecrets(input)
    const servers = listServers(settings.bootstrapServers)
    const strictest = isLocal
      ? savedProfiles.find(({ id }) => id === LOCAL_CONNECTION_ID)
      : findStrictestProfile(savedProfiles, settings.bootstrapServers)
    // Clusters in two contexts of Kubernetes often have the same address. They share only the protection.
    const placeOf = ({ security: { kubernetes } }: Pick<ConnectionProfile, 'security'>) =>
      kubernetes
        ? `${kubernetes.context.slice(-MAX_CONTEXT_CHARACTERS)}.${kubernetes.namespace}.`.replaceAll(
            /[^\w.-]/g,
            '-',
          )
        : ''
    const saved =
      strictest &&
      ['context', 'namespace', 'kubeconfig'].every(
        (name) =>
          Reflect.get(strictest.security.kubernetes ?? {}, name) ===
          Reflect.get(settings.security.kubernetes ?? {}, name),
      )
        ? strictest
        : undefined
    const workers = listWorkers(settings)
    const workerOwners = savedProfiles.filter((each) =>
      listWorkers(each).some((url) => workers.includes(url)),
    )
    const label = (saved?.id ?? `${placeOf(settings)}${servers[0] || 'registry'}`)
      .replaceAll('#', '')
      .slice(0, MAX_LABEL_CHARACTERS)
    const hash = createHash('sha256')
      .update(JSON.stringify([settings, isScratch, ksqlUrl, ...(isReadOnly ? ['readOnly'] : [])]))
      .digest('hex')
      .slice(0, 8)
    const hasOtherLogin =
      !isLocal &&
      saved !== undefined &&
      LOGIN_FIELDS.some((name) => saved.security[name] !== settings.security[name])
    const id = ConnectionId.parse(
      hasOtherLogin ? label + OTHER_LOGIN_MARK + hash.slice(1) : `${label}#${hash}`,
    )
    const profile: ConnectionProfile = {
      ...settings,
      id,
      name: saved?.name ?? label,
      kind: saved?.kind ?? 'remote',
      color: 0,
      environment: saved?.environment ?? 'development',
      guard: isReadOnly
        ? 'readOnly'
        : (GuardMode.options.findLast((guard) =>
            [strictest, ...workerOwners].some((each) => each?.guard === guard),
          ) ?? 'open'),
      savedSecrets: [],
    }
    const haveSecretsChanged = JSON.stringify(this.get(id)?.secrets) !== JSON.stringify(secrets)
    this.#connections.set(id, { profile, secrets, isScratch, ksqlUrl })
    return { profile, haveSecretsChanged }
  }
}

function listWorkers({ security }: Pick<ConnectionProfile, 'security'>): string[] {
  return splitConnectUrls(security.connectUrls).flatMap((url) => listServers(url.replace(/(?<!\/)\/+$/, '')))
}
