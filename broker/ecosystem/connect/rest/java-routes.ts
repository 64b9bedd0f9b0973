/** Shows, restarts and stops the Java worker. No route adds a plugin. */
import { type HttpRoute, jsonReply } from '../../../system/index.ts'
import { type ConnectWorker } from '../runtime/worker.ts'
import { emptyReply } from './rest-body.ts'

/** Returns the routes. */
export function javaRoutes(worker: ConnectWorker): HttpRoute[] {
  const { java } = worker
  const { catalog } = java
  const listUsers = () => [...worker.running].filter(([, { config }]) => catalog.isNeededBy(config))
  const listPlugins = () =>
    catalog.plugins.map(({ id, source, classes }) => {
      const problems = catalog.folder?.readFindings(id)?.problems
      // A connector often brings transforms that need optional libraries.
      const connectors = classes.filter(({ type }) => type === 'source' || type === 'sink')
      return {
        id,
        source,
        classes,
        isChecked: problems !== undefined,
        problem:
          (connectors.length > 0 ? connectors : classes).map(({ name }) => problems?.[name]).find(Boolean) ??
          null,
        connectors: listUsers().flatMap(([name, { config }]) =>
          catalog.findClass(config['connector.class'])?.plugin.id === id ? name : [],
        ),
      }
    })
  return [
    {
      method: 'GET',
      path: '/loupe/java',
      handle: () => jsonReply({ ...java.status, plugins: listPlugins() }),
    },
    { method: 'GET', path: '/loupe/java/log', handle: () => jsonReply(java.log) },
    { method: 'POST', path: '/loupe/java/stop', handle: () => java.stop().then(() => emptyReply(204)) },
    {
      method: 'POST',
      path: '/loupe/java/start',
      handle: async () => {
        java.use(async () => {}).catch(() => null) // the status has the problem
        for (const [name, { hasFailed }] of listUsers())
          if (hasFailed) await worker.change(() => worker.restart(name))
        return emptyReply(202)
      },
    },
  ]
}
