/** The line in a post's menu with which a moderator marks it as important, or takes that back. */
import { perDayMax } from "@rookery/domain/groups/ImportantPosts"
import { useQueryClient } from "@tanstack/react-query"
import { useAdmin } from "../../api/Admin.ts"
import type { Post } from "../../api/Api.ts"
import { whenFresh } from "../../api/Reloading.ts"
import { openDialog } from "../../parts/Dialogs.tsx"
import { explainFailure } from "../../parts/ExplainFailure.ts"
import type { MenuItem } from "../../parts/MenuItem.ts"
import { say } from "../../parts/Messages.tsx"
import { useWords } from "../../words/Words.ts"
import { useGroupTexts } from "../Texts.ts"
import { groupsRoute } from "../useChange.ts"
import { useImportant } from "./Queries.ts"

export const useImportantItem = (group: string, post: Post, isModerator: boolean): MenuItem => {
  const words = useWords()
  const texts = useGroupTexts().important
  const [call, queries] = [useAdmin(), useQueryClient()]
  const isImportant = useImportant(group, isModerator).some((one) => one.post.id === post.id)
  const explain = (error: unknown): string => explainFailure(error, words)
  const send = async (method: "DELETE" | "PUT", done: string): Promise<void> => {
    const result = await call(method, `${groupsRoute}/${group}/important/${post.id}`).then(() => done, explain)
    await whenFresh(queries)
    say(result)
  }
  const ask = (): void =>
    openDialog(texts.mark, (close) => (
      <div className="dialog-body">
        <p>{texts.question}</p>
        <p className="quiet">{words.refusals.codes.too_many_important(perDayMax)}</p>
        <p className="form-actions">
          <button
            type="button"
            className="button button-main"
            onClick={() => (close(), void send("PUT", texts.marked))}
          >
            {texts.notify}
          </button>
          <button type="button" className="button" onClick={close}>{words.cancel}</button>
        </p>
      </div>
    ))
  return {
    id: "group-important",
    icon: "megaphone",
    label: isImportant ? texts.unmark : texts.mark,
    run: isImportant ? () => void send("DELETE", texts.unmarked) : ask
  }
}
