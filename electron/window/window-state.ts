/** Stores the position and the size of the window across app restarts. Read and write errors are ignored. */
import fs from 'node:fs'
import { z } from 'zod'

const WindowStateSchema = z.object({
  x: z.number().int().optional(),
  y: z.number().int().optional(),
  width: z.number().int().min(400).max(20_000),
  height: z.number().int().min(300).max(20_000),
  isMaximized: z.boolean(),
})
export type WindowState = z.infer<typeof WindowStateSchema>

const DEFAULT_STATE: WindowState = { width: 1_280, height: 800, isMaximized: false }

/** In pixels: so much of the title bar must lie on a display for the user to drag it. */
const GRIP = { width: 100, height: 30 }

type Area = Readonly<Record<'x' | 'y' | 'width' | 'height', number>>

/** Drops a position that no display shows any more, as after undocking. Electron then centres the window. */
export function placeOnDisplays({ x, y, width, height }: WindowState, areas: readonly Area[]): Partial<Area> {
  if (x !== undefined && y !== undefined) {
    const showsTitleBar = (area: Area) =>
      Math.min(x + width, area.x + area.width) - Math.max(x, area.x) >= GRIP.width &&
      y > area.y - GRIP.height &&
      y <= area.y + area.height - GRIP.height
    if (areas.some(showsTitleBar)) return { x, y, width, height }
  }
  return {
    width: Math.min(width, ...areas.map((area) => area.width)),
    height: Math.min(height, ...areas.map((area) => area.height)),
  }
}

export class WindowStateStore {
  readonly #file: string

  constructor(file: string) {
    this.#file = file
  }

  read(): WindowState {
    try {
      return WindowStateSchema.parse(JSON.parse(fs.readFileSync(this.#file, 'utf8')))
    } catch {
      return DEFAULT_STATE // The file does not exist yet, or cannot be read.
    }
  }

  write(state: WindowState): void {
    try {
      fs.writeFileSync(this.#file, JSON.stringify(state))
    } catch {
      // Ignore the error. The next start uses the last saved size, or the default size.
    }
  }
}
