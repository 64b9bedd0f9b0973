/** Encodes text for the keys or values of a topic, for services that produce without the Produce panel. */
import { isWindowFormat } from '#broker/serde/formats/windowed-key'
import { isJson } from '#broker/serde/text-decoder'
import { AppError } from '#contract/errors'
import type { PayloadFormat } from '#contract/messages'
import type { EncodingSchema } from '#contract/producing'
import { createPayloadEncoder } from './producing/payload-encoder.ts'
import type { SchemaDecoders } from './schema-decoders.ts'
import type { PayloadPart } from './schema-payload.ts'

export interface TopicEncoder {
  /** True if the text is encoded with a schema. */
  readonly hasSchema: boolean
  /** @throws AppError with code `invalid-input` if the text does not match the format or schema. */
  readonly encode: (text: string) => Buffer
}

/**
 * Returns an encoder for the format that is selected for the topic. If that is automatic, the encoder uses the latest
 * version of the subject `TOPIC-key` or `TOPIC-value`, or else UTF-8. With a schema for strings, the text needs no
 * quotes. @throws AppError if the registry is not available, or if the schema is invalid.
 */
export async function createTopicEncoder(target: {
  readonly topic: string
  readonly part: PayloadPart
  readonly format: PayloadFormat
  readonly schemas: SchemaDecoders | null
}): Promise<TopicEncoder> {
  const { topic, part, format, schemas } = target
  const usesSubject = format === 'auto' || format === 'registry' || isWindowFormat(format)
  const id = usesSubject ? ((await schemas?.findLatestId(`${topic}-${part}`)) ?? null) : null
  const schema: EncodingSchema | null =
    typeof format === 'object' ? format : id === null ? null : { id, message: null }
  const input = {
    type: 'text',
    text: '',
    ...(schema === null ? {} : { schema }),
    ...(typeof format === 'object' ? {} : { format }),
  } as const
  const encodeInput = await createPayloadEncoder([input], schemas)
  const encode = (text: string) => encodeInput({ ...input, text }) ?? Buffer.alloc(0)
  if (schema === null) return { hasSchema: false, encode }
  return {
    hasSchema: true,
    encode: (text) => {
      try {
        return encode(isJson(text) ? text : JSON.stringify(text))
      } catch (error) {
        // The text of a string such as 42 is also JSON.
        if (!(error instanceof AppError) || /^\s*[{["]/.test(text)) throw error
        return encode(JSON.stringify(text))
      }
    },
  }
}
