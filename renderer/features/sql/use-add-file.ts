import { useState } from 'react'
import { FILE_CHUNK_BYTES } from '#contract/kafka/sql'
import { errorMessage } from '../../domain/requests/describe-error.tsx'
import { useSqlMutation } from './use-sql-mutation.ts'

/** Copies a file that the user picks to the folder that queries can read. While it copies, `run` cancels. */
export function useAddFile(): {
  readonly label: string
  readonly problem: string | null
  readonly run: () => void
} {
  const [percent, setPercent] = useState(0)
  const { mutate, cancel, isPending, error } = useSqlMutation(async ({ client }, file: File) => {
    for (let offset = 0, isLast = false; !isLast; offset += FILE_CHUNK_BYTES) {
      setPercent(Math.floor((100 * offset) / Math.max(1, file.size)))
      isLast = offset + FILE_CHUNK_BYTES >= file.size
      const bytes = new Uint8Array(await file.slice(offset, offset + FILE_CHUNK_BYTES).arrayBuffer())
      await client.sql.addFile({ name: file.name, offset, base64: bytes.toBase64(), isLast })
    }
  })
  const run = () => {
    if (isPending) return void cancel()
    const input = Object.assign(document.createElement('input'), { type: 'file' })
    input.addEventListener('change', () => input.files?.[0] && mutate(input.files[0]))
    input.click()
  }
  return {
    label: isPending ? `Cancel (${percent} % copied)` : 'Add a file…',
    problem: error && errorMessage(error),
    run,
  }
}
