/** Identifies the app to the operating system. Windows shows notifications only if the app and its shortcut agree on it. */
export const APP_ID = 'org.loupe.app'
