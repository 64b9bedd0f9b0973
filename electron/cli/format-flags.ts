/** The flags that choose how keys and values are decoded and encoded. */
import fs from 'node:fs'
import path from 'node:path'
import { describeError } from '#broker/base/logger'
import { MAX_DECODER_CHARACTERS } from '#contract/direct-schema'
import { AppError } from '#contract/errors'
import type { FormatName, PayloadFormat } from '#contract/messages'
import { textFlag } from './flags.ts'

type Part = 'key' | 'value'
type FormatFlags = Readonly<
  Record<`${Part}-format`, FormatName | undefined> & Record<`${Part}-decoder`, string | undefined>
>

export const DECODER_FLAGS = {
  'key-decoder': textFlag('FILE', 'JavaScript with the functions decode and encode, for keys'),
  'value-decoder': textFlag('FILE', 'the same for values'),
}

export function readFormatFlags(flags: FormatFlags): Record<Part, PayloadFormat | undefined> {
  const read = (part: Part): PayloadFormat | undefined => {
    const [format, file] = [flags[`${part}-format`], flags[`${part}-decoder`]]
    if (file === undefined) return format
    if (format !== undefined)
      throw new AppError('invalid-input', `Pass --${part}-format or --${part}-decoder, not both.`)
    try {
      if (fs.statSync(file).size <= MAX_DECODER_CHARACTERS)
        return {
          decoderVersion: 1,
          name: path.basename(file),
          source: fs.readFileSync(file, 'utf8').replace(/^\ufeff/, ''),
        }
    } catch (cause) {
      throw new AppError('invalid-input', `The decoder cannot be read: ${describeError(cause)}`, { cause })
    }
    throw new AppError('invalid-input', `${file} is larger than ${MAX_DECODER_CHARACTERS} bytes.`)
  }
  return { key: read('key'), value: read('value') }
}
