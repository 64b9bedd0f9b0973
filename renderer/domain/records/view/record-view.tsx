/** Shows a whole record in one scroll: key, value and headers. Ctrl+F finds a text in them, also in folded parts. */
import { ChevronDown, ChevronUp } from 'lucide-react'
import { type ReactNode, useEffect, useMemo, useRef, useState } from 'react'
import { formatInteger } from '#broker/data'
import type { RecordDetail, RecordPreview } from '#contract/kafka/messages'
import { looksLikeXml } from '#logic/records/xml-text'
import { isLetterKey } from '../../../lib/keys.ts'
import { IconButton, LinkButton } from '../../../ui/button.tsx'
import { Segmented } from '../../../ui/fields/segmented.tsx'
import { Name } from '../../../ui/name/name.tsx'
import { Bytes, Timestamp } from '../../values/values.tsx'
import type { RenderScalarActions } from '../json-tree.tsx'
import { MarkedText, type Marks } from './marked-text.tsx'
import { PayloadActions, PayloadBody } from './payload-body.tsx'
import {
  chooseView,
  findHits,
  listRecordTexts,
  MAX_FOUND_MATCHES,
  type PayloadView,
  type RecordSearch,
  type RecordText,
} from './record-texts.ts'
import './record-view.css'

/** Number of headers that are shown until the user asks for more. */
const INITIAL_HEADER_COUNT = 20
const MAX_QUERY_CHARACTERS = 1_000
const VIEW_LABELS = { tree: 'Tree', text: 'Text', hex: 'Hex' } as const

export interface RecordViewProps {
  readonly record: RecordDetail
  /** The text to find. The caller keeps it, so that it stays while the user moves through the list. */
  readonly query: string
  readonly onQuery: (query: string) => void
  readonly search?: RecordSearch
  readonly actions: ReactNode
  readonly fieldActions?: RenderScalarActions
  /** Comes before the key. */
  readonly summary?: ReactNode
  /** Follow the headings of the key and the value. */
  readonly keyNote?: ReactNode
  readonly valueNote?: ReactNode
  /** Comes after the headers. */
  readonly children?: ReactNode
}

/** The title of an inspector that shows a record. The page names the topic. */
export function RecordTitle({
  row,
}: {
  readonly row: Pick<RecordPreview, 'topic' | 'partition' | 'offset' | 'timestampMs'>
}) {
  return (
    <span className="record-title">
      {row.topic !== undefined && <Name className="record-title-topic" text={row.topic} wraps />}
      <span>
        Partition {row.partition}, offset {row.offset}
      </span>{' '}
      <span className="secondary">
        <Timestamp ms={row.timestampMs} form="full" />
      </span>
    </span>
  )
}

export function fileNameOf({ topic, partition, offset }: RecordDetail): string {
  return `${topic}-${partition}-${offset}`
}

export function RecordView(props: RecordViewProps) {
  const { record, query, search } = props
  const [chosenView, setView] = useState<PayloadView | null>(null)
  const view = chosenView === 'hex' && query !== '' ? null : chosenView
  const texts = useMemo(() => listRecordTexts(record, view), [record, view])
  const found = useMemo(() => findHits(texts, query, search), [texts, query, search])
  const { hits } = found
  const [step, setStep] = useState({ found, index: found.firstIndex })
  const index = step.found === found ? step.index : found.firstIndex
  const current = hits[index]
  const hitsBySource = useMemo(() => Map.groupBy(hits, ({ source }) => source), [hits])
  const marksOf = (source: RecordText): Marks => ({
    matches: hitsBySource.get(source) ?? [],
    current: current?.source === source ? current : null,
  })
  const scroller = useRef<HTMLDivElement>(null)
  useEffect(() => {
    if (current)
      scroller.current?.querySelector('mark[aria-current="true"]')?.scrollIntoView({ block: 'nearest' })
  }, [current])
  const { kind, text, sizeBytes } = record.value
  const views = (['tree', 'text', 'hex'] as const).filter((name) =>
    name === 'tree' ? kind === 'json' : name === 'hex' || kind !== 'binary' || text !== null,
  )
  const shownView = view ?? chooseView(record.value)
  return (
    <div className="record">
      <div className="record-bar">
        <FindField
          {...props}
          count={hits.length}
          index={index}
          onStep={(by) => setStep({ found, index: (index + by + hits.length) % Math.max(1, hits.length) })}
        />
        <Segmented
          label="View of the record"
          value={shownView === 'original' ? 'text' : shownView}
          options={views.map((value) => ({ value, label: VIEW_LABELS[value] }))}
          onChange={(name) => {
            setView(name)
            if (name === 'hex') props.onQuery('')
          }}
        />
        {props.actions}
      </div>
      <div ref={scroller} className="record-scroll" role="region" aria-label="Record" tabIndex={0}>
        {props.summary}
        <section className="record-part">
          <div className="record-heading">
            <h3>Key</h3>
            {props.keyNote}
            <PayloadActions payload={record.key} label="key" fileName={`${fileNameOf(record)}-key`} />
          </div>
          <PayloadBody payload={record.key} source={texts.key} marks={marksOf(texts.key)} label="key" />
        </section>
        <section className="record-part">
          <div className="record-heading">
            <h3>Value</h3>
            {sizeBytes > 0 && <Bytes value={sizeBytes} />}
            {props.valueNote}
            {(kind === 'json'
              ? texts.value.form === 'text'
              : shownView !== 'hex' && looksLikeXml(text ?? '')) && (
              <LinkButton onClick={() => setView(view === 'original' ? 'text' : 'original')}>
                {view === 'original' ? 'Format' : 'Show original text'}
              </LinkButton>
            )}
            <PayloadActions payload={record.value} label="value" fileName={fileNameOf(record)} />
          </div>
          <PayloadBody
            payload={record.value}
            source={texts.value}
            marks={marksOf(texts.value)}
            label="value"
            actions={props.fieldActions}
          />
        </section>
        {record.headers.length > 0 && <Headers {...{ record, marksOf }} texts={texts.headers} />}
        {props.children}
      </div>
    </div>
  )
}

