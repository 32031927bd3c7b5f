/** Follows a hashtag, or ends that. */
import { useQuery, useQueryClient } from "@tanstack/react-query"
import type { ReactNode } from "react"
import { useApi } from "../api/ApiContext.ts"
import { tagQuery } from "../api/ListQueries.ts"
import { saveQuery } from "../api/Saving.ts"
import { useMe } from "../auth/Accounts.ts"
import { explainFailure } from "../parts/ExplainFailure.ts"
import { say } from "../parts/Messages.tsx"
import { logInPath } from "../posts/Addresses.ts"
import { catchUpWithFollow } from "../timelines/Followees.ts"
import { useWords } from "../words/Words.ts"

const Known = ({ tag }: { readonly tag: string }): ReactNode => {
  const words = useWords()
  const api = useApi()
  const queries = useQueryClient()
  const query = tagQuery(api, tag)
  const { data } = useQuery(query)
  if (data === undefined) return <span className="button placeholder" />
  const isOn = data.following
  const toggle = (): void => {
    const target = api.v1.tags.$select(encodeURIComponent(tag))
    saveQuery(queries, query.queryKey, { following: !isOn }, () => isOn ? target.unfollow() : target.follow()).then(
      () => catchUpWithFollow(api, queries),
      (error: unknown) => say(explainFailure(error, words))
    )
  }
  return (
    <button type="button" className={isOn ? "button" : "button button-main"} aria-pressed={isOn} onClick={toggle}>
      {isOn ? words.following : words.follow}
    </button>
  )
}

export const FollowTagButton = ({ tag }: { readonly tag: string }): ReactNode => {
  const words = useWords()
  const me = useMe()
  return me === undefined
    ? <a className="button" href={logInPath(`/tags/${encodeURIComponent(tag)}`)}>{words.follow}</a>
    : <Known tag={tag} />
}
