/** Other apps know no comments, so a member chooses once whether their followers-only replies from there become such. */
import "../styles/forms.css"
import { useQuery } from "@tanstack/react-query"
import { type ReactNode, useEffect, useState } from "react"
import { useApi } from "../api/ApiContext.ts"
import { ownAccountQuery } from "../api/Queries.ts"
import { explainFailure } from "../parts/ExplainFailure.ts"
import { say } from "../parts/Messages.tsx"
import { Switch } from "../parts/Switch.tsx"
import { type OwnAccount, useSaveOwn } from "../settings/useOwnAccount.ts"
import { commentOfferKey } from "../StorageKeys.ts"
import { useWords } from "../words/Words.ts"
import { useAudienceTexts } from "./Texts.ts"

export const CommentSwitch = ({ own }: { readonly own: OwnAccount }): ReactNode => {
  const words = useWords()
  const texts = useAudienceTexts()
  const save = useSaveOwn()
  const set = (repliesAsComments: boolean): void =>
    void save({ source: { repliesAsComments } }).catch((error: unknown) => say(explainFailure(error, words)))
  return (
    <Switch label={texts.asComments} hint={texts.asCommentsHint} isOn={own.source.repliesAsComments} onChange={set} />
  )
}

const offeredKey = ({ id }: OwnAccount): string => `${commentOfferKey}-${id}`

/** Shows the setting in the composer, until the member has sent a comment from this browser. */
export const CommentOffer = ({ isSending }: { readonly isSending: boolean }): ReactNode => {
  // The composer has loaded it.
  const own = useQuery({ ...ownAccountQuery(useApi()), enabled: false }).data
  const [isDue] = useState(() =>
    own?.source.repliesAsComments === false && localStorage.getItem(offeredKey(own)) === null
  )
  useEffect(() => {
    try {
      if (isSending && own !== undefined) localStorage.setItem(offeredKey(own), "yes")
    } catch {
      // With a full storage, the next comment offers the setting again.
    }
  }, [isSending, own])
  return isDue && own !== undefined && (
    <div className="comment-offer">
      <CommentSwitch own={own} />
    </div>
  )
}
