/** Reaches the lab of a cluster: through the app, or through the control port of `loupe cluster`. */

import { z } from 'zod'
import { HOUR_MS, isObject } from '#broker/base'
import type {
  ApplicationDetail,
  ClientList,
  Clients,
  FaultRule,
  Faults,
  RequestList,
  SurvivalRun,
} from '#broker/model'
import { ServiceClient, type ServiceError, type ServiceRequest, systemRuntime } from '#broker/system'
import { AppError } from '#contract/errors'
import { type Observed, toObserved } from '#contract/kafka/clients'
import { type ConnectionId, LOCAL_CONNECTION_ID, withoutVariant } from '#contract/values'
import { readRunCluster } from '../../platform/local-address.ts'
import type { Backend } from '../call.ts'

const MAX_RUN_MS = 6 * HOUR_MS

export interface ReachedLab {
  readonly clients: Pick<Clients, 'survive' | 'assign'> & {
    list(): Promise<Observed<ClientList> & { readonly isObserved?: boolean }>
    describe(client: string): Promise<Observed<ApplicationDetail>>
    requests(query: { readonly client: string }): Promise<Observed<RequestList>>
    runs(client: string): readonly SurvivalRun[] | Promise<readonly SurvivalRun[]>
    confirmCrash(client: string): Promise<unknown>
  }
  readonly faults: Pick<Faults, 'list' | 'add' | 'remove' | 'cause'>
}

interface LabAddress {
  readonly connectionId: ConnectionId
  readonly options: { readonly signal: AbortSignal }
  readonly controlPort?: number | undefined
  readonly bootstrapServers?: string
  readonly confirmation?: string | undefined
}

export function reachLab(
  backend: Backend,
  { connectionId, options, controlPort, confirmation, bootstrapServers }: LabAddress,
): ReachedLab {
  if (controlPort !== undefined)
    return reachControlPort({ port: controlPort, token: process.env['LOUPE_CONTROL_TOKEN'] }, options)
  const run = readRunCluster()?.address
  if (run?.lab !== undefined && run.bootstrapServers === bootstrapServers)
    return reachControlPort(run.lab, options)
  const address = withoutVariant(connectionId) === LOCAL_CONNECTION_ID ? backend.localAddress : null
  if (address?.lab !== undefined) return reachControlPort(address.lab, options)
  const { clients } = backend.client
  const change = { connectionId, confirmation }
  return {
    clients: {
      list: () => clients.list({ connectionId }, options),
      describe: (client) => clients.describe({ connectionId, client }, options),
      requests: (query) => clients.requests({ connectionId, ...query }, options),
      assign: async (assignment) => {
        await clients.assign({ connectionId, assignment }, options)
      },
      survive: (client, run) => clients.survive({ ...change, client, ...run }, options),
      runs: (client) => clients.runs({ connectionId, client }, options),
      confirmCrash: () => clients.confirmCrash({ connectionId }, options),
    },
    faults: {
      list: () => clients.rules({ connectionId }, options),
      add: (rule) => clients.addRule({ ...change, rule }, options),
      remove: async (id) => {
        await clients.removeRule({ connectionId, id }, options)
      },
      cause: (fault) => clients.cause({ ...change, fault }, options),
    },
  }
}

/** Returns the lab of a cluster that runs in this process. */
export function reachOwnLab({
  clients,
  faults,
}: {
  readonly clients: Clients
  readonly faults: Faults
}): ReachedLab {
  return {
    faults,
    clients: {
      ...clients,
      list: () => clients.list().then(toObserved),
      describe: (client) => clients.describe(client).then(toObserved),
      requests: (query) => clients.requests(query).then(toObserved),
    },
  }
}

interface ControlPort {
  readonly port: number
  readonly token: string | undefined
}

export function openControlClient({ port, token }: ControlPort): ServiceClient {
  const endpoint = { url: `http://127.0.0.1:${port}`, authorization: token ? `Bearer ${token}` : null }
  const toError = (cause: ServiceError) =>
    new AppError('cluster-error', z.string().catch(cause.message).parse(cause.reply['error']), { cause })
  return new ServiceClient(systemRuntime, endpoint, {
    name: 'The control port',
    toError,
    triesOnce: true,
  })
}

function reachControlPort(controlPort: ControlPort, options: LabAddress['options']): ReachedLab {
  const http = openControlClient(controlPort)
  const call = <Reply>(path: string, request: Partial<ServiceRequest> = {}) =>
    http.request(z.custom<Reply>(isObject), { ...options, ...request, path })
  const pathOf = (client: string) => `clients/${encodeURIComponent(client)}`
  return {
    clients: {
      list: () => call<ClientList>('clients').then(toObserved),
      describe: (client) => call<ApplicationDetail>(pathOf(client)).then(toObserved),
      requests: ({ client }) => call<RequestList>(`${pathOf(client)}/requests`).then(toObserved),
      assign: async (body) => {
        await call('assignments', { body })
      },
      survive: (client, body = {}) => call(`${pathOf(client)}/survive`, { body, timeoutMs: MAX_RUN_MS }),
      runs: async (client) => (await call<{ runs: SurvivalRun[] }>(`${pathOf(client)}/runs`)).runs,
      confirmCrash: (client) => call(`${pathOf(client)}/crashed`, { body: {} }),
    },
    faults: {
      list: async () => (await call<{ faults: FaultRule[] }>('faults')).faults,
      add: (body) => call('faults', { body }),
      remove: (id) => call(id === undefined ? 'faults' : `faults/${id}`, { method: 'DELETE' }),
      cause: async (body) => (await call<{ done: string }>('faults', { body })).done,
    },
  }
}
