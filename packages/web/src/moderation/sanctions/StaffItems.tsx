/** What the staff can do from the menu of a post or a profile. */
import * as Roles from "@rookery/domain/accounts/Roles"
import { useQueryClient } from "@tanstack/react-query"
import { lazy } from "react"
import type { Account, Post } from "../../api/Api.ts"
import { removePost } from "../../api/Cache.ts"
import { roleOf } from "../../auth/Roles.ts"
import { openDialog } from "../../parts/Dialogs.tsx"
import type { MenuItem } from "../../parts/MenuItem.ts"
import { useTexts } from "../../words/Areas.ts"
import { sanctions } from "../../words/en/sanctions.ts"
import { useWords } from "../../words/Words.ts"
import { moderationOf } from "../Texts.ts"
import { useOwnRole } from "./useOwnRole.ts"

const SanctionDialog = lazy(() => import("./SanctionDialog.tsx"))
const ActionForm = lazy(async () => ({ default: (await import("../Actions.tsx")).ActionForm }))

/**
 * One item that holds all tools, so that the menu stays that of a member. Empty for ordinary members.
 * `ofGroup` are the tools that they have as a moderator of the post's group.
 */
export const useStaffItems = (
  account: Account,
  post?: Post,
  ofGroup: ReadonlyArray<MenuItem> = []
): ReadonlyArray<MenuItem> => {
  const moderation = moderationOf(useWords())
  const texts = useTexts("sanctions", sanctions)
  const queries = useQueryClient()
  const own = useOwnRole()
  if (own === "none") return []
  const target = roleOf(account.roles[0])
  const items: Array<MenuItem> = [
    { id: "open", icon: "shield", label: texts.open, href: `/admin/people/${account.id}` }
  ]
  if (Roles.maySanction(own, target)) {
    const label = texts.sanctionOf(`@${account.acct}`)
    const grounds = { statusIds: post === undefined ? [] : [post.id] }
    const run = () =>
      openDialog(label, (close) => <SanctionDialog account={account} grounds={grounds} onClose={close} />)
    items.push({ id: "sanction", icon: "flag", label, run })
  }
  if (post !== undefined && Roles.mayActOn(own, target)) {
    const action = {
      title: moderation.deletePost,
      hint: moderation.deletePostHint,
      method: "DELETE",
      path: `posts/${post.id}`,
      isDangerous: true,
      onDone: () => removePost(queries, post.id)
    } as const
    const run = () => openDialog(action.title, (close) => <ActionForm action={action} onClose={close} />)
    items.push({ id: "remove-post", icon: "trash", label: action.title, isDangerous: true, run })
  }
  // One way to delete the post is enough.
  const mayDelete = items.some(({ isDangerous }) => isDangerous)
  items.push(...ofGroup.filter(({ isDangerous }) => !(mayDelete && isDangerous)))
  const holder: MenuItem = { id: "moderate", icon: "shield", label: texts.moderate, inner: items }
  return [{ ...items.length > 1 ? holder : items[0]!, startsGroup: true }]
}
