/** When the last complete backup was written. One that has failed or is overdue is among the problems. */
import type { ReactNode } from "react"
import { useWaiting } from "../admin/Waiting.ts"
import { FullTime } from "../parts/Time.tsx"
import { useTexts } from "../words/Areas.ts"
import { admin } from "../words/en/admin.ts"

export const LastBackup = (): ReactNode => {
  const { lastBackup: texts } = useTexts("admin", admin)
  const at = useWaiting().data?.lastBackupAt
  return at !== undefined && (
    <p className="admin-backup">
      <strong>{texts.title}</strong>
      {at === null ? <span>{texts.none}</span> : <FullTime at={at} />}
    </p>
  )
}
