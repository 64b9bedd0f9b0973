import { useLayoutEffect, useRef, useState } from 'react'
import { expect, it } from 'vitest'
import { page, userEvent } from 'vitest/browser'
import { renderWidget } from '../../testing/render-widget.tsx'
import { CodeEditor } from './code-editor.tsx'
import type { CodeEditorHandle } from './code-editor-props.ts'

const items = ['CLICKS', 'CLICKS_BY_DAY'].map((label) => ({ label, detail: '', insertText: label }))

function Editor() {
  const [text, setText] = useState('')
  const suggest = (_line: string, end: number) => ({ start: 0, end, items })
  return (
    <>
      <CodeEditor label="SQL" language="sql" height={200} value={text} onChange={setText} suggest={suggest} />
      <output>{JSON.stringify(text)}</output>
    </>
  )
}

it.each([
  { keys: '{Enter}', text: 'clicks\n' },
  { keys: '{Tab}', text: 'CLICKS' },
  { keys: '{ArrowDown}{Enter}', text: 'CLICKS_BY_DAY' },
])('has $text after $keys with open suggestions', { timeout: 60_000 }, async ({ keys, text }) => {
  await renderWidget(<Editor />)
  await page.getByRole('code').click({ timeout: 50_000 })
  await userEvent.keyboard('clicks')
  await expect.poll(() => document.querySelector('.suggest-widget.visible .focused')).not.toBeNull()
  await userEvent.keyboard(keys)
  await expect.element(page.getByText(JSON.stringify(text), { exact: true })).toBeVisible()
})

function ReplacingEditor() {
  const [text, setText] = useState('old')
  const editor = useRef<CodeEditorHandle>(null)
  useLayoutEffect(() => {
    if (text === 'new') editor.current?.insert('1')
  }, [text])
  return (
    <>
      <CodeEditor ref={editor} label="JSON" language="json" height={200} value={text} onChange={setText} />
      <button type="button" onClick={() => setText('new')}>
        Replace
      </button>
      <output>{JSON.stringify(text)}</output>
    </>
  )
}

it('applies a key to a text that has just been replaced', { timeout: 60_000 }, async () => {
  await renderWidget(<ReplacingEditor />)
  await page.getByRole('code').click({ timeout: 50_000 })
  await page.getByRole('button', { name: 'Replace' }).click()
  await expect.element(page.getByText('"1new"', { exact: true })).toBeVisible()
})
