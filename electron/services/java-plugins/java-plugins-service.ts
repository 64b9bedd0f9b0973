/** The `javaPlugins` service. It changes the folder of the plugins, which the workers watch. */

import fs from 'node:fs/promises'
import path from 'node:path'
import { z } from 'zod'
import { type Clock, describeError } from '#broker/base'
import { quoteForeign } from '#broker/data'
import { addJavaPlugin, findJava, JavaFolder, readHostEnvironment } from '#broker/ecosystem/connect/index'
import type { AppServices } from '#contract'
import { JavaStatus } from '#contract/app/java-plugins'
import { AppError } from '#contract/errors'
import { ConnectorLogEntry } from '#contract/kafka/connect'
import { withGracePeriod } from '../../engines/change/index.ts'
import type { ClusterAndConnectAccess } from '../../engines/cluster/index.ts'
import type { OwnWorkers } from './own-workers.ts'

export function createJavaPluginsService(
  access: ClusterAndConnectAccess,
  ownWorkers: OwnWorkers,
  { folderPath, clock }: { readonly folderPath: string; readonly clock: Clock },
): AppServices['javaPlugins'] {
  const folder = new JavaFolder(folderPath)
  const uploads = path.join(folder.path, 'uploads')
  return {
    setup: async () => ({
      settings: folder.settings,
      downloadBytes: folder.missingBytes,
      problem: await checkSetup(folder).then(() => null, describeError),
    }),
    configure: (settings) =>
      explain(async () => {
        const changed = new JavaFolder(folder.path, settings)
        await checkSetup(changed)
        changed.saveSettings()
      }),
    status: async ({ connectionId, connectUrl }, { signal }) => {
      const rest = access.connect(connectionId).open(connectUrl, signal)
      return rest.endpoint.isBuiltIn ? rest.request(JavaStatus, { path: 'loupe/java' }) : null
    },
    log: async ({ connectionId, connectUrl }, { signal }) => {
      const { masking } = access.address(connectionId)
      const log = await access
        .connect(connectionId)
        .open(connectUrl, signal)
        .request(z.array(ConnectorLogEntry), { path: 'loupe/java/log' })
      return masking ? log.map((entry) => ({ ...entry, text: quoteForeign(entry.text) })) : log
    },
    control: ({ connectionId, connectUrl, action }, { signal }) =>
      withGracePeriod({ signal, clock }, async (lateSignal) => {
        const rest = access.connect(connectionId).open(connectUrl, lateSignal)
        if (!rest.endpoint.isBuiltIn) throw new AppError('unsupported', 'This app does not run that worker.')
        for (const [index, step] of (action === 'restart' ? ['stop', 'start'] : [action]).entries()) {
          if (signal.aborted && index > 0)
            throw new AppError('broker-error', 'The Java worker was stopped, and not started again.')
          await rest.send({ method: 'POST', path: `loupe/java/${step}` }).catch((cause: unknown) => {
            if (!lateSignal.aborted) throw cause
            const message = `It was too late to cancel. The Java worker was asked to ${step}, and has not answered yet.`
            throw new AppError('outcome-unknown', message, { cause })
          })
        }
        return {}
      }),
    upload: async ({ name, offset, base64 }) => {
      const file = path.join(uploads, name)
      await explain(async () => {
        if (offset === 0) await fs.rm(uploads, { recursive: true, force: true })
        await fs.mkdir(uploads, { recursive: true })
        await fs.appendFile(file, base64, 'base64')
      })
      return file
    },
    add: ({ source, extending, repository }, { signal }) =>
      explain(() =>
        addJavaPlugin(folder, source, { extending, repository, signal }).finally(() =>
          fs.rm(uploads, { recursive: true, force: true }),
        ),
      ),
    remove: ({ id }) => explain(() => folder.removePlugin(folder.requirePlugin(id))),
    setOwnWorker: ({ connectionId, isOn }) => explain(() => ownWorkers.set(connectionId, isOn)),
  }
}

async function checkSetup(folder: JavaFolder): Promise<void> {
  await findJava(folder.settings.javaHome, readHostEnvironment())
  folder.findKafkaJars()
}

async function explain(change: () => Promise<unknown>): Promise<Record<string, never>> {
  try {
    await change()
    return {}
  } catch (cause) {
    throw cause instanceof AppError ? cause : new AppError('invalid-input', describeError(cause), { cause })
  }
}
