/**
 * The examples in the manual of the last release. Each becomes a test against the current build, which passes if the example
 * works, or if it fails and `upgrade-steps.ts` lists it.
 */
import { execFileSync } from 'node:child_process'
import { describe, expect, it } from 'vitest'
import { skipUnless } from '#broker/testing/requirements'
import { hasCommit, ROOT } from '../git-history.ts'
import { RELEASE_COMMIT, UPGRADE_STEPS } from './upgrade-steps.ts'

const PAGE_PATH = /^(?:README|docs\/(?:tutorial|trust|glossary|(?:guides|reference)\/[\w-]+))\.md$/
/** These pages list Kafka's own names, or figures. */
const PAGE_WITHOUT_EXAMPLES = /\/(?:configs|connect-settings|errors|protocol|performance|compatibility)\.md$/
const BLOCK = /^ {0,8}```(\w{0,20})\n([^]*?)\n {0,8}```$/gm

export interface Example {
  /** The path without `docs/` and `.md`, such as `guides/sql`. */
  readonly page: string
  readonly text: string
}

/** An example is run, or only accepted by a parser or compiler. Of a name in a sentence, a test can only find that it exists. */
type Check = 'runs' | 'parses' | 'finds'

const git = (...args: string[]) => execFileSync('git', args, { cwd: ROOT, encoding: 'utf8' })

const PAGES: ReadonlyMap<string, string> = new Map(
  (hasCommit(RELEASE_COMMIT) ? git('ls-tree', '-r', '--name-only', RELEASE_COMMIT, 'README.md', 'docs') : '')
    .split('\n')
    .filter((file) => PAGE_PATH.test(file) && !PAGE_WITHOUT_EXAMPLES.test(file))
    .map((file) => [file.replace(/^docs\/|\.md$/g, ''), git('show', `${RELEASE_COMMIT}:${file}`)]),
)

export function readPage(page: string): string {
  return PAGES.get(page) ?? expect.fail(`the manual has no page ${page}`)
}

export function listBlocks(language: RegExp, pages: Iterable<string> = PAGES.keys()): Example[] {
  return [...pages].flatMap((page) =>
    [...readPage(page).matchAll(BLOCK)].flatMap(([, name = '', text = '']) =>
      language.test(name) ? [{ page, text }] : [],
    ),
  )
}

/** Returns the first block of a page in this language. */
export function readBlock(page: string, language: string): string {
  return listBlocks(new RegExp(`^${language}$`), [page])[0]?.text ?? expect.fail(`${page} has no ${language}`)
}

/** Returns the code inside sentences and tables. A text that is repeated counts once. */
export function listSpans(pattern: RegExp, pages: Iterable<string> = PAGES.keys()): Example[] {
  const spans = [...pages].flatMap((page) =>
    [
      ...readPage(page)
        .replaceAll(BLOCK, '')
        .matchAll(/`([^`\n]+)`/g),
    ].map(([, text = '']) => ({ page, text })),
  )
  return [
    ...new Map(spans.filter(({ text }) => pattern.test(text)).map((span) => [span.text, span])).values(),
  ]
}

export function describeManual(title: string, defineTests: () => void): void {
  if (PAGES.size === 0)
    it(title, skipUnless(false, `the history of the repository lacks the release ${RELEASE_COMMIT}`))
  else
    describe(title, skipUnless(process.platform !== 'win32', 'this test uses bash and signals'), defineTests)
}

export function itKeeps(check: Check, { page, text }: Example, task: () => unknown): void {
  const isListed = UPGRADE_STEPS.some(
    (each) => each.page === page && each.example === text && !(check === 'parses' && each.stillParses),
  )
  const title = `${page}: ${text.replaceAll(/\s+/g, ' ').slice(0, 150)}`
  if (!isListed)
    it(`${check} ${title}`, async () => {
      await task()
    })
  else
    it(`has an upgrade step for ${title}`, async () => {
      await expect(async () => task(), 'the example works, so it needs no upgrade step').rejects.toThrow()
    })
}
