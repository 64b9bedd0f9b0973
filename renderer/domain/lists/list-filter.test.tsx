import { useState } from 'react'
import { beforeEach, describe, expect, it, vi } from 'vitest'
import { userEvent } from 'vitest/browser'
import { renderWidget } from '../../testing/render-widget.tsx'
import { ConditionCounts, ListFilter, QuickFilters } from './list-filter.tsx'

const onChange = vi.fn()
const onFocusRows = vi.fn()

function TopicFilter({ initial = '' }: { readonly initial?: string }) {
  const [value, setValue] = useState(initial)
  const handleChange = (newValue: string) => {
    onChange(newValue)
    setValue(newValue)
  }
  return (
    <>
      <ListFilter
        label="Filter topics"
        placeholder="Filter by name"
        value={value}
        onChange={handleChange}
        onFocusRows={onFocusRows}
        problem={null}
      />
      <QuickFilters presets={[{ label: 'Behind', filter: 'lag:>0' }]} value={value} onChange={handleChange} />
    </>
  )
}

beforeEach(() => {
  onChange.mockClear()
  onFocusRows.mockClear()
})

describe('ListFilter', () => {
  it('applies the filter while the user types, and turns each word into a chip', async () => {
    const screen = await renderWidget(<TopicFilter />)
    const input = screen.getByRole('textbox', { name: 'Filter topics' })
    await userEvent.type(input, 'rf:3 "a b" or')
    expect(onChange).toHaveBeenCalledWith('rf:3 "a b" o')
    expect(onChange.mock.lastCall).toEqual(['rf:3 "a b" or'])
    await expect.element(input).toHaveValue('or')
    await expect.element(screen.getByRole('button', { name: 'Remove "a b"' })).toBeVisible()
    await userEvent.keyboard('{Enter}')
    expect(onFocusRows).toHaveBeenCalledOnce()
    await expect.element(input).toHaveValue('')
    expect(onChange.mock.lastCall).toEqual(['rf:3 "a b" or'])
  })

  it('removes the last chip on Backspace, and lets the user edit a chip by clicking it', async () => {
    const screen = await renderWidget(<TopicFilter initial="rf:3 size:>1GB" />)
    const input = screen.getByRole('textbox', { name: 'Filter topics' })
    await input.click()
    await userEvent.keyboard('{Backspace}')
    expect(onChange.mock.lastCall).toEqual(['rf:3'])
    await screen.getByTitle('rf:3. Click to edit this condition.').click()
    await expect.element(input).toHaveValue('rf:3')
    await userEvent.keyboard('{Backspace}2')
    expect(onChange.mock.lastCall).toEqual(['rf:2'])
  })

  it('adds the conditions of a quick filter on the first click and removes them on the second click', async () => {
    const screen = await renderWidget(<TopicFilter initial="orders" />)
    const behindButton = screen.getByRole('button', { name: 'Behind' })
    await behindButton.click()
    expect(onChange.mock.lastCall).toEqual(['orders lag:>0'])
    await expect.element(behindButton).toHaveAttribute('aria-pressed', 'true')
    await behindButton.click()
    expect(onChange.mock.lastCall).toEqual(['orders'])
  })

  it('shows the match count of each condition, and removes a condition', async () => {
    const screen = await renderWidget(
      <ConditionCounts value="rf:3 orders" onChange={onChange} countMatchingRows={({ length }) => length} />,
    )
    await expect.element(screen.getByRole('list')).toHaveTextContent('rf:34Removeorders6Remove')
    await screen.getByRole('button', { name: 'Remove condition rf:3' }).click()
    expect(onChange.mock.lastCall).toEqual(['orders'])
  })
})
