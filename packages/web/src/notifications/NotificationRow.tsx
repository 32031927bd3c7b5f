/** One entry of the notifications: who did what, and the post that it is about. */
import { has, isOfUnpublished } from "@rookery/domain/notifications/Notification"
import { textOf } from "@rookery/domain/reactions/Reactions"
import { useQuery } from "@tanstack/react-query"
import type { ReactNode } from "react"
import type { Post } from "../api/Api.ts"
import { useApi } from "../api/ApiContext.ts"
import { wasDeleted } from "../api/Cache.ts"
import { postQuery } from "../api/Queries.ts"
import { useMe } from "../auth/Accounts.ts"
import { Name } from "../community/CustomEmoji.tsx"
import { Avatar } from "../parts/Avatar.tsx"
import { Icon, type IconName } from "../parts/Icon.tsx"
import { Sentence } from "../parts/Sentence.tsx"
import { Time } from "../parts/Time.tsx"
import { nameOf, pathOfAccount, pathOfPost } from "../posts/Addresses.ts"
import { PostView } from "../posts/PostView.tsx"
import { ReactionEmoji } from "../reactions/ReactionChips.tsx"
import { RequestButtons } from "../relations/RequestButtons.tsx"
import { useWords } from "../words/Words.ts"
import { AppMessageRow } from "./AppMessageRow.tsx"
import { Excerpt, usePost } from "./Excerpt.tsx"
import { type GroupEvent, GroupEventRow } from "./GroupEventRow.tsx"
import type { Group, Kind } from "./Groups.ts"
import { ImportantRow } from "./ImportantRow.tsx"
import { StaffRow } from "./StaffRow.tsx"
import { notifiedOf } from "./Texts.ts"
import { UnpublishedRow } from "./UnpublishedRow.tsx"

const icons: Readonly<Record<Kind, IconName>> = {
  favourite: "heartFill",
  reblog: "repostFill",
  follow: "user",
  follow_request: "userPlus",
  mention: "chat",
  update: "pencil",
  status: "bell",
  poll: "chart",
  quote: "quotes",
  quoted_update: "pencil"
}

/** Most pictures in a row. */
const facesMax = 7

/** Names the newest person, and counts the others. */
const Who = ({ group }: { readonly group: Group }): ReactNode => {
  const words = useWords()
  const [first] = group.people
  const link = (
    <a href={pathOfAccount(first!)}>
      <bdi className="name">
        <Name account={first!} />
      </bdi>
    </a>
  )
  return group.count === 1
    ? link
    : <Sentence text={(name) => notifiedOf(words).whoAndOthers(name, group.count - 1)}>{link}</Sentence>
}

const Faces = ({ people }: Pick<Group, "people">): ReactNode =>
  people.slice(0, facesMax).map((person) => (
    <a key={person.id} href={pathOfAccount(person)} aria-label={nameOf(person)} title={nameOf(person)}>
      <Avatar account={person} size={36} />
    </a>
  ))

/** Stands above the newest of several replies, and leads to the others. */
const Replies = ({ group, parent }: { readonly group: Group; readonly parent: string }): ReactNode => (
  <div className="notification notification-replies">
    <Icon name="chat" />
    <div className="notification-body">
      <div className="faces">
        <Faces people={group.people} />
      </div>
      <a href={pathOfPost({ account: useMe()!, id: parent })}>{notifiedOf(useWords()).replies(group.count)}</a>
    </div>
  </div>
)

/** Likes, reposts and follows: small, since the people are the news. */
const Summary = ({ group }: { readonly group: Group<Kind> }): ReactNode => {
  const words = useWords()
  const post = usePost(group)
  const { count, emoji, kind } = group
  const sentence = (who: string): string =>
    emoji !== undefined && count === 1
      ? notifiedOf(words).reacted(who, textOf(emoji))
      : notifiedOf(words).what[kind](who, count)
  return (
    <div className="notification-body">
      <div className="faces">
        <Faces people={group.people} />
        <span className="post-time">
          <Time at={group.at} isBrief />
        </span>
      </div>
      <p>
        <Sentence text={sentence}>
          <Who group={group} />
        </Sentence>
      </p>
      {post !== undefined && <Excerpt post={post} />}
      {group.kind === "follow_request" && <RequestButtons account={group.people[0]!} />}
    </div>
  )
}

