import { expect, it } from 'vitest'
import { renderWidget } from '../../testing/render-widget.tsx'
import { ChangeLine } from './change-line.tsx'
import './changes.css'

const PREVIEW = {
  target: 'acl',
  action: 'Create ACL',
  objectName: 'User:*',
  property: 'All on cluster',
  before: null,
  after: 'Deny',
  consequence: '',
  isPermanent: false,
  command: '',
  caveats: [],
  problem: null,
}

it.each([null, 'bad'] as const)('shows all of a long note with the tone %s', async (tone) => {
  const note = 'This locks everyone out. '.repeat(20)
  const { container } = await renderWidget(
    <ChangeLine preview={PREVIEW} leadingContent={<span />} note={note} tone={tone} />,
  )
  const element = container.querySelector('.change-line-note') ?? expect.unreachable()
  expect(element.clientWidth).toBeGreaterThan(0)
  expect(element.scrollWidth).toBeLessThanOrEqual(element.clientWidth)
})

it('says what the number of a deleted topic counts', async () => {
  const preview = { ...PREVIEW, action: 'Delete topic', property: 'records', before: '12', after: null }
  const { container } = await renderWidget(
    <ChangeLine preview={preview} leadingContent={<span />} note="" tone={null} />,
  )
  expect(container.textContent).toContain('records: 12 → none')
})
