/**
 * Gives `loupe cluster` the remote tier that was chosen in the app. With another store, the brokers could not read the
 * remote records, and would move further segments to a place where the app does not look.
 *
 * The schemas and the secret store load only if they are needed, because they would slow every start.
 */
import fs from 'node:fs'
import path from 'node:path'
import { fieldsOf, silentLogger } from '#broker/base'
import { REMOTE_STORAGE_FOLDER } from '#broker/base/runtime'
import { DataDirectoryError } from '#broker/system'
import type { RemoteTier } from '#contract/types/remote-tier'
import { createFileCipher } from '../platform/headless/file-cipher.ts'
import { STORE_CONFIGS, toRemoteTierConfigs } from '../services/local-cluster/remote-tier-configs.ts'

type Configs = Readonly<Record<string, string>>

interface AppCluster {
  readonly id: string
  readonly appDirectory: string
  readonly settingsDirectory: string
}

/**
 * Adds the saved store to `configs`, which may replace its region and credentials.
 * @throws DataDirectoryError if `configs` name another store, or if the choice or its secret cannot be read.
 */
export async function withSavedRemoteTier(clusterDirectory: string, configs: Configs): Promise<Configs> {
  const cluster = locateInApp(clusterDirectory)
  const tier = await readTier(path.join(cluster.settingsDirectory, 'settings.json'))
  if (tier === null) {
    checkDefaultStore(path.resolve(clusterDirectory, REMOTE_STORAGE_FOLDER), configs)
    return configs
  }
  const { describePlace } = await import('#contract/types/remote-tier')
  const refuse = (problem: string) =>
    new DataDirectoryError(
      'INCOMPATIBLE',
      `The app keeps the remote tier of this cluster in ${describePlace(tier)}, but ${problem}`,
    )
  const savedConfigs = toRemoteTierConfigs(tier, '')
  const isChanged = (name: string) =>
    name in configs && normalize(name, configs[name]) !== normalize(name, savedConfigs[name])
  const conflict = [STORE_CONFIGS.folder, STORE_CONFIGS.bucket, STORE_CONFIGS.endpoint].find(isChanged)
  if (conflict !== undefined)
    throw refuse(
      `${conflict} names another store. Remove this config, change the store in the app, or use another --data-dir.`,
    )
  if (tier.type !== 's3' || configs[STORE_CONFIGS.secret]) return { ...savedConfigs, ...configs }
  const hint = `Set S3_SECRET, and add --config '${STORE_CONFIGS.secret}=\${env:S3_SECRET}'.`
  if (isChanged(STORE_CONFIGS.accessKeyId))
    throw refuse(`its secret access key belongs to another access key ID. ${hint}`)
  const secret = await readSecret(cluster)
  if (secret === '')
    throw refuse(`its secret access key is missing, or in the keychain, which only the app can read. ${hint}`)
  return { ...savedConfigs, ...configs, [STORE_CONFIGS.secret]: secret }
}

/** Configs may replace the default store only while it contains no records. */
function checkDefaultStore(folder: string, configs: Configs): void {
  const isReplaced =
    configs[STORE_CONFIGS.bucket] || path.resolve(configs[STORE_CONFIGS.folder] || folder) !== folder
  if (!isReplaced || !fs.existsSync(folder)) return
  if (fs.readdirSync(folder, { recursive: true, encoding: 'utf8' }).some((name) => name.endsWith('.log')))
    throw new DataDirectoryError(
      'INCOMPATIBLE',
      `This cluster has remote records in ${folder}, but the configs name another store. Move the content of this folder there, change the store in the app, or use another --data-dir.`,
    )
}

/** The data of a cluster is in `APP/clusters/ID/data`, in `APP/cluster`, or in `APP` itself. */
function locateInApp(clusterDirectory: string): AppCluster {
  const { dir: parent, base: name } = path.parse(path.resolve(clusterDirectory))
  if (name === 'data' && path.basename(path.dirname(parent)) === 'clusters')
    return {
      id: path.basename(parent),
      appDirectory: path.join(parent, '..', '..'),
      settingsDirectory: parent,
    }
  const appDirectory = name === 'cluster' ? parent : clusterDirectory
  return { id: 'local', appDirectory, settingsDirectory: appDirectory }
}

/**
 * Returns null for the default store. Does not use `JsonStore`, which would set a damaged file aside and continue with
 * the default store. The file can also belong to another program.
 */
async function readTier(file: string): Promise<RemoteTier | null> {
  if (!fs.existsSync(file)) return null
  try {
    const text = new TextDecoder().decode(fs.readFileSync(file)) // the decoder drops an editor's BOM
    if (!/"(localRemoteTier|remoteTier)"/.test(text)) return null
    const content: unknown = JSON.parse(text)
    const data = fieldOf(content, 'data') ?? content
    const tier = fieldOf(data, 'localRemoteTier') ?? fieldOf(fieldOf(data, 'settings'), 'remoteTier')
    if (fieldOf(tier, 'type') === 'default') return null
    return (await import('#contract/types/remote-tier')).RemoteTier.parse(tier)
  } catch (cause) {
    throw new DataDirectoryError(
      'INCOMPATIBLE',
      `The remote tier of this cluster is unknown, because ${file} is damaged or cannot be read. Repair the file, or choose the store again in the app.`,
      { cause },
    )
  }
}

async function readSecret({ id, appDirectory: dataDirectory }: AppCluster): Promise<string> {
  const { ConnectionId } = await import('#contract/values')
  const { SecretStore } = await import('../store/secret-store.ts')
  const secrets = new SecretStore({
    dataDirectory,
    cipher: createFileCipher(dataDirectory),
    logger: silentLogger,
  })
  await secrets.load()
  return secrets.remoteTierSecret(ConnectionId.parse(id))
}

function fieldOf(value: unknown, name: string): unknown {
  return fieldsOf(value)[name]
}

function normalize(name: string, value = ''): string {
  return name === STORE_CONFIGS.folder && value !== '' ? path.resolve(value) : value.replace(/\/$/, '')
}
