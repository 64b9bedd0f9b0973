import { ChevronDown, ChevronUp } from 'lucide-react'
import { useState } from 'react'
import { matchesFilter } from '#broker/data'
import { Badge } from '../../../ui/badge.tsx'
import { Button } from '../../../ui/button.tsx'
import { type ConnectorKind } from './connector-kinds.ts'

interface KindListProps {
  readonly kinds: readonly ConnectorKind[]
  /** A kind opens the class that the search names. */
  readonly search: string
  readonly onChoose: (className: string, isExact: boolean) => void
}

/** Up and Down move between the kinds, and Right unfolds the classes of one. */
export function KindList({ kinds, search, onChoose }: KindListProps) {
  const [openTitle, setOpenTitle] = useState('')
  const onKeyDown = (event: React.KeyboardEvent<HTMLElement>, title: string) => {
    if (event.key === 'ArrowRight' || event.key === 'ArrowLeft')
      setOpenTitle(event.key === 'ArrowRight' ? title : '')
    if (event.key !== 'ArrowDown' && event.key !== 'ArrowUp') return
    event.preventDefault()
    const choices = [...document.querySelectorAll<HTMLElement>('[data-choice]')]
    choices[choices.indexOf(event.currentTarget) + (event.key === 'ArrowDown' ? 1 : -1)]?.focus()
  }
  const wanted = search.trim().toLowerCase()
  return (
    <ul className="connector-kinds">
      {kinds.map(({ title, summary, Icon, classes }) => (
        <li key={title}>
          <div className="row">
            <button
              type="button"
              className="connector-kind"
              data-choice
              onKeyDown={(event) => onKeyDown(event, title)}
              onClick={() =>
                onChoose(classes.find((name) => matchesFilter(name, wanted)) ?? classes[0] ?? '', false)
              }
            >
              <Icon size={30} aria-hidden />
              <b className="truncate">{title}</b>
              <span className="secondary truncate" title={summary}>
                {summary}
              </span>
            </button>
            {classes.length > 1 && (
              <Button
                isSmall
                variant="quiet"
                aria-expanded={openTitle === title}
                onClick={() => setOpenTitle(openTitle === title ? '' : title)}
              >
                {classes.length} classes{' '}
                {openTitle === title ? <ChevronUp size={13} /> : <ChevronDown size={13} />}
              </Button>
            )}
          </div>
          {openTitle === title &&
            classes.map((name, index) => (
              <button
                key={name}
                type="button"
                className="connector-class"
                data-choice
                onKeyDown={(event) => onKeyDown(event, title)}
                onClick={() => onChoose(name, true)}
              >
                <span className="mono">{name}</span> {index === 0 && <Badge>Default</Badge>}
              </button>
            ))}
        </li>
      ))}
    </ul>
  )
}
