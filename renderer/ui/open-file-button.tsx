import { FileButton } from '@mantine/core'
import { FolderOpen } from 'lucide-react'
import { useRef, useState } from 'react'
import { formatBytes } from '../lib/format-bytes.ts'
import { Button } from './button.tsx'

const MAX_FILE_BYTES = 4 * 1024 * 1024

/**
 * A button that opens a file picker and reads the selected text file. Shows the file name, or the reason why the file
 * cannot be read.
 */
export function OpenFileButton({ onOpen }: { readonly onOpen: (text: string) => void }) {
  const [status, setStatus] = useState('')
  const resetInput = useRef<() => void>(null)
  const readFile = (file: File | null) => {
    resetInput.current?.() // reset, so that choosing the same file again fires a change event
    if (file === null) return
    const isTooLarge = file.size > MAX_FILE_BYTES
    setStatus(isTooLarge ? `${file.name} is larger than ${formatBytes(MAX_FILE_BYTES)}.` : file.name)
    if (!isTooLarge) file.text().then(onOpen, () => setStatus(`${file.name} cannot be read.`))
  }
  return (
    <div className="row">
      <FileButton resetRef={resetInput} onChange={readFile}>
        {(props) => (
          <Button {...props} icon={<FolderOpen size={13} />}>
            Open file
          </Button>
        )}
      </FileButton>
      <span className="muted truncate" role="status">
        {status}
      </span>
    </div>
  )
}
