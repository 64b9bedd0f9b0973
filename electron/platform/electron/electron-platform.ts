/** Implements `Platform` (notifications, secret encryption and external links) with Electron. */
import { dialog, Notification, shell } from 'electron'
import type { Platform } from '../platform.ts'
import { readVersion } from '../version.ts'
import { createKeychainCipher } from './keychain-cipher.ts'

export function createElectronPlatform(dataDirectory: string): Platform {
  return {
    host: 'electron',
    version: readVersion(),
    electronVersion: process.versions['electron'] ?? null,
    dataDirectory,
    notice: null,
    notify: (notification) => {
      if (Notification.isSupported()) new Notification(notification).show()
    },
    secretCipher: createKeychainCipher(dataDirectory),
    desktop: {
      chooseFolder: async (current) => {
        const { filePaths } = await dialog.showOpenDialog({
          properties: ['openDirectory', 'createDirectory'],
          ...(current === '' ? {} : { defaultPath: current }),
        })
        return filePaths[0] ?? null
      },
      showFile: (filePath) => shell.showItemInFolder(filePath),
    },
    openExternal: async (url) => {
      await shell.openExternal(url)
      return true
    },
  }
}
