/** A group's join link, for its moderators. */
import "../../styles/signUp.css"
import { useQuery } from "@tanstack/react-query"
import type { ReactNode } from "react"
import { useAdmin } from "../../api/Admin.ts"
import { ask } from "../../parts/Ask.tsx"
import { Loaded } from "../../parts/Loaded.tsx"
import { Sentence } from "../../parts/Sentence.tsx"
import { nameOf } from "../../posts/Addresses.ts"
import { LinkButtons } from "../../signUp/LinkButtons.tsx"
import { Entry } from "../../signUp/Parts.tsx"
import { useSignUpTexts } from "../../signUp/Texts.ts"
import { useWords } from "../../words/Words.ts"
import type { Group } from "../Group.ts"
import { useGroupTexts } from "../Texts.ts"
import { useChange } from "../useChange.ts"
import { joinLinkQuery } from "./useJoinLink.ts"

export const JoinLink = ({ group }: { readonly group: Group }): ReactNode => {
  const words = useWords()
  const texts = useGroupTexts().link
  const { invitations } = useSignUpTexts()
  const change = useChange(group)
  const query = useQuery(joinLinkQuery(useAdmin(), group))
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
              note={link.dependsOn?.username && (
                <Sentence text={texts.dependsOn}>
                  <bdi>@{link.dependsOn.username}</bdi>
                </Sentence>
              )}
            >
              <LinkButtons title={nameOf(group)} url={link.url} />
              <button type="button" className="button button-danger" onClick={end}>{texts.end}</button>
            </Entry>
          )}
    </Loaded>
  )
}
