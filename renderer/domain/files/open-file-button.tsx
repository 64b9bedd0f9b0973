import { FileButton } from '@mantine/core'
import { FolderOpen } from 'lucide-react'
import { useRef, useState } from 'react'
import { Button } from '../../ui/button.tsx'
import { errorMessage } from '../requests/describe-error.tsx'
import { readTextFile } from './read-text-file.ts'

/**
 * A button that opens a file picker and reads the selected text file. Shows the file name, or the reason why
 * the file cannot be read or why `onOpen` has refused it.
 */
export function OpenFileButton({ onOpen }: { readonly onOpen: (text: string) => void }) {
  const [status, setStatus] = useState('')
  const resetInput = useRef<() => void>(null)
  const readFile = (file: File | null) => {
    resetInput.current?.() // reset, so that choosing the same file again fires a change event
    if (file === null) return
    readTextFile(file)
      .then((text) => {
        setStatus(file.name)
        onOpen(text)
      })
      .catch((error: unknown) => setStatus(errorMessage(error)))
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
      <span className="muted fill" role="status">
        {status}
      </span>
    </div>
  )
}
