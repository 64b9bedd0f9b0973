/** Duplicates, exports and imports connections. The service writes the file, so that the UI never receives secrets. */

import fs from 'node:fs/promises'
import { isDeepStrictEqual } from 'node:util'
import { describeError } from '#broker/base'
import type { AppServices } from '#contract'
import type { ConnectionProfile, ConnectionSecrets, ImportedConnection } from '#contract/app/connections'
import { AppError } from '#contract/errors'
import type { ConnectionId } from '#contract/values'
import { markForAcceptance } from '#logic/connections/local-actions'
import { makeUniqueName } from '#logic/connections/unique-name'
import { buildExportFilePath } from '../../runtime/export-file.ts'
import {
  decodeConnections,
  encodeConnections,
  PortableConnection,
  withoutSecrets,
} from './connection-file.ts'

export function createConnectionTransfer({
  profiles,
  getSecrets,
  save,
}: {
  readonly profiles: () => readonly ConnectionProfile[]
  readonly getSecrets: (id: ConnectionId) => ConnectionSecrets
  readonly save: (connection: PortableConnection) => Promise<ConnectionProfile>
}): Pick<AppServices['connections'], 'export' | 'import'> {
  const remoteProfiles = () => profiles().filter(({ kind }) => kind === 'remote')
  const profileNames = () => new Set(profiles().map(({ name }) => name))
  const toPortable = (profile: ConnectionProfile) =>
    PortableConnection.parse({ ...profile, secrets: getSecrets(profile.id) })
  return {
    export: async ({ folder, passphrase }) => {
      const filePath = buildExportFilePath({
        folder,
        name: 'loupe-connections',
        format: 'json',
        nowMs: Date.now(),
      })
      const text = await encodeConnections(remoteProfiles().map(toPortable), passphrase)
      try {
        await fs.writeFile(filePath, text, { mode: 0o600 })
      } catch (error) {
        throw new AppError(
          'invalid-input',
          `The file cannot be written: ${describeError(error)}. Enter a folder that exists and is writable.`,
          {
            cause: error,
          },
        )
      }
      return { filePath }
    },
    import: async ({ text, passphrase, isPreview }) => {
      const connections = (await decodeConnections(text, passphrase)).map(markConnection)
      const savedConnections = remoteProfiles().map(toPortable).map(markConnection)
      const usedNames = profileNames()
      const results: ImportedConnection[] = []
      for (const connection of connections) {
        const { bootstrapServers } = connection
        if (savedConnections.some((savedConnection) => isSameConnection(savedConnection, connection))) {
          results.push({ name: connection.name, bootstrapServers, outcome: 'skipped' })
          continue
        }
        // Never overwrite a saved connection. An overwritten connection would keep its saved password, and Loupe would
        // then send that password to the servers in the imported file.
        const name = makeUniqueName(connection.name, usedNames)
        usedNames.add(name)
        if (!isPreview) await save({ ...connection, name })
        results.push({ name, bootstrapServers, outcome: name === connection.name ? 'added' : 'renamed' })
      }
      return results
    },
  }
}

function markConnection(connection: PortableConnection): PortableConnection {
  return { ...connection, security: markForAcceptance(connection.security) }
}

function isSameConnection(
  savedConnection: PortableConnection,
  importedConnection: PortableConnection,
): boolean {
  return (
    isDeepStrictEqual(savedConnection, importedConnection) ||
    isDeepStrictEqual(withoutSecrets(savedConnection), importedConnection)
  )
}
