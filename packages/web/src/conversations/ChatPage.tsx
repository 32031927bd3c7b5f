/**
 * The messages with one person or a group, and a line to write the next one. The path names the people. If some
 * of them are gone, the query names a conversation, and the chat can only be read. An open chat adds the ids of its
 * people to the query, so that a reload finds them after a rename.
 */
import "../styles/chat.css"
import { mentionsMax } from "@rookery/domain/text/TextTokens"
import { useInfiniteQuery, useQueries, useQuery } from "@tanstack/react-query"
import { type ReactNode, useEffect, useEffectEvent, useLayoutEffect, useRef } from "react"
import type { Account } from "../api/Api.ts"
import { useApi } from "../api/ApiContext.ts"
import { isMissing } from "../api/Errors.ts"
import { isId } from "../api/Ids.ts"
import { loadNextPage } from "../api/NextPage.ts"
import { itemsOf } from "../api/Pages.ts"
import { accountQuery, relationshipQuery } from "../api/Queries.ts"
import { useMe } from "../auth/Accounts.ts"
import { watchKeyboard } from "../fields/Keyboard.ts"
import { pathOfGroup } from "../groups/Group.ts"
import { setAddress, useEntry } from "../navigation/History.ts"
import { Missing } from "../navigation/MissingPage.tsx"
import { Moved } from "../navigation/Moved.tsx"
import type { PageProps } from "../navigation/Page.ts"
import { keepPlace } from "../navigation/ReadingPlace.ts"
import { isOnline } from "../offline/Network.ts"
import { Avatar } from "../parts/Avatar.tsx"
import { explainFailure } from "../parts/ExplainFailure.ts"
import { Icon } from "../parts/Icon.tsx"
import { Loaded } from "../parts/Loaded.tsx"
import { Menu, MenuButton } from "../parts/MenuButton.tsx"
import { say } from "../parts/Messages.tsx"
import { PageHeader } from "../parts/PageHeader.tsx"
import { Failed, Loading, PartialNote } from "../parts/States.tsx"
import { nameOf, pathOfAccount } from "../posts/Addresses.ts"
import { useLocale, useWords } from "../words/Words.ts"
import { type Chat as Listed, keyOf, pathOfChat } from "./Chats.ts"
import { historyQuery } from "./History.ts"
import { markRead, useChats } from "./ListedChats.ts"
import { Message } from "./Message.tsx"
import { MessageForm } from "./MessageForm.tsx"
import { peopleQuery } from "./People.ts"
import { conversationsOf, titleOf } from "./Texts.ts"
import { useLeaveItems } from "./useLeaveItems.ts"
import { useReadLines } from "./useReadLines.ts"

type People = ReadonlyArray<Account>

/**
 * The most threads that one visit marks as read beyond those that it shows. Each takes a request, and hundreds would use
 * up the viewer's rate limit.
 */
const backlogMax = 100

/** Marks the chat as read once its messages are shown, and again after each new one. */
const useMarkRead = (chat: Listed | undefined, ids: ReadonlySet<string>, isShown: boolean): void => {
  const words = useWords()
  const api = useApi()
  const threads = chat?.conversations.filter((one) => one.unread) ?? []
  // A message from another cell can arrive after a newer one, so the last id does not tell all that is new.
  const unread = chat?.isUnread === true ? [chat.last.id, ...threads.map(({ id }) => id), ...ids].join() : undefined
  // While newer reloads keep cancelling the list's, the list calls the chat unread although it is marked.
  const marked = useRef<string>(undefined)
  const markedBacklog = useRef(new Set<string>())
  useReadLines()
  const mark = useEffectEvent(() => {
    const shown = threads.filter(({ lastStatus }) => ids.has(lastStatus.id))
    const backlog = threads.filter(({ id, lastStatus }) => !ids.has(lastStatus.id) && !markedBacklog.current.has(id))
      .slice(0, backlogMax - markedBacklog.current.size)
    if (shown.length + backlog.length === 0) return
    for (const { id } of backlog) markedBacklog.current.add(id)
    marked.current = unread
    markRead(api, [...shown, ...backlog]).catch((error: unknown) => {
      marked.current = undefined
      for (const { id } of backlog) markedBacklog.current.delete(id)
      if (isOnline()) say(explainFailure(error, words))
    })
  })
  useEffect(() => {
    if (unread === undefined) marked.current = undefined
    else if (isShown && marked.current !== unread) mark()
  }, [isShown, unread])
  // A page that was left keeps its refs, and the list can mark its chat as unread meanwhile.
  useEffect(() => () => {
    marked.current = undefined
    markedBacklog.current.clear()
  }, [])
}

