import { useState } from 'react'
import { describe, expect, it, vi } from 'vitest'
import { userEvent } from 'vitest/browser'
import { renderWidget } from '../../testing/render-widget.tsx'
import { FilterBox } from './filter-box.tsx'

const onChange = vi.fn()

function TopicFilter({ initial = '' }: { readonly initial?: string }) {
  const [value, setValue] = useState(initial)
  onChange.mockImplementation(setValue)
  return <FilterBox label="Filter topics" value={value} onChange={onChange} />
}

describe('FilterBox', () => {
  it('calls onChange immediately after each key press', async () => {
    const screen = await renderWidget(<TopicFilter />)
    onChange.mockClear()
    await userEvent.type(screen.getByRole('textbox'), 'ord')
    expect(onChange.mock.calls).toEqual([['o'], ['or'], ['ord']])
  })

  it('clears the text when the user presses Escape or clicks the clear button', async () => {
    const screen = await renderWidget(<TopicFilter initial="orders" />)
    const input = screen.getByRole('textbox', { name: 'Filter topics' })
    await input.click()
    await userEvent.keyboard('{Escape}')
    await expect.element(input).toHaveValue('')
    await userEvent.keyboard('a')
    await screen.getByRole('button', { name: 'Clear filter' }).click()
    await expect.element(input).toHaveValue('')
    await expect.element(input).toHaveFocus()
  })

  it('calls onFocusRows when the user presses the down arrow', async () => {
    const onFocusRows = vi.fn()
    const screen = await renderWidget(
      <FilterBox label="Filter topics" value="" onChange={() => {}} onFocusRows={onFocusRows} />,
    )
    await screen.getByRole('textbox').click()
    await userEvent.keyboard('{ArrowDown}')
    expect(onFocusRows).toHaveBeenCalledOnce()
  })

  it('announces a filter error to screen readers', async () => {
    const screen = await renderWidget(
      <FilterBox label="Filter groups" value="lag:x" onChange={() => {}} problem="lag needs a number." />,
    )
    await expect.element(screen.getByRole('status')).toHaveTextContent('lag needs a number.')
  })
})
