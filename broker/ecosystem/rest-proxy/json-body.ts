/** Reads the JSON of a request. Keys and values keep their text, so that 64-bit and decimal numbers stay exact. */
import type { z } from 'zod'
import { getJsonProperty, type JsonNode, PayloadError, parseJsonNode } from '../../data/index.ts'
import { compactJson } from '../../data/serde/index.ts'
import { HttpError } from '../../system/index.ts'

/** A JSON document that has passed its schema. */
export class JsonBody<Value> {
  readonly value: Value
  readonly #text: string
  #root: JsonNode | null = null

  /** An empty text counts as `{}`. @throws HttpError 400 if the text is not JSON, 422 if it does not fit the schema. */
  constructor(text: string, schema: z.ZodType<Value>) {
    this.#text = text.trim() || '{}'
    const { data, error } = schema.safeParse(parse(this.#text))
    if (error !== undefined) {
      const [issue] = error.issues
      const place = issue?.path.length ? ` at ${issue.path.join('.')}` : ''
      throw new HttpError(422, `The request is not valid${place}: ${issue?.message}`)
    }
    this.value = data
  }

  /** Returns the value at a path as it was written, without white space. @throws HttpError 400 if it is nested too deeply. */
  textAt(...path: readonly (string | number)[]): string {
    try {
      this.#root ??= parseJsonNode(this.#text, { allowsDuplicateKeys: true })
    } catch (error) {
      throw error instanceof PayloadError ? new HttpError(400, error.message) : error
    }
    let node: JsonNode | undefined = this.#root
    for (const step of path)
      node = node?.kind === 'array' ? node.items[Number(step)] : node && getJsonProperty(node, String(step))
    if (node === undefined) return 'null'
    const text = this.#text.slice(node.start, node.end)
    return (node.kind === 'object' || node.kind === 'array') && /\s/.test(text) ? compactJson(text) : text
  }
}

function parse(text: string): unknown {
  try {
    return JSON.parse(text)
  } catch (error) {
    throw new HttpError(400, `The request body is not valid JSON: ${error instanceof Error && error.message}`)
  }
}
