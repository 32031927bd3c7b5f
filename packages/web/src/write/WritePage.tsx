/**
 * The page for writing, as a dialog over the page before. `reply`, `quote`, `edit` and `scheduled` in its address name
 * a post. `group` or `visibility` is the audience to start with, or else `from` is the page that suggests one. `text`,
 * `title` and `url` are what another app shares.
 */
import { useQuery, useQueryClient } from "@tanstack/react-query"
import { type ReactNode, useState } from "react"
import { useApi } from "../api/ApiContext.ts"
import { isMissing } from "../api/Errors.ts"
import { isId } from "../api/Ids.ts"
import type { Visibility } from "../audience/Visibility.ts"
import { type SignedIn, useMe } from "../auth/Accounts.ts"
import { privateGroupOf } from "../groups/Group.ts"
import { useGroupTexts } from "../groups/Texts.ts"
import { leave } from "../navigation/History.ts"
import type { PageProps } from "../navigation/Page.ts"
import { Empty, Failed, Loading } from "../parts/States.tsx"
import { logInPath } from "../posts/Addresses.ts"
import { useQuoted } from "../quotes/DraftQuote.tsx"
import { useWords } from "../words/Words.ts"
import { Composer } from "./Composer.tsx"
import { useDefaults } from "./drafts/Defaults.ts"
import { type Draft, empty, replyTo, visibilities, visibilityOfReply } from "./drafts/Draft.ts"
import { keyOf, load, save } from "./drafts/StoredDrafts.ts"
import { editedQuery, parentQuery, rescheduledQuery, useHasSettings } from "./Queries.ts"
import { suggestedQuery } from "./Suggested.ts"
import { WriteDialog } from "./WriteDialog.tsx"

/** Names of the query's fields that say what the draft is for. `again` tells drafts of deleted posts from new ones. */
const targetFields = ["reply", "quote", "edit", "scheduled", "again", "visibility", "group"]

const targetOf = (query: URLSearchParams): string =>
  new URLSearchParams(targetFields.flatMap((name) => query.has(name) ? [[name, query.get(name)!]] : [])).toString()

/** Adds what another app shares to the draft. A draft from earlier stays above it. */
const addShared = (query: URLSearchParams, key: string, start: Draft): void => {
  const shared = ["title", "text", "url"].map((name) => query.get(name)?.trim() ?? "").filter((text) => text !== "")
    .join("\n")
  if (shared === "") return
  const draft = load(localStorage, key)?.draft ?? start
  if (draft.text.includes(shared)) return
  save(localStorage, key, {
    draft: { ...draft, text: draft.text.trim() === "" ? shared : `${draft.text.trimEnd()}\n\n${shared}` },
    at: Date.now()
  })
}

/** An address can ask for fewer readers than the author prefers, but not for more. */
const narrowed = (draft: Draft, asked: string | null, preferred: Visibility): Draft => {
  if (asked === "direct") return { ...draft, visibility: asked, group: undefined }
  return {
    ...draft,
    defaultVisibility: visibilityOfReply(visibilities.find((one) => one === asked) ?? preferred, preferred)
  }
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
  const texts = useGroupTexts()
  const api = useApi()
  const queries = useQueryClient()
  const [target] = useState(() => targetOf(query))
  const draftKey = keyOf(me.id, target)
  const [reply, quote, edit, scheduled, group] = ["reply", "quote", "edit", "scheduled", "group"].map((name) =>
    query.get(name) ?? ""
  )
    .map((id) => isId(id) ? id : undefined)
  const quoted = useQuoted({ ...empty, quote })
  const [parentOptions] = useState(() => parentQuery(api, queries, reply ?? ""))
  const parent = useQuery({ ...parentOptions, enabled: reply !== undefined })
  const edited = useQuery({ ...editedQuery(api, edit ?? ""), enabled: edit !== undefined })
  const rescheduled = useQuery({ ...rescheduledQuery(api, scheduled ?? ""), enabled: scheduled !== undefined })
  const hasSettings = useHasSettings()
  const defaults = useDefaults(parent.data)
  const [start, setStart] = useState<Draft>()
  const wanted = [reply !== undefined && parent, edit !== undefined && edited, scheduled !== undefined && rescheduled]
    .filter((one) => one !== false)
  const isTargetGone = wanted.some(({ error }) => isMissing(error))
  // The author's text must stay within reach if its target is gone.
  const hasText = start !== undefined || load(localStorage, draftKey) !== undefined ||
    (scheduled !== undefined && !rescheduled.isError)
  const needed = wanted.filter(({ error }) => !hasText || !isMissing(error))
  // A broken link to a group must not open a public composer.
  if (query.has("group") && group === undefined) return <Empty title={texts.gone} />
  const failed = needed.find(({ data, isError }) => isError && data === undefined)
  if (failed !== undefined) {
    return (
      <Failed
        message={isMissing(failed.error) ? words.write.parentMissing : undefined}
        onRetry={() => void failed.refetch()}
      />
    )
  }
  if (needed.some(({ data }) => data === undefined)) return <Loading />
  if (start === undefined) {
    if (!hasSettings || quoted.isLoading) return <Loading />
    const blank = narrowed(
      parent.data === undefined
        ? { ...empty, quote, group: privateGroupOf(quoted.data) ?? group }
        : replyTo(parent.data, me),
      query.get("visibility"),
      defaults.visibility
    )
    const first = edited.data ?? rescheduled.data ?? blank
    addShared(query, draftKey, first)
    // Later answers must not change the draft under the author's hands.
    setStart(first)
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

/** Adds the audience that the page `from` suggests to the query. */
const StartFrom = ({ from, me, query }: StartProps & { readonly from: string }): ReactNode => {
  const { data, isError, refetch } = useQuery(suggestedQuery(useApi(), from))
  if (data === undefined) return isError ? <Failed onRetry={() => void refetch()} /> : <Loading />
  return <Start me={me} query={new URLSearchParams([...query, ...Object.entries(data)])} />
}

export default function WritePage({ query }: PageProps): ReactNode {
  const words = useWords().write
  const me = useMe()
  const from = query.get("from")
  return (
    <WriteDialog label={words.title} onClose={leave}>
      {me === undefined
        ? (
          <Empty title={words.logInFirst}>
            <a className="button button-main" href={logInPath(`/write?${query}`)}>{words.logInFirst}</a>
          </Empty>
        )
        : from === null
        ? <Start me={me} query={query} />
        : <StartFrom me={me} query={query} from={from} />}
    </WriteDialog>
  )
}
