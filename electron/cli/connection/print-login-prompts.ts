import type { Backend } from '../call.ts'
import type { Terminal } from '../terminal/terminal.ts'

/** Prints what login programs say while they wait for the user, each line once, until the client closes. */
export async function printLoginPrompts(client: Backend['client'], terminal: Terminal): Promise<void> {
  let printed = new Map<string, string>()
  try {
    for await (const prompts of client.system.watchLoginPrompts({}, { signal: terminal.signal })) {
      for (const { id, program, text } of prompts) {
        const previous = printed.get(id) ?? ''
        const news = (text.startsWith(previous) ? text.slice(previous.length) : text).trim()
        for (const line of news.split('\n').filter(Boolean)) terminal.note(`${program}: ${line}`)
      }
      printed = new Map(prompts.map(({ id, text }) => [id, text]))
    }
  } catch {
    // The stream ends with the command, which reports a lost app itself.
  }
}
