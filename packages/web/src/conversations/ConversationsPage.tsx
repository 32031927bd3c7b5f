/** The list of the viewer's chats, newest first. */
import "../styles/notifications.css"
import "../styles/chat.css"
import { useInfiniteQuery } from "@tanstack/react-query"
import type { ReactNode } from "react"
import { useApi } from "../api/ApiContext.ts"
import { isComplete, itemsOf } from "../api/Pages.ts"
import { useMe } from "../auth/Accounts.ts"
import { useFilter } from "../filters/Contexts.ts"
import { kindOf } from "../media/Kind.ts"
import { polled, requestsQuery } from "../notifications/Requests.ts"
import { ask } from "../parts/Ask.tsx"
import { explainFailure } from "../parts/ExplainFailure.ts"
import { Icon } from "../parts/Icon.tsx"
import { Loaded } from "../parts/Loaded.tsx"
import { ListEnd, LongList } from "../parts/LongList.tsx"
import { Menu, MenuButton } from "../parts/MenuButton.tsx"
import type { MenuItem } from "../parts/MenuItem.ts"
import { say } from "../parts/Messages.tsx"
import { PageHeader } from "../parts/PageHeader.tsx"
import { Empty, PartialNote } from "../parts/States.tsx"
import { Time } from "../parts/Time.tsx"
import { directionOf } from "../posts/Direction.ts"
import { excerpt } from "../posts/PlainText.ts"
import { useLocale, useWords } from "../words/Words.ts"
import { type Chat, pathOfChat, withoutAddress } from "./Chats.ts"
import { Faces } from "./Faces.tsx"
import { markRead, removeChat, useChats } from "./ListedChats.ts"
import { conversationsQuery } from "./Queries.ts"
import { conversationsOf, titleOf } from "./Texts.ts"

const excerptMax = 160

/** People who are gone have no names, so a conversation stands for them. */
const pathOfListed = ({ conversations, goneCount, people }: Chat): string =>
  pathOfChat(people) + (goneCount > 0 ? `?conversation=${conversations[0]!.id}` : "")

const useItems = (chat: Chat): ReadonlyArray<MenuItem> => {
  const words = useWords()
  const texts = conversationsOf(words)
  const api = useApi()
  const fail = (error: unknown): void => void say(explainFailure(error, words))
  const markUnread = (): Promise<unknown> => api.v1.conversations.$select(chat.conversations[0]!.id).unread()
  const toggle = (): void => void (chat.isUnread ? markRead(api, chat.conversations) : markUnread()).catch(fail)
  const remove = (): void => void removeChat(api, chat).then(() => say(texts.removed), fail)
  return [
    { id: "read", icon: "check", label: chat.isUnread ? texts.markRead : texts.markUnread, run: toggle },
    {
      id: "remove",
      icon: "trash",
      label: texts.remove,
      isDangerous: true,
      run: () => ask({ text: texts.removeQuestion, yes: texts.remove, no: words.cancel }, remove)
    }
  ]
}

const Row = ({ chat }: { readonly chat: Chat }): ReactNode => {
  const locale = useLocale()
  const { words } = locale
  const texts = conversationsOf(words)
  const me = useMe()!
  const items = useItems(chat)
  const { isUnread, last } = chat
  const others = chat.people.filter(({ id }) => id !== me.id)
  const names = titleOf(others, locale, chat.goneCount)
  const text = useFilter(last) || last.spoilerText || excerpt(withoutAddress(last.content), excerptMax) ||
    (last.mediaAttachments.length > 0 ? kindOf(last.mediaAttachments[0]!, words) : excerpt(last.content, excerptMax))
  return (
    <article className={isUnread ? "conversation conversation-unread" : "conversation"}>
      {isUnread && (
        <span className="unread-mark">
          <span className="hidden">{texts.unread}</span>
        </span>
      )}
      <Faces people={others.length === 0 ? [last.account] : others} />
      <a className="conversation-link" href={pathOfListed(chat)}>
        <span className="conversation-title">
          <span className="name">{names}</span>
          <span className="post-time">
            <Time at={last.createdAt} isBrief />
          </span>
        </span>
        <span className="conversation-text">
          {chat.hasLeft ? <span>{texts.left}</span> : (
            <>
              {last.account.id === me.id && <span>{texts.you}</span>}
              <span dir={directionOf(text)}>{text}</span>
            </>
          )}
        </span>
      </a>
      <MenuButton label={texts.options} renderMenu={(frame) => <Menu {...frame} items={items} />}>
        <Icon name="more" />
      </MenuButton>
    </article>
  )
}

/** The number of people whose messages are held, such as `2` or `20+`. Undefined if there are none. */
const useRequestCount = (): string | undefined => {
  const { data, hasNextPage } = useInfiniteQuery({ ...requestsQuery(useApi(), "messages"), ...polled })
  const count = data === undefined ? 0 : itemsOf(data).length
  return count === 0 ? undefined : hasNextPage ? `${count - 1}+` : `${count}`
}

export default function ConversationsPage(): ReactNode {
  const words = useWords()
  const texts = conversationsOf(words)
  const query = useInfiniteQuery(conversationsQuery(useApi()))
  const chats = useChats().listed
  const requests = useRequestCount()
  const isEmpty = query.data !== undefined && isComplete(query.data.pages) && chats.length === 0 &&
    !query.hasNextPage && requests === undefined
  return (
    <>
      <PageHeader title={words.messagesTitle}>
        {!isEmpty && <a className="button button-main" href="/conversations/new">{texts.write}</a>}
      </PageHeader>
      {requests !== undefined && (
        <a className="line-link" href="/conversations/requests">
          <span>
            <strong>{texts.requests(requests)}</strong>
          </span>
          <Icon name="caretRight" />
        </a>
      )}
      <PartialNote of={query.data?.pages ?? []} />
      <Loaded query={query}>
        {() =>
          isEmpty
            ? (
              <Empty title={texts.empty}>
                <p>{texts.emptyHint}</p>
                <a className="button button-main" href="/conversations/new">{texts.write}</a>
              </Empty>
            )
            : (
              <>
                <LongList items={chats} keyOf={({ key }) => key}>
                  {(chat) => <Row key={chat.key} chat={chat} />}
                </LongList>
                <ListEnd query={query} />
              </>
            )}
      </Loaded>
    </>
  )
}