/** Says why a message would not arrive. The server would accept it all the same. */
const useObstacle = (others: People): string | undefined => {
  const texts = conversationsOf(useWords())
  const api = useApi()
  const relations = useQueries({ queries: others.map(({ id }) => relationshipQuery(api, id)) })
  return others.map((account, i) => {
    const relation = relations[i]!.data
    if (relation?.blocking === true) return texts.blocked(nameOf(account))
    return relation?.blockedBy === true || account.suspended === true ? texts.unreachable(nameOf(account)) : undefined
  }).find((text) => text !== undefined)
}

const Beginning = ({ names, others }: { readonly names: string; readonly others: People }): ReactNode => {
  const texts = conversationsOf(useWords())
  return (
    <div className="chat-beginning">
      <p className="chat-people">
        {others.map((account) => (
          <a key={account.id} href={pathOfAccount(account)}>
            <Avatar account={account} size={56} />
            <bdi>@{account.acct}</bdi>
          </a>
        ))}
      </p>
      <p>
        {others.length > 0 && (
          <>
            {texts.start(names)}
            <br />
          </>
        )}
        {texts.notEncrypted}
      </p>
    </div>
  )
}

const keepPlaceInLog = (log: HTMLDivElement): () => void => keepPlace(log, log, log.parentElement!)

/** Stands in place of the form, since a message to the remaining people belongs to another chat. */
const Ended = ({ others }: { readonly others: People }): ReactNode => {
  const texts = conversationsOf(useWords())
  return (
    <div className="chat-closed">
      <p>{texts.ended}</p>
      {others.length > 0 && <a className="button" href={pathOfChat(others)}>{texts.continue}</a>}
    </div>
  )
}

const Chat = ({ endedId, people }: { readonly endedId: string | undefined; readonly people: People }): ReactNode => {
  const locale = useLocale()
  const { words } = locale
  const texts = conversationsOf(words)
  const me = useMe()!
  const others = people.filter(({ id }) => id !== me.id)
  const query = useInfiniteQuery(historyQuery(useApi(), people, endedId))
  const chat = useChats().known.find(({ conversations, key }) =>
    endedId === undefined ? key === keyOf(people) : conversations.some(({ id }) => id === endedId)
  )
  const items = useLeaveItems(chat)
  const messages = query.data === undefined ? [] : itemsOf(query.data).toReversed()
  const obstacle = useObstacle(others)
  const list = useRef<HTMLDivElement>(null)
  useLayoutEffect(watchKeyboard, [])
  const ids = new Set(messages.map(({ id }) => id))
  // A message that is missing stays unread.
  useMarkRead(chat, ids, query.isSuccess && !query.isFetching && !query.data.pages[0]?.isPartial)
  // The suspension has ended.
  if (endedId !== undefined && chat?.goneCount === 0) return <Moved to={pathOfChat(chat.people)} />
  const names = titleOf(others, locale, endedId === undefined ? 0 : chat?.goneCount ?? 1)
  const earlier = (
    <button
      type="button"
      className="button"
      disabled={query.isFetchingNextPage}
      onClick={() => void loadNextPage(query)}
    >
      {query.isFetchNextPageError ? words.tryAgain : texts.earlier}
    </button>
  )
  return (
    <section className="chat">
      <PageHeader title={names} hasBack>
        {items.length > 0 && (
          <MenuButton label={texts.options} renderMenu={(frame) => <Menu {...frame} items={items} />}>
            <Icon name="more" />
          </MenuButton>
        )}
        {others.length === 1 && endedId === undefined && (
          <a className="button-icon" href={pathOfAccount(others[0]!)} aria-label={words.profile}>
            <Avatar account={others[0]!} size={32} />
          </a>
        )}
      </PageHeader>
      <PartialNote of={query.data?.pages ?? []} />
      <div ref={list} className="chat-list">
        <Loaded query={query}>
          {() => (
            <div ref={keepPlaceInLog} role="log" aria-label={words.messagesTitle}>
              {query.hasNextPage
                ? <p className="chat-beginning">{earlier}</p>
                : <Beginning names={names} others={others} />}
              {messages.map((post, i) => (
                <Message
                  key={post.id}
                  post={post}
                  before={messages[i - 1]}
                  isInGroup={others.length > 1 || endedId !== undefined}
                  isParentShown={ids.has(post.inReplyToId ?? "")}
                />
              ))}
            </div>
          )}
        </Loaded>
      </div>
      {endedId !== undefined
        ? <Ended others={others} />
        : obstacle !== undefined
        ? <p className="chat-closed">{obstacle}</p>
        : others.length > 0 && (
          <>
            {chat?.hasLeft === true && <p className="chat-closed">{texts.rejoin}</p>}
            <MessageForm people={others} last={messages.at(-1)?.id} onSent={() => list.current?.scrollTo(0, 0)} />
          </>
        )}
    </section>
  )
}

