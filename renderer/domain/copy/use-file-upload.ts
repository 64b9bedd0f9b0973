import { useEffect, useRef, useState } from 'react'
import { fieldsOf } from '#broker/base/objects'
import { UPLOAD_CHUNK_BYTES } from '#contract/copy'
import { formatPercent } from '#contract/logic/text/format-number'
import { useClient } from '../../bridge/client-context.tsx'
import { readBase64 } from '../../lib/read-base64.ts'
import { errorMessage } from '../requests/describe-error.tsx'

export interface FileUpload {
  /** The progress or the error, or null. */
  readonly status: string | null
  readonly open: (file: File) => void
}

/** Finds the path of a chosen file. The desktop app knows it; a browser must send the content to the back end. */
export function useFileUpload(onReady: (path: string) => void): FileUpload {
  const client = useClient()
  const [status, setStatus] = useState<string | null>(null)
  const latest = useRef({ onReady, uploadId: '' })
  useEffect(() => {
    latest.current.onReady = onReady
  })
  const upload = async (file: File, uploadId: string) => {
    let path = findLocalPath(file)
    for (let start = 0; start === 0 ? path === '' : start < file.size; start += UPLOAD_CHUNK_BYTES) {
      setStatus(`Reading ${file.name}: ${formatPercent(start / (file.size || 1))}`)
      const base64 = await readBase64(file.slice(start, start + UPLOAD_CHUNK_BYTES))
      path = (await client.copy.upload({ uploadId, name: file.name, base64 })).path
      if (latest.current.uploadId !== uploadId) return // the user has chosen another file
    }
    setStatus(null)
    latest.current.onReady(path)
  }
  return {
    status,
    open: (file) => {
      latest.current.uploadId = crypto.randomUUID()
      upload(file, latest.current.uploadId).catch((error: unknown) =>
        setStatus(
          error instanceof DOMException
            ? `${file.name} cannot be read. Choose a file, not a folder.`
            : errorMessage(error),
        ),
      )
    },
  }
}

function findLocalPath(file: File): string {
  const pathOfFile: unknown = fieldsOf(Reflect.get(window, 'loupe'))['pathOfFile']
  return typeof pathOfFile === 'function' ? String(pathOfFile(file)) : ''
}
