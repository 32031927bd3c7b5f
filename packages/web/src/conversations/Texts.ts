/** The texts about messages, which a first visit does not load. */
import type { Account } from "../api/Api.ts"
import { nameOf } from "../posts/Addresses.ts"
import { textsOf } from "../words/Areas.ts"
import type { AreaTexts, Words } from "../words/en.ts"
import { conversations } from "../words/en/conversations.ts"
import { isolated } from "../words/Grammar.ts"
import type { Locale } from "../words/Words.ts"

export const conversationsOf = (words: Words): AreaTexts["conversations"] =>
  textsOf(words, "conversations", conversations)

/** Names a chat by the people other than the viewer. */
export const titleOf = (others: ReadonlyArray<Account>, { code, words }: Locale, goneCount = 0): string => {
  const names = [...others.map(nameOf).map(isolated), ...goneCount > 0 ? [conversationsOf(words).gone(goneCount)] : []]
  return names.length === 0 ? conversationsOf(words).withNobody : new Intl.ListFormat(code).format(names)
}
