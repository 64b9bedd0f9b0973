/** Where Forge writes the app for this machine, and what it is called. */
import path from 'node:path'
import { root } from '../steps.ts'

/** On Linux, `loupe` is the name of the command line, and of GNOME's image viewer and its Debian package. */
export const LINUX_NAME = 'loupe-desktop'

export const OUTPUT_FOLDER = path.join(root, 'out')
export const APP_FOLDER = path.join(OUTPUT_FOLDER, `Loupe-${process.platform}-${process.arch}`)
export const INSTALLER_FOLDER = path.join(OUTPUT_FOLDER, 'installers')
export const ICON_FOLDER = path.join(root, 'resources/icons')
