export { ChangesButton } from './changes-button.tsx'
export { ChangesPanel } from './changes-panel.tsx'
export { useIsChangesPanelVisible } from './use-apply-results.ts'
