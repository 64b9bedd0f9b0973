import { type KeyboardEvent, useEffect, useEffectEvent, useMemo, useRef, useState } from 'react'
import { matchesFilter } from '#broker/data'
import type { ConfigEntry } from '#contract/kafka/brokers'
import { EmptyState } from '../../ui/empty-state.tsx'
import { FilterBox } from '../../ui/fields/filter-box.tsx'
import { Switch } from '../../ui/fields/text-field.tsx'
import { useScrollMemory } from '../../ui/layout/scroll-memory.ts'
import { Skeleton, useDelayedFlag } from '../../ui/skeleton.tsx'
import { LoadFailure } from '../requests/describe-error.tsx'
import { ConfigRow, type WriteConfig } from './config-row.tsx'
import { compareCategories, configCategory } from './config-text.ts'
import './config-table.css'
import { PlainTable } from '../../ui/plain-table.tsx'

export interface ConfigTableProps {
  /** Names the resource that the configs belong to, for example `topic shop.orders`. */
  readonly label: string
  readonly configs: readonly ConfigEntry[] | undefined
  readonly error: unknown
  readonly onRetry: () => void
  /**
   * Sets a value; null removes the override. Resolves when the change has been applied, or when the user cancels it.
   * Undefined if the configs are read-only.
   */
  readonly onChange?: WriteConfig
  /** Adds the value to the staged changes instead of setting it. */
  readonly onStage?: WriteConfig
  readonly readOnlyReason?: string | null
  /** If set, the table opens with this filter, and the focus is on the best match. */
  readonly initialFilter?: string | undefined
}

/**
 * An editable table of all configs of a topic or broker, grouped by category. It shows each value both formatted and
 * raw.
 */
export function ConfigTable(props: ConfigTableProps) {
  const { label, configs, error, onRetry, onChange, onStage, readOnlyReason } = props
  const [filter, setFilter] = useState(props.initialFilter ?? '')
  const [category, setCategory] = useState<string | null>(null)
  const [isOverridesOnly, setIsOverridesOnly] = useState(false)
  const showsSkeleton = useDelayedFlag(configs === undefined && error === null)
  const matchingConfigs = useMemo(
    () =>
      (configs ?? []).filter(
        (config) => matchesFilter(config.name, filter.trim()) && (!isOverridesOnly || isOverride(config)),
      ),
    [configs, filter, isOverridesOnly],
  )
  const categoryCounts = useMemo(() => countByCategory(configs ?? []), [configs])
  const visibleConfigs =
    category === null
      ? matchingConfigs
      : matchingConfigs.filter(({ name }) => configCategory(name) === category)
  const scrollContainerRef = useRef<HTMLDivElement>(null)
  useScrollMemory(scrollContainerRef, 'configs')
  const listValues = () => [
    ...(scrollContainerRef.current?.querySelectorAll<HTMLElement>('button.config-value') ?? []),
  ]
  /** Prefers a name that starts with the filter: `retention.ms` before `delete.retention.ms`. */
  const focusBestMatch = () => {
    const values = listValues()
    const text = filter.trim().toLowerCase()
    const named = (name: string) => values.find(({ dataset }) => dataset['config'] === name)
    const target =
      named(text) ??
      named(`${text}.ms`) ??
      values.find(({ dataset }) => dataset['config']?.startsWith(text)) ??
      values[0]
    ;(target ?? scrollContainerRef.current)?.focus()
  }
  const focusOnOpen = useEffectEvent(focusBestMatch)
  const shouldFocus = props.initialFilter !== undefined && configs !== undefined
  useEffect(() => {
    if (shouldFocus) focusOnOpen()
  }, [shouldFocus])
  const moveFocus = (event: KeyboardEvent) => {
    const values = listValues()
    const index = values.findIndex((value) => value === event.target)
    if (index < 0 || (event.key !== 'ArrowDown' && event.key !== 'ArrowUp')) return
    event.preventDefault()
    values[index + (event.key === 'ArrowDown' ? 1 : -1)]?.focus()
  }
  if (error !== null && configs === undefined)
    return <LoadFailure what="The configuration" error={error} onRetry={onRetry} />
  return (
    <div className="fill-column">
      <div className="page-toolbar">
        <FilterBox
          label="Filter configs"
          placeholder="Filter by name"
          value={filter}
          onChange={setFilter}
          width={260}
          onFocusRows={focusBestMatch}
        />
        <Switch label="Overrides only" isChecked={isOverridesOnly} onChange={setIsOverridesOnly} />
        <span className="fill" />
        {readOnlyReason && <span className="muted">{readOnlyReason}</span>}
      </div>
      <div className="fill-row">
        <CategoryList
          categoryCounts={categoryCounts}
          total={configs?.length}
          selectedCategory={category}
          onSelect={setCategory}
        />
        <div
          ref={scrollContainerRef}
          className="config-scroll"
          tabIndex={0}
          onKeyDown={moveFocus}
          role="group"
          aria-label={`Configs of ${label}`}
        >
          {showsSkeleton && <ConfigSkeleton />}
          {configs !== undefined && visibleConfigs.length === 0 && (
            <EmptyState title={isOverridesOnly ? 'No override found' : 'No config matches this filter'}>
              {isOverridesOnly
                ? 'Turn off “Overrides only” or clear the filter to see more.'
                : 'Clear the filter to see all configs.'}
            </EmptyState>
          )}
          {visibleConfigs.length > 0 && (
            <PlainTable className="config-table">
              <thead>
                <tr>
                  <th scope="col">Name</th>
                  <th scope="col">Value</th>
                  <th scope="col">Source</th>
                  <th scope="col">
                    <span className="visually-hidden">Actions</span>
                  </th>
                </tr>
              </thead>
              {groupByCategory(visibleConfigs).map(([name, categoryConfigs]) => (
                <tbody key={name}>
                  {category === null && (
                    <tr className="config-group">
                      <th colSpan={4} scope="rowgroup">
                        {name}
                      </th>
                    </tr>
                  )}
                  {categoryConfigs.map((config) => (
                    <ConfigRow
                      key={config.name}
                      config={config}
                      {...(onChange === undefined || readOnlyReason ? {} : { onChange })}
                      {...(onStage === undefined ? {} : { onStage })}
                    />
                  ))}
                </tbody>
              ))}
            </PlainTable>
          )}
        </div>
      </div>
    </div>
  )
}

