/**
 * Shows what a program prints while it waits for the user, such as a device code. The program can run in any thread, so
 * its text travels over a channel that all threads of the process share.
 */
import { randomUUID } from 'node:crypto'
import path from 'node:path'
import { stripVTControlCharacters } from 'node:util'
import { BroadcastChannel } from 'node:worker_threads'
import { MINUTE_MS, SECOND_MS } from '../../base/index.ts'
import { Listeners } from '../../model/index.ts'
import { isLoginCancelled, markLoginCancelled, openCancelledLogins, toLoginKey } from './cancelled-logins.ts'

/** A device code of Microsoft Entra is valid for this long. */
export const LOGIN_TIMEOUT_MS = 15 * MINUTE_MS
/** A program that ends sooner has only printed a warning. */
const PROMPT_DELAY_MS = SECOND_MS
const MAX_PROMPT_CHARACTERS = 4_000
const MAX_PROMPTS = 20
const CHANNEL_NAME = 'loupe-login-prompts'

/** The text of a program that waits. */
export interface LoginPrompt {
  readonly id: string
  readonly program: string
  readonly text: string
}

type Message =
  | { readonly shown: LoginPrompt; readonly loginKey: number }
  | { readonly endedId: string }
  | { readonly cancelledId: string }

/** Publishes the log of one run of a program, until `end` is called. */
export class PromptReporter {
  readonly #id = randomUUID()
  readonly #program: string
  readonly #loginKey: number
  readonly #onCancel: () => void
  #channel: BroadcastChannel | null = null
  #delay: AbortSignal | null = null
  #text = ''

  constructor(command: readonly string[], onCancel: () => void) {
    this.#program = path.basename(command[0] ?? '')
    this.#loginKey = toLoginKey(command)
    this.#onCancel = onCancel
  }

  /** True once the user sees a text. The program then has `LOGIN_TIMEOUT_MS`. */
  get isShown(): boolean {
    return this.#channel !== null
  }

  /** Takes all that the program has printed on stderr so far. */
  update(log: string): void {
    this.#text = toPromptText(log)
    if (this.#text === '' || this.#delay !== null) return
    this.#delay = AbortSignal.timeout(PROMPT_DELAY_MS)
    this.#delay.addEventListener('abort', this.#publish)
  }

  end(): void {
    this.#delay?.removeEventListener('abort', this.#publish)
    this.#channel?.postMessage({ endedId: this.#id })
    this.#channel?.close()
    this.#channel = null
  }

  readonly #publish = (): void => {
    this.#delay = null
    // Several runs can wait for one login, and are cancelled together.
    if (isLoginCancelled(this.#loginKey)) return this.#onCancel()
    this.#channel ??= openChannel((message) => {
      if ('cancelledId' in message && (message.cancelledId === this.#id || isLoginCancelled(this.#loginKey)))
        this.#onCancel()
    })
    const shown = { id: this.#id, program: this.#program, text: this.#text }
    this.#channel.postMessage({ shown, loginKey: this.#loginKey })
  }
}

/** The prompts of all threads, from the creation of this object on. It does not keep the process alive. */
export class LoginPrompts {
  readonly #prompts = new Map<string, Extract<Message, { shown: LoginPrompt }>>()
  readonly #listeners = new Listeners()
  readonly #channel = openChannel((message) => {
    if (!('shown' in message))
      return this.#remove('endedId' in message ? message.endedId : message.cancelledId)
    if (this.#prompts.size < MAX_PROMPTS || this.#prompts.has(message.shown.id))
      this.#prompts.set(message.shown.id, message)
    this.#listeners.emit()
  })

  constructor() {
    openCancelledLogins()
  }

  list(): LoginPrompt[] {
    return [...this.#prompts.values()].map(({ shown }) => shown)
  }

  readonly onChange = this.#listeners.add

  /** Ends the program, and keeps it from starting again. This also removes the prompt of a thread that was terminated. */
  cancel(id: string): void {
    const loginKey = this.#prompts.get(id)?.loginKey
    if (loginKey !== undefined) markLoginCancelled(loginKey)
    this.#channel.postMessage({ cancelledId: id })
    this.#remove(id)
  }

  close(): void {
    this.#channel.close()
  }

  #remove(id: string): void {
    if (this.#prompts.delete(id)) this.#listeners.emit()
  }
}

function openChannel(receive: (message: Message) => void): BroadcastChannel {
  const channel = new BroadcastChannel(CHANNEL_NAME)
  channel.onmessage = ({ data }) => receive(data)
  return channel.unref()
}

/** Keeps addresses and codes whole, which an error message does not. Tokens and kubectl's trace lines are left out. */
function toPromptText(log: string): string {
  return stripVTControlCharacters(log)
    .replaceAll(/^[EIW]\d{4} .*/gm, '')
    .replaceAll(/\b(bearer +|(?:token|secret|password)["']?(?:=|: ?["']))[^\s&]+/gi, '$1…')
    .replaceAll(/\bey[\w-]{8,}\.[\w-]+\.[\w-]*/g, '…')
    .replaceAll(/[^\P{C}\n]/gu, '')
    .replaceAll(/(?<!\n)\n\s*\n/g, '\n')
    .trim()
    .slice(-MAX_PROMPT_CHARACTERS)
}
