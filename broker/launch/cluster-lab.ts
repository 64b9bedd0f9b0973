/** Gives each local cluster the lab for its applications. */

import { createClientRuntime, KafkaClient } from '../client/index.ts'
import type { ApplicationLab } from '../model/index.ts'
import {
  counterFiles,
  createLab,
  type LocalCluster,
  type Observers,
  type OpenAuditor,
} from '../server/index.ts'
import type { HttpEndpoint, RunningWorker } from '../system/index.ts'
import { internalCredentials } from './internal-access.ts'
import { labs } from './labs.ts'

const auditors = new WeakMap<object, () => Promise<OpenAuditor>>()
const registries = new WeakMap<object, HttpEndpoint>()

/** Creates the lab of a cluster. Rules, runs and observations end when the cluster stops. */
export function attachLab(cluster: LocalCluster, observers: Observers): void {
  // Killing every node is a fault like any other, and ends nothing.
  const isStopped = () => cluster.state === 'stopped' && !cluster.nodes.some(({ isKilled }) => isKilled)
  for (const [name, application] of cluster.directory.storedAssignments())
    observers.assignments.set(name, application)
  const lab: ApplicationLab = createLab(observers, {
    files: counterFiles,
    isStopped,
    storeAssignments: (assignments) => cluster.directory.storeAssignments(assignments),
    openAuditor: async () => auditors.get(lab)?.() ?? null,
    openRegistry: async () => {
      const { RegistryClient } = await import('../client/registry/registry-client.ts') // few clusters need it
      const endpoint = registries.get(cluster)
      return endpoint === undefined
        ? null
        : new RegistryClient(createClientRuntime(null), { ...endpoint, isBuiltIn: true })
    },
    openClient: () =>
      new KafkaClient({
        bootstrapServers: cluster.internalServers,
        clientId: 'loupe-faults',
        runtime: createClientRuntime(internalCredentials(cluster.options)),
      }),
  })
  labs.set(cluster, lab)
  cluster.onChange(() => {
    if (!isStopped()) return
    lab.clients.stopRun()
    void lab.faults.remove()
    observers.forget()
  })
}

/** Connects the thread of a cluster's registry to the lab. */
export function observeRegistry({ options }: LocalCluster, { port, whenEnded }: RunningWorker): void {
  const link = options.connectObserver?.({
    name: 'The schema registry',
    isReady: () => true,
    send: (command) => port.postMessage(command),
  })
  if (link === undefined) return
  port.on('message', link.receive)
  void whenEnded.then(link.close)
}

/** Tells the lab where the registry of its cluster is. */
export function setLabRegistry(cluster: LocalCluster, endpoint: HttpEndpoint): void {
  registries.set(cluster, endpoint)
}

/** Gives a lab the audit, which needs the services of the app. Each run opens it, and closes it at its end. */
export function setLabAuditor(lab: object, open: () => Promise<OpenAuditor>): void {
  auditors.set(lab, open)
}
