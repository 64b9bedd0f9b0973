/** The `system` service. It returns version and platform information and the changelog, and opens external links. */

import { existsSync } from 'node:fs'
import { loadKerberos } from '#broker/client'
import type { LoginPrompts } from '#broker/system'
import type { AppServices } from '#contract'
import { AppError } from '#contract/errors'
import { defaultDataDirectory } from '../../platform/data-directory.ts'
import { findOwnCommand, installCommand } from '../../platform/own-command.ts'
import type { Platform } from '../../platform/platform.ts'
import { watchValue } from '../../runtime/watch.ts'
import type { Database } from '../../store/database.ts'
import { listSetAsideFiles } from '../../store/set-aside.ts'
import { parseChangelog } from './changelog.ts'
import { createSupportFile } from './support-file.ts'

export function createSystemService(options: {
  readonly platform: Platform
  readonly database: Pick<Database, 'problem' | 'onOpenAttempt'>
  readonly loginPrompts: LoginPrompts
  /** Text of CHANGELOG.md. */
  readonly changelog: string
}): AppServices['system'] {
  const { platform, database, loginPrompts } = options
  const changelogVersions = parseChangelog(options.changelog)
  const requireDesktop = () => {
    if (platform.desktop !== undefined) return platform.desktop
    throw new AppError('unsupported', 'Only the desktop app can open a folder.')
  }
  return {
    info: async () => ({
      version: platform.version,
      host: platform.host,
      platform: `${process.platform} ${process.arch}`,
      nodeVersion: process.versions.node,
      electronVersion: platform.electronVersion,
      dataDirectory: platform.dataDirectory,
      memoryBytes: process.memoryUsage().rss,
      notice: platform.notice,
    }),
    logins: async () => ({
      hasKeychain: (await platform.secretCipher.hasKeychain?.()) ?? false,
      hasKerberos: loadKerberos() !== null,
    }),
    watchStorage: (_, { signal }) =>
      watchValue(
        () => ({
          setAsideFiles: listSetAsideFiles(platform.dataDirectory),
          databaseProblem: database.problem,
        }),
        (listener) => database.onOpenAttempt(listener),
        signal,
      ),
    watchLoginPrompts: (_, { signal }) =>
      watchValue(
        () => loginPrompts.list(),
        (listener) => loginPrompts.onChange(listener),
        signal,
      ),
    watchOpenRequests: (_, { signal }) =>
      watchValue(
        () => ({ request: platform.openRequests?.take() ?? null }),
        (listener) => platform.openRequests?.onChange(listener) ?? (() => {}),
        signal,
      ),
    cancelLogin: async ({ id }) => {
      loginPrompts.cancel(id)
      return {}
    },
    mcpCommand: async () => describeMcpCommand(platform),
    installCommand: async () => ({ message: await installCommand(platform.dataDirectory) }),
    whatsNew: async () => changelogVersions,
    supportFile: () => createSupportFile(platform),
    chooseFolder: async ({ current }) => ({ path: await requireDesktop().chooseFolder(current) }),
    showFile: async ({ path: filePath }) => {
      if (!existsSync(filePath)) throw new AppError('not-found', `${filePath} was moved or deleted.`)
      requireDesktop().showFile(filePath)
      return {}
    },
  }
}

async function describeMcpCommand({ dataDirectory }: Platform) {
  const [command, script] = await findOwnCommand(dataDirectory)
  const isDefaultDirectory = dataDirectory === defaultDataDirectory({})
  return { command, args: [script, 'mcp', ...(isDefaultDirectory ? [] : ['--data-dir', dataDirectory])] }
}