export function isOverride({ source }: ConfigEntry): boolean {
  return source !== 'default' && source !== 'unknown'
}

interface CategoryListProps {
  readonly categoryCounts: readonly (readonly [string, number])[]
  readonly total: number | undefined
  readonly selectedCategory: string | null
  readonly onSelect: (category: string | null) => void
}

function CategoryList({ categoryCounts, total, selectedCategory, onSelect }: CategoryListProps) {
  const categoryOptions: readonly (readonly [string | null, string, number | undefined])[] = [
    [null, 'All', total],
    ...categoryCounts.map(([name, count]) => [name, name, count] as const),
  ]
  return (
    <ul className="config-groups" aria-label="Categories of configs">
      {categoryOptions.map(([value, label, count]) => (
        <li key={label}>
          <button type="button" aria-pressed={selectedCategory === value} onClick={() => onSelect(value)}>
            <span className="truncate fill">{label}</span>
            <span className="muted">{count}</span>
          </button>
        </li>
      ))}
    </ul>
  )
}

function ConfigSkeleton() {
  return (
    <div className="config-skeleton" aria-hidden="true">
      {Array.from({ length: 12 }, (_, index) => (
        <div key={index} className="config-skeleton-row">
          <Skeleton width={120 + ((index * 47) % 90)} height={8} />
          <Skeleton width={60 + ((index * 31) % 50)} height={8} />
        </div>
      ))}
    </div>
  )
}

function countByCategory(configs: readonly ConfigEntry[]): readonly (readonly [string, number])[] {
  return groupByCategory(configs).map(([name, categoryConfigs]) => [name, categoryConfigs.length] as const)
}

function groupByCategory(
  configs: readonly ConfigEntry[],
): readonly (readonly [string, readonly ConfigEntry[]])[] {
  return [...Map.groupBy(configs, ({ name }) => configCategory(name))].sort(([left], [right]) =>
    compareCategories(left, right),
  )
}
