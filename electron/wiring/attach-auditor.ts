import { labOf, setLabAuditor } from '#broker/launch'
import type { LocalCluster } from '#broker/server'
import type { ServiceUrls } from './attach-services.ts'

/** Lets "Does it survive?" audit a cluster that runs without the app. The services load when a run needs them. */
export function attachAuditor(cluster: LocalCluster, urls: ServiceUrls): void {
  setLabAuditor(labOf(cluster), async () => {
    const { createAuditor } = await import('#logic/audit/create-auditor')
    const { client, connectionId, close } = await (await import('./attach-services.ts')).attachServices(
      cluster,
      urls,
    )
    return { ...createAuditor(client.audit, connectionId), close }
  })
}
