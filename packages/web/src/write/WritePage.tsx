/**
 * The page for writing, as a dialog over the page before. `reply`, `quote`, `edit` and `scheduled` in its address name
 * a post, and `group` a group; `text`, `title` and `url` are what another app shares. With `visibility=direct`, it starts a message.
 */
import { useQuery, useQueryClient } from "@tanstack/react-query"
import { type ReactNode, useState } from "react"
import { useApi } from "../api/ApiContext.ts"
import { isId } from "../api/Ids.ts"
import { type SignedIn, useMe } from "../auth/Accounts.ts"
import { leave } from "../navigation/History.ts"
import { isMissing } from "../navigation/MissingPage.tsx"
import type { PageProps } from "../navigation/Page.ts"
import { Empty, Failed, Loading } from "../parts/States.tsx"
import { isServer } from "../Platform.ts"
import { logInPath } from "../posts/Addresses.ts"
import { useWords } from "../words/Words.ts"
import { Composer } from "./Composer.tsx"
import { type Draft, empty, replyTo } from "./drafts/Draft.ts"
import { keyOf, load, save } from "./drafts/StoredDrafts.ts"
import { editedQuery, parentQuery, rescheduledQuery, useHasSettings } from "./Queries.ts"
import { WriteDialog } from "./WriteDialog.tsx"

/** Names of the query's fields that say what the draft is for. `again` tells drafts of deleted posts from new ones. */
const targetFields = ["reply", "quote", "edit", "scheduled", "again", "visibility", "group"]

const targetOf = (query: URLSearchParams): string =>
  new URLSearchParams(targetFields.flatMap((name) => query.has(name) ? [[name, query.get(name)!]] : [])).toString()

/** Adds what another app shares to the draft. A draft from earlier stays above it. */
const addShared = (query: URLSearchParams, key: string): void => {
  const shared = ["title", "text", "url"].map((name) => query.get(name)?.trim() ?? "").filter((text) => text !== "")
    .join("\n")
  if (shared === "") return
  const draft = load(localStorage, key)?.draft ?? empty
  if (draft.text.includes(shared)) return
  save(localStorage, key, {
    draft: { ...draft, text: draft.text.trim() === "" ? shared : `${draft.text.trimEnd()}\n\n${shared}` },
    at: Date.now()
  })
}

const unlessGone = <T,>({ error }: { readonly error: unknown }, value: T): T | undefined =>
  isMissing(error) ? undefined : value

interface StartProps {
  readonly me: SignedIn
  readonly query: URLSearchParams
}

/** Reads what the draft starts with, and then shows the form. */
const Start = ({ me, query }: StartProps): ReactNode => {
  const words = useWords()
  const api = useApi()
  const queries = useQueryClient()
  const [target] = useState(() => targetOf(query))
  const [draftKey] = useState(() => {
    const key = keyOf(me.id, target)
    addShared(query, key)
    return key
  })
  const [reply, quote, edit, scheduled, group] = ["reply", "quote", "edit", "scheduled", "group"].map((name) =>
    query.get(name) ?? ""
  )
    .map((id) => isId(id) ? id : undefined)
  const [parentOptions] = useState(() => parentQuery(api, queries, reply ?? ""))
  const parent = useQuery({ ...parentOptions, enabled: reply !== undefined })
  const edited = useQuery({ ...editedQuery(api, edit ?? ""), enabled: edit !== undefined })
  const rescheduled = useQuery({ ...rescheduledQuery(api, scheduled ?? ""), enabled: scheduled !== undefined })
  const hasSettings = useHasSettings()
  const [start, setStart] = useState<Draft>()
  const wanted = [reply !== undefined && parent, edit !== undefined && edited, scheduled !== undefined && rescheduled]
    .filter((one) => one !== false)
  const isTargetGone = wanted.some(({ error }) => isMissing(error))
  // The author's text must stay within reach if its target is gone.
  const hasText = start !== undefined || load(localStorage, draftKey) !== undefined ||
    (scheduled !== undefined && !rescheduled.isError)
  const needed = wanted.filter(({ error }) => !hasText || !isMissing(error))
  const failed = needed.find(({ data, isError }) => isError && data === undefined)
  if (failed !== undefined) {
    return (
      <Failed
        message={isMissing(failed.error) ? words.write.parentMissing : words.notLoaded}
        onRetry={() => void failed.refetch()}
      />
    )
  }
  if (needed.some(({ data }) => data === undefined)) return <Loading />
  if (start === undefined) {
    if (!hasSettings) return <Loading />
    // Later answers must not change the draft under the author's hands.
    const blank = query.get("visibility") === "direct"
      ? { ...empty, visibility: "direct" as const }
      : { ...empty, quote, group }
    setStart(edited.data ?? rescheduled.data ?? (parent.data === undefined ? blank : replyTo(parent.data, me.acct)))
    return null
  }
  return (
    <Composer
      me={me}
      start={start}
      target={{
        replyTo: unlessGone(parent, reply),
        edit: unlessGone(edited, edit),
        scheduled: unlessGone(rescheduled, scheduled)
      }}
      isTargetGone={isTargetGone}
      address={`/write?${target}`}
      draftKey={draftKey}
      parent={unlessGone(parent, parent.data)}
    />
  )
}

const Page = ({ query }: { readonly query: URLSearchParams }): ReactNode => {
  const words = useWords().write
  const me = useMe()
  return (
    <WriteDialog label={words.title} onClose={leave}>
      {me === undefined
        ? (
          <Empty title={words.logInFirst}>
            <a className="button button-main" href={logInPath(`/write?${query}`)}>{words.logInFirst}</a>
          </Empty>
        )
        : <Start me={me} query={query} />}
    </WriteDialog>
  )
}

export default function WritePage({ query }: PageProps): ReactNode {
  return isServer ? null : <Page query={query} />
}
