/** Finds the connection that the flags of a command describe. */

import fs from 'node:fs'
import path from 'node:path'
import type { z } from 'zod'
import { findNearestName } from '#broker/data'
import {
  type AttachInput,
  BootstrapServers,
  type ConnectionProfile,
  GuardMode,
  NO_CONNECTION_SECURITY,
  SecurityProtocol,
} from '#contract/app/connections'
import { AppError } from '#contract/errors'
import type { SuppliedSetting } from '#contract/types/connection-checks'
import { RegistryUrlInput } from '#contract/types/registry-url'
import { LOCAL_CONNECTION_ID } from '#contract/values'
import { describeSuppliedSettings } from '#logic/client-config/supplied-settings'
import { listServers } from '#logic/connections/list-servers'
import { listLocalActions } from '#logic/connections/local-actions'
import { GOOGLE_LOGIN, toAzureLogin } from '#logic/connections/token-presets'
import { UsageError } from '../../flags/options.ts'
import { type LocalAddress, readRunCluster } from '../../platform/local-address.ts'
import { addStrimziCredentials } from '../../services/connections/kubernetes/add-strimzi-credentials.ts'
import type { Backend, BackendCall, Call } from '../call.ts'
import type { ADDRESS_FLAGS, CONNECTION_FLAGS } from '../flags.ts'
import { readUserFile } from '../terminal/read-input.ts'
import { chooseDefaultCluster } from './default-cluster.ts'
import { readKubernetesFlags } from './kubernetes-flags.ts'

export type Address = Omit<z.infer<typeof AttachInput>, 'isLocal' | 'isScratch'>

/** The default addresses of `loupe cluster`. A cluster with `--ephemeral` writes no address file. */
const DEFAULT_ADDRESS = {
  bootstrapServers: '127.0.0.1:9092',
  schemaRegistry: 'http://127.0.0.1:8081',
  connect: 'http://127.0.0.1:8083',
  ksql: 'http://127.0.0.1:8088',
}

/** @throws UsageError; AppError with code `not-found`. */
export async function selectConnection(
  call: BackendCall<typeof CONNECTION_FLAGS>,
  { needsBrokers = true } = {},
): Promise<ConnectionProfile> {
  const { backend, flags, terminal } = call
  if (
    flags.connection !== undefined &&
    (flags.bootstrap ?? flags['command-config'] ?? flags.strimzi) !== undefined
  )
    throw new UsageError('Use either --connection, or --bootstrap and --command-config.')
  const address = await readAddress(call, { needsBrokers: needsBrokers || flags.connection !== undefined })
  const ksqlUrl: unknown = Reflect.get(flags, 'ksql-url') // only `loupe ksql` has this flag
  if (address === null && ksqlUrl !== undefined)
    throw new UsageError('--ksql-url needs --bootstrap or --command-config.')
  if (address !== null) {
    const localServers = listServers(backend.localAddress?.bootstrapServers ?? '')
    if (typeof ksqlUrl === 'string') return backend.client.connections.attach({ ...address, ksqlUrl })
    if (address.security.connectUrls) return backend.client.connections.attach(address)
    const isLocal =
      (flags['command-config'] ??
        flags['schema-registry'] ??
        flags['kube-context'] ??
        flags['token-command']) === undefined &&
      listServers(address.bootstrapServers).every((server) => localServers.includes(server)) &&
      !(await isProtectedElsewhere(backend, address.bootstrapServers))
    if (!isLocal) return backend.client.connections.attach(address)
  }
  const name = address === null ? flags.connection : LOCAL_CONNECTION_ID
  const connection = await (name === undefined ? findRunningCluster(call) : findConnection(backend, name))
  if (backend.needsKeychain(connection.id))
    terminal.note(
      `Only the app can read the keychain. If ${connection.name} needs a password, open the app first.`,
    )
  return connection
}

