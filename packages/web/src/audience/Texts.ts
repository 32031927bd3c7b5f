import { useGroupTexts } from "../groups/Texts.ts"
import { useIsMembersOnly } from "../logIn/MembersOnly.ts"
import { useTexts } from "../words/Areas.ts"
import { audience } from "../words/en/community/audience.ts"
import type { Visibility } from "./Visibility.ts"

export const useAudienceTexts = () => useTexts("audience", audience)

/** The sentences that say who can see a post outside groups. */
export const useReaders = (): Readonly<Record<Visibility, string>> => {
  const { membersOnly, readers } = useGroupTexts()
  return useIsMembersOnly() ? { ...readers, ...membersOnly.readers } : readers
}
