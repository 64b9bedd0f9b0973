/** An import reads its file several times, possibly in the process of the app. So a pipe first becomes a file. */
import { randomUUID } from 'node:crypto'
import fs from 'node:fs'
import path from 'node:path'
import { addAbortSignal } from 'node:stream'
import { MIB } from '#broker/base'
import { AppError } from '#contract/errors'
import { UPLOAD_CHUNK_BYTES } from '#contract/kafka/copy'
import { toFileError } from '../../runtime/file-error.ts'
import type { ClusterCall } from '../call.ts'
import { requireStdin } from '../terminal/read-input.ts'

/** Stops an input without an end before it fills the disk. */
const MAX_PIPE_GIB = 16
/** These paths mean something else in another process. */
const OWN_DESCRIPTOR = /^\/(dev|proc\/self)\/fd\//

type InputCall = Pick<ClusterCall, 'client' | 'terminal'>

/** Calls `task` with the path of a regular file. A resumed import already has its copy of the input. */
export async function withInputFile(
  call: InputCall,
  { file, isResumed }: { readonly file: string; readonly isResumed: boolean },
  task: (filePath: string) => Promise<number>,
): Promise<number> {
  const isStdin = /^(-|\/dev\/stdin|\/(dev|proc\/self)\/fd\/0)$/.test(file)
  const hasNoName = isStdin || OWN_DESCRIPTOR.test(file)
  const stats = await fs.promises.stat(file).catch(() => null) // the plan reports a missing file
  if (!hasNoName && (stats === null || stats.isFile() || stats.isDirectory())) return task(path.resolve(file))
  const name = `input${hasNoName ? '' : (/(\.\w+){1,8}$/.exec(file)?.[0] ?? '')}`
  if (isResumed) return task(path.resolve(name))
  if (isStdin && process.stdin.isTTY) call.terminal.note('Paste the records. End with Ctrl-D.')
  const uploadId = randomUUID()
  try {
    const input = addAbortSignal(call.terminal.signal, isStdin ? requireStdin() : fs.createReadStream(file))
    return await task(
      await upload(call, input, { uploadId, name }).catch((error: unknown) =>
        Promise.reject(toFileError(error, file, 'read')),
      ),
    )
  } finally {
    await call.client.copy.discardUpload({ uploadId }).catch(() => {}) // a later import removes old files
  }
}

async function upload(
  { client, terminal }: InputCall,
  input: AsyncIterable<Buffer>,
  target: { readonly uploadId: string; readonly name: string },
): Promise<string> {
  const pieces: Buffer[] = []
  let sentBytes = 0
  let readBytes = 0
  const flush = () => {
    sentBytes = readBytes
    return client.copy.upload({ ...target, base64: Buffer.concat(pieces.splice(0)).toString('base64') })
  }
  for await (const piece of input) {
    if (readBytes - sentBytes + piece.length > UPLOAD_CHUNK_BYTES) await flush()
    pieces.push(piece)
    readBytes += piece.length
    if (readBytes > MAX_PIPE_GIB * 1024 * MIB)
      throw new AppError(
        'invalid-input',
        `The input is larger than ${MAX_PIPE_GIB} GiB. Save it as a file, and import that.`,
      )
    terminal.progress(`${(readBytes / MIB).toFixed(1)} MiB read; the import starts when the input ends`)
  }
  terminal.progress('')
  return (await flush()).path
}
