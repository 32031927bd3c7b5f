/** The button of an empty page, for the steps that many pages offer. */
import type { ReactNode } from "react"
import { useWords, type Words } from "../words/Words.ts"

const steps = {
  explore: { path: "/explore", label: (words: Words) => words.explore },
  home: { path: "/", label: (words: Words) => words.toStart },
  invite: { path: "/settings/invitations", label: (words: Words) => words.setup.invite },
  people: { path: "/people", label: (words: Words) => words.findPeople },
  write: { path: "/write", label: (words: Words) => words.writePost }
}

export const NextStep = ({ to }: { readonly to: keyof typeof steps }): ReactNode => (
  <a className="button" href={steps[to].path}>{steps[to].label(useWords())}</a>
)
