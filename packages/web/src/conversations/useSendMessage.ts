/** Sends the draft of a chat. Nobody but the chat's people gets it, unless the writer adds them. */
import { useQueryClient } from "@tanstack/react-query"
import { useRef, useState } from "react"
import type { Account, Api, Post } from "../api/Api.ts"
import { useApi } from "../api/ApiContext.ts"
import { isMissing } from "../api/Errors.ts"
import { say } from "../parts/Messages.tsx"
import { useLocale } from "../words/Words.ts"
import type { Draft } from "../write/drafts/Draft.ts"
import * as Drafts from "../write/drafts/StoredDrafts.ts"
import { explainUnsent, type Target } from "../write/Send.ts"
import { PublishedEarlier, sendOnce } from "../write/SendOnce.ts"
import { addressed } from "./Chats.ts"
import { historyQuery } from "./History.ts"
import { unexpectedOf } from "./Recipients.ts"
import { conversationsOf } from "./Texts.ts"

export interface Outgoing {
  /** What the writer sees in the form. */
  readonly draft: Draft
  /** The text to send, without the names of the recipients. */
  readonly text: string
  readonly people: ReadonlyArray<Account>
  /** The message before it. Other apps show a conversation as a chain of replies. */
  readonly replyTo: string | undefined
}

export const messageTo = (people: ReadonlyArray<Account>, draft: Draft, text: string): Draft => ({
  ...draft,
  text: addressed(people, text),
  visibility: "direct",
  recipients: people.map(({ id }) => id)
})

const deliver = async (api: Api, draftKey: string, { draft, people, replyTo, text }: Outgoing): Promise<Post> => {
  const message = messageTo(people, draft, text)
  const send = (target: Target) =>
    sendOnce(api, message, target, Drafts.load(localStorage, draftKey)?.attempt, (attempt) => {
      Drafts.save(localStorage, draftKey, {
        draft: Drafts.load(localStorage, draftKey)?.draft ?? draft,
        at: Date.now(),
        attempt
      })
    })
  const sent = await send({ replyTo }).catch((error: unknown) => {
    // The message before it may have been deleted just now.
    if (replyTo === undefined || !isMissing(error)) throw error
    return send({})
  })
  Drafts.remove(localStorage, draftKey)
  return sent as Post
}

const forgetAttempt = (draftKey: string): void => {
  const saved = Drafts.load(localStorage, draftKey)
  if (saved !== undefined) Drafts.save(localStorage, draftKey, { ...saved, attempt: undefined })
}

/** `unexpected` are the people whom the last attempt would have reached too. Nothing was sent then. */
export const useSendMessage = (draftKey: string, onSent: (outgoing: Outgoing) => void) => {
  const locale = useLocale()
  const api = useApi()
  const queries = useQueryClient()
  const [state, setState] = useState<{
    readonly isSending?: true
    readonly problem?: string
    readonly unexpected?: ReadonlyArray<Account>
  }>({})
  const form = useRef<HTMLFormElement>(null)
  const send = (outgoing: Outgoing): void => {
    setState({ isSending: true })
    deliver(api, draftKey, outgoing).then((post) => {
      queries.setQueryData(historyQuery(api, outgoing.people).queryKey, (data) =>
        data && {
          ...data,
          pages: data.pages.map((page, i) => i === 0 ? { ...page, items: [post, ...page.items] } : page)
        })
      setState({})
      onSent(outgoing)
    }, (error: unknown) => {
      const isEarlier = error instanceof PublishedEarlier
      if (isEarlier) forgetAttempt(draftKey)
      const problem = isEarlier ? conversationsOf(locale.words).sentEarlier : explainUnsent(error, locale)
      const unexpected = unexpectedOf(error)
      setState(unexpected === undefined ? { problem } : { unexpected })
      // The writer has left the chat, and must not believe that the message went out.
      if (form.current === null) say(problem)
    })
  }
  return { ...state, form, send, dismiss: (): void => setState((current) => current.isSending ? current : {}) }
}
