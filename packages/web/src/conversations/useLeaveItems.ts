/** The menu item that leaves a chat of three or more people. */
import type { Api } from "../api/Api.ts"
import { useApi } from "../api/ApiContext.ts"
import { ask } from "../parts/Ask.tsx"
import { explainFailure } from "../parts/ExplainFailure.ts"
import type { MenuItem } from "../parts/MenuItem.ts"
import { say } from "../parts/Messages.tsx"
import { useWords } from "../words/Words.ts"
import { empty } from "../write/drafts/Draft.ts"
import { sendOnce } from "../write/SendOnce.ts"
import type { Chat } from "./Chats.ts"
import { conversationsOf } from "./Texts.ts"
import { messageTo } from "./useSendMessage.ts"

/** Returns whether the others were told. The farewell comes first, since writing joins again. It must not prevent leaving. */
const leave = async (api: Api, { conversations, last, people }: Chat, farewell: string): Promise<boolean> => {
  const sending = sendOnce(api, messageTo(people, empty, farewell), { replyTo: last.id }, undefined, () => {})
  const wereTold = await sending.then(() => true, () => false)
  await api.x.conversations.$select(conversations[0]!.id).leave()
  return wereTold
}

export const useLeaveItems = (chat: Chat | undefined): ReadonlyArray<MenuItem> => {
  const words = useWords()
  const texts = conversationsOf(words)
  const api = useApi()
  if (chat === undefined || chat.hasLeft || chat.goneCount > 0 || chat.people.length < 2) return []
  const run = (): void =>
    void leave(api, chat, texts.farewell).then(
      (wereTold) => say(wereTold ? texts.left : texts.leftUntold),
      (error: unknown) => say(explainFailure(error, words))
    )
  return [{
    id: "leave",
    icon: "signOut",
    label: texts.leave,
    run: () => ask({ text: texts.leaveQuestion, yes: texts.leave, no: words.cancel }, run)
  }]
}
