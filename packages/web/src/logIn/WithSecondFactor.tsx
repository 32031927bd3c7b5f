/** Replaces a page of the staff if the server would refuse its requests for lack of a second factor. */
import type { ReactNode } from "react"
import { Empty } from "../parts/States.tsx"
import { useTexts } from "../words/Areas.ts"
import { secondFactor } from "../words/en/secondFactor.ts"
import { hasSecondFactor, useMethods } from "./useMethods.ts"

export const WithSecondFactor = ({ children }: { readonly children: ReactNode }): ReactNode => {
  const texts = useTexts("secondFactor", secondFactor)
  const { data } = useMethods()
  return data?.second_factor_required === true && !hasSecondFactor(data)
    ? (
      <Empty title={texts.required}>
        <a className="button button-main" href="/settings/security">{texts.addOne}</a>
      </Empty>
    )
    : children
}
