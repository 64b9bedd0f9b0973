/** Calls to the REST APIs of the registry, Connect and ksqlDB. */
import { z } from 'zod'
import { systemRuntime } from '#broker/system'
import type { HttpEndpoint } from '#broker/system/http/http-client'
import { ServiceClient, type ServiceRequest } from '#broker/system/http/service-client'

/** A URL is enough for a service without security. */
export type ServiceAddress = string | HttpEndpoint

export async function callService(address: ServiceAddress, request: ServiceRequest): Promise<unknown> {
  const endpoint = typeof address === 'string' ? { url: address, authorization: null } : address
  return new ServiceClient(systemRuntime, endpoint, { name: 'The service' }).request(z.unknown(), request)
}

/** Returns the id of the schema. */
export async function registerSchema(
  registry: ServiceAddress,
  subject: string,
  body: { readonly schema: string; readonly schemaType?: 'PROTOBUF' },
): Promise<number> {
  const answer = await callService(registry, {
    path: `subjects/${encodeURIComponent(subject)}/versions`,
    body,
  })
  return z.object({ id: z.number() }).parse(answer).id
}
