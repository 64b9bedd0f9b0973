import { useEffect, useEffectEvent, useState } from 'react'
import { useOpenCopy } from './copy-draft.ts'
import './file-drop.css'

/** While it is mounted, the window accepts a dropped file. */
export function FileDrop({
  label,
  onDrop,
}: {
  readonly label: string
  readonly onDrop: (file: File) => void
}) {
  const [isOver, setIsOver] = useState(false)
  const drop = useEffectEvent(onDrop)
  useEffect(() => {
    const listeners = new AbortController()
    const onDrag = (event: DragEvent) => {
      // A field that takes files itself has already prevented the default.
      if (event.defaultPrevented || !event.dataTransfer?.types.includes('Files')) return setIsOver(false)
      event.preventDefault()
      setIsOver(event.type === 'dragover')
      const [file] = event.dataTransfer.files
      if (event.type === 'drop' && file !== undefined) drop(file)
    }
    for (const type of ['dragover', 'dragleave', 'drop'] as const)
      window.addEventListener(type, onDrag, { signal: listeners.signal })
    return () => listeners.abort()
  }, [])
  return isOver && <div className="file-drop">{label}</div>
}

/** Dropping a file opens Copy records with this topic as the target. */
export function ImportDrop({ topic }: { readonly topic: string }) {
  const openCopy = useOpenCopy()
  return (
    <FileDrop
      label={`Drop the file to preview its import into ${topic}`}
      onDrop={(file) => openCopy({ sourceType: 'file', targetTopic: topic }, file)}
    />
  )
}
