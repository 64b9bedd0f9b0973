/**
 * Shows the name of a topic, a group, a principal or any other resource. The page always contains the whole name, also
 * where an ellipsis stands for a part of it, so a copy, an export and a screen reader get all of it.
 */
import {
  type CSSProperties,
  Fragment,
  type ReactNode,
  useContext,
  useLayoutEffect,
  useRef,
  useState,
} from 'react'
import { cx } from '../../lib/cx.ts'
import { countColumns, findCommonName, type NamePart } from './cut-name.ts'
import { watchName } from './shown-names.ts'
import { WholeTextContext } from './whole-text.tsx'
import './name.css'

export interface NameProps {
  readonly text: string
  /** If true, a long name continues on the next line after a separator. Use it wherever the height is free. */
  readonly wraps?: boolean | undefined
  readonly className?: string | undefined
}

export function Name({ text, wraps = false, className }: NameProps) {
  const isWhole = useContext(WholeTextContext)
  if (!wraps && !isWhole) return <OneLineName text={text} className={className} />
  return (
    <span className={cx('name name--wraps mono', className)}>
      {muteLesserParts(text, [{ text, isHidden: false }], addLineBreaks)}
    </span>
  )
}

function OneLineName({ text, className }: NameProps) {
  const element = useRef<HTMLSpanElement>(null)
  const [cut, setCut] = useState<{ readonly text: string; readonly parts: readonly NamePart[] } | null>(null)
  useLayoutEffect(() => {
    if (element.current === null) return undefined
    const stop = watchName(element.current, text, (parts) => setCut(parts && { text, parts }))
    return () => {
      stop()
      setCut(null)
    }
  }, [text])
  const isCut = cut?.text === text
  return (
    <span
      ref={element}
      className={cx('name mono', className)}
      data-cut={isCut || undefined}
      title={isCut ? text : undefined}
      // The cast is safe, because a style can also have custom properties.
      style={{ '--name-columns': countColumns(text) } as CSSProperties}
    >
      <span>{muteLesserParts(text, isCut ? cut.parts : [{ text, isHidden: false }], (part) => part)}</span>
    </span>
  )
}

/** In a certificate's name, only the CN keeps the full colour. */
function muteLesserParts(name: string, parts: readonly NamePart[], render: (text: string) => ReactNode) {
  const commonName = name.includes('=') ? findCommonName(name) : null
  if (commonName === null && parts.length === 1 && parts[0]?.isHidden === false) return render(name)
  const [from, to] = commonName ?? [0, name.length]
  let end = 0
  return parts.map(({ text, isHidden }) => {
    const start = end
    end += text.length
    if (isHidden)
      return (
        <span key={start} className="name-gap">
          <span>{text}</span>
        </span>
      )
    const [before, after] = [text.slice(0, Math.max(0, from - start)), text.slice(Math.max(0, to - start))]
    return (
      <Fragment key={start}>
        {before !== '' && <span className="muted">{render(before)}</span>}
        {render(text.slice(before.length, text.length - after.length))}
        {after !== '' && <span className="muted">{render(after)}</span>}
      </Fragment>
    )
  })
}

function addLineBreaks(text: string): ReactNode {
  return text.split(/(?<=[._:/,-])/).map((word, index) => (
    <Fragment key={index}>
      {index > 0 && <wbr />}
      {word}
    </Fragment>
  ))
}
