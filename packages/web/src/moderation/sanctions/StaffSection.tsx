/** The roles, their rights, and who has them. */
import "../../styles/sanctions.css"
import { useQuery } from "@tanstack/react-query"
import type { ReactNode } from "react"
import { PersonRow } from "../../accounts/PersonRow.tsx"
import { Split } from "../../admin/Panel.tsx"
import { useApi } from "../../api/ApiContext.ts"
import { Loaded } from "../../parts/Loaded.tsx"
import { useTexts } from "../../words/Areas.ts"
import { sanctions } from "../../words/en/sanctions.ts"
import { useWords } from "../../words/Words.ts"
import { moderationOf } from "../Texts.ts"
import { staffQuery } from "./Queries.ts"
import { RoleForm } from "./RoleForm.tsx"

export default function StaffSection(): ReactNode {
  const words = useWords()
  const texts = useTexts("sanctions", sanctions)
  return (
    <Split
      title={texts.setRole}
      form={
        <>
          {" "}
          <section className="setting">
            <RoleForm />
          </section>
          <section className="setting">
            <dl className="rights">
              {(["moderator", "admin", "owner"] as const).map((role) => (
                <div key={role}>
                  <dt>{words.setup.roles[role]}</dt>
                  <dd>{texts.rights[role]}</dd>
                </div>
              ))}
            </dl>
          </section>
        </>
      }
    >
      <Loaded query={useQuery(staffQuery(useApi()))}>
        {(staff) =>
          staff.map(({ account, id }) => (
            <PersonRow key={id} account={account}>
              <a className="button" href={`/admin/people/${id}`}>{moderationOf(words).person}</a>
            </PersonRow>
          ))}
      </Loaded>
    </Split>
  )
}
