/** The pages of the manual. They are bundled, so they work offline, and are loaded at their first use. */
const TEXTS = import.meta.glob<string>(
  ['../../../docs/*.md', '../../../docs/{guides,reference,internals}/*.md'],
  { query: '?raw', import: 'default', eager: true },
)

/** An id is the path inside `docs/`, with a dot for the slash: `guides.copy`. */
export const GUIDES = Object.entries(TEXTS).map(([path, source]) => {
  const [heading = '', title = path] = /^# (.*)$/m.exec(source) ?? []
  const id = path.replace(/^.*docs\/|\.md$/g, '').replace('/', '.')
  return { id, title: title.replaceAll('`', ''), text: source.replace(heading, '') }
})
