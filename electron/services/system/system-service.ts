/** The `system` service. It returns version and platform information and the changelog, and opens external links. */
import zlib from 'node:zlib'
import type { AppServices } from '#contract'
import { AppError } from '#contract/errors'
import type { Platform } from '../../platform/platform.ts'
import type { Database } from '../../store/database.ts'
import { listSetAsideFiles } from '../../store/set-aside.ts'
import { watchValue } from '../shared/runtime/watch.ts'
import { parseChangelog } from './changelog.ts'

export function createSystemService(options: {
  readonly platform: Platform
  readonly database: Pick<Database, 'problem' | 'onOpenAttempt'>
  /** Text of CHANGELOG.md. */
  readonly changelog: string
}): AppServices['system'] {
  const { platform, database } = options
  const changelogVersions = parseChangelog(options.changelog)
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
      hasZstd: 'zstdDecompressSync' in zlib,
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
    whatsNew: async () => changelogVersions,
    openExternal: async ({ url }) => {
      if (await platform.openExternal(url)) return {}
      throw new AppError('unsupported', 'Could not open a browser. Copy the link and open it manually.')
    },
  }
}
