/** Tells each system that Loupe opens `loupe://` links and `.loupe` files. Windows gets its links from `links.nsh`. */
import { LINK_SCHEME } from '#logic/app-links'
import { APP_ID } from '../../electron/platform/app-id.ts'

export const LINK_PROTOCOL = { name: 'Loupe link', schemes: [LINK_SCHEME] }

/** On Windows, `name` is the key of the file type in the registry. */
export const FILE_ASSOCIATION = {
  ext: 'loupe',
  name: 'Loupe.Copy',
  description: 'Loupe exact copy',
  mimeType: 'application/x-loupe',
}

const MAC_TYPE_ID = `${APP_ID}.copy`

/** Entries of `Info.plist`. */
export const MAC_FILE_TYPE = {
  CFBundleDocumentTypes: [
    {
      CFBundleTypeName: FILE_ASSOCIATION.description,
      CFBundleTypeRole: 'Viewer',
      LSHandlerRank: 'Owner',
      LSItemContentTypes: [MAC_TYPE_ID],
    },
  ],
  UTExportedTypeDeclarations: [
    {
      UTTypeIdentifier: MAC_TYPE_ID,
      UTTypeDescription: FILE_ASSOCIATION.description,
      UTTypeConformsTo: ['public.data'],
      UTTypeTagSpecification: { 'public.filename-extension': [FILE_ASSOCIATION.ext] },
    },
  ],
}
