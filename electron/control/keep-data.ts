import fs from 'node:fs'
import path from 'node:path'
import { describeError } from '#broker/base'
import type { LocalCluster } from '#broker/server'
import { AppError } from '#contract/errors'
import { formatShellCommand } from '#logic/shell/shell-command'

/** The nodes stop meanwhile, so that the files fit together. Returns the command that opens the copy. */
export async function keepData(cluster: LocalCluster, folder: string): Promise<string> {
  const target = path.resolve(folder)
  if (fs.existsSync(target)) throw new AppError('invalid-input', `${target} exists. Name a new folder.`)
  await cluster.stop()
  try {
    for (const name of cluster.directory.listState())
      await fs.promises.cp(path.join(cluster.directory.path, name), path.join(target, 'cluster', name), {
        recursive: true,
      })
  } catch (cause) {
    throw new AppError('cluster-error', `The data cannot be copied to ${target}: ${describeError(cause)}`, {
      cause,
    })
  } finally {
    await cluster.start()
  }
  return formatShellCommand([
    'loupe',
    'app',
    '--data-dir',
    target,
    '--brokers',
    String(cluster.options.brokerCount),
    '--no-demo',
  ])
}
