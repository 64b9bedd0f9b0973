import { MantineProvider } from '@mantine/core'
import { useState } from 'react'
import { beforeEach, describe, expect, it, vi } from 'vitest'
import { userEvent } from 'vitest/browser'
import { writeStored } from '../../lib/local-store.ts'
import { renderWidget } from '../../testing/render-widget.tsx'
import { type ScrollMemory, ScrollMemoryContext } from '../layout/scroll-memory.ts'
import type { Column } from './columns.ts'
import { DataTable, type DataTableProps } from './data-table.tsx'

interface Topic {
  readonly name: string
  readonly recordCount: number
}

const columns: readonly Column<Topic>[] = [
  { id: 'name', header: 'Topic', width: 200, cell: ({ name }) => name, sortBy: ({ name }) => name },
  {
    id: 'records',
    header: 'Records',
    width: 100,
    isNumeric: true,
    cell: ({ recordCount }) => recordCount,
    sortBy: ({ recordCount }) => recordCount,
  },
]

const topics: readonly Topic[] = [
  { name: 'orders', recordCount: 30 },
  { name: 'payments', recordCount: 10 },
  { name: 'clicks', recordCount: 20 },
]

async function renderTable(props: Partial<DataTableProps<Topic>> = {}) {
  const screen = await renderWidget(
    <div style={{ display: 'flex', height: 400 }}>
      <DataTable
        label="Topics"
        rows={topics}
        rowKey={({ name }) => name}
        columns={columns}
        storageKey="test"
        {...props}
      />
    </div>,
  )
  const grid = screen.getByRole('grid')
  await expect.element(grid).toBeVisible()
  const visibleNames = () =>
    grid
      .getByRole('gridcell')
      .elements()
      .map((cell) => cell.textContent)
      .filter((_, index) => index % columns.length === 0)
  return { screen, grid, visibleNames }
}

function activeRowText(grid: Element): string {
  const id = grid.getAttribute('aria-activedescendant')
  return id === null ? '' : (document.getElementById(id)?.textContent ?? '')
}

beforeEach(() => {
  writeStored('table.test', undefined)
  writeStored('sort.test', undefined)
})

describe('a data table', () => {
  it('shows a heading only once for consecutive rows that share it', async () => {
    const { grid } = await renderTable({
      headingOf: ({ recordCount }) => (recordCount > 20 ? 'Large' : 'Small'),
    })
    const textsFromTop = () =>
      [...grid.element().querySelectorAll('.table-body > *')]
        .toSorted((a, b) => a.getBoundingClientRect().top - b.getBoundingClientRect().top)
        .map(({ textContent }) => textContent)
    await expect.poll(textsFromTop).toEqual(['Large', 'orders30', 'Small', 'payments10', 'clicks20'])
  })

  it('supports the keyboard for moving between rows, opening a row and previewing a row', async () => {
    const onOpen = vi.fn()
    const onPreview = vi.fn()
    const { grid } = await renderTable({ onOpen, onPreview })
    await userEvent.tab()
    expect(document.activeElement?.closest('[role=columnheader]')).toBeNull()
    expect(document.activeElement).toBe(grid.element())
    expect(activeRowText(grid.element())).toBe('orders30')
    await userEvent.keyboard('{ArrowDown}{Enter}')
    expect(onOpen).toHaveBeenCalledExactlyOnceWith(topics[1])
    await userEvent.keyboard('{End} ')
    expect(onPreview).toHaveBeenCalledExactlyOnceWith(topics[2])
    await userEvent.keyboard('{Home}')
    expect(activeRowText(grid.element())).toBe('orders30')
  })

  it('sorts by a column, and reverses the order after a second click', async () => {
    const { screen, visibleNames } = await renderTable()
    expect(visibleNames()).toEqual(['orders', 'payments', 'clicks'])
    const header = screen.getByRole('button', { name: 'Records' })
    await header.click()
    expect(visibleNames()).toEqual(['orders', 'clicks', 'payments'])
    await expect
      .element(screen.getByRole('columnheader', { name: 'Records' }))
      .toHaveAttribute('aria-sort', 'descending')
    await header.click()
    expect(visibleNames()).toEqual(['payments', 'clicks', 'orders'])
  })

  it('selects single rows, a range and all rows', async () => {
    let selectedKeys: ReadonlySet<string> = new Set()
    function SelectableTable() {
      const [value, setValue] = useState<ReadonlySet<string>>(new Set())
      selectedKeys = value
      return (
        <DataTable
          label="Topics"
          rows={topics}
          rowKey={({ name }) => name}
          columns={columns}
          storageKey="test"
          selection={{ selected: value, onChange: setValue }}
        />
      )
    }
    const screen = await renderWidget(
      <div style={{ display: 'flex', height: 400 }}>
        <SelectableTable />
      </div>,
    )
    await screen.getByText('payments').click()
    await userEvent.keyboard('x')
    expect([...selectedKeys]).toEqual(['payments'])
    await userEvent.keyboard('{Shift>}{ArrowDown}{/Shift}')
    expect([...selectedKeys]).toEqual(['payments', 'clicks'])
    await screen.getByRole('checkbox', { name: 'Select all rows' }).click()
    expect(selectedKeys.size).toBe(topics.length)
  })

  it('restores its scroll position after the rows have loaded', async () => {
    const scrollPositions = new Map<string, number>()
    const scrollMemory: ScrollMemory = {
      read: (name) => scrollPositions.get(name) ?? 0,
      write: (name, scrollTop) => scrollPositions.set(name, scrollTop),
    }
    const rows = Array.from({ length: 200 }, (_, index) => ({ name: `topic-${index}`, recordCount: index }))
    const table = (tableRows: readonly Topic[]) => (
      <ScrollMemoryContext value={scrollMemory}>
        <div style={{ display: 'flex', height: 400 }}>
          <DataTable
            label="Topics"
            rows={tableRows}
            rowKey={({ name }) => name}
            columns={columns}
            storageKey="test"
          />
        </div>
      </ScrollMemoryContext>
    )
    const firstRender = await renderWidget(table(rows))
    firstRender.getByRole('grid').element().scrollTop = 2_000
    await expect.poll(() => [...scrollPositions.values()]).toEqual([2_000])
    const secondRender = await renderWidget(table([]))
    expect(secondRender.getByRole('grid').element().scrollTop).toBe(0)
    await secondRender.rerender(<MantineProvider>{table(rows)}</MantineProvider>)
    await expect.poll(() => secondRender.getByRole('grid').element().scrollTop).toBe(2_000)
  })

  it('renders only the visible rows of a 10,000-row table, and scrolls to the last row', async () => {
    const rows = Array.from({ length: 10_000 }, (_, index) => ({
      name: `topic-${index}`,
      recordCount: index,
    }))
    const { screen, grid, visibleNames } = await renderTable({ rows })
    await expect.element(grid).toHaveAttribute('aria-rowcount', '10001')
    expect(visibleNames().length).toBeLessThan(60)
    await screen.getByText('topic-0').click()
    await userEvent.keyboard('{End}')
    await expect.element(screen.getByText('topic-9999')).toBeInViewport()
    expect(activeRowText(grid.element())).toBe('topic-99999999')
    expect(visibleNames().length).toBeLessThan(60)
  })
})
