import type { AppServices } from '#contract'
import type { ConnectionId } from '#contract/values'
import { describeMissingRoles } from '#logic/health/mirror-problems'
import { findWorstProblem } from '#logic/health/workload-problems'

/** Lists the connectors of a worker with their problems. The source connector of a mirror stands for all three. */
export async function listWorkloads(
  services: Pick<AppServices, 'connect' | 'mirror'>,
  worker: { readonly connectionId: ConnectionId; readonly connectUrl: string | undefined },
  signal: AbortSignal,
) {
  const { connectors } = await services.connect.list(worker, { signal })
  const hasMirrors = connectors.some(({ config }) =>
    /Mirror(Source|Checkpoint)/.test(config['connector.class'] ?? ''),
  )
  const mirrors = hasMirrors ? await services.mirror.list(worker, { signal }) : []
  const mirrorByName = new Map(
    mirrors.flatMap((mirror) => mirror.connectors.map(({ name }) => [name, mirror])),
  )
  return connectors.flatMap((connector) => {
    const mirror = mirrorByName.get(connector.name)
    if (mirror !== undefined && mirror.connector !== connector.name) return []
    const others =
      mirror === undefined ? [] : connectors.filter(({ name }) => mirrorByName.get(name) === mirror)
    const problem = findWorstProblem([connector, ...others])
    const lack = mirror === undefined ? null : describeMissingRoles(mirror)
    return { ...connector, mirror, problem: problem?.tone === 'bad' ? problem : (lack ?? problem) }
  })
}
