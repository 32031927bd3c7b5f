import { textsOf } from "../words/Areas.ts"
import type { AreaTexts } from "../words/en.ts"
import { signUp } from "../words/en/signUp.ts"
import { useWords, type Words } from "../words/Words.ts"

export const signUpTexts = (words: Words): AreaTexts["signUp"] => textsOf(words, "signUp", signUp)

export const useSignUpTexts = (): AreaTexts["signUp"] => signUpTexts(useWords())
