/** A person's profile and posts. */
import { useQuery } from "@tanstack/react-query"
import { lazy, type ReactNode, useEffect } from "react"
import type { Account, Relationship } from "../api/Api.ts"
import { useApi } from "../api/ApiContext.ts"
import { isMissing } from "../api/Errors.ts"
import { accountQuery, relationshipQuery } from "../api/Queries.ts"
import { useMe } from "../auth/Accounts.ts"
import { Name, WithEmoji } from "../community/CustomEmoji.tsx"
import { withEmoji } from "../community/EmojiHtml.ts"
import { pathOfChat } from "../conversations/Chats.ts"
import { conversationsOf } from "../conversations/Texts.ts"
import { Familiar } from "../graph/Familiar.tsx"
import { pathOfGroup } from "../groups/Group.ts"
import { StaffBadge } from "../moderation/sanctions/StaffBadge.tsx"
import { moderationOf } from "../moderation/Texts.ts"
import { Missing } from "../navigation/MissingPage.tsx"
import { Moved } from "../navigation/Moved.tsx"
import type { PageProps } from "../navigation/Page.ts"
import { Icon } from "../parts/Icon.tsx"
import { MenuButton } from "../parts/MenuButton.tsx"
import { NextStep } from "../parts/NextStep.tsx"
import { PageHeader } from "../parts/PageHeader.tsx"
import { Empty, Failed, Loading } from "../parts/States.tsx"
import { nameOf, pathOfAccount } from "../posts/Addresses.ts"
import { directionOfHtml } from "../posts/Direction.ts"
import { FollowButton } from "../relations/FollowButton.tsx"
import { subscribe } from "../streaming/Stream.ts"
import { Timeline } from "../timelines/Timeline.tsx"
import * as Times from "../words/Times.ts"
import { useLocale, useWords } from "../words/Words.ts"
import { PinsAndPosts } from "./Pinned.tsx"

const AccountMenu = lazy(() => import("./AccountMenu.tsx"))

const Fields = ({ account }: { readonly account: Account }): ReactNode =>
  account.fields.length > 0 && (
    <dl className="profile-fields">
      {account.fields.map(({ name, value }) => (
        <div key={name}>
          <dt dir="auto">
            <WithEmoji text={name} emojis={account.emojis} />
          </dt>
          <dd dir={directionOfHtml(value)} dangerouslySetInnerHTML={{ __html: withEmoji(value, account.emojis) }} />
        </div>
      ))}
    </dl>
  )

const ProfileMenu = ({ account }: { readonly account: Account }): ReactNode => {
  const words = useWords()
  return (
    <MenuButton
      className="button-icon button-icon-line"
      label={words.relations.options(nameOf(account))}
      renderMenu={(frame) => <AccountMenu {...frame} account={account} />}
    >
      <Icon name="more" />
    </MenuButton>
  )
}

/** The viewer's relation to this person. Undefined for visitors, and on one's own profile. */
const useRelation = (account: Account): Relationship | undefined => {
  const me = useMe()
  return useQuery({ ...relationshipQuery(useApi(), account.id), enabled: me !== undefined && me.id !== account.id })
    .data
}

const MessageButton = ({ account }: { readonly account: Account }): ReactNode => {
  const label = conversationsOf(useWords()).writeTo(nameOf(account))
  const me = useMe()
  const relation = useRelation(account)
  const isBlocked = relation?.blocking === true || relation?.blockedBy === true
  if (me === undefined || me.id === account.id || isBlocked) return null
  return (
    <a className="button-icon button-icon-line" href={pathOfChat([account])} aria-label={label} title={label}>
      <Icon name="envelope" />
    </a>
  )
}

const Relation = ({ account }: { readonly account: Account }): ReactNode => {
  const words = useWords()
  const relation = useRelation(account)
  if (relation === undefined) return null
  return (
    <>
      {relation.followedBy && <span className="tag">{words.followsYou}</span>}
      {relation.muting && <span className="tag">{words.relations.muted}</span>}
    </>
  )
}

/** What the viewer has written about this person. */
const Note = ({ account }: { readonly account: Account }): ReactNode => {
  const words = useWords()
  const note = useRelation(account)?.note
  return note
    ? (
      <p className="profile-note" dir="auto">
        <strong>{words.relations.myNote}</strong> {note}
      </p>
    )
    : null
}

