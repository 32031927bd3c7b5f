/**
 * Sends the messages of a chat, one after the other. Each leaves the input line at once, so that the writer can begin the
 * next. After a failure, the messages wait in the draft until the writer sends again. Nobody but the chat's people
 * gets a message, unless the writer adds them.
 */
import { useQueryClient } from "@tanstack/react-query"
import { useRef, useState, useSyncExternalStore } from "react"
import type { Account, Api, Post } from "../api/Api.ts"
import { useApi } from "../api/ApiContext.ts"
import { isMissing } from "../api/Errors.ts"
import { say } from "../parts/Messages.tsx"
import { useLocale } from "../words/Words.ts"
import type { Draft } from "../write/drafts/Draft.ts"
import { type Attempt, load } from "../write/drafts/StoredDrafts.ts"
import type { Update } from "../write/drafts/useDraft.ts"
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

/** Most messages of one chat that wait for the server. A further one stays in the input line. */
const waitingMax = 20

/** The messages that are being sent, by the key of their draft. They go on when the writer leaves the chat. */
const lines = new Map<string, ReadonlyArray<Outgoing>>()
const none: ReadonlyArray<Outgoing> = []
const listeners = new Set<() => void>()

const lineOf = (key: string): ReadonlyArray<Outgoing> => lines.get(key) ?? none

/** Returns the messages as they are stored. */
const setLine = (key: string, line: ReadonlyArray<Outgoing>): ReadonlyArray<Draft> | undefined => {
  if (line.length === 0) lines.delete(key)
  else lines.set(key, line)
  for (const listener of listeners) listener()
  return lines.get(key)?.map(({ draft }) => draft)
}

const subscribe = (listener: () => void): () => void => {
  listeners.add(listener)
  return () => void listeners.delete(listener)
}

const same = (draft: Draft): Draft => draft

const joined = (drafts: ReadonlyArray<Draft>): Draft => ({
  ...drafts[0]!,
  text: drafts.map(({ text }) => text).filter((text) => text !== "").join("\n"),
  pictures: drafts.flatMap(({ pictures }) => pictures)
})

const deliver = (api: Api, key: string, update: Update, { draft, people, replyTo, text }: Outgoing): Promise<Post> => {
  const save = (attempt: Attempt): void => void update(same, { attempt })
  const send = (target: Target) =>
    sendOnce(api, messageTo(people, draft, text), target, load(localStorage, key)?.attempt, save)
  return send({ replyTo }).catch((error: unknown) => {
    // The message before it may have been deleted just now.
    if (replyTo === undefined || !isMissing(error)) throw error
    return send({})
  }) as Promise<Post>
}

/** `unexpected` are the people whom the last attempt would have reached too. Nothing was sent then. */
export const useSendMessage = (
  key: string,
  update: Update,
  outgoingOf: (draft: Draft) => Outgoing,
  onSent: (outgoing: Outgoing) => void
) => {
  const locale = useLocale()
  const api = useApi()
  const queries = useQueryClient()
  const [state, setState] = useState<{ readonly problem?: string; readonly unexpected?: ReadonlyArray<Account> }>({})
  const form = useRef<HTMLFormElement>(null)
  const waiting = useSyncExternalStore(subscribe, () => lineOf(key))

  const isPaused = waiting.length === 0
  /**
   * Moves the first message back into the input line, if that is empty. Returns whether the line now holds just that
   * message. If the browser has no room to store the other messages, they go into the line too.
   */
  const pause = ([first, ...rest]: ReadonlyArray<Draft>, forgetsAttempt: boolean): boolean => {
    let isReturned = false
    update((draft) => {
      isReturned = draft.text === "" && draft.pictures.length === 0
      return isReturned ? first! : draft
    })
    const left = isReturned ? rest : [first!, ...rest]
    const attempt = forgetsAttempt ? undefined : load(localStorage, key)?.attempt
    const isStored = update(same, { waiting: left.length === 0 ? undefined : left, isReturned, attempt })
    if (isStored || left.length === 0) return isReturned
    // The stored draft may still list some of these messages, which would then be sent twice.
    localStorage.removeItem(key)
    update((draft) => joined(isReturned ? [draft, ...left] : [...left, draft]), { attempt })
    return false
  }
  const fail = (error: unknown): void => {
    const isEarlier = error instanceof PublishedEarlier
    const isReturned = pause(lineOf(key).map(({ draft }) => draft), isEarlier)
    setLine(key, [])
    const problem = isEarlier ? conversationsOf(locale.words).sentEarlier : explainUnsent(error, locale)
    // The answer to the question sends the input line, so that must hold the refused message.
    const unexpected = isReturned ? unexpectedOf(error) : undefined
    setState(unexpected === undefined ? { problem } : { unexpected })
    // The writer has left the chat, and must not believe that the message went out.
    if (form.current === null) say(problem)
  }
  const sendAll = async (): Promise<void> => {
    while (lines.has(key)) {
      const outgoing = lineOf(key)[0]!
      const post = await deliver(api, key, update, outgoing)
      queries.setQueryData(historyQuery(api, outgoing.people).queryKey, (data) =>
        data && {
          ...data,
          pages: data.pages.map((page, i) => i === 0 ? { ...page, items: [post, ...page.items] } : page)
        })
      // With more people, it was a message of another chat.
      const rest = lineOf(key).slice(1)
        .map((next) => next.people.length === outgoing.people.length ? { ...next, replyTo: post.id } : next)
      update(same, { waiting: setLine(key, rest), attempt: undefined })
      onSent(outgoing)
    }
  }
  const send = (outgoing: Outgoing): void => {
    const isRunning = lines.has(key)
    const saved = isRunning ? undefined : load(localStorage, key)
    const others = saved?.waiting?.map(outgoingOf) ?? lineOf(key)
    const line = saved?.isReturned ? [outgoing, ...others] : [...others, outgoing]
    setState({})
    update((draft) => ({ ...draft, text: "", pictures: [] }), { waiting: setLine(key, line), isReturned: false })
    if (!isRunning) sendAll().catch(fail)
  }
  /** Takes the next paused message into the empty input line. A message that was there before has been erased. */
  const takeNext = (): void => {
    const saved = load(localStorage, key)
    if (saved?.waiting !== undefined) pause(saved.waiting, saved.isReturned === true)
  }
  // A failure can come between two keys, so typing on must not hide it.
  const dismiss = (): void => setState((current) => current.unexpected === undefined ? current : {})
  const unsent = isPaused ? load(localStorage, key)?.waiting ?? [] : waiting.map(({ draft }) => draft)
  return { ...state, form, send, unsent, isPaused, takeNext, isFull: waiting.length >= waitingMax, dismiss }
}
