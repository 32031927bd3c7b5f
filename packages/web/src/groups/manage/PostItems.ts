/** What the moderators of a group can do with its posts. */
import { useQuery, useQueryClient } from "@tanstack/react-query"
import type { Post } from "../../api/Api.ts"
import { useApi } from "../../api/ApiContext.ts"
import { removePost } from "../../api/Cache.ts"
import { pinnedQuery } from "../../api/Queries.ts"
import { useMe } from "../../auth/Accounts.ts"
import { ask } from "../../parts/Ask.tsx"
import type { MenuItem } from "../../parts/MenuItem.ts"
import { say } from "../../parts/Messages.tsx"
import { useWords } from "../../words/Words.ts"
import { groupOf, moderates } from "../Group.ts"
import { useImportantItem } from "../important/useImportantItem.tsx"
import { myGroupsQuery } from "../Queries.ts"
import { useGroupTexts } from "../Texts.ts"
import { useChange } from "../useChange.ts"

/** Returns a function that asks, and then deletes a post of a group. */
export const useRemovePost = (post: Post): () => void => {
  const { write: words } = useWords()
  const texts = useGroupTexts()
  const queries = useQueryClient()
  const change = useChange({ id: groupOf(post)?.id ?? "" })
  const remove = async (): Promise<void> => {
    if (!await change("DELETE", `/statuses/${post.id}`)) return
    removePost(queries, post.id)
    say(words.deleted)
  }
  return () => ask({ text: words.deleteQuestion, yes: texts.removePost, no: words.keep }, () => void remove())
}

export const useGroupItems = (post: Post): ReadonlyArray<MenuItem> => {
  const words = useWords()
  const texts = useGroupTexts()
  const api = useApi()
  const me = useMe()
  const id = groupOf(post)?.id ?? ""
  const { data: mine = [] } = useQuery({ ...myGroupsQuery(api), enabled: me !== undefined && id !== "" })
  const isModerator = mine.some((group) => group.id === id && moderates(group))
  const pins = pinnedQuery(api, id)
  const isPinned = useQuery({ ...pins, enabled: isModerator }).data?.some((one) => one.id === post.id) === true
  const change = useChange({ id })
  const remove = useRemovePost(post)
  const importantItem = useImportantItem(id, post, isModerator)
  if (!isModerator) return []
  const pin = async (): Promise<void> => {
    if (!await change(isPinned ? "DELETE" : "PUT", `/pins/${post.id}`)) return
    say(isPinned ? words.write.unpinned : texts.pinned)
  }
  const label = isPinned ? texts.unpin : texts.pin
  const pinItem: MenuItem = { id: "group-pin", icon: "pin", label, startsGroup: true, run: () => void pin() }
  return post.account.id === me?.id
    ? [pinItem, importantItem]
    : [pinItem, importantItem, {
      id: "group-remove",
      icon: "trash",
      label: texts.removePost,
      isDangerous: true,
      run: remove
    }]
}