function FindField({
  query,
  onQuery,
  count,
  index,
  onStep,
}: Pick<RecordViewProps, 'query' | 'onQuery'> & {
  readonly count: number
  readonly index: number
  readonly onStep: (by: 1 | -1) => void
}) {
  const input = useRef<HTMLInputElement>(null)
  useEffect(() => {
    const onKeyDown = (event: KeyboardEvent) => {
      const isFind =
        (event.ctrlKey || event.metaKey) && !event.shiftKey && !event.altKey && isLetterKey(event, 'f')
      if (!isFind || event.defaultPrevented || document.querySelector('[role="dialog"]') !== null) return
      event.preventDefault()
      input.current?.focus()
      input.current?.select()
    }
    window.addEventListener('keydown', onKeyDown)
    return () => window.removeEventListener('keydown', onKeyDown)
  }, [])
  const total = `${formatInteger(count)}${count >= MAX_FOUND_MATCHES ? '+' : ''}`
  return (
    <div className="filter-field record-find">
      <input
        ref={input}
        className="filter-input"
        aria-label="Find in this record"
        placeholder="Find in this record"
        autoComplete="off"
        spellCheck={false}
        maxLength={MAX_QUERY_CHARACTERS}
        value={query}
        onChange={(event) => onQuery(event.currentTarget.value)}
        onKeyDown={(event) => {
          if (event.key === 'Enter') onStep(event.shiftKey ? -1 : 1)
          if (event.key !== 'Escape') return
          event.preventDefault()
          if (query === '') document.querySelector<HTMLElement>('main [role="grid"]')?.focus()
          onQuery('')
        }}
      />
      <span className="secondary nowrap" aria-live="polite">
        {count > 0 ? `${formatInteger(index + 1)} of ${total}` : query !== '' && 'No match'}
      </span>
      {count > 1 && (
        <>
          <IconButton
            isSmall
            label="Previous match"
            icon={<ChevronUp size={13} />}
            onClick={() => onStep(-1)}
          />
          <IconButton isSmall label="Next match" icon={<ChevronDown size={13} />} onClick={() => onStep(1)} />
        </>
      )}
    </div>
  )
}

function Headers({
  record,
  texts,
  marksOf,
}: Pick<RecordViewProps, 'record'> & {
  readonly texts: ReturnType<typeof listRecordTexts>['headers']
  readonly marksOf: (source: RecordText) => Marks
}) {
  const { headers, omittedHeaderCount = 0 } = record
  const [showsAll, setShowsAll] = useState(false)
  const currentIndex = texts.findIndex(({ name, value }) => marksOf(name).current ?? marksOf(value).current)
  const shownCount = showsAll ? headers.length : Math.max(INITIAL_HEADER_COUNT, currentIndex + 1)
  return (
    <section className="record-part">
      <div className="record-heading">
        <h3>Headers</h3>
        {formatInteger(headers.length + omittedHeaderCount)}
      </div>
      {/* Header names can repeat, so the React key is the index. */}
      {texts.slice(0, shownCount).map(({ name, value }, index) => {
        const payload = headers[index]?.value
        const label = `header ${name.text}`
        return (
          payload && (
            <div key={index} className="json-tree-row record-header mono">
              <span className="json-key json-tree-name">
                <MarkedText text={name.text} marks={marksOf(name)} />:
              </span>
              <PayloadBody {...{ payload, label }} source={value} marks={marksOf(value)} />
              <PayloadActions {...{ payload, label }} fileName={`${fileNameOf(record)}-header-${index}`} />
            </div>
          )
        )
      })}
      {shownCount < headers.length && (
        <LinkButton onClick={() => setShowsAll(true)}>
          Show {formatInteger(headers.length - shownCount)} more
        </LinkButton>
      )}
      {omittedHeaderCount > 0 && (
        <p className="secondary">
          Only the first {formatInteger(headers.length)} are loaded. Export the record to see all headers.
        </p>
      )}
    </section>
  )
}
