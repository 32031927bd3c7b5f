/** Tells the server what time it is here, which ends a warning about its clock. */
import type { ReactNode } from "react"
import { useWaiting } from "../admin/Waiting.ts"
import { useAdmin } from "../api/Admin.ts"
import { explainFailure } from "../parts/ExplainFailure.ts"
import { say } from "../parts/Messages.tsx"
import { useWords } from "../words/Words.ts"

export const ConfirmClock = ({ label }: { readonly label: string }): ReactNode => {
  const words = useWords()
  const call = useAdmin()
  const isOwner = useWaiting().data?.shutOffWebhooks !== undefined
  const confirm = (): void =>
    void call("POST", "clock/confirm", { now: new Date().toISOString() }).catch((error: unknown) =>
      say(explainFailure(error, words))
    )
  return isOwner && (
    <p>
      <button type="button" className="button" onClick={confirm}>{label}</button>
    </p>
  )
}
