/** Decides whether an application has used a cluster. Otherwise, a check has nothing to judge. */

import { formatNames } from '#broker/data'
import type { Application } from '#broker/model'
import { isDemoClient } from '#logic/demo-shop'

export interface ClusterUse {
  readonly hasSeenClient: boolean
  /** True if a client has done more than connect, log in and ask for metadata. */
  readonly hasSeenWork: boolean
  /** The names of the services that a program other than Loupe has called, if they are known. */
  readonly calledServices?: readonly string[]
}

/** Loupe's commands, services and demo say nothing about where the user's application has connected. */
export function toClusterUse(
  clients: readonly Pick<Application, 'name' | 'isOwn' | 'hasWorked'>[],
): ClusterUse {
  const applications = clients.filter(({ name, isOwn }) => !isOwn && !isDemoClient(name))
  return {
    hasSeenClient: applications.length > 0,
    hasSeenWork: applications.some(({ hasWorked }) => hasWorked),
  }
}

/** Returns a sentence about what has happened instead, or null if an application has used the brokers. */
export function describeMissingUse({
  hasSeenClient,
  hasSeenWork,
  calledServices = [],
}: ClusterUse): string | null {
  if (hasSeenWork) return null
  const services = formatNames(calledServices.map((name) => `the ${name}`))
  if (!hasSeenClient)
    return calledServices.length === 0
      ? "No client has connected, apart from Loupe's own."
      : `The command used only ${services}, and no Kafka client of its own.`
  return calledServices.length === 0
    ? 'Clients have connected, but have at most logged in and asked for metadata.'
    : `The command used ${services}, but its Kafka clients have at most logged in and asked for metadata.`
}
