/** Which posts stand above a group's timeline, and so not in it. */
import { usePinnedIds } from "../../accounts/Pinned.tsx"
import { type Group, isMember, moderates } from "../Group.ts"
import { type Important, useImportant } from "./Queries.ts"

/** For members, an acknowledged post returns to the timeline. Moderators go on watching who has not confirmed it. */
export const staysOnTop = (group: Group, { isAcknowledged }: Important): boolean => !isAcknowledged || moderates(group)

export const useIdsOnTop = (group: Group, showsImportant: boolean): ReadonlyArray<string> => {
  const important = useImportant(group.id, isMember(group))
  return [
    ...usePinnedIds(group.id).filter((id) => !important.some(({ post }) => post.id === id)),
    ...important.filter((one) => showsImportant && staysOnTop(group, one)).map(({ post }) => post.id)
  ]
}
