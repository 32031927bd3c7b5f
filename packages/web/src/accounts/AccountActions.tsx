/**
 * What one can do about a person, as items for menus: on their profile, and on each of their posts. `useAccountItems`
 * is empty until the relation is known, so put these items at the end of a menu.
 */
import noteIcon from "@phosphor-icons/core/assets/regular/note-pencil.svg?raw"
import speakerSlashIcon from "@phosphor-icons/core/assets/regular/speaker-slash.svg?raw"
import starIcon from "@phosphor-icons/core/assets/regular/star.svg?raw"
import { useQuery } from "@tanstack/react-query"
import { lazy } from "react"
import type { Account, Post, Relationship } from "../api/Api.ts"
import { useApi } from "../api/ApiContext.ts"
import { relationshipQuery } from "../api/Queries.ts"
import { useMe } from "../auth/Accounts.ts"
import { useStaffItems } from "../moderation/sanctions/StaffItems.tsx"
import { openDialog } from "../parts/Dialogs.tsx"
import type { MenuItem } from "../parts/MenuItem.ts"
import { say } from "../parts/Messages.tsx"
import { nameOf } from "../posts/Addresses.ts"
import { type ChangeRelation, useChangeRelation } from "../relations/useRelation.ts"
import { useWords, type Words } from "../words/Words.ts"

const BlockDialog = lazy(() => import("../relations/BlockDialog.tsx"))
const ListsDialog = lazy(() => import("../lists/ListsDialog.tsx"))
const MuteDialog = lazy(() => import("../relations/MuteDialog.tsx"))
const NoteDialog = lazy(() => import("../relations/NoteDialog.tsx"))
const ReportDialog = lazy(() => import("../moderation/reports/ReportDialog.tsx"))

interface Context {
  readonly account: Account
  readonly relation: Relationship
  readonly change: ChangeRelation
  readonly words: Words
  /** The post to report. */
  readonly post?: Post
}

/** Settings of a follow, which only exist while one follows. */
const followItems = ({ account, change, relation, words }: Context): ReadonlyArray<MenuItem> => {
  if (!relation.following) return []
  const { endorsed, notifying, showingReblogs } = relation
  const texts = words.relations
  return [
    {
      id: "notify",
      icon: notifying ? "bellSlash" : "bell",
      label: notifying ? texts.notNotify : texts.notify,
      run: () =>
        change(
          { notifying: !notifying },
          (target) => target.follow({ notify: !notifying }),
          notifying ? undefined : () => say(texts.done.notify(nameOf(account)))
        )
    },
    {
      id: "reposts",
      icon: "repost",
      label: showingReblogs ? texts.hideReposts : texts.showReposts,
      run: () => change({ showingReblogs: !showingReblogs }, (target) => target.follow({ reblogs: !showingReblogs }))
    },
    {
      id: "feature",
      drawing: starIcon,
      label: endorsed ? texts.notFeature : texts.feature,
      run: () => change({ endorsed: !endorsed }, (target) => endorsed ? target.unendorse() : target.endorse())
    }
  ]
}

const noteItems = ({ account, relation, words }: Context): ReadonlyArray<MenuItem> => [
  {
    id: "lists",
    icon: "list",
    label: words.relations.addToList,
    run: () => openDialog(words.relations.addToList, (close) => <ListsDialog account={account} onClose={close} />)
  },
  {
    id: "note",
    drawing: noteIcon,
    label: relation.note ? words.relations.editNote : words.relations.note,
    run: () =>
      openDialog(words.relations.noteAbout(nameOf(account)), (close) => (
        <NoteDialog account={account} note={relation.note ?? ""} onClose={close} />
      ))
  }
]

/** Ways not to see somebody, and to report them. */
const distanceItems = ({ account, change, post, relation, words }: Context): ReadonlyArray<MenuItem> => {
  const name = nameOf(account)
  const texts = words.relations
  const unmute = (): void => change({ muting: false }, (target) => target.unmute(), () => say(texts.done.unmuted(name)))
  const unblock = (): void =>
    change({ blocking: false }, (target) => target.unblock(), () => say(texts.done.unblocked(name)))
  return [
    relation.muting
      ? { id: "unmute", drawing: speakerSlashIcon, label: texts.unmute(name), startsGroup: true, run: unmute }
      : {
        id: "mute",
        drawing: speakerSlashIcon,
        label: texts.mute(name),
        startsGroup: true,
        run: () => openDialog(texts.mute(name), (close) => <MuteDialog account={account} onClose={close} />)
      },
    ...(relation.followedBy
      ? [{
        id: "remove",
        icon: "minus" as const,
        label: texts.removeFollower,
        run: () =>
          change(
            { followedBy: false },
            (target) => target.removeFromFollowers(),
            () => say(texts.done.removed(name))
          )
      }]
      : []),
    relation.blocking
      ? { id: "unblock", icon: "prohibit", label: texts.unblock(name), run: unblock }
      : {
        id: "block",
        icon: "prohibit",
        label: texts.block(name),
        isDangerous: true,
        run: () => openDialog(texts.block(name), (close) => <BlockDialog account={account} onClose={close} />)
      },
    {
      id: "report",
      icon: "flag",
      label: texts.report(name),
      run: () =>
        openDialog(texts.report(name), (close) => <ReportDialog account={account} post={post} onClose={close} />)
    }
  ]
}

const useContextOf = (account: Account): Context | undefined => {
  const words = useWords()
  const me = useMe()
  const change = useChangeRelation(account)
  const isOther = me !== undefined && me.id !== account.id
  const { data: relation } = useQuery({ ...relationshipQuery(useApi(), account.id), enabled: isOther })
  return relation === undefined || !isOther ? undefined : { account, relation, change, words }
}

/** Returns everything that one can do about a person. */
export const useAccountItems = (account: Account): ReadonlyArray<MenuItem> => {
  const context = useContextOf(account)
  const forStaff = useStaffItems(account)
  return context === undefined
    ? []
    : [...followItems(context), ...noteItems(context), ...distanceItems(context), ...forStaff]
}

/** Returns the items for the menu of a post: to mute, block and report its author. A report names the post. */
export const useAuthorItems = (post: Post, ofGroup?: ReadonlyArray<MenuItem>): ReadonlyArray<MenuItem> => {
  const context = useContextOf(post.account)
  const forStaff = useStaffItems(post.account, post, ofGroup)
  return context === undefined ? [] : [...distanceItems({ ...context, post }), ...forStaff]
}
