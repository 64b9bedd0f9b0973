/** Reads and sets log levels (KIP-495, KIP-976). */
import { HttpError, type HttpRoute, jsonReply } from '../../../system/index.ts'
import type { ConnectWorker } from '../runtime/worker.ts'
import { emptyReply, readBody, readSettingValues } from './rest-body.ts'

const PATH = '/admin/loggers'

/** Returns the routes. */
export function loggerRoutes({ parts: { logLevels, clock } }: ConnectWorker): HttpRoute[] {
  return [
    { method: 'GET', path: PATH, handle: () => jsonReply(Object.fromEntries(logLevels.loggers)) },
    {
      method: 'GET',
      path: `${PATH}/{logger}`,
      handle: (request) => {
        const logger = logLevels.loggers.get(request.param('logger'))
        if (logger === undefined) throw new HttpError(404, `Logger ${request.param('logger')} not found.`)
        return jsonReply(logger)
      },
    },
    {
      method: 'PUT',
      path: `${PATH}/{logger}`,
      handle: async (request) => {
        const level = readSettingValues(await readBody(request))['level']?.toUpperCase() ?? ''
        const names = logLevels.set(request.param('logger'), { level, nowMs: Math.round(clock.nowMs()) })
        return request.query.get('scope')?.toLowerCase() === 'cluster' ? emptyReply(204) : jsonReply(names)
      },
    },
  ]
}
