/** The statements of earlier shells, the newest first. */
import fs from 'node:fs'
import path from 'node:path'
import { z } from 'zod'

export const MAX_HISTORY_ENTRIES = 500
const MAX_ENTRY_LENGTH = 10_000
const MAY_HAVE_SECRET = /\bconnector\b.*\bwith\b|^define\b|passw|secret|token|jaas|credential|user\.info/is

const HistoryFile = z.object({ version: z.literal(1), entries: z.array(z.string()) })

export function readHistory(file: string): string[] {
  try {
    return HistoryFile.parse(JSON.parse(fs.readFileSync(file, 'utf8'))).entries
  } catch {
    return [] // a shell works without its history
  }
}

/** Reads the file again, because another shell may have added to it. */
export function addToHistory(file: string, entry: string): void {
  if (entry.length > MAX_ENTRY_LENGTH || MAY_HAVE_SECRET.test(entry)) return
  const entries = [...new Set([entry, ...readHistory(file)])].slice(0, MAX_HISTORY_ENTRIES)
  fs.mkdirSync(path.dirname(file), { recursive: true, mode: 0o700 })
  fs.writeFileSync(file, JSON.stringify({ version: 1, entries }), { mode: 0o600 })
}
