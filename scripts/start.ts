/** `npm start`: opens the app. */
import { launchApp } from '../electron/launcher/launch-app.ts'

launchApp(process.argv.slice(2))
