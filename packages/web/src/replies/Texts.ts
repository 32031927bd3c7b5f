import { useTexts } from "../words/Areas.ts"
import { replies } from "../words/en/community/replies.ts"

export const useReplyTexts = () => useTexts("replies", replies)
