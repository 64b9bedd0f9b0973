import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { KafkaClient } from '../client/index.ts'
import { runtimeWith } from '../internal-access.ts'
import { openLocalCluster } from '../start-cluster.ts'
import type { PasswordStore } from './development-security.ts'

it('accepts the password of admin when the app and the command line use the same directory', async () => {
  const dataDir = fs.mkdtempSync(path.join(os.tmpdir(), 'loupe-passwords-'))
  onTestFinished(() => fs.rmSync(dataDir, { recursive: true, force: true }))
  let saved: string | null = null
  const store: PasswordStore = { read: () => saved, write: (text) => void (saved = text) }
  const open = (passwordStore?: PasswordStore) =>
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
  const folder = path.join(dataDir, 'security')
  const filesWith = (text: string) =>
    fs.readdirSync(folder).filter((name) => fs.readFileSync(path.join(folder, name)).includes(text))

  expect(filesWith(await logIn(open(store)))).toEqual([])
  const password = await logIn(open())
  expect(filesWith(password)).toContain('client.properties')
  for (const source of ['file', 'store']) {
    const cluster = open(store)
    await cluster.dispose()
    expect(cluster.options.client?.password, source).toBe(password)
    expect(filesWith(password)).toEqual([])
  }
})

/** Starts the cluster, connects with SCRAM, and stops the cluster. Returns the password. */
async function logIn(cluster: ReturnType<typeof openLocalCluster>): Promise<string> {
  const { username = '', password = '' } = cluster.options.client ?? {}
  const runtime = runtimeWith({ sasl: { mechanism: 'SCRAM-SHA-512', username, password }, tls: null })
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
