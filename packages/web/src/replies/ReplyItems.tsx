/** The items of a post's menu that decide who can reply, and which replies a thread shows. */
import { policies } from "@rookery/domain/posts/Policies"
import { type QueryClient, useQuery, useQueryClient } from "@tanstack/react-query"
import type { ReactNode } from "react"
import { type AnyRequest, useAdmin } from "../api/Admin.ts"
import type { Post } from "../api/Api.ts"
import { useApi } from "../api/ApiContext.ts"
import { findPost } from "../api/Cache.ts"
import { postQuery } from "../api/Queries.ts"
import { useMe } from "../auth/Accounts.ts"
import { groupOf, moderates } from "../groups/Group.ts"
import { myGroupsQuery } from "../groups/Queries.ts"
import { groupsRoute } from "../groups/useChange.ts"
import { openDialog } from "../parts/Dialogs.tsx"
import { explainFailure } from "../parts/ExplainFailure.ts"
import type { MenuItem } from "../parts/MenuItem.ts"
import { say } from "../parts/Messages.tsx"
import { KeptForm, Submit } from "../unsent/KeptForm.tsx"
import { useWords } from "../words/Words.ts"
import { reloadThreads, showRules } from "./Changes.ts"
import { rulesOf } from "./Rules.ts"
import { useChoiceTexts, useReplyTexts } from "./Texts.ts"

/** Returns a function that sends a change, and then says `done`. `first` begins the thread. */
const useSaveRules = (first: Post | undefined) => {
  const [api, call, queries] = [useApi(), useAdmin(), useQueryClient()]
  return async (done: string, ...request: AnyRequest): Promise<void> => {
    await call(...request)
    say(done)
    if (first === undefined) reloadThreads(queries)
    else showRules(queries, await api.v1.statuses.$select(first.id).fetch())
  }
}

/** The same for a menu, which says why a change failed. */
const useChangeRules = (first: Post | undefined) => {
  const [save, words] = [useSaveRules(first), useWords()]
  return (...given: Parameters<typeof save>): void =>
    void save(...given).catch((error: unknown) => say(explainFailure(error, words)))
}

const PolicyForm = ({ onClose, post }: { readonly post: Post; readonly onClose: () => void }): ReactNode => {
  const words = useWords()
  const texts = useReplyTexts()
  const choices = useChoiceTexts(groupOf(post) !== undefined)
  const change = useSaveRules(post)
  const { replyPolicy: current = "everybody" } = rulesOf(post)
  const save = (form: FormData): Promise<void> =>
    change(words.saved, "PUT", `/api/v1/statuses/${post.id}/interaction_policy`, {
      replyPolicy: form.get("reply-policy")
    })
  return (
    <KeptForm name={`reply-policy/${post.id}`} className="dialog-body" save={save} onSaved={onClose} onCancel={onClose}>
      <fieldset className="field">
        <legend className="hidden">{texts.policy}</legend>
        {policies.map((policy) => (
          <label key={policy} className="choice">
            <input type="radio" name="reply-policy" value={policy} defaultChecked={policy === current} />
            <span>{choices[policy]}</span>
          </label>
        ))}
      </fieldset>
      <p className="quiet">{texts.hint}</p>
      <Submit action={words.save} />
    </KeptForm>
  )
}

/** The earliest loaded post above this one. */
const topOf = (queries: QueryClient, post: Post): Post => {
  const parent = post.inReplyToId ? findPost(queries, post.inReplyToId) : undefined
  return parent === undefined ? post : topOf(queries, parent)
}

/** The first post of the thread, if it is loaded, or the viewer's own and just above what is, as in notifications. */
const useFirstPost = (post: Post, me: string | undefined): Post | undefined => {
  const top = topOf(useQueryClient(), post)
  const isBelowOwn = me !== undefined && top.inReplyToAccountId === me && post.visibility !== "direct"
  const { data: above = top } = useQuery({ ...postQuery(useApi(), top.inReplyToId ?? ""), enabled: isBelowOwn })
  return above.inReplyToId ? undefined : above
}

export const useReplyItems = (post: Post): ReadonlyArray<MenuItem> => {
  const texts = useReplyTexts()
  const me = useMe()?.id
  const first = useFirstPost(post, me)
  const change = useChangeRules(first)
  if (first === undefined || first.account.id !== me || post.visibility === "direct") return []
  if (first.id === post.id) {
    const run = () => openDialog(texts.policy, (close) => <PolicyForm post={post} onClose={close} />)
    return [{ id: "reply-policy", icon: "chat", label: texts.policy, run }]
  }
  const path = `/api/x/statuses/${post.id}/hidden`
  if (rulesOf(first).hiddenReplyIds?.includes(post.id) === true) {
    return [{ id: "show-reply", icon: "plus", label: texts.show, run: () => change(texts.shown, "DELETE", path) }]
  }
  return post.account.id === me
    ? []
    : [{ id: "hide-reply", icon: "minus", label: texts.hide, run: () => change(texts.hidden, "PUT", path) }]
}

/** For the moderators of the post's group. */
export const useLockItems = (post: Post): ReadonlyArray<MenuItem> => {
  const texts = useReplyTexts()
  const me = useMe()?.id
  const id = groupOf(post)?.id
  const first = useFirstPost(post, me)
  const change = useChangeRules(first)
  const { data: mine = [] } = useQuery({ ...myGroupsQuery(useApi()), enabled: me !== undefined && id !== undefined })
  if (!mine.some((group) => group.id === id && moderates(group))) return []
  const path = `${groupsRoute}/${id}/locks/${post.id}`
  return rulesOf(first ?? post).threadLocked === true
    ? [{ id: "unlock", icon: "lock", label: texts.unlock, run: () => change(texts.unlocked, "DELETE", path) }]
    : [{ id: "lock", icon: "lock", label: texts.lock, run: () => change(texts.locked, "PUT", path) }]
}
