import { formatBytes } from '#broker/data'
import { AppError } from '#contract/errors'
import { decodeTextFile } from '#logic/files/text-file'

const MAX_FILE_BYTES = 4 * 1024 * 1024

/**
 * Reads a text file from a file picker.
 * @throws AppError with code `invalid-input` if the file is too large, cannot be read or is not text.
 */
export async function readTextFile(file: File): Promise<string> {
  if (file.size > MAX_FILE_BYTES)
    throw new AppError('invalid-input', `${file.name} is larger than ${formatBytes(MAX_FILE_BYTES)}.`)
  const content = await file.arrayBuffer().catch((cause: unknown) => {
    throw new AppError('invalid-input', `${file.name} cannot be read.`, { cause })
  })
  return decodeTextFile(file.name, new Uint8Array(content))
}