/** Returns the cluster of the surrounding `loupe run`, or else that of `chooseDefaultCluster`. */
export async function findRunningCluster(
  call: BackendCall<Record<never, never>>,
): Promise<ConnectionProfile> {
  const { backend, terminal, flags } = call
  const run = readRunCluster()
  if (run !== null) {
    // A folder names a cluster only if one runs there. Otherwise, it keeps the command away from the user's data.
    const folder = flags['data-dir'] ?? run.ownHome
    if (folder === undefined || !backend.localAddress?.bootstrapServers)
      return { ...(await backend.client.connections.attach(toLocalSettings(run.address))), name: run.name }
    terminal.note(`Using the cluster in ${folder}, not ${run.name}.`)
  }
  return findConnection(backend, await chooseDefaultCluster(call))
}

/** Adds how to start a server to the error of one that does not answer. Returns any other error as it is. */
export function addStartHint(
  error: unknown,
  call: {
    readonly flags: object
    readonly backend: Pick<Backend, 'isApp' | 'localAddress'>
    readonly connectionId: string
    readonly connection?: Pick<ConnectionProfile, 'name' | 'projectFolder' | 'isActive'>
  },
): unknown {
  if (!(error instanceof AppError) || error.code !== 'not-connected') return error
  const withHint = (hint: string) => error.withMessage(`${error.message.replace(/\.?$/, '.')} ${hint}`)
  if (Reflect.get(call.flags, 'ksql-url') !== undefined)
    return withHint('Start it with `loupe ksql serve --bootstrap HOST:PORT`, or omit --ksql-url.')
  const { name = '', projectFolder, isActive } = call.connection ?? {}
  if (projectFolder !== undefined && !isActive)
    return error.withMessage(
      `${name} is stopped. Start it with \`loupe cluster\` in ${projectFolder}, or in the app. For another cluster, pass --bootstrap or --connection.`,
    )
  const isDefaultAddress =
    call.connectionId.startsWith(`${LOCAL_CONNECTION_ID}#`) &&
    !call.backend.isApp &&
    call.backend.localAddress === null
  return isDefaultAddress
    ? withHint(
        'Open the app or run `loupe cluster` first. For another cluster, pass --bootstrap or --connection.',
      )
    : error
}

/** Finds a saved connection by name or id. The local cluster is reachable even if `loupe cluster` runs it. */
export async function findConnection(backend: Backend, name: string): Promise<ConnectionProfile> {
  const profile = await findSavedConnection(backend, name)
  if (profile.id !== LOCAL_CONNECTION_ID || backend.isApp) return profile
  // The default address is a guess. It can be the forwarded port of a saved connection to production.
  const isLocal =
    backend.localAddress !== null || !(await isProtectedElsewhere(backend, DEFAULT_ADDRESS.bootstrapServers))
  return backend.client.connections.attach({
    ...toLocalSettings(backend.localAddress ?? DEFAULT_ADDRESS),
    isLocal,
  })
}

/** True if a saved connection has one of the servers, and at least the write protection of the local cluster. */
async function isProtectedElsewhere({ client }: Backend, bootstrapServers: string): Promise<boolean> {
  const servers = listServers(bootstrapServers)
  const profiles = await client.connections.list({})
  const localGuard = profiles.find(({ id }) => id === LOCAL_CONNECTION_ID)?.guard ?? 'open'
  return profiles.some(
    (profile) =>
      profile.id !== LOCAL_CONNECTION_ID &&
      GuardMode.options.indexOf(profile.guard) >= GuardMode.options.indexOf(localGuard) &&
      listServers(profile.bootstrapServers).some((server) => servers.includes(server)),
  )
}

/** @throws AppError with code `not-found`. */
export async function findSavedConnection({ client }: Backend, name: string): Promise<ConnectionProfile> {
  const profiles = await client.connections.list({})
  const profile = profiles.find((saved) => saved.name === name) ?? profiles.find(({ id }) => id === name)
  if (profile !== undefined) return profile
  const names = profiles.map((saved) => saved.name)
  const nearestName = findNearestName(name, names)
  const hint =
    nearestName === null ? `Available connections: ${names.join(', ')}.` : `Did you mean ${nearestName}?`
  throw new AppError('not-found', `The connection ${name} does not exist. ${hint}`)
}

