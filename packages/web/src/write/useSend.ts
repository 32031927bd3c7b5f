/** Sends the draft when the author is done, and then closes the page. */
import { type QueryClient, useQueryClient } from "@tanstack/react-query"
import { useEffect, useRef, useState, useSyncExternalStore } from "react"
import type { Api, Post } from "../api/Api.ts"
import { useApi } from "../api/ApiContext.ts"
import { changePost } from "../api/Cache.ts"
import { unlessMissing } from "../api/Errors.ts"
import { instanceQuery } from "../api/Queries.ts"
import { useMe } from "../auth/Accounts.ts"
import { unexpectedOf } from "../conversations/Recipients.ts"
import { conversationsOf } from "../conversations/Texts.ts"
import { leave, navigate } from "../navigation/History.ts"
import { explainFailure } from "../parts/ExplainFailure.ts"
import { say } from "../parts/Messages.tsx"
import { keep } from "../unsent/Shared.ts"
import * as Times from "../words/Times.ts"
import { type Locale, useLocale } from "../words/Words.ts"
import { checkRecipients, including, leavingOut, type Question } from "./DirectPosts.ts"
import type { Draft } from "./drafts/Draft.ts"
import { isSending, setSending, watchSending } from "./drafts/OpenDrafts.ts"
import * as Drafts from "./drafts/StoredDrafts.ts"
import { Held, publishAll, ScheduledGone, ThreadGone } from "./Publish.ts"
import { edit, explainUnsent, remove, showPublished, type Target } from "./Send.ts"
import { PublishedEarlier } from "./SendOnce.ts"

interface Sending {
  readonly api: Api
  readonly queries: QueryClient
  readonly locale: Locale
  readonly target: Target
  /** Where the draft is saved, and the address of its page. */
  readonly key: string
  readonly address: string
}

/** Tells the author that the posts are public now, and lets them take them back. */
const offerUndo = ({ address, api, key, locale, queries }: Sending, draft: Draft, posts: ReadonlyArray<Post>): void => {
  const { write: words } = locale.words
  const undo = async (): Promise<void> => {
    // The draft comes first, so that the text is not lost if only some of the posts can be deleted.
    keep(key, { draft, at: Date.now() })
    for (const post of posts.toReversed()) await remove(api, queries, post).catch(unlessMissing)
    navigate(address)
  }
  say(words.posted, {
    label: words.undo,
    run: () => void undo().catch((error: unknown) => say(explainFailure(error, locale.words)))
  })
}

const sayScheduled = ({ locale }: Sending, at: string): void => {
  const { write: words } = locale.words
  say(
    words.scheduledFor(Times.full(Date.parse(at), locale.code)),
    { label: words.show, run: () => navigate("/drafts") }
  )
}

const publish = async (sending: Sending, draft: Draft): Promise<void> => {
  const { api, key, queries, target } = sending
  const posts: Array<Post> = []
  await publishAll(api, { draft, attempt: Drafts.load(localStorage, key)?.attempt }, target, {
    save: (left) => void keep(key, left && { ...left, at: Date.now() }),
    onPost: (post) => {
      posts.push(post)
      showPublished(queries, post, target.replyTo !== undefined)
    }
  })
  if (draft.scheduledAt === undefined) offerUndo(sending, draft, posts)
  else sayScheduled(sending, draft.scheduledAt)
}

const saveEdit = async ({ api, key, locale, queries }: Sending, draft: Draft, id: string): Promise<void> => {
  const post = await edit(api, draft, id)
  keep(key, undefined)
  changePost(queries, id, () => post, true)
  say(locale.words.write.saved)
}

/** For `catch`: the server has the held post. The composer closes, so that nobody sends the rest of a thread by mistake. */
const unlessHeld = ({ locale: { words } }: Sending) => (error: unknown): void => {
  if (!(error instanceof Held)) throw error
  say(error.hasRest ? words.threads.held : words.refusals.codes.held_for_review, {
    label: words.write.show,
    run: () => navigate("/drafts")
  })
}

const deliver = (sending: Sending, draft: Draft): Promise<void> =>
  sending.target.edit === undefined
    ? publish(sending, draft).catch(unlessHeld(sending))
    : saveEdit(sending, draft, sending.target.edit)

const explain = (error: unknown, locale: Locale, target: Target): string => {
  if (error instanceof PublishedEarlier) return locale.words.threads.postedEarlier
  if (error instanceof ScheduledGone) return locale.words.threads.scheduledGone
  return error instanceof ThreadGone ? locale.words.write.targetGone : explainUnsent(error, locale, target)
}

/**
 * Returns a function that sends a draft, why the last attempt failed, and the question about recipients if one is open.
 * The text stays until the server has accepted it.
 */
export const useSend = (target: Target, key: string, address: string, onSent: () => void = leave) => {
  const api = useApi()
  const queries = useQueryClient()
  const locale = useLocale()
  const me = useMe()!.id
  const [problem, setProblem] = useState<string>()
  const [isSent, setSent] = useState(false)
  const [asked, setAsked] = useState<Question & { readonly draft: Draft }>()
  // The author may close the page while it sends. Then another page is open, which must stay.
  const isOpen = useRef(false)
  useEffect(() => {
    isOpen.current = true
    return () => void (isOpen.current = false)
  }, [])
  const host = (): string => queries.getQueryData(instanceQuery(api).queryKey)?.domain ?? location.host
  const report = (text: string): void => void (isOpen.current ? setProblem(text) : say(text))
  const ask = (question: Question, draft: Draft): void =>
    isOpen.current ? setAsked({ ...question, draft }) : report(locale.words.notDone)

  const checkAndDeliver = async (draft: Draft): Promise<void> => {
    const obstacle = await checkRecipients(api, draft, me, host(), target.edit)
    if (obstacle === "nobody") return report(conversationsOf(locale.words).nobody)
    if (obstacle !== undefined) return ask(obstacle, draft)
    await deliver({ api, queries, locale, target, key, address }, draft)
    setSent(true)
    if (isOpen.current) onSent()
  }
  const send = (draft: Draft): void => {
    if (isSending(key)) return
    setSending(key, true)
    setProblem(undefined)
    setAsked(undefined)
    checkAndDeliver(draft).catch((error: unknown) => {
      // The server has the last word on whom a text mentions. Some posts of the thread may be published by now.
      const accounts = unexpectedOf(error)
      if (accounts === undefined) return report(explain(error, locale, target))
      const left = target.edit === undefined ? Drafts.load(localStorage, key)?.draft : undefined
      ask({ accounts, mayLeaveOut: false }, left ?? draft)
    }).finally(() => setSending(key, false))
  }
  return {
    isSending: useSyncExternalStore(watchSending, () => isSending(key)) || isSent,
    problem,
    send,
    /** What `ConfirmRecipients` needs. The answer sends the draft as it was, so a change must cancel the question. */
    question: asked && {
      accounts: asked.accounts,
      onInclude: (): void => send(including(asked.draft, asked.accounts)),
      onLeaveOut: asked.mayLeaveOut ? (): void => send(leavingOut(asked.draft, asked.accounts, host())) : undefined,
      onCancel: (): void => setAsked(undefined)
    }
  }
}