/** Unless one of its people is gone, opens the chat at `to`, or else under the names that they have now. */
const Renamed = ({ ids, to }: { readonly ids: ReadonlyArray<string>; readonly to?: string }): ReactNode => (
  <Loaded query={useQuery(peopleQuery(useApi(), ids))}>
    {(people) => <Moved to={people.length === ids.length ? to ?? pathOfChat(people) : undefined} />}
  </Loaded>
)

export default function ChatPage({ params, query }: PageProps): ReactNode {
  const api = useApi()
  const me = useMe()!
  const names = [...new Set(params["name"]!.toLowerCase().split(","))].slice(0, mentionsMax)
  const found = useQueries({ queries: names.map((name) => accountQuery(api, name)) })
  const accounts = found.flatMap(({ data }) => data ?? [])
  const isAnyMissing = found.some(({ error }) => isMissing(error))
  const ids = accounts.length === names.length ? accounts.map(({ id }) => id).toSorted().join("-") : undefined
  const conversation = query.get("conversation") ?? ""
  const known = query.get("people")?.split("-").filter(isId).slice(0, mentionsMax) ?? []
  const path = `/conversations/@${params["name"]}`
  // Until its lookup has ended, a name may still stand for the account that had it at an earlier visit.
  const lacksIds = known.length === 0 && conversation === "" && !isAnyMissing && !found.some((one) => one.isFetching)
  // Under a dialog, the address is the dialog's.
  const isOnTop = useEntry().path === path
  useEffect(() => {
    if (lacksIds && isOnTop && ids !== undefined) setAddress(`${path}?people=${ids}`)
  }, [ids, isOnTop, lacksIds, path])
  if (isAnyMissing) return known.length > 0 ? <Renamed ids={known} /> : <Missing />
  // A name gets a new id when its person moves to another datacenter, or when a stranger takes a deleted account's name.
  if (known.length > 0 && ids !== undefined && ids !== known.join("-")) return <Renamed ids={known} to={path} />
  if (accounts.length < names.length) {
    return found.some(({ isError }) => isError)
      ? <Failed onRetry={() => found.forEach(({ refetch }) => void refetch())} />
      : <Loading />
  }
  // A message that begins with the name of a group would go to all its members.
  const group = accounts.find((account) => account.group)
  if (group !== undefined) return <Moved to={pathOfGroup(group)} />
  return (
    <Chat
      endedId={isId(conversation) ? conversation : undefined}
      people={accounts.length === 1 ? accounts : accounts.filter(({ id }) => id !== me.id)}
    />
  )
}
