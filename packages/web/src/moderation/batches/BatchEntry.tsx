/** One batch: its latest action, and after an undo or a deletion also the suspension that it began with. */
import { laterActions } from "@rookery/domain/moderation/Batches"
import type { ReactNode } from "react"
import { Entry } from "../../signUp/Parts.tsx"
import { useTexts } from "../../words/Areas.ts"
import { admin } from "../../words/en/admin.ts"
import * as Times from "../../words/Times.ts"
import { useLocale } from "../../words/Words.ts"
import { type Batch, skippedBy } from "./Queries.ts"

export const BatchEntry = ({ batch, children }: { readonly batch: Batch; readonly children: ReactNode }): ReactNode => {
  const { code } = useLocale()
  const texts = useTexts("admin", admin).batches
  const { action, actionAt, actionReason, byUsername, changed, createdAt, createdByUsername, reason } = batch
  // A front of the previous release sends no `actionAt`.
  const timeOf = (time: string | undefined): string => Times.full(Date.parse(time ?? createdAt), code)
  const skipped = skippedBy(batch)
  const facts = [skipped > 0 && texts.skipped(skipped), byUsername && `@${byUsername}`, timeOf(actionAt)]
  const suspension = laterActions.some((later) => later === action) && (
    <>
      {texts.suspendedOn(timeOf(createdAt))}
      {createdByUsername && (
        <>
          {" · "}
          <bdi>@{createdByUsername}</bdi>
        </>
      )}
      {reason && (
        <>
          {" · "}
          <bdi>{reason}</bdi>
        </>
      )}
    </>
  )
  return (
    <Entry title={texts.results[action](changed)} text={actionReason} facts={facts} note={suspension}>{children}</Entry>
  )
}
