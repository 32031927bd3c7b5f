/** A group's join link, for its moderators. */
import "../../styles/signUp.css"
import { useQuery } from "@tanstack/react-query"
import type { ReactNode } from "react"
import { useAdmin } from "../../api/Admin.ts"
import { ask } from "../../parts/Ask.tsx"
import { Loaded } from "../../parts/Loaded.tsx"
import { nameOf } from "../../posts/Addresses.ts"
import { LinkButtons } from "../../signUp/LinkButtons.tsx"
import { Entry } from "../../signUp/Parts.tsx"
import { useSignUpTexts } from "../../signUp/Texts.ts"
import { useWords } from "../../words/Words.ts"
import type { Group } from "../Group.ts"
import { useGroupTexts } from "../Texts.ts"
import { groupsRoute, useChange } from "../useChange.ts"

export const JoinLink = ({ group }: { readonly group: Group }): ReactNode => {
  const words = useWords()
  const texts = useGroupTexts().link
  const { invitations } = useSignUpTexts()
  const call = useAdmin()
  const change = useChange(group)
  const query = useQuery({
    queryKey: ["groups", "link", group.id],
    queryFn: async () => (await call("GET", `${groupsRoute}/${group.id}/link`)).data,
    staleTime: 0
  })
  const end = (): void =>
    ask({ text: texts.endQuestion, yes: texts.end, no: words.cancel }, () => void change("DELETE", "/link"))
  return (
    <Loaded query={query}>
      {({ link }) =>
        link === null
          ? (
            <Entry title={texts.title} text={texts.hint} facts={[]}>
              <button type="button" className="button button-accent" onClick={() => void change("POST", "/link")}>
                {invitations.create}
              </button>
            </Entry>
          )
          : (
            <Entry
              title={texts.title}
              text={texts.newcomers[link.newcomers]}
              link={link.url}
              facts={[invitations.uses(String(link.uses))]}
            >
              <LinkButtons title={nameOf(group)} url={link.url} />
              <button type="button" className="button button-danger" onClick={end}>{texts.end}</button>
            </Entry>
          )}
    </Loaded>
  )
}
