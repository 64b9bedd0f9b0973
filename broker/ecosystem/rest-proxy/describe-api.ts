import { z } from 'zod'
import { type ApiCall, JSON_TYPE, V2_TYPE } from './api-call.ts'

const ErrorBody = z.object({ error_code: z.int(), message: z.string() })

/** Returns the OpenAPI 3.1 description of the calls. It has the schemas of requests and errors. */
export function describeApi(calls: readonly ApiCall[]): object {
  const paths: Record<string, Record<string, object>> = {}
  for (const call of calls)
    paths[call.path] = { ...paths[call.path], [call.method.toLowerCase()]: describeCall(call) }
  return {
    openapi: '3.1.0',
    info: { title: 'Loupe REST proxy', version: '1' },
    paths,
    security: [{}, { password: [] }, { token: [] }],
    components: {
      schemas: { Error: toSchema(ErrorBody) },
      securitySchemes: {
        password: { type: 'http', scheme: 'basic' },
        token: { type: 'http', scheme: 'bearer' },
      },
    },
  }
}

function describeCall({ path, summary, body, bodyTypes, query = {}, status = 200 }: ApiCall): object {
  const isV3 = path.startsWith('/v3/')
  const types = bodyTypes ?? (isV3 ? [JSON_TYPE] : [V2_TYPE, JSON_TYPE])
  return {
    summary,
    tags: [isV3 ? 'v3' : 'v2'],
    parameters: [
      ...[...path.matchAll(/\{(\w+)\}/g)].map(([, name]) => ({
        name,
        in: 'path',
        required: true,
        schema: { type: 'string' },
      })),
      ...Object.entries(query).map(([name, schema]) => ({ name, in: 'query', schema: toSchema(schema) })),
    ],
    requestBody: body && {
      content: Object.fromEntries(types.map((type) => [type, { schema: toSchema(body) }])),
    },
    responses: {
      [status]: { description: 'Success' },
      default: {
        description: 'An error',
        content: { [JSON_TYPE]: { schema: { $ref: '#/components/schemas/Error' } } },
      },
    },
  }
}

function toSchema(schema: z.ZodType): object {
  return { ...z.toJSONSchema(schema, { io: 'input' }), $schema: undefined }
}
