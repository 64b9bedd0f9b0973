import { X509Certificate } from 'node:crypto'
import fs from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import { createClientRuntime } from '../../../client/connection/client-runtime.ts'
import { KafkaClient } from '../../../client/index.ts'
import { openLocalCluster } from '../../../launch/start-cluster.ts'
import { createTemporaryFolder } from '../../../testing/temporary-folder.ts'
import type { PasswordStore } from './development-security.ts'

it('accepts the admin user’s password when the app and the command line use the same directory', async () => {
  const dataDir = createTemporaryFolder()
  let savedPasswords: string | null = null
  const store: PasswordStore = { read: () => savedPasswords, write: (text) => void (savedPasswords = text) }
  const openCluster = (passwordStore?: PasswordStore) =>
    openLocalCluster({
      dataDir,
      passwordStore,
      brokers: 1,
      combined: true,
      port: 0,
      isPortStrict: true,
      ephemeral: false,
      profile: 'kafka',
      security: 'sasl_plaintext',
    })
  const securityDir = path.join(dataDir, 'security')
  const filesContaining = (text: string) =>
    fs.readdirSync(securityDir).filter((name) => fs.readFileSync(path.join(securityDir, name)).includes(text))

  expect(filesContaining(await logIn(openCluster(store)))).toEqual([])
  const password = await logIn(openCluster())
  expect(filesContaining(password)).toContain('client.properties')
  for (const passwordSource of ['file', 'store']) {
    const cluster = openCluster(store)
    await cluster.dispose()
    expect(cluster.options.client?.password, passwordSource).toBe(password)
    expect(filesContaining(password)).toEqual([])
  }
})

it('replaces the broker and admin certificates when it creates a new CA', async () => {
  const dataDir = createTemporaryFolder()
  const pemPath = (name: string) => path.join(dataDir, 'security', `${name}.pem`)
  const readCertificate = (name: string) => new X509Certificate(fs.readFileSync(pemPath(name)))
  const createSecurityFiles = () =>
    openLocalCluster({
      dataDir,
      brokers: 1,
      combined: true,
      port: 0,
      isPortStrict: true,
      ephemeral: false,
      profile: 'kafka',
      security: 'ssl',
    }).dispose()

  await createSecurityFiles()
  fs.rmSync(pemPath('ca'))
  await createSecurityFiles()
  for (const name of ['broker', 'admin'])
    expect(readCertificate(name).verify(readCertificate('ca').publicKey), name).toBe(true)
})

/** Starts the cluster, connects with SCRAM, and stops the cluster. Returns the password. */
async function logIn(cluster: ReturnType<typeof openLocalCluster>): Promise<string> {
  const { username = '', password = '' } = cluster.options.client ?? {}
  const runtime = createClientRuntime({ sasl: { mechanism: 'SCRAM-SHA-512', username, password }, tls: null })
  try {
    await cluster.start()
    const client = new KafkaClient({
      bootstrapServers: [cluster.bootstrapServers],
      clientId: 'test',
      runtime,
    })
    await client.admin.describeAcls().finally(() => client.close())
    return password
  } finally {
    await cluster.dispose()
  }
}
