import { ChevronDown } from 'lucide-react'
import { useLayoutEffect, useRef, useState } from 'react'
import { formatInteger } from '#broker/data'
import { MenuButton } from '../menu.tsx'
import { type TabOption, Tabs, type TabsProps } from './tabs.tsx'

export interface PageTabOption<T extends string> extends TabOption<T> {
  /** True for a view that few users need. It is always under "More". */
  readonly isRare?: boolean
}

export interface PageTabsProps<T extends string> extends TabsProps<T> {
  readonly options: readonly PageTabOption<T>[]
}

const MORE = 'More'

/** The tabs in the header of a page. Rare views, and those for which there is no room, are in the menu "More". */
export function PageTabs<T extends string>(props: PageTabsProps<T>) {
  const { id, value, options, onChange } = props
  const commonOptions = options.filter(({ isRare }) => !isRare)
  const selected = options.find((option) => option.value === value)
  const selectedIndex = selected?.isRare
    ? Number.POSITIVE_INFINITY
    : commonOptions.findIndex((each) => each === selected)
  const hasRareOptions = commonOptions.length < options.length
  const ruler = useRef<HTMLDivElement>(null)
  const [fittingCount, setFittingCount] = useState(Number.POSITIVE_INFINITY)
  const labels = commonOptions.map(({ label }) => label).join()
  useLayoutEffect(() => {
    const element = ruler.current
    if (element === null) return undefined
    const measure = () => setFittingCount(countFittingTabs(element, { selectedIndex, hasRareOptions }))
    const observer = new ResizeObserver(measure)
    for (const each of [element, ...element.children]) observer.observe(each)
    measure()
    return () => observer.disconnect()
  }, [labels, selectedIndex, hasRareOptions])
  const tabs = commonOptions.slice(0, fittingCount)
  const menuOptions = options.filter((option) => !tabs.includes(option))
  const isInMenu = selected !== undefined && menuOptions.includes(selected)
  const selectedText = `${MORE}: ${selected?.label}`
  return (
    <div className="page-tabs">
      <div className="page-tabs-ruler" ref={ruler} aria-hidden="true">
        {commonOptions.map((option) => (
          <span
            key={option.value}
            data-label={option.label}
            data-count={option.count === undefined ? undefined : formatInteger(option.count)}
          />
        ))}
        <span data-label={MORE} data-more={hasRareOptions && !selected?.isRare} />
        <span data-label={selectedText} data-more={selected?.isRare === true} />
      </div>
      <div className="page-tabs-row">
        {tabs.length > 0 && <Tabs {...props} options={tabs} />}
        {menuOptions.length > 0 && (
          <MenuButton
            entries={menuOptions.map((option) => ({
              id: option.value,
              label:
                option.count === undefined
                  ? option.label
                  : `${option.label} (${formatInteger(option.count)})`,
              onSelect: () => onChange(option.value),
            }))}
          >
            <button type="button" className="page-tabs-more" data-selected={isInMenu}>
              <span id={isInMenu ? `${id}-tab-${value}` : undefined}>{isInMenu ? selectedText : MORE}</span>
              <ChevronDown size={14} aria-hidden="true" />
            </button>
          </MenuButton>
        )}
      </div>
    </div>
  )
}

/** The ruler contains an invisible copy of each common tab, and then "More" without and with the selected view. */
function countFittingTabs(
  ruler: HTMLElement,
  { selectedIndex, hasRareOptions }: { readonly selectedIndex: number; readonly hasRareOptions: boolean },
): number {
  const gap = Number.parseFloat(getComputedStyle(ruler).columnGap)
  const widths = [...ruler.children].map((child) => child.getBoundingClientRect().width + gap)
  const [moreWidth = 0, selectedMoreWidth = 0] = widths.splice(-2)
  const room = ruler.getBoundingClientRect().width + gap + 1
  for (let count = widths.length; count > 0; count -= 1) {
    const needsMenu = hasRareOptions || count < widths.length
    const menuWidth = selectedIndex >= count ? selectedMoreWidth : moreWidth
    if (widths.slice(0, count).reduce((sum, width) => sum + width, needsMenu ? menuWidth : 0) <= room)
      return count
  }
  return 0
}
