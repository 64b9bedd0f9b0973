/** The configuration files with which a local cluster starts: `loupe cluster --apply`, and the library's option `apply`. */

import fs from 'node:fs'
import path from 'node:path'
import type { LocalCluster } from '#broker/server'
import { listMessages } from '#contract/caveat'
import { AppError } from '#contract/errors'
import { applySteps } from '../cli/changes/apply-steps.ts'
import { fillSecrets, savePasswords } from '../cli/changes/fill-secrets.ts'
import {
  ConfigFiles,
  listConfigFiles,
  readDiskFiles,
  readServerSettings,
  type ServerSettings,
} from '../engines/config-files/index.ts'
import { attachServices, type ServiceUrls } from '../wiring/attach-services.ts'

type ServiceName = 'schemaRegistry' | 'connect' | 'ksql'

export interface Project extends ServerSettings {
  /** The services that the files need. */
  readonly services: Readonly<Record<ServiceName, boolean>>
  /** Returns the file with the generated passwords, if there is one. @throws AppError. */
  applyTo(cluster: LocalCluster, urls: ServiceUrls): Promise<string | undefined>
  /** Creates the connectors and queries of the files again, after a reset. */
  restartWork(cluster: LocalCluster, urls: ServiceUrls): Promise<void>
}

/** Reads and checks the files before anything starts. Warnings go to stderr. @throws AppError with a line for each problem. */
export async function openProject(
  paths: readonly string[],
  brokerCount: number | undefined,
): Promise<Project> {
  const files = await readDiskFiles(await listConfigFiles(paths))
  const parsed = new ConfigFiles(files)
  const settings = readServerSettings(parsed, brokerCount)
  refuse(parsed.problems)
  if (parsed.isEmpty && parsed.servers.length === 0)
    refuse([`The files define none of Kafka, ${parsed.kinds.join(', ')}.`])
  warn(parsed.warnings)
  const { schema, connector, sql } = parsed.state
  const services = { schemaRegistry: schema.size > 0, connect: connector.size > 0, ksql: sql.size > 0 }
  const project: Project = {
    ...settings,
    // Connectors and queries often use formats with schemas.
    services: { ...services, schemaRegistry: Object.values(services).includes(true) },
    restartWork: async (cluster, urls) => {
      if (services.connect || services.ksql) await project.applyTo(cluster, urls)
    },
    applyTo: async (cluster, urls) => {
      if (parsed.isEmpty) return undefined
      refuse(
        (['schemaRegistry', 'connect', 'ksql'] as const)
          .filter((name) => services[name] && urls[name] === undefined)
          .map((name) => `The files need the service ${name}, which is not running.`),
      )
      const passwordsFile = path.resolve(cluster.options.dataDirectory, 'user-passwords.env')
      const { client, connection, connectionId, close } = await attachServices(cluster, {
        // A plan would wake each service that it gets.
        schemaRegistry: project.services.schemaRegistry ? urls.schemaRegistry : undefined,
        connect: services.connect || services.ksql ? urls.connect : undefined,
        ksql: services.ksql ? urls.ksql : undefined,
      })
      try {
        const plan = await client.configFiles.plan({
          connectionId,
          files,
          prune: [],
          // The files describe this cluster, and a start has no plan that must stay empty.
          passwords: 'set',
          // A start cannot ask. Reading everything again can repeat records, but never leaves any out.
          offsets: 'start-over',
          localBrokerCount: cluster.brokers.length,
        })
        warn([
          ...listMessages(plan.caveats).filter((text) => !parsed.warnings.includes(text)),
          ...plan.manualSteps,
        ])
        warn(
          listMessages(
            plan.steps.flatMap(({ preview }) => preview.caveats).filter(({ effect }) => effect !== 'advice'),
          ),
        )
        const { steps, generated, problems } = fillSecrets(plan.steps, true)
        refuse([...plan.problems, ...problems])
        if (generated.size > 0) savePasswords(passwordsFile, generated)
        const results = await applySteps({ client, connection, connectionId }, steps)
        refuse(
          results.flatMap(({ error }, index) => (error === null ? [] : `${steps[index]?.source}: ${error}`)),
        )
        return fs.existsSync(passwordsFile) ? passwordsFile : undefined
      } finally {
        await close()
      }
    },
  }
  return project
}

function warn(lines: readonly string[]): void {
  for (const line of lines) process.stderr.write(`loupe: ${line}\n`)
}

function refuse(problems: readonly string[]): void {
  if (problems.length > 0) throw new AppError('invalid-input', problems.join('\n'))
}
