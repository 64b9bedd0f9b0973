import { cx } from '../../lib/cx.ts'
import { KeyHint } from '../../ui/key-hint.tsx'
import { type PaletteRow, splitAtHighlights } from './palette-model.ts'

interface PaletteOptionProps {
  readonly id: string
  readonly row: PaletteRow
  readonly isActive: boolean
  readonly onHover: () => void
  readonly onChoose: () => void
}

/** The kinds of rows whose labels use the proportional font. All other labels use the monospaced font. */
const PROPORTIONAL_FONT_KINDS: ReadonlySet<string> = new Set(['Action', 'Page', 'Setting', 'Connection'])

export function PaletteOption({ id, row, isActive, onHover, onChoose }: PaletteOptionProps) {
  const isDisabled = (row.disabledReason ?? null) !== null
  return (
    <div
      id={id}
      role="option"
      aria-selected={isActive}
      aria-disabled={isDisabled}
      className={cx('palette-row', isActive && 'palette-row--active')}
      onPointerMove={isActive ? undefined : onHover}
      onClick={onChoose}
    >
      <span className={cx('palette-label', 'fill', !PROPORTIONAL_FONT_KINDS.has(row.kind) && 'mono')}>
        <HighlightedText text={row.label} positions={row.positions} />
      </span>
      {isDisabled && <span className="palette-kind truncate">{row.disabledReason}</span>}
      {row.shortcut !== undefined && <KeyHint keys={row.shortcut} />}
      <span className="palette-kind">
        {row.kind}
        {row.connectionName !== undefined && ` · ${row.connectionName}`}
      </span>
    </div>
  )
}

function HighlightedText({
  text,
  positions,
}: {
  readonly text: string
  readonly positions: readonly number[]
}) {
  return splitAtHighlights(text, positions).map(({ start, part, isHighlighted }) =>
    isHighlighted ? <b key={start}>{part}</b> : part,
  )
}
