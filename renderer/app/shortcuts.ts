import { isLetterKey, isTyping } from '../lib/keys.ts'
/** The list of keyboard shortcuts for the help dialog. */
export interface Shortcut {
  readonly keys: string
  readonly description: string
}

export interface ShortcutGroup {
  readonly title: string
  readonly shortcuts: readonly Shortcut[]
}

export const SHORTCUTS: readonly ShortcutGroup[] = [
  {
    title: 'Anywhere',
    shortcuts: [
      { keys: 'mod+k', description: 'Go to a topic, group or page; type > for actions' },
      { keys: '/', description: 'Focus the filter' },
      { keys: 'F1', description: 'Open the guide for this page' },
      { keys: '?', description: 'Show keyboard shortcuts' },
      { keys: 'mod+b', description: 'Collapse or expand the side bar' },
      { keys: 'mod+i', description: 'Open or close the inspector' },
      { keys: 'mod+j', description: 'Open activity and jobs' },
      { keys: 'mod+,', description: 'Open the settings' },
      { keys: 'mod+shift+n', description: 'Add a connection (in the desktop app)' },
      { keys: 'mod+shift+p', description: 'Open or close staged changes' },
      { keys: 'mod+shift+h', description: 'Mask sensitive data, for example to share the screen' },
      { keys: 'Esc', description: 'Close or go back one level' },
    ],
  },
  {
    title: 'Messages',
    shortcuts: [
      { keys: 'mod+Enter', description: 'Search all records in the selected range, or produce the record' },
      { keys: 'mod+.', description: 'Stop the search, the live tail or the produce run' },
      { keys: 'Home', description: 'Show the newest records of the live tail' },
    ],
  },
  {
    title: 'Records table',
    shortcuts: [
      { keys: '→', description: 'Select a cell (also ←). Shift with an arrow key selects several cells' },
      { keys: 'mod+a', description: 'Select all cells' },
      { keys: 'mod+c', description: 'Copy the selected cells for a spreadsheet' },
      { keys: 'alt+↓', description: 'Open the column menu' },
      { keys: 'alt+Enter', description: 'Exclude a value in the column menu' },
    ],
  },
  {
    title: 'An open record',
    shortcuts: [
      { keys: 'mod+f', description: 'Find a name or a value; Enter goes to the next match' },
      { keys: 'F', description: 'Use the whole page, or show the list too' },
    ],
  },
  {
    title: 'Editors',
    shortcuts: [
      { keys: 'mod+Enter', description: 'Run the SQL query' },
      { keys: 'mod+s', description: 'Save the SQL query' },
      { keys: 'mod+.', description: 'Apply the suggested fix to a schema' },
    ],
  },
  {
    title: 'Dry run',
    shortcuts: [
      { keys: 'F10', description: 'Step' },
      { keys: 'shift+F10', description: 'Step back' },
      { keys: 'alt+F10', description: 'Go to the next record' },
      { keys: 'F8', description: 'Continue to a breakpoint' },
    ],
  },
  {
    title: 'Data flow',
    shortcuts: [
      { keys: 'T', description: 'Trace a key or header value' },
      { keys: '→', description: 'Follow an edge; also ←. ↑ and ↓ move within the column' },
      { keys: 'F', description: 'Show only what is upstream and downstream of the node' },
      { keys: '0', description: 'Fit the map; + and - zoom' },
    ],
  },
  {
    title: 'Tabs',
    shortcuts: [
      { keys: 'mod+w', description: 'Close the tab' },
      { keys: 'alt+w', description: 'Close the tab (in a browser)' },
      { keys: 'mod+shift+t', description: 'Reopen the last closed tab' },
      { keys: 'alt+1', description: 'Go to the first tab; use 2 to 9 for the other tabs' },
    ],
  },
  {
    title: 'In a grid',
    shortcuts: [
      { keys: '↑', description: 'Move to another row; also ↓, Page Up, Page Down, Home and End' },
      { keys: 'Enter', description: 'Open' },
      { keys: 'Space', description: 'Show details in the inspector' },
      { keys: 'X', description: 'Select the row; Shift with ↑ or ↓ selects several rows' },
      { keys: 'mod+a', description: 'Select all' },
      { keys: 'mod+c', description: 'Copy the name or value' },
      { keys: 'shift+F10', description: 'Open the row menu' },
    ],
  },
]

/**
 * Returns whether the event matches a shortcut such as `mod+k`. `mod` is Ctrl or Cmd. A letter is the one that the
 * user's keyboard layout prints on the key, wherever that key is.
 */
export function matchesShortcut(event: KeyboardEvent, keys: string): boolean {
  const keyNames = keys.split('+')
  const key = keyNames.at(-1) ?? ''
  const requiresMod = keyNames.includes('mod')
  if (requiresMod !== (event.ctrlKey || event.metaKey)) return false
  if (keyNames.includes('alt') !== event.altKey) return false
  if (keyNames.includes('shift') !== event.shiftKey && /^[a-z0-9]$/i.test(key)) return false
  if (event.key.toLowerCase() === key.toLowerCase()) return true
  // On a Mac, Option types characters: Option+8 is `{` on a German keyboard.
  if (event.altKey && isTyping(event)) return false
  if (/^\d$/.test(key)) return event.code === `Digit${key}`
  return /^[a-z]$/.test(key) && isLetterKey(event, key)
}
