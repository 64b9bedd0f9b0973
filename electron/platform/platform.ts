/** Operating system integration. Services use this interface instead of Electron. */
import type { OpenRequest } from '#contract/app/system'

/** Holds the newest request to show a link, a file or alerts, until the UI takes it. */
export interface OpenRequests {
  /** Also brings the window to the front. */
  open(request: OpenRequest): void
  take(): OpenRequest | null
  onChange(listener: () => void): () => void
}

/** Encrypts the passwords of connections. */
export interface SecretCipher {
  /** Missing if the key is always in a file. */
  hasKeychain?(): Promise<boolean>
  /** Returns text that `decrypt` can read on this machine. */
  encrypt(secret: string): Promise<string>
  /** Rejects if the text was encrypted with another key. Calls `onOutdated` if the secret should be encrypted again. */
  decrypt(text: string, onOutdated?: () => void): Promise<string>
}

export interface Platform {
  readonly host: 'electron' | 'http'
  readonly version: string
  /** Null outside Electron. */
  readonly electronVersion: string | null
  /** Absolute path of the data directory. The directory has already been created. */
  readonly dataDirectory: string
  /** A sentence about a missing feature, for example why there is no window. Null if there is nothing to report. */
  readonly notice: string | null
  readonly secretCipher: SecretCipher
  /** Shows a desktop notification. A click on it opens the alerts of the connection. Null outside Electron. */
  readonly notify:
    | ((notification: {
        readonly title: string
        readonly body: string
        readonly connectionId: string
      }) => void)
    | null
  /** Missing outside Electron. */
  readonly openRequests?: OpenRequests
  /** The folder picker and the file manager of the operating system. Missing outside Electron. */
  readonly desktop?: {
    /** Returns null if the user cancels. */
    chooseFolder(current: string): Promise<string | null>
    showFile(filePath: string): void
  }
}
