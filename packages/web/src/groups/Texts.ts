import { useTexts } from "../words/Areas.ts"
import { groups } from "../words/en/community/groups.ts"

export const useGroupTexts = () => useTexts("groups", groups)
