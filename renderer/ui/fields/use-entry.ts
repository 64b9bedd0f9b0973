import { type KeyboardEvent, useEffect, useEffectEvent, useState } from 'react'
import { flushSync } from 'react-dom'
import type { Reading } from '#broker/data'

export interface EntryOptions<T> {
  /** The value in use, as text. */
  readonly text: string
  readonly read: (text: string) => Reading<T>
  /** Called only with the value of a valid text. */
  readonly onChange: (value: T) => void
  /**
   * Set it if `onChange` takes effect at once, so that it never gets a partly typed value. It is then called when the user presses
   * Enter, leaves the field or leaves the page, and Escape discards the text.
   */
  readonly waitsForEnter?: boolean | undefined
  /** With `waitsForEnter`, a pause also calls `onChange`. Set it if the value only changes a preview. */
  readonly takesPause?: boolean | undefined
}

const PAUSE_MS = 400

/** Holds the text of a field whose value is not text. A change of the value never replaces the text while the user is typing. */
export function useEntry<T>({
  text,
  read,
  onChange,
  waitsForEnter = false,
  takesPause = false,
}: EntryOptions<T>) {
  const [typedText, setTypedText] = useState<string | null>(null)
  const [isTyping, setIsTyping] = useState(false)
  const [previousText, setPreviousText] = useState(text)
  const [takenText, setTakenText] = useState<string | null>(null)
  const reading = typedText === null ? null : read(typedText)
  const isInUse = reading?.problem === undefined && reading?.value === read(text).value
  if (text !== previousText) {
    setPreviousText(text)
    if (!isTyping && !isInUse) setTypedText(null)
  }
  const complete = () => {
    setIsTyping(false)
    if (reading === null || reading.problem !== undefined) return
    if (waitsForEnter && takenText !== typedText) onChange(reading.value)
    if (waitsForEnter || !isInUse) setTypedText(null)
  }
  const isPending =
    takesPause && isTyping && reading !== null && reading.problem === undefined && takenText !== typedText
  const take = useEffectEvent(() => {
    setTakenText(typedText)
    if (reading !== null && reading.problem === undefined) onChange(reading.value)
  })
  useEffect(() => {
    if (!isPending) return
    const timer = setTimeout(take, PAUSE_MS)
    return () => clearTimeout(timer)
  }, [isPending, typedText])
  const completeOnLeave = useEffectEvent(() => isTyping && complete())
  useEffect(() => {
    window.addEventListener('pagehide', completeOnLeave)
    return () => {
      window.removeEventListener('pagehide', completeOnLeave)
      completeOnLeave()
    }
  }, [])
  return {
    /** Null until the user types. */
    reading,
    value: typedText ?? text,
    /** True while `takesPause` waits, so that the preview is still that of the previous value. */
    isPending,
    onChange: (nextText: string) => {
      setTypedText(nextText)
      setTakenText(null)
      setIsTyping(true)
      const next = read(nextText)
      if (!waitsForEnter && next.problem === undefined) onChange(next.value)
    },
    onBlur: complete,
    onKeyDown: (event: KeyboardEvent) => {
      if (event.key === 'Enter') complete()
      if (event.key !== 'Escape' || !waitsForEnter || typedText === null) return
      event.stopPropagation() // Otherwise Escape would also close the page.
      // The caller can move the focus next, and the blur must not complete the discarded text.
      flushSync(() => setTypedText(null))
    },
  }
}
