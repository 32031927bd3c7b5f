/** The fields with which the staff finds accounts. */
import { type ReactNode, useState } from "react"
import { useSettled } from "../../fields/useSettled.ts"
import { TextField } from "../../signUp/Parts.tsx"
import { useTexts } from "../../words/Areas.ts"
import { admin } from "../../words/en/admin.ts"
import type { Filter } from "./Queries.ts"

const further = ["posted", "email_domain", "ip", "joined_after", "joined_before"] as const

const isTime = (name: string): boolean => name.startsWith("joined_")

/** The value of a `datetime-local` field. Empty for a text that is no time. */
const localTimeOf = (text: string): string => {
  const time = new Date(text)
  return new Date(time.getTime() - time.getTimezoneOffset() * 60_000).toJSON()?.slice(0, 16) ?? ""
}

const filterOf = (typed: Filter): Filter =>
  Object.fromEntries(
    Object.entries(typed).filter(([, text]) => text.trim() !== "")
      .map(([name, text]) => [name, isTime(name) ? new Date(text).toJSON() : text.trim()])
  )

interface FiltersProps {
  readonly joinedAfter?: string | null
  /** Applicants have no posts. */
  readonly hasPosts: boolean
  /** Further controls, beside the name. */
  readonly tools?: ReactNode
  readonly children: (filter: Filter) => ReactNode
}

export const Filters = ({ children, hasPosts, joinedAfter, tools }: FiltersProps): ReactNode => {
  const { filters: texts } = useTexts("admin", admin).batches
  const [typed, setTyped] = useState<Filter>({ joined_after: localTimeOf(joinedAfter ?? "") })
  const filter = filterOf(useSettled(typed))
  const field = (name: string) => ({
    type: isTime(name) ? "datetime-local" : "search",
    value: typed[name] ?? "",
    onChange: ({ target }: { readonly target: HTMLInputElement }) => setTyped({ ...typed, [name]: target.value }),
    autoCapitalize: "none",
    autoComplete: "off"
  })
  return (
    <>
      <search className="admin-tools">
        <input className="input" aria-label={texts.name} placeholder={texts.name} {...field("name")} />
        {tools}
        <details className="more-filters" open={Boolean(joinedAfter)}>
          <summary>{texts.more}</summary>
          <div>
            {further.filter((name) => hasPosts || name !== "posted").map((name) => (
              <TextField key={name} label={texts[name]} {...field(name)} />
            ))}
          </div>
        </details>
      </search>
      {children(filter)}
    </>
  )
}