interface AddressOptions {
  readonly needsBrokers?: boolean
  /** Gets the settings that the file lacks. Default: prints a note. */
  readonly onSupplied?: (supplied: readonly SuppliedSetting[]) => void
}

/** Returns null if the flags contain no address. @throws UsageError; AppError for a file that cannot be read. */
export async function readAddress(
  call: Call<typeof ADDRESS_FLAGS>,
  { needsBrokers = true, onSupplied }: AddressOptions = {},
): Promise<Address | null> {
  const { 'command-config': file, 'schema-registry': registry } = call.flags
  // Kafka's tools accept a listener as an address. Any other protocol needs --command-config.
  const bootstrap = call.flags.bootstrap?.replace(
    file === undefined ? /\bPLAINTEXT:\/\//gi : /\b\w+:\/\//g,
    '',
  )
  if (/\b(SASL_\w+|SSL):\/\//i.test(bootstrap ?? ''))
    throw new UsageError(
      '--bootstrap must be HOST:PORT. Put the security settings in a file, and add --command-config.',
    )
  if (registry !== undefined && !RegistryUrlInput.safeParse(registry).success)
    throw new UsageError('--schema-registry must be an HTTP URL.')
  if (bootstrap !== undefined && !BootstrapServers.safeParse(bootstrap).success)
    throw new UsageError(`--bootstrap must be HOST:PORT, not "${bootstrap}".`)
  const settings = file === undefined ? null : await readCommandConfig(file, call)
  const supplied = settings?.supplied ?? []
  if (onSupplied !== undefined) onSupplied(supplied)
  else if (supplied.length > 0) call.terminal.note(`${file}: ${describeSuppliedSettings(supplied)}`)
  const route = await readKubernetesFlags(call.flags)
  const command = call.flags['token-command']
  const schemaRegistry = registry ?? settings?.schemaRegistry ?? null
  const isRegistryEnough = !needsBrokers && schemaRegistry !== null && route === null && command === undefined
  const bootstrapServers =
    bootstrap ?? route?.bootstrapServers ?? settings?.bootstrapServers ?? (isRegistryEnough ? '' : null)
  if (bootstrapServers === null) {
    if (file !== undefined) throw new UsageError(`${file} has no bootstrap.servers. Add --bootstrap.`)
    if (registry !== undefined)
      throw new UsageError('--schema-registry requires --bootstrap or --command-config here.')
    if (route === null && command === undefined) return null
    throw new UsageError(
      '--kube-context and --token-command need --bootstrap, --command-config or --strimzi.',
    )
  }
  const given: Partial<Address['security']> = { ...route?.security, ...settings?.security }
  const security = { ...NO_CONNECTION_SECURITY, ...given }
  delete security.needsAcceptance // readCommandConfig has checked it
  if (command !== undefined)
    Object.assign(
      security,
      toCommandLogin(command, bootstrapServers),
      given.protocol === 'SASL_PLAINTEXT' && { protocol: given.protocol },
    )
  // The app has another working directory.
  for (const field of [
    'trustStore',
    'keyStore',
    'keyFile',
    'assertionFile',
    'assertionTemplate',
    'tokenTrustStore',
  ] as const) {
    const value = security[field]
    if (value && !value.includes('-----BEGIN')) security[field] = path.resolve(value)
  }
  const secrets: Address['secrets'] = { ...settings?.secrets }
  const connectUrls: unknown = Reflect.get(call.flags, 'connect-url') // only some commands have this flag
  if (typeof connectUrls === 'string') {
    // A client.properties has no setting for this login, and other users can see flags.
    const { LOUPE_CONNECT_USERNAME: username, LOUPE_CONNECT_PASSWORD: password } = process.env
    security.connectUrls = connectUrls
    if (username) security.connectUsername = username
    if (password) secrets.connectPassword = password
    const { LOUPE_CONNECT_OAUTH: tokenUrl, LOUPE_CONNECT_SCOPE: scope } = process.env
    if (tokenUrl)
      security.connectOauth =
        tokenUrl === 'brokers' ? { source: tokenUrl } : { source: 'client', tokenUrl, scope }
  }
  return addStrimziCredentials({
    bootstrapServers,
    schemaRegistry,
    security,
    secrets,
    isReadOnly: settings?.isReadOnly,
  })
}

function toCommandLogin(command: string, bootstrapServers: string): Partial<Address['security']> {
  if (command === 'gcloud') return GOOGLE_LOGIN
  if (command === 'az') return toAzureLogin(bootstrapServers)
  // The app has another working directory.
  const tokenCommand = command.replace(/^\.\.?[\\/]\S+/, (file) => `"${path.resolve(file)}"`)
  return { protocol: 'SASL_SSL', mechanism: 'OAUTHBEARER', tokenSource: 'command', tokenCommand }
}

async function readCommandConfig(file: string, { terminal, flags }: Call<typeof ADDRESS_FLAGS>) {
  const { readSettings } = await import('#logic/client-config/read-settings')
  const { createEmptySettings, NOT_NEEDED_REASON } = await import('#logic/client-config/setting-readers')
  const settings = readSettings(await readUserFile(file, terminal))
  if (settings === null) return { ...createEmptySettings(), supplied: [] }
  if ('problem' in settings) throw new AppError('invalid-input', `${file}: ${settings.problem}`)
  if (settings.otherClusters.length > 0)
    throw new AppError(
      'invalid-input',
      `${file} describes several clusters. Keep only one of them in the file.`,
    )
  if (settings.security.needsAcceptance && !flags['accept-config'] && flags['token-command'] === undefined)
    throw new UsageError(
      `${file} wants to ${listLocalActions(settings.security).join(', and ')}. To allow that, add --accept-config.`,
    )
  for (const { name, reason } of settings.unused)
    if (
      // Loupe detects the type of a store, so that setting loses nothing.
      (/sasl|ssl|https|tls|proxy|socks|security|bootstrap|auth/.test(name) && !name.endsWith('store.type')) ||
      (reason !== NOT_NEEDED_REASON && /registry|mask|read.?only|^(username|password)$/.test(name))
    )
      terminal.note(`${file}: ${name} is not used (${reason}).`)
  return settings
}

/** Reads the admin credentials from the files that a secured local cluster writes (`docs/internals/security.md`). */
export function toLocalSettings({
  bootstrapServers,
  schemaRegistry,
  connect,
  ksql: ksqlUrl,
  propertiesFile,
}: LocalAddress): Address {
  const security = { ...NO_CONNECTION_SECURITY, connectUrls: connect }
  if (propertiesFile === undefined)
    return { bootstrapServers, schemaRegistry, ksqlUrl, security, secrets: {} }
  const siblingFilePath = (name: string) => path.join(path.dirname(propertiesFile), name)
  const properties = fs.readFileSync(propertiesFile, 'utf8')
  const protocol = SecurityProtocol.parse(/^security\.protocol=(\w+)/m.exec(properties)?.[1])
  const username = / username="([^"]+)"/.exec(properties)?.[1] ?? 'admin'
  const [password] = fs.readFileSync(siblingFilePath('passwords'), 'utf8').split('\n')
  return {
    bootstrapServers,
    schemaRegistry,
    ksqlUrl,
    security: {
      ...security,
      protocol,
      username,
      registryUsername: username,
      connectUsername: username,
      trustStore: siblingFilePath('ca.pem'),
      keyStore: siblingFilePath('admin.pem'),
    },
    secrets: { password, registryPassword: password, connectPassword: password },
  }
}
