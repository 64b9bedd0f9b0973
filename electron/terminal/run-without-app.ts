/**
 * Runs a query while the app is not running. The services use a temporary data directory, so that they do not lock the
 * app's data directory.
 */
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { silentLogger } from '#broker/base/logger'
import { type ConnectionInput, NO_CONNECTION_SECURITY, SecurityProtocol } from '#contract/connections'
import type { CallContext } from '#contract/define'
import { LOCAL_CONNECTION_ID } from '#contract/values'
import { createApp } from '../compose.ts'
import { createHeadlessPlatform } from '../platform/headless/headless-platform.ts'
import type { LocalAddress } from '../platform/local-address.ts'
import type { TerminalOutput, TerminalQuery } from './terminal-query.ts'

const COPIED_FILES = ['connections.json', 'secrets.json', 'settings.json', 'workspace']

/**
 * Runs the query in this process. If `query.connection` is not set or refers to the local cluster, the query runs
 * against `address`.
 */
export async function* runWithoutApp(
  query: TerminalQuery,
  {
    address,
    dataDirectory,
    ...context
  }: CallContext & { readonly address: LocalAddress; readonly dataDirectory: string },
): AsyncGenerator<TerminalOutput> {
  const tempDataDirectory = fs.mkdtempSync(path.join(os.tmpdir(), 'loupe-sql-'))
  for (const name of COPIED_FILES) {
    const file = path.join(dataDirectory, name)
    if (fs.existsSync(file))
      fs.cpSync(file, path.join(tempDataDirectory, name), {
        recursive: true,
        dereference: true,
        filter: (source) => !source.endsWith('.tmp'),
      })
  }
  const platform = createHeadlessPlatform({ dataDirectory, notice: null })
  let hasDecryptionFailed = false
  const decrypt = (text: string) =>
    platform.secretCipher.decrypt(text).catch((error: unknown) => {
      hasDecryptionFailed = true
      throw error
    })
  const app = await createApp({
    platform: {
      ...platform,
      dataDirectory: tempDataDirectory,
      secretCipher: { ...platform.secretCipher, decrypt },
    },
    logger: silentLogger,
    isDemoAllowed: false,
    printNotice: () => {},
    sql: { limits: { snapshotBytes: 0 } },
  })
  try {
    const { connections } = app.services
    const localConnection = (await connections.list({}, context)).find(({ id }) => id === LOCAL_CONNECTION_ID)
    const isLocalCluster = [undefined, localConnection?.id, localConnection?.name].includes(query.connection)
    const connection = isLocalCluster
      ? (await connections.save(connectionInputFor(address), context)).id
      : query.connection
    for await (const output of app.runTerminalQuery({ ...query, connection }, context)) {
      yield output
      if (output.exitCode === 1 && hasDecryptionFailed && !isLocalCluster)
        yield {
          notice:
            'Only the app can read the keychain. If the connection needs a password, open the app first.',
        }
    }
  } finally {
    await app.dispose()
    fs.rmSync(tempDataDirectory, { recursive: true, force: true })
  }
}

function connectionInputFor({
  bootstrapServers,
  schemaRegistry,
  propertiesFile,
}: LocalAddress): ConnectionInput {
  return {
    bootstrapServers,
    schemaRegistry,
    name: `The cluster at ${bootstrapServers}`,
    color: 0,
    environment: 'development',
    guard: 'readOnly',
    ...(propertiesFile === undefined
      ? { security: NO_CONNECTION_SECURITY, secrets: {} }
      : readAdminCredentials(propertiesFile)),
  }
}

/** Reads the admin credentials from the files that a secured local cluster writes (`docs/internals/security.md`). */
function readAdminCredentials(propertiesFile: string): Pick<ConnectionInput, 'security' | 'secrets'> {
  const siblingFilePath = (name: string) => path.join(path.dirname(propertiesFile), name)
  const protocol = SecurityProtocol.parse(
    /^security\.protocol=(\w+)/m.exec(fs.readFileSync(propertiesFile, 'utf8'))?.[1],
  )
  const [password] = fs.readFileSync(siblingFilePath('passwords'), 'utf8').split('\n')
  return {
    security: {
      ...NO_CONNECTION_SECURITY,
      protocol,
      username: 'admin',
      registryUsername: 'admin',
      trustStore: siblingFilePath('ca.pem'),
      keyStore: siblingFilePath('admin.pem'),
    },
    secrets: { password, registryPassword: password },
  }
}
