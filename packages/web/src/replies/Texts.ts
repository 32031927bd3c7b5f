import { useTexts } from "../words/Areas.ts"
import { replies } from "../words/en/community/replies.ts"

export const useReplyTexts = () => useTexts("replies", replies)

/** In a group only members can reply, and "followers" could be taken for the group's, though they are the author's. */
export const useChoiceTexts = (isInGroup: boolean) => {
  const { choices, inGroup } = useReplyTexts()
  return isInGroup ? { ...choices, ...inGroup } : choices
}
