import { expect, it, vi } from 'vitest'
import { sampleFields } from '#logic/records/field-samples'
import { renderWithClient } from '../../testing/render-with-client.tsx'
import { useFilterInput } from './use-filter-input.ts'

it('finds the path of a column if Enter comes right after a paste', async () => {
  const onChange = vi.fn()
  const getSamples = () => sampleFields([{ value: { kind: 'json', text: '{"data":{"amount":5}}' } }])
  function Field() {
    const { text, setText, onKeyDown } = useFilterInput({
      conditions: [],
      predicate: '',
      getSamples,
      offersNewestSearch: true,
      isCaseSensitive: false,
      timeZone: 'UTC',
      onChange,
      onFocusRows: () => {},
    })
    return <input value={text} onChange={(event) => setText(event.target.value)} onKeyDown={onKeyDown} />
  }
  const input = (await renderWithClient(<Field />)).getByRole('textbox').element()
  // A busy browser delivers both events before any other task.
  Object.getOwnPropertyDescriptor(HTMLInputElement.prototype, 'value')?.set?.call(input, 'amount > 1')
  input.dispatchEvent(new InputEvent('input', { bubbles: true }))
  input.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter', bubbles: true }))
  expect(onChange.mock.calls).toMatchObject([[{ conditions: [{ target: { path: ['data', 'amount'] } }] }]])
})