/** Somebody wrote something: the post itself, with a reason above unless it is plain. */
const WithPost = ({ group, post }: { readonly group: Group<Kind>; readonly post: Post }): ReactNode => {
  const words = useWords()
  // It came with the list, unless the reader may not see it.
  const parent = useQuery({ ...postQuery(useApi(), post.inReplyToId ?? ""), enabled: false }).data
  const isAnswer = group.kind === "mention" && parent !== undefined && !wasDeleted(parent)
  // The excerpt does not name its author, so a reply to somebody else still has to.
  const isOwnParent = parent?.account.id === useMe()!.id
  if (group.important === true) return <ImportantRow post={post} />
  return (
    <>
      {group.kind !== "mention" && (
        <p className="post-reason">
          <Icon name={icons[group.kind]} />
          <span>
            <Sentence text={(who) => notifiedOf(words).what[group.kind](who, 1)}>
              <bdi>
                <Name account={group.people[0]!} />
              </bdi>
            </Sentence>
          </span>
        </p>
      )}
      {group.inReplyToId !== undefined && group.count > 1 && <Replies group={group} parent={group.inReplyToId} />}
      {isAnswer && (
        <blockquote className="notification-parent">
          <Excerpt post={parent} />
        </blockquote>
      )}
      <PostView post={post} above={isAnswer && isOwnParent ? "excerpt" : undefined} />
    </>
  )
}

/** A deleted post leaves no row. `children` is the mark of an unread row. */
const PostRow = ({ children, group }: { readonly children: ReactNode; readonly group: Group<Kind> }): ReactNode => {
  const post = usePost(group)
  return post !== undefined && (
    <div className="notification-with-post">
      {children}
      <WithPost group={group} post={post} />
    </div>
  )
}

const showsPost: ReadonlySet<Kind> = new Set(["mention", "update", "status", "poll", "quote", "quoted_update"])

const isOfGroup = (group: Group): group is GroupEvent => group.place !== undefined

const isOrdinary = (group: Group): group is Group<Kind> => !has(group.kind, "isStaff")

interface NotificationRowProps {
  readonly group: Group
  readonly isUnread: boolean
}

export const NotificationRow = ({ group, isUnread }: NotificationRowProps): ReactNode => {
  const words = useWords()
  const mark = isUnread && (
    <span className="unread-mark">
      <span className="hidden">{words.unread(1)}</span>
    </span>
  )
  if (group.appMessage) return <AppMessageRow message={group.appMessage} at={group.at}>{mark}</AppMessageRow>
  if (isOfUnpublished(group.kind)) return <UnpublishedRow kind={group.kind} group={group}>{mark}</UnpublishedRow>
  if (isOfGroup(group)) return <GroupEventRow event={group} who={<Who group={group} />}>{mark}</GroupEventRow>
  if (!isOrdinary(group)) return <StaffRow group={group} who={<Who group={group} />}>{mark}</StaffRow>
  if (showsPost.has(group.kind)) return <PostRow group={group}>{mark}</PostRow>
  return (
    <article className={`notification notification-${group.kind}`}>
      {mark}
      {group.emoji === undefined ?
        <Icon name={icons[group.kind]} /> :
        (
          <span className="notification-emoji" aria-hidden="true">
            <ReactionEmoji
              name={group.emoji}
              {...group.emojiUrl && { url: group.emojiUrl, staticUrl: group.emojiUrl }}
            />
          </span>
        )}
      <Summary group={group} />
    </article>
  )
}
