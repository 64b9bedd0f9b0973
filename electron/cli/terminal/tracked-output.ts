/**
 * Writes to stdout, and tells how much of it has arrived. A write to a pipe succeeds although its reader may end without
 * reading it, as `head` does. So bytes count only when more than a pipe holds has followed, or when the reader has
 * outlived them: the last byte is held back for a moment, and writing it fails if the reader has ended.
 */
import fs from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import { KIB } from '#broker/base/units'
import type { Terminal } from './terminal.ts'

/** More than a pipe (64 KiB on Linux) or a local socket (208 KiB) holds, with the buffer of its reader. */
const PIPE_BYTES = 512 * KIB
/** The time that a reader gets to end. */
const HOLD_MS = 200

export class TrackedOutput {
  /** The bytes that were passed to `write`. */
  sentBytes = 0
  arrivedBytes = 0
  readonly #terminal: Terminal
  readonly #isPipe: boolean
  #heldByte: Buffer | null = null
  #heldAtMs = 0
  #isBroken = false

  constructor(terminal: Terminal) {
    const stats = fs.fstatSync(process.stdout.fd)
    this.#terminal = terminal
    this.#isPipe = !stats.isFile() && !stats.isCharacterDevice()
  }

  async write(text: string | Buffer): Promise<void> {
    if (text.length === 0) return
    const bytes = Buffer.concat([this.#heldByte ?? Buffer.alloc(0), Buffer.from(text)])
    this.sentBytes += Buffer.byteLength(text)
    this.#heldByte = this.#isPipe ? bytes.subarray(-1) : null
    if (await this.#send(this.#isPipe ? bytes.subarray(0, -1) : bytes))
      this.arrivedBytes = Math.max(this.arrivedBytes, this.sentBytes - (this.#isPipe ? PIPE_BYTES : 0))
    this.#heldAtMs = performance.now()
  }

  /** Completes the last record if nothing has followed it for a while. */
  async releaseIfDue(): Promise<void> {
    if (performance.now() - this.#heldAtMs >= HOLD_MS) await this.#release()
  }

  /** Counts all bytes if the reader is still there. For the end, and for a moment at which no records wait. */
  async settle(): Promise<void> {
    const { signal } = this.#terminal
    const isHolding = this.#heldByte !== null
    // Ctrl-C ends the reader too, so only a later write proves anything.
    if (isHolding)
      await sleep(signal.aborted ? HOLD_MS : Math.max(0, this.#heldAtMs + HOLD_MS - performance.now()))
    await this.#release()
    if (!this.#isBroken && (isHolding || !signal.aborted)) this.arrivedBytes = this.sentBytes
  }

  async #release(): Promise<void> {
    const byte = this.#heldByte
    this.#heldByte = null
    if (byte !== null) await this.#send(byte)
  }

  async #send(bytes: Buffer): Promise<boolean> {
    this.#isBroken ||= !(await this.#terminal.write(bytes))
    return !this.#isBroken
  }
}