/** Asks for the event `profile_changed` of a person, until the returned function is called. */
const watchProfile = (profile: string): () => void => {
  subscribe("user", { profile })
  return () => subscribe("user", { profile: "" })
}

const Card = ({ account }: { readonly account: Account }): ReactNode => {
  const me = useMe()
  const { code, words } = useLocale()
  useEffect(() => watchProfile(account.id), [account.id])
  const hasHeader = !account.header.endsWith("/missing.svg")
  return (
    <section className="profile">
      {hasHeader && <img className="profile-header" src={account.header} alt="" />}
      <div className="profile-top">
        <img className="avatar profile-avatar" src={account.avatar} width={88} height={88} alt="" />
        <div className="profile-buttons">
          <ProfileMenu account={account} />
          <MessageButton account={account} />
          <FollowButton account={account} isMain />
          {me?.id === account.id && <a className="button" href="/settings/profile">{words.write.edit}</a>}
        </div>
      </div>
      <h1 dir="auto">
        <bdi>
          <Name account={account} />
        </bdi>
      </h1>
      <p className="handle">
        <bdi>@{account.acct}</bdi>
        {account.locked && (
          <span title={words.lockedHint}>
            {" "}
            <Icon name="lock" />
          </span>
        )}
        <StaffBadge account={account} />
        {account.limited === true && <span className="tag">{moderationOf(words).limited}</span>}
        <Relation account={account} />
      </p>
      {account.note !== "" && (
        <div
          className="post-text"
          dir={directionOfHtml(account.note)}
          dangerouslySetInnerHTML={{ __html: withEmoji(account.note, account.emojis) }}
        />
      )}
      <Fields account={account} />
      <p className="profile-counts">
        <a href={`${pathOfAccount(account)}/following`}>{words.followingCount(account.followingCount)}</a>
        <a href={`${pathOfAccount(account)}/followers`}>{words.followers(account.followersCount)}</a>
        <span className="quiet">{words.joined(Times.date(Date.parse(account.createdAt), code))}</span>
      </p>
      <Familiar account={account} />
      <Note account={account} />
    </section>
  )
}

type Show = "posts" | "replies" | "media"

const isShow = (text: string | null): text is Show => text === "replies" || text === "media"

/** A tab can also be empty because the posts are hidden from the reader, or belong to another tab. */
const NoPosts = ({ account }: { readonly account: Account }): ReactNode => {
  const words = useWords()
  const me = useMe()
  return (
    <Empty title={account.statusesCount === 0 ? words.noPosts(nameOf(account)) : words.noPostsToShow}>
      <NextStep to={me?.id === account.id ? "write" : "explore"} />
    </Empty>
  )
}

export default function ProfilePage({ params, query }: PageProps): ReactNode {
  const words = useWords()
  const { data: account, error, refetch } = useQuery(accountQuery(useApi(), params["name"]!))
  if (isMissing(error)) return <Missing />
  if (account === undefined) return error === null ? <Loading /> : <Failed onRetry={() => void refetch()} />
  if (account.suspended === true) {
    return (
      <>
        <PageHeader title={`@${account.acct}`} hasBack />
        <Empty title={moderationOf(words).isSuspended}>
          <NextStep to="home" />
        </Empty>
      </>
    )
  }
  if (account.group) return <Moved to={pathOfGroup(account)} />
  const asked = query.get("show")
  const show = isShow(asked) ? asked : "posts"
  const path = pathOfAccount(account)
  const tab = (name: Show, label: string) => (
    <a href={name === "posts" ? path : `${path}?show=${name}`} aria-current={name === show ? "page" : undefined}>
      {label}
    </a>
  )
  const empty = <NoPosts account={account} />
  return (
    <>
      <PageHeader title={nameOf(account)} heading={<Name account={account} />} hasBack />
      <Card account={account} />
      <nav className="tabs" aria-label={nameOf(account)}>
        {tab("posts", words.posts)}
        {tab("replies", words.postsAndReplies)}
        {tab("media", words.media)}
      </nav>
      {show === "posts"
        ? <PinsAndPosts account={account} empty={empty} />
        : <Timeline name={{ kind: "account", id: account.id, show }} empty={empty} />}
    </>
  )
}
