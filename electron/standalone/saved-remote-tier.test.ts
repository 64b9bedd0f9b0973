import fs from 'node:fs'
import path from 'node:path'
import { beforeEach, expect, it } from 'vitest'
import { silentLogger as logger } from '#broker/base/logger'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import type { RemoteTier } from '#contract/types/remote-tier'
import { ConnectionId, LOCAL_CONNECTION_ID } from '#contract/values'
import { createFileCipher } from '../platform/headless/file-cipher.ts'
import { STORE_CONFIGS, toRemoteTierConfigs } from '../services/local-cluster/remote-tier-configs.ts'
import { LocalClusterStore } from '../store/local-cluster-store.ts'
import { SecretStore } from '../store/secret-store.ts'
import { SettingsStore } from '../store/settings-store.ts'
import { withSavedRemoteTier } from './saved-remote-tier.ts'

const BUCKET = {
  type: 's3',
  bucket: 'lake',
  region: 'eu-west-1',
  endpoint: 'http://127.0.0.1:9000',
  accessKeyId: 'loupe',
} as const
let dataDirectory: string

beforeEach(() => {
  dataDirectory = createTemporaryFolder()
})

const choose = (localRemoteTier: RemoteTier) =>
  new SettingsStore(dataDirectory, logger).update({ localRemoteTier })
const saveSecret = (id: ConnectionId, cipher = createFileCipher(dataDirectory)) =>
  new SecretStore({ dataDirectory, cipher, logger }).putRemoteTierSecret(id, 'saved')
const resolve = (configs = {}) => withSavedRemoteTier(path.join(dataDirectory, 'cluster'), configs)

it('keeps the configs if no store was chosen', async () => {
  const configs = { [STORE_CONFIGS.bucket]: 'pond' }
  expect(await resolve(configs)).toEqual(configs)
  choose({ type: 'default' })
  expect(await resolve(configs)).toEqual(configs)
  fs.writeFileSync(path.join(dataDirectory, 'settings.json'), '// of another program')
  expect(await resolve(configs)).toEqual(configs)
})

it('refuses to leave records behind in the default store', async () => {
  const folder = path.join(dataDirectory, 'cluster', 'remote-storage')
  fs.mkdirSync(path.join(folder, 'chunks'), { recursive: true })
  expect(await resolve({ [STORE_CONFIGS.bucket]: 'pond' })).toEqual({ [STORE_CONFIGS.bucket]: 'pond' })
  fs.writeFileSync(path.join(folder, 'chunks', '0.log'), '')
  expect(await resolve()).toEqual({})
  for (const name of [STORE_CONFIGS.folder, STORE_CONFIGS.bucket])
    await expect(resolve({ [name]: 'pond' })).rejects.toThrow(`remote records in ${folder}`)
})

it('accepts another spelling of the chosen folder', async () => {
  choose({ type: 'folder', folder: path.resolve('cold') })
  expect(await resolve({ [STORE_CONFIGS.folder]: 'cold/' })).toEqual({ [STORE_CONFIGS.folder]: 'cold/' })
})

it('uses the saved secret only for the saved store and access key', async () => {
  choose(BUCKET)
  await saveSecret(LOCAL_CONNECTION_ID)
  expect(await resolve()).toEqual(toRemoteTierConfigs(BUCKET, 'saved'))
  for (const name of [STORE_CONFIGS.folder, STORE_CONFIGS.bucket, STORE_CONFIGS.endpoint])
    await expect(resolve({ [name]: 'other' })).rejects.toThrow(`${name} names another store`)
  await expect(resolve({ [STORE_CONFIGS.accessKeyId]: 'other' })).rejects.toThrow('another access key ID')
})

it('asks for a secret that is in the keychain', async () => {
  choose(BUCKET)
  await saveSecret(LOCAL_CONNECTION_ID, { encrypt: async () => 'sealed', decrypt: async () => 'saved' })
  await expect(resolve()).rejects.toThrow(/the bucket lake .* keychain.*--config/)
  expect(await resolve({ [STORE_CONFIGS.secret]: 'typed' })).toEqual(toRemoteTierConfigs(BUCKET, 'typed'))
})

it('finds the store of an added cluster', async () => {
  const id = ConnectionId.parse('local-3f9a01c7')
  const clusters = new LocalClusterStore(dataDirectory, logger)
  const store = clusters.open(id)
  store.save({ ...store.value, settings: { ...store.value.settings, remoteTier: BUCKET } })
  await saveSecret(id)
  expect(await withSavedRemoteTier(clusters.folderOf(id, 'data'), {})).toEqual(
    toRemoteTierConfigs(BUCKET, 'saved'),
  )
})

it('reads settings with a BOM, and refuses damaged ones without moving them', async () => {
  choose({ type: 'folder', folder: '/cold' })
  const file = path.join(dataDirectory, 'settings.json')
  fs.writeFileSync(file, `\uFEFF${fs.readFileSync(file, 'utf8')}`)
  expect(await resolve()).toEqual({ [STORE_CONFIGS.folder]: '/cold' })
  fs.appendFileSync(file, ',')
  await expect(resolve()).rejects.toThrow(`${file} is damaged`)
  expect(fs.existsSync(file)).toBe(true)
})
