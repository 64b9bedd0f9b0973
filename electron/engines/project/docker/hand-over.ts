/** Stores the override file in the cluster's directory, and tells the user how to start the remaining services. */
import fs from 'node:fs'
import path from 'node:path'
import { isLoopbackAddress } from '#broker/base'
import { replaceFileSync } from '#broker/system'
import { formatShellCommand } from '#logic/shell/shell-command'
import type { ContainerAccess, DockerPlan } from './docker-plan.ts'
import { planOverride } from './plan-override.ts'

const OVERRIDE_NAME = 'compose.loupe.yaml'

/** Returns the `docker` part of the report. Replaces the content of `folder`. */
export function handOver(
  plan: DockerPlan,
  {
    access,
    folder,
    isInApp,
  }: { readonly access: ContainerAccess | undefined; readonly folder: string; readonly isInApp: boolean },
): string[] {
  fs.rmSync(folder, { recursive: true, force: true })
  if (plan.services.length === 0 || access === undefined) return []
  const { text, copies, remarks } = planOverride(plan, access, folder)
  const file = path.join(folder, OVERRIDE_NAME)
  fs.mkdirSync(folder, { mode: 0o700 })
  replaceFileSync(file, text, { mode: 0o600 })
  // The user of a container reads a copy with the permissions of the original.
  for (const [name, copy] of copies)
    replaceFileSync(name, copy.text, { mode: fs.statSync(copy.source).mode & 0o777 })
  const names = plan.services.map(({ name }) => name)
  const bind = isInApp
    ? 'click "Reachable from containers", and choose Docker Engine'
    : 'start Loupe with --container-bind 172.17.0.1'
  const needsBridge =
    process.platform === 'linux' && isLoopbackAddress(access.bindHost) && plan.clients.length > 0
  return [
    `Loupe does not run ${names.join(', ')}. This command starts ${names.length > 1 ? 'them' : 'it'} against this cluster:`,
    formatCommand(plan, file),
    ...remarks,
    `Containers reach Kafka at ${access.brokers.join()}.${needsBridge ? ` With Docker Engine instead of Docker Desktop, first ${bind}.` : ''}`,
  ]
}

/** Naming the services activates their profiles. */
function formatCommand({ files, envFiles, services, variables }: DockerPlan, overrideFile: string): string {
  const command = formatShellCommand([
    'docker',
    'compose',
    ...envFiles.flatMap((file) => ['--env-file', file]),
    ...[...files, overrideFile].flatMap((file) => ['-f', file]),
    'up',
    '-d',
    ...services.map(({ name }) => name),
  ])
  const usesFolder = services.some(({ substitutions }) =>
    substitutions.some((each) => each.variables.has('PWD')),
  )
  return usesFolder ? `${formatShellCommand(['cd', variables.get('PWD') ?? '.'])} && ${command}` : command
}
