/**
 * Writes to stdout, and tells how much of it has arrived. A write to a pipe succeeds although its reader may end without
 * reading it. So bytes count only after they have left the pipe. A reader such as `head` also drops bytes that it has
 * read, so it must either read far beyond them, or outlive them: the last byte is held back until it has done so.
 */
import fs from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import { KIB, waitUntil } from '#broker/base'
import { systemRuntime } from '#broker/system'
import { openPipeGauge, type PipeGauge } from './open-pipe-gauge.ts'
import type { Terminal } from './terminal.ts'

/** More than the buffer of a reader, together with a pipe (64 KiB) or a socket (208 KiB) that cannot be measured. */
const READ_AHEAD_BYTES = 512 * KIB
/** The time that a reader gets to end. */
const HOLD_MS = 200
const POLL_INTERVALS = { intervalMs: 2, maxIntervalMs: 100 }

export class TrackedOutput {
  /** The bytes that were passed to `write`. */
  sentBytes = 0
  arrivedBytes = 0
  readonly #terminal: Terminal
  /** Null for a file or a terminal. */
  readonly #measurePipe: PipeGauge | null = null
  #heldByte: Buffer | null = null
  #heldAtMs = 0
  #isBroken = false

  constructor(terminal: Terminal) {
    const stats = fs.fstatSync(process.stdout.fd)
    this.#terminal = terminal
    if (stats.isFile() || stats.isCharacterDevice()) return
    // macOS reports the unread bytes as the size of a pipe, and other systems report 0. Ctrl-C ends the reader too, so only a later write proves anything.
    const readSize = () =>
      terminal.signal.aborted && this.#heldByte === null ? null : fs.fstatSync(process.stdout.fd).size
    this.#measurePipe = openPipeGauge(process.stdout.fd, stats.isSocket()) ?? readSize
  }

  async write(text: string | Buffer): Promise<void> {
    if (text.length === 0) return
    const isPipe = this.#measurePipe !== null
    const bytes = Buffer.concat([this.#heldByte ?? Buffer.alloc(0), Buffer.from(text)])
    this.sentBytes += Buffer.byteLength(text)
    this.#heldByte = isPipe ? bytes.subarray(-1) : null
    if (await this.#send(isPipe ? bytes.subarray(0, -1) : bytes)) {
      const pendingBytes = isPipe ? READ_AHEAD_BYTES + (this.#measurePipe?.() ?? this.sentBytes) : 0
      this.arrivedBytes = Math.max(this.arrivedBytes, this.sentBytes - pendingBytes)
    }
    this.#heldAtMs = performance.now()
  }

  /** Completes the last record if nothing has followed it for a while. */
  async releaseIfDue(): Promise<void> {
    if (performance.now() - this.#heldAtMs >= HOLD_MS) await this.#release()
  }

  /**
   * Counts all bytes if the reader takes them, and is still there a moment later. For the end, and for a moment at which
   * no records wait. Gives up if the reader takes nothing for `timeoutMs`.
   */
  async settle(timeoutMs: number): Promise<void> {
    const measure = this.#measurePipe
    if (measure === null || this.arrivedBytes === this.sentBytes) return
    const isStopped = () => this.#terminal.signal.aborted
    const limits = { ...POLL_INTERVALS, clock: systemRuntime.clock, timeoutMs }
    for (let unreadBytes = measure(); unreadBytes && !isStopped(); unreadBytes = measure())
      if (!(await waitUntil(() => measure() !== unreadBytes || isStopped(), limits))) break
    const isEmpty = measure() === 0
    if (isEmpty) await sleep(HOLD_MS)
    const hasOutlived = isEmpty && measure() === 0
    await this.#release()
    if (hasOutlived && !this.#isBroken) this.arrivedBytes = this.sentBytes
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
