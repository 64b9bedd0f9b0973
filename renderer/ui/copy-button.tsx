import { Check, Copy } from 'lucide-react'
import { useEffect, useState } from 'react'
import { copyText } from '../lib/clipboard.ts'
import { IconButton } from './button.tsx'

export interface CopyButtonProps {
  /**
   * The text to copy. Pass a function to load the text only when the user clicks, for example if the text is a secret.
   */
  readonly text: string | (() => Promise<string>)
  /** The text after `Copy` in the label, for example `bootstrap servers`. */
  readonly what: string
  readonly isSmall?: boolean
}

export function CopyButton({ text, what, isSmall }: CopyButtonProps) {
  const [outcome, setOutcome] = useState<'idle' | 'done' | 'failed'>('idle')
  useEffect(() => {
    if (outcome === 'idle') return
    const timer = setTimeout(() => setOutcome('idle'), 1_500)
    return () => clearTimeout(timer)
  }, [outcome])
  const label = outcome === 'done' ? 'Copied' : outcome === 'failed' ? 'Copying failed' : `Copy ${what}`
  return (
    <IconButton
      label={label}
      isSmall={isSmall === true}
      icon={outcome === 'done' ? <Check size={13} /> : <Copy size={13} />}
      onClick={() => {
        const copyResult = typeof text === 'string' ? copyText(text) : text().then(copyText, () => false) // on failure, the label says "Copying failed"
        void copyResult.then((isCopied) => setOutcome(isCopied ? 'done' : 'failed'))
      }}
    />
  )
}
