/** Reads the bodies of requests. Java answers a malformed body with 500; Loupe answers 400 and says what is wrong. */
import { describeError } from '../../../base/index.ts'
import { type JsonNode, parseJsonNode } from '../../../data/index.ts'
import { HttpError, type HttpReply, type HttpRequest } from '../../../system/index.ts'

/** @throws HttpError 415 or 400. */
export async function readBody(request: HttpRequest): Promise<JsonNode> {
  if (!/^application\/([\w.-]+\+)?json\b/i.test(request.headers['content-type'] ?? ''))
    throw new HttpError(415, 'Send the body with Content-Type: application/json.')
  const text = await request.text()
  try {
    return parseJsonNode(text.replace(/^\ufeff/, ''), { allowsDuplicateKeys: true })
  } catch (error) {
    throw new HttpError(400, `The body is not valid JSON. ${describeError(error)}`)
  }
}

/** Reads settings. Numbers and booleans become their text, and null stays null. @throws HttpError 400. */
export function readSettingValues(node: JsonNode | undefined): Readonly<Record<string, string | null>> {
  if (node?.kind !== 'object') throw new HttpError(400, 'The config must be a JSON object.')
  const entries = node.entries.map(({ key, value }) => {
    if (value.kind === 'object' || value.kind === 'array')
      throw new HttpError(
        400,
        `The value of ${key} must be a string.${key === 'config' ? ' This request takes the config itself, without "name" and "config" around it.' : ''}`,
      )
    return [key, value.kind === 'null' ? null : value.kind === 'number' ? value.text : String(value.value)]
  })
  return Object.fromEntries(entries)
}

/** Drops the settings whose value is null. */
export function withoutNulls(values: Readonly<Record<string, string | null>>): Record<string, string> {
  return Object.fromEntries(
    Object.entries(values).flatMap(([name, value]) => (value === null ? [] : [[name, value]])),
  )
}

/** A response without a body. */
export function emptyReply(status: 202 | 204): HttpReply {
  return { status, body: '' }
}
