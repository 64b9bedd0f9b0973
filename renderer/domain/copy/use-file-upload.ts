import { useState } from 'react'
import { fieldsOf } from '#broker/base'
import { formatPercent } from '#broker/data'
import { UPLOAD_CHUNK_BYTES } from '#contract/kafka/copy'
import { useAction } from '../../bridge/actions/use-action.ts'
import { readBase64 } from '../../lib/read-base64.ts'
import { errorMessage } from '../requests/describe-error.tsx'

export interface FileUpload {
  /** The progress or the error, or null. */
  readonly status: string | null
  readonly open: (file: File) => void
}

/** Finds the path of a chosen file. The desktop app knows it; a browser must send the content to the back end. */
export function useFileUpload(onReady: (path: string) => void): FileUpload {
  const [progress, setProgress] = useState('')
  const upload = useAction({
    run: async ({ client }, file: File) => {
      const uploadId = crypto.randomUUID()
      let path = findLocalPath(file)
      for (let start = 0; start === 0 ? path === '' : start < file.size; start += UPLOAD_CHUNK_BYTES) {
        setProgress(`Reading ${file.name}: ${formatPercent(start / (file.size || 1))}`)
        const base64 = await readBase64(file.slice(start, start + UPLOAD_CHUNK_BYTES))
        path = (await client.copy.upload({ uploadId, name: file.name, base64 })).path
      }
      return path
    },
    onSuccess: (path) => onReady(path),
  })
  const problem =
    upload.error instanceof DOMException
      ? `${upload.variables?.name} cannot be read. Choose a file, not a folder.`
      : upload.error && errorMessage(upload.error)
  return {
    status: upload.isPending ? progress || null : problem,
    open: (file) => {
      void upload.cancel()
      setProgress('')
      upload.mutate(file)
    },
  }
}

function findLocalPath(file: File): string {
  const pathOfFile: unknown = fieldsOf(Reflect.get(window, 'loupe'))['pathOfFile']
  return typeof pathOfFile === 'function' ? String(pathOfFile(file)) : ''
}
