/** The item of a post's menu that gives the post fewer readers. */
import type { Target } from "@rookery/domain/posts/NarrowingTargets"
import { useQueryClient } from "@tanstack/react-query"
import type { Post } from "../api/Api.ts"
import { useApi } from "../api/ApiContext.ts"
import { changePost, removeIfNarrowed } from "../api/Cache.ts"
import { useMe } from "../auth/Accounts.ts"
import { openDialog } from "../parts/Dialogs.tsx"
import type { MenuItem } from "../parts/MenuItem.ts"
import { say } from "../parts/Messages.tsx"
import { useWords } from "../words/Words.ts"
import { narrowerThan, NarrowForm } from "./NarrowForm.tsx"
import { useAudienceTexts } from "./Texts.ts"
import { visibilityOf } from "./Visibility.ts"

export const useNarrowItems = (post: Post): ReadonlyArray<MenuItem> => {
  const [api, queries, words, texts, me] = [useApi(), useQueryClient(), useWords(), useAudienceTexts(), useMe()]
  const from = visibilityOf(post)
  if (post.account.id !== me?.id || post.group !== undefined || narrowerThan(from).length === 0) return []
  const narrow = async (visibility: Target): Promise<void> => {
    const narrowed = await api.x.statuses.$select(post.id).audience.update({ visibility })
    changePost(queries, post.id, (copy) => ({ ...copy, ...narrowed }), true)
    removeIfNarrowed(queries, narrowed)
    say(words.saved)
  }
  const run = (): void =>
    openDialog(texts.narrow, (close) => (
      <NarrowForm from={from} hint={texts.narrowHint} onNarrow={narrow} onClose={close} />
    ))
  return [{ id: "narrow", icon: "lock", label: texts.narrow, run }]
}
