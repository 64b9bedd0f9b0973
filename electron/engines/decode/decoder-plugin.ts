/** Runs a user's decoder as a codec, in a sandbox and with limits. */
import { describeError, fieldsOf, MIB } from '#broker/base'
import { PayloadError, parseJsonNode } from '#broker/data'
import { isJson, type SchemaCodec, stringifyExactly, toJsonValue } from '#broker/data/serde'
import type { RecordHeader } from '#broker/protocol'
import type { PayloadFormat } from '#contract/payload-formats'
import type { DecoderPlugin } from '#contract/types/direct-schema'
import { NUMBER_MARK, wrapDecoder } from './decoder-runtime.ts'
import { CALL_TIMEOUT_MS, callDecoder, MAX_HEAP_MIB } from './decoder-thread.ts'
import { compileInSandbox, getErrorMessage } from './sandbox.ts'

const MAX_RESULT_MIB = 16
/** Words of V8. The errors of JavaScript that decoders often meet, and that quote no data. */
const HARMLESS_MESSAGES =
  /^([\w$.]+ is not defined|Offset is outside the bounds of the DataView|Maximum call stack size exceeded|Invalid string length)$/

export interface DecoderContext {
  readonly topic: string
  readonly isKey: boolean
  readonly headers: readonly RecordHeader[]
}

/** By instance, so the next read tries a stopped decoder again. */
const decoders = new WeakMap<DecoderPlugin, Decoder>()

export function isDecoder(format: PayloadFormat): format is DecoderPlugin {
  return typeof format === 'object' && 'source' in format
}

/** The methods of the result throw PayloadError, also if the code is invalid. */
export function openDecoder(plugin: DecoderPlugin): Decoder {
  const decoder = decoders.get(plugin) ?? new Decoder(plugin)
  decoders.set(plugin, decoder)
  return decoder
}

class Decoder implements SchemaCodec {
  readonly messageNames = []
  readonly describeText = () => ({})
  readonly possibleNames = () => null
  readonly #plugin: DecoderPlugin
  readonly #code: string

  /** An error once the decoder is stopped. A loop would otherwise cost the time limit for each record. */
  #failure: PayloadError | null = null

  constructor(plugin: DecoderPlugin) {
    this.#plugin = plugin
    this.#code = wrapDecoder(plugin.source)
    try {
      compileInSandbox(`() => ${this.#code}`, 'decoder') // checks the code without running it
    } catch (error) {
      this.#failure = new PayloadError(describeError(error))
    }
  }

  decode(bytes: Buffer, context?: DecoderContext): string {
    const headers = context?.headers.map(({ key, value }) => [key, value?.toString('latin1') ?? null]) ?? []
    return this.#call('decode', bytes.toString('latin1'), JSON.stringify({ ...context, headers }))
  }

  encode(text: string): Buffer {
    const value = isJson(text) ? toJsonValue(parseJsonNode(text), readNumber) : text
    return Buffer.from(this.#call('encode', stringifyExactly(value, true), text), 'latin1')
  }

  #call(name: 'decode' | 'encode', input: string, extra: string): string {
    if (this.#failure !== null) throw this.#failure
    const subject = `${name} of ${this.#plugin.name}`
    const result = callDecoder(this.#code, [name, input, extra])
    if (result === null) {
      this.#failure = new PayloadError(
        `${subject} needed more than ${CALL_TIMEOUT_MS / 1_000} s or ${MAX_HEAP_MIB} MiB for one record, so the decoder was stopped.`,
      )
      throw this.#failure
    }
    if (typeof result !== 'string') throw new PayloadError(`${subject} failed${this.#explain(result)}`)
    if (result.length <= MAX_RESULT_MIB * MIB) return result
    throw new PayloadError(`${subject} returned more than ${MAX_RESULT_MIB} MiB.`)
  }

  /** Reasons reach assistants and logs without masking, so they contain no message that can quote the payload. */
  #explain(error: unknown): string {
    const { source, showsErrors } = this.#plugin
    const message = getErrorMessage(error)
    const line = [...String(fieldsOf(error)['stack']).matchAll(/decoder\.js:(\d+)/g)]
      .map((match) => Number(match[1]))
      .find((number) => number <= source.split('\n').length)
    const isShown = showsErrors === true || HARMLESS_MESSAGES.test(message) || this.#code.includes(message)
    return `${line === undefined ? '' : ` in line ${line}`}${isShown ? `: ${message}.` : '. The message can quote the record, so only the preview of the decoder shows it.'}`
  }
}

function readNumber(text: string): number | string {
  return /^-?\d+$/.test(text) && !Number.isSafeInteger(Number(text)) ? NUMBER_MARK + text : Number(text)
}
