import { expect, it } from 'vitest'
import { incomplete } from '#contract/caveat'
import { listTraceSteps } from './trace-steps.ts'

it('does not call a topic searched in part because the login may not see all groups', () => {
  const hidden = incomplete('hidden', 'Groups can be hidden.', { subject: 'groups' })
  const topic = { records: [], readers: [], wasSearched: true }
  const { steps, marks } = listTraceSteps(
    [
      { ...topic, topic: 'whole', caveats: [hidden] },
      { ...topic, topic: 'large', caveats: [incomplete('limited', 'The budget is spent.'), hidden] },
    ],
    { nodes: [], edges: [] },
  )
  expect(steps).toMatchObject([{ name: 'large', text: 'Searched in part. The budget is spent.' }])
  expect([...marks.nodes.keys()]).toEqual(['topic:large'])
})
