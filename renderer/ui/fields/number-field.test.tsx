import { useState } from 'react'
import { expect, it, vi } from 'vitest'
import { page, userEvent } from 'vitest/browser'
import { createStore, useStore } from '../../lib/create-store.ts'
import { renderWidget } from '../../testing/render-widget.tsx'
import { Button } from '../button.tsx'
import { NumberField } from './number-field.tsx'

const field = page.getByRole('textbox')

function Form({ onSubmit }: { readonly onSubmit: (value: number) => void }) {
  const [value, setValue] = useState(50)
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault()
        onSubmit(value)
      }}
    >
      <NumberField label="Rate" isRequired min={1} max={20_000} value={value} onChange={setValue} />
      <Button type="submit">Start</Button>
      <Button onClick={() => setValue(7)}>Preset</Button>
    </form>
  )
}

it.each([
  { keys: '1,000', value: 1_000 },
  { keys: '10k', value: 10_000 },
  { keys: '4{ArrowUp}', value: 5 },
  ...['1.5', '1e3', 'two', '0', '30000', '{Backspace}'].map((keys) => ({ keys, value: null })),
])('submits $value after $keys', async ({ keys, value }) => {
  const onSubmit = vi.fn()
  await renderWidget(<Form onSubmit={onSubmit} />)
  await field.tripleClick()
  await userEvent.keyboard(`${keys}{Enter}`)
  if (value === null) {
    await expect.element(field).toHaveAccessibleDescription('Enter a whole number from 1 to 20,000.')
    await expect.element(page.getByRole('button', { name: 'Start' })).toBeDisabled()
  }
  expect(onSubmit.mock.calls).toEqual(value === null ? [] : [[value]])
  await page.getByText('Preset').click()
  await expect.element(field).toHaveValue('7')
  await expect.element(page.getByRole('button', { name: 'Start' })).toBeEnabled()
})

it('saves only complete entries, even if a late response arrives or the page is left', async () => {
  const onChange = vi.fn()
  const saved = createStore(1)
  const Setting = () => <NumberField waitsForEnter value={useStore(saved)} onChange={onChange} />
  const screen = await renderWidget(<Setting />)
  await field.tripleClick()
  await userEvent.keyboard('35')
  saved.set(2)
  await userEvent.keyboard('00{Enter}')
  await field.fill('9')
  await userEvent.keyboard('{Escape}{Tab}')
  await field.fill('500000')
  await screen.unmount()
  expect(onChange.mock.calls).toEqual([[3_500], [500_000]])
})
